/**
 * Looks at a node from its own thread, and says whether it is ready and which alarms it raises. The operator's `status`
 * and the node's probes both rest on it. It changes nothing.
 */

import type { NatsLink } from "../nats/link.ts";
import type { ClientFindings } from "../operations/application/findings.ts";
import { surveyClients } from "../operations/application/survey.ts";
import { CpuWaits } from "../operations/diagnostics/cpu-waits.ts";
import type { DelayMonitor } from "../operations/diagnostics/delays.ts";
import { type DiskLagMonitor, knownCommitIndex } from "../operations/diagnostics/disk-lag.ts";
import { HandlerBugs } from "../operations/diagnostics/handler-bugs.ts";
import type { Why } from "../operations/diagnostics/leader-change/explain.ts";
import type { WhyUpdate } from "../operations/diagnostics/leader-change/history.ts";
import { NodeMetrics } from "../operations/diagnostics/metrics/node-metrics.ts";
import type { SlownessMonitor } from "../operations/diagnostics/slowness.ts";
import { JobMonitor } from "../operations/jobs/monitor.ts";
import { RepeatedReading } from "../operations/jobs/repeated-reading.ts";
import type {
  Alarm,
  HeldCommands,
  MachineStatus,
  NamespacesStatus,
  NodeStatus,
  NotReadyReason,
  StoreUsage,
} from "../operations/operator/node-status.ts";
import { type LimitUse, limitUseOf } from "../operations/probes/limit-use.ts";
import type { NodeSample } from "../operations/probes/sample.ts";
import type { Clock, WallClock } from "../platform/clock.ts";
import type { Logger } from "../platform/log.ts";
import { termAt } from "../raft/core/log.ts";
import { allMembers, isVoter } from "../raft/core/quorum.ts";
import { configurationIn, type ServerState } from "../raft/core/state.ts";
import { type NodeId, sameMember } from "../raft/core/types.ts";
import type { NodeReport } from "../raft/driver/report.ts";
import type { MemoryUsage } from "../service/ports/memory.ts";
import type { TypedMachine } from "../service/typed-machine/typed-machine.ts";
import type { StoreState } from "../store/state.ts";
import type { Store } from "../store/store.ts";
import type { FormationWait } from "../wire/formation-types.ts";
import type { NatsClientListener } from "./server/client-listener.ts";
import type { StoreCoordinator } from "./server/coordinator/coordinator.ts";
import type { Rivals } from "./transport/rivals.ts";

export interface InspectorDeps {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly version: string;
  readonly link: Pick<NatsLink, "isUp" | "server">;
  readonly store: Store;
  readonly clock: Clock & WallClock;
  readonly log: Logger;
}

/** The parts of a node that exist once it belongs to a cluster. */
export interface RunningParts {
  readonly state: ServerState;
  report(): NodeReport;
  memory(): MemoryUsage | null;
}

/** The store refuses a write that would exceed its quota, so its size seldom reaches the quota itself. */
const QUOTA_ALARM_SHARE = 0.95;
/** Bounds the size of a status, and the number of series in the metrics. */
const REPORTED_NAMESPACES_MAX = 50;
const REPORTED_COMMANDS_MAX = 10;

export class NodeInspector {
  readonly metrics: NodeMetrics;
  readonly jobs: JobMonitor;
  readonly handlerBugs: HandlerBugs;
  readonly cpuWaits = new CpuWaits();
  running: RunningParts | null = null;
  coordinator: StoreCoordinator | null = null;
  listener: Pick<
    NatsClientListener,
    "load" | "commandWaitMs" | "readWaitMs" | "useOfLease" | "recentClients" | "chargeSession" | "expectedClusters"
  > | null = null;
  rivals: Pick<Rivals, "current"> | null = null;
  typedMachine: TypedMachine | null = null;
  typedCommands: readonly string[] = [];
  /** Returns the members that hold up a typed command. */
  holdingUp: ((command: string) => readonly NodeId[]) | null = null;
  moduleHash: string | null = null;
  delays: DelayMonitor | null = null;
  diskLag: DiskLagMonitor | null = null;
  slowness: SlownessMonitor | null = null;
  waitingFor: FormationWait | null = null;
  readonly #deps: InspectorDeps;
  readonly #alarmSources: (() => readonly Alarm[])[] = [];
  #lastLeaderChange: Why | null = null;
  #clientSurvey: RepeatedReading<ClientFindings> | null = null;

  constructor(deps: InspectorDeps) {
    this.#deps = deps;
    this.metrics = new NodeMetrics(deps.clock);
    this.jobs = new JobMonitor(deps.store, deps.clock);
    this.handlerBugs = new HandlerBugs(deps.clock, deps.log);
  }

  /** Adds a source of alarms, which is called for each status and returns the alarms that are raised at that moment. */
  addAlarmSource(source: () => readonly Alarm[]): void {
    this.#alarmSources.push(source);
  }

  recordLeaderChange(update: WhyUpdate): void {
    const { why } = update;
    this.metrics.leaderChanged(update);
    if (why.term >= (this.#lastLeaderChange?.term ?? 0)) this.#lastLeaderChange = why;
  }

  async clientFindings(): Promise<ClientFindings> {
    const { coordinator } = this;
    const { store, clock } = this.#deps;
    if (coordinator === null) return {};
    this.#clientSurvey ??= new RepeatedReading(clock, () => surveyClients(store.namespaces, coordinator));
    return this.#clientSurvey.refresh();
  }

  sample(): NodeSample {
    const applyLag = this.running === null ? 0 : applyLagOf(this.running.state);
    const watchers = this.coordinator?.watcherCount ?? 0;
    const clientLoad = this.listener?.load() ?? null;
    return {
      ...this.metrics.read(),
      status: this.status(),
      applyLag,
      watchers,
      handlerBugs: this.handlerBugs.counts,
      limitUse: this.#limitUse(),
      clientLoad,
      jobs: this.jobs.latest(),
    };
  }

  #limitUse(): LimitUse[] {
    const namespaces = this.#deps.store.namespaces.all();
    const all = limitUseOf(namespaces, (namespace) => this.coordinator?.watcherCountIn(namespace) ?? 0);
    return all.slice(0, REPORTED_NAMESPACES_MAX);
  }

  #slownessNotes(): Pick<NodeStatus, "endedAlarms" | "cpuShortage" | "slowHandler"> {
    const nowMs = this.#deps.clock.nowMs();
    const endedAlarms = this.slowness?.endedAlarmsAt(this.#lastLeaderChange?.term ?? 0, nowMs) ?? [];
    return { ...(endedAlarms.length > 0 && { endedAlarms }), ...this.cpuWaits.shortage(nowMs) };
  }

  #heldCommands(): HeldCommands[] {
    const byNode = new Map<NodeId, string[]>();
    for (const name of this.typedCommands)
      for (const node of this.holdingUp?.(name) ?? []) byNode.set(node, [...(byNode.get(node) ?? []), name]);
    return [...byNode].map(([node, all]) => ({ node, names: all.slice(0, REPORTED_COMMANDS_MAX), count: all.length }));
  }

  status(): NodeStatus {
    const { id, incarnation, version, link } = this.#deps;
    const { running, moduleHash } = this;
    const store = usageOf(this.#deps.store.state);
    const namespaces = namespacesOf(this.#deps.store, this.listener?.load().namespacesRefused ?? null);
    const rivalId = this.rivals?.current;
    const expectedClusters = this.listener?.expectedClusters.report() ?? [];
    const known = {
      id,
      incarnation,
      version,
      ...(link.server && { natsServer: link.server }),
      ...(rivalId && { rivalId }),
      ...(expectedClusters.length > 0 && { expectedClusters }),
      ...(moduleHash && { moduleHash }),
      store,
      namespaces,
      lastLeaderChange: this.#lastLeaderChange,
      ...this.#slownessNotes(),
    };
    if (running === null) {
      const notReady = link.isUp ? "forming" : "disconnected";
      return { ...known, notReady, report: null, waitingFor: this.waitingFor, alarms: [] };
    }
    const report = running.report();
    const own = [...ownAlarms(report, namespaces), ...memoryAlarms(this.#deps.store, this.typedMachine)];
    const alarms = [...own, ...this.#alarmSources.flatMap((source) => source())];
    const memory = running.memory();
    const notReady = whyNotReady(running.state, report, alarms, this.diskLag?.isLagging);
    const machine = this.typedMachine && machineStatusOf(this.typedMachine, running.state);
    const heldCommands = this.#heldCommands();
    return {
      ...known,
      notReady,
      report,
      waitingFor: null,
      alarms,
      ...(memory && { memory }),
      ...(machine && { machine: { ...machine, ...(heldCommands.length > 0 && { heldCommands }) } }),
    };
  }
}

/**
 * Returns null if the node is ready. A rolling restart stops the next node as soon as this one is ready, so a ready
 * node must be able to take that node's place in the majority.
 */
export function whyNotReady(
  state: ServerState,
  { role, leader, lastContactMs }: Pick<NodeReport, "role" | "leader" | "lastContactMs">,
  alarms: readonly Alarm[] = [],
  isDiskLagging = false,
): NotReadyReason | null {
  if (role === "stopped") return "stopped";
  if (!state.connected) return "disconnected";
  const configuration = configurationIn(state);
  if (!allMembers(configuration).some((member) => sameMember(member, state.self))) return "notMember";
  if (alarms.some(({ type }) => type === "diskHung")) return "diskHung";
  if (leader === null || lastContactMs === null || lastContactMs > state.timing.electionTimeoutMaxMs) return "noLeader";
  if (!isVoter(configuration, state.self)) return "catchingUp";
  // A new leader's commit index may be far too low until it has committed an entry of its own term (§8).
  if (termAt(state.log, state.appliedIndex) !== state.term) return "catchingUp";
  if (role === "leader") return null;
  if (isDiskLagging) return "catchingUp";
  // The core excuses a lag that the disk causes, but a full disk will not catch up by itself.
  const isStuck = applyLagOf(state) > 0 && alarms.some(({ type }) => type === "diskFull");
  return state.applyLag?.isReplaying === false && !isStuck ? null : "catchingUp";
}

const applyLagOf = (state: ServerState): number => knownCommitIndex(state) - state.appliedIndex;

function machineStatusOf(machine: TypedMachine, { log }: ServerState): MachineStatus {
  if (!machine.hasOutcomes) return { logs: machine.hasCommands ? "commands" : "nothing", bytes: null };
  return { logs: log.base.index < machine.commandsEndIndex ? "commands" : "outcomes", bytes: machine.stateBytes };
}

function namespacesOf({ namespaces }: Store, refusedSubject: string | null): NamespacesStatus {
  const shareOf = ({ bytes, quotaBytes }: StoreUsage): number => (quotaBytes === 0 ? 0 : bytes / quotaBytes);
  const all = namespaces.all().map(({ name, state }) => ({ name, ...usageOf(state) }));
  const fullest = all.sort((a, b) => shareOf(b) - shareOf(a) || b.bytes - a.bytes).slice(0, REPORTED_NAMESPACES_MAX);
  return { count: namespaces.size, fullest, refusedSubject };
}

function usageOf(state: StoreState): StoreUsage {
  return {
    keys: state.keys.size,
    bytes: state.bytes,
    quotaBytes: state.limits.storeBytes,
    leases: state.leases.size,
    holders: state.queues.holderCount,
    waiters: state.queues.waiterCount,
  };
}

function ownAlarms({ id, diskFull }: NodeReport, { count, fullest, refusedSubject }: NamespacesStatus): Alarm[] {
  const alarms: Alarm[] = [];
  if (diskFull) alarms.push({ type: "diskFull", node: id, message: `the disk of ${id} is full`, values: {} });
  for (const { name: namespace, bytes, quotaBytes } of fullest) {
    if (quotaBytes === 0 || bytes < QUOTA_ALARM_SHARE * quotaBytes) continue;
    const message = `the namespace ${namespace} holds ${bytes} bytes, and its limit storeBytes is ${quotaBytes}: delete keys, or raise it with graft limits set --namespace ${namespace} storeBytes=SIZE`;
    alarms.push({ type: "quota", node: null, message, values: { bytes, quotaBytes, namespace } });
  }
  if (count > 1 && refusedSubject !== null) {
    const message = `NATS does not let ${id} subscribe to ${refusedSubject}, so no namespace but default is served`;
    alarms.push({ type: "permissions", node: id, message, values: { subject: refusedSubject } });
  }
  return alarms;
}

/** The advice names the larger of the store and the typed state machine. */
function memoryAlarms({ memoryAlarm: node, namespaces }: Store, machine: TypedMachine | null): Alarm[] {
  if (node === null) return [];
  const storeBytes = namespaces.all().reduce((sum, { state }) => sum + state.bytes, 0);
  const machineBytes = machine?.stateBytes ?? 0;
  const advice =
    machineBytes > storeBytes
      ? `the state machine holds ${machineBytes} bytes and the store ${storeBytes}: shrink the machine's state`
      : "delete keys";
  const message = `${node} is short of memory, so the store refuses to grow: ${advice}, or give the nodes more memory`;
  return [{ type: "memory", node, message, values: machineBytes === 0 ? {} : { storeBytes, machineBytes } }];
}
