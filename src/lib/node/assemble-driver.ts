/** Builds the driver of a formed node, and connects it to the transport, the listeners and the diagnostics. */

import { DelayMonitor } from "../operations/diagnostics/delays.ts";
import { DiskLagMonitor } from "../operations/diagnostics/disk-lag.ts";
import { divergenceAlarm } from "../operations/diagnostics/divergence/alarm.ts";
import { comparedState } from "../operations/diagnostics/divergence/compared-state.ts";
import { DivergenceMonitor } from "../operations/diagnostics/divergence/monitor.ts";
import type { EventBus } from "../operations/diagnostics/event-bus.ts";
import { createEventBus } from "../operations/diagnostics/leader-change/event-bus.ts";
import { type LeaderChangeDeps, LeaderChangeRecorder } from "../operations/diagnostics/leader-change/recorder.ts";
import { createAppliedPublisher } from "../operations/diagnostics/metrics/applied-publisher.ts";
import { MeteredListener } from "../operations/diagnostics/metrics/metered-listener.ts";
import { startNatsService } from "../operations/diagnostics/metrics/micro-service.ts";
import { FlightRecorder } from "../operations/diagnostics/recorder/flight-recorder.ts";
import { saveAs, saveInFolder } from "../operations/diagnostics/recorder/recording-file.ts";
import { SlownessMonitor } from "../operations/diagnostics/slowness.ts";
import { Tracing } from "../operations/diagnostics/trace/tracing.ts";
import { createViewer } from "../operations/diagnostics/trace/viewer.ts";
import { entryAt, lastPosition } from "../raft/core/log.ts";
import { BATCH_BYTES_MAX } from "../raft/core/replication.ts";
import { configurationIn, initialState, type ServerState } from "../raft/core/state.ts";
import { type Configuration, type Member, sameMember } from "../raft/core/types.ts";
import { Driver } from "../raft/driver/driver.ts";
import { SNAPSHOT_CHUNK_BYTES } from "../raft/driver/snapshots/snapshot-manager.ts";
import type { MembersHost } from "../raft/ports/members.ts";
import type { Formation } from "../raft/ports/storage.ts";
import { ALL_HINTS } from "../raft/ports/transport.ts";
import { ENVELOPE_BYTES_MAX } from "../service/admission.ts";
import type { AppliedBlock } from "../service/ports/applied.ts";
import type { ClientListener } from "../service/ports/client-listener.ts";
import { type Service, serviceFor } from "../service/service.ts";
import { MachineStart } from "../service/typed-machine/cluster/migration/machine-start.ts";
import type { TypedOptions } from "../service/typed-machine/cluster/typed-parts.ts";
import { isRejection } from "../service/typed-machine/format.ts";
import { typedMachineOf } from "../service/typed-machine/recognition.ts";
import { descentOf } from "../wire/lineage.ts";
import type { NodeEnvironment, NodeOptions, NodeSizes } from "./environment.ts";
import type { NodeInspector } from "./inspector.ts";
import { type NodeResources, warningsOf } from "./resources.ts";
import { NatsClientListener } from "./server/client-listener.ts";
import { StoreCoordinator } from "./server/coordinator/coordinator.ts";
import { MembersListener } from "./server/members-listener.ts";
import { answerRollCalls } from "./server/roll-call.ts";
import { LinkTransport } from "./transport/link-transport.ts";
import { Rivals } from "./transport/rivals.ts";

/**
 * Space for a frame's envelope, and for the joint configuration of the largest cluster, which travels with a snapshot
 * chunk.
 */
const FRAME_OVERHEAD_BYTES = 64 * 1024;

/**
 * The largest frame that a node sends. It holds a batch, one command that is larger than a batch, or a snapshot chunk.
 */
export const FRAME_BYTES_SENT_MAX =
  Math.max(BATCH_BYTES_MAX, ENVELOPE_BYTES_MAX, SNAPSHOT_CHUNK_BYTES) + FRAME_OVERHEAD_BYTES;

export interface NodeParts extends NodeResources {
  readonly options: NodeOptions;
  readonly environment: NodeEnvironment;
  readonly self: Member;
  /** True if the folder belonged to no cluster when it was opened. */
  readonly isNew: boolean;
  readonly inspector: NodeInspector;
  readonly members: MembersHost;
}

export function assembleDriver(
  node: NodeParts,
  { clusterId, configuration }: Formation,
): { driver: Driver<Service>; tracing: Tracing } {
  const { clusterName, snapshotEvery, sizes = {}, hints = ALL_HINTS, log, observer } = node.options;
  const { environment } = node;
  const { openMemoryMeter } = environment;
  const { id: nodeId, incarnation } = node.self;
  const state = stateOf(node, configuration);
  const machineStart = new MachineStart((index) => entryAt(state.log, index));
  node.machine.followLog(machineStart, isFoundedWithMachine(node, configuration));
  const randomHex = (): string => environment.randomHex();
  const boot = randomHex();
  const bus = createEventBus({ link: node.link, clusterName, nodeId, log: warningsOf(node.options) });
  const recorderDeps = leaderChangeDeps(node, clusterId, boot, bus);
  let coordinator: StoreCoordinator | null = null;
  const viewer = createViewer({
    state,
    store: node.store,
    clock: environment.clock,
    leaseDeadlineMs: (lease, namespace) => coordinator?.leaseDeadlineMs(lease, namespace) ?? null,
  });
  const tracing = new Tracing(state, viewer);
  environment.onTracing?.(tracing);
  const diskLag = new DiskLagMonitor(state);
  node.inspector.diskLag = diskLag;
  const slowness = new SlownessMonitor({
    state,
    log,
    cpuWaits: node.inspector.cpuWaits,
    commandWaitMs: () => node.inspector.listener?.commandWaitMs ?? 0,
    readWaitMs: () => Math.max(node.inspector.listener?.readWaitMs ?? 0, node.inspector.coordinator?.readWaitMs ?? 0),
  });
  node.inspector.addAlarmSource(() => slowness.alarms);
  node.inspector.slowness = slowness;
  if (environment.serviceVersion !== undefined)
    node.inspector.delays = new DelayMonitor(state, environment.clock.nowMs());
  const rivals = new Rivals(clusterId, environment.clock, node.options.timing.heartbeatMs);
  node.inspector.rivals = rivals;
  answerRollCalls({ link: node.link, clusterName, clusterId, rivals });
  const { firstTerm } = descentOf(clusterId);
  const typed = typedMachineOf(node.own);
  const service = serviceFor({
    state,
    clusterId,
    clock: environment.clock,
    log,
    randomHex,
    listener: openListener(node, clusterId, rivals),
    sessions: node.machine,
    typed: typedOptionsOf(node),
    onHandlerTime: (handler, tookMs, sessionId) => {
      node.inspector.cpuWaits.noteHandler(handler, tookMs);
      if (sessionId !== undefined) node.inspector.listener?.chargeSession(sessionId, tookMs);
    },
    coordinator: (host) => {
      coordinator = new StoreCoordinator({
        host,
        clusterName,
        store: node.store,
        // Only a typed state machine shows its state. Any other may change with each entry.
        machineState: () => typed?.state ?? host.appliedIndex(),
        link: node.link,
        clock: environment.clock,
        randomHex,
        log,
        storedIndex: lastPosition(state.log).index,
      });
      node.inspector.coordinator = coordinator;
      return coordinator;
    },
    memory: openMemoryMeter && {
      openMeter: (onCollection, logger) => openMemoryMeter(onCollection, logger, node.options.memoryLimitBytes),
      store: node.store,
    },
    onBlock: appliedPublisher(node, clusterId),
    applyObserver: divergenceMonitor(node, clusterId, state, bus),
  });
  const driver = new Driver({
    ...service,
    state,
    identity: { clusterName, clusterId, nodeId, incarnation },
    storage: node.storage,
    timedStorage: node.inspector.metrics.timed(node.storage),
    transport: new LinkTransport({
      link: node.link,
      codec: environment.createCodec(node.keys),
      boot,
      frameBytesMax: FRAME_BYTES_SENT_MAX,
      hints,
      rivals,
      clock: environment.clock,
      log: warningsOf(node.options),
    }),
    tracer: environment.createTracer?.(viewer) ?? tracing,
    afterBatch: (nowMs, isDiskFull) => {
      slowness.poll(nowMs, isDiskFull);
      diskLag.poll(nowMs);
      node.inspector.delays?.poll(nowMs);
    },
    snapshotEvery,
    ...(sizes.chunkBytes === undefined ? {} : { chunkBytesMax: sizes.chunkBytes }),
    clock: environment.clock,
    log,
    observer,
    recorder: recorderOf(node.options, environment, state),
    leaderChanges:
      recorderDeps &&
      ((conditions) => new LeaderChangeRecorder({ ...recorderDeps, firstTerm }, state, environment.clock, conditions)),
    onSnapshotInstalled: environment.onSnapshotInstalled,
  });
  node.inspector.running = { state, report: () => driver.report(), memory: () => driver.application.memory };
  node.inspector.typedMachine = typed;
  node.inspector.holdingUp = (command) => driver.application.holdingUp(command);
  environment.onReplica?.({
    state: comparedState(node.store, node.own, node.storage.snapshots),
    index: () => driver.application.stateIndex,
  });
  return { driver, tracing };
}

function typedOptionsOf({ own, options, environment, storage }: NodeParts): TypedOptions | undefined {
  const machine = typedMachineOf(own);
  if (machine === null) return undefined;
  const { announcedByAll } = environment;
  const hasRunWithoutMachine = options.hasAlwaysHadMachine === false;
  return { machine, commandsFile: storage.commandsFile, announcedByAll, hasRunWithoutMachine };
}

function isFoundedWithMachine({ options, storage, self }: NodeParts, { voters }: Configuration): boolean {
  if (options.hasAlwaysHadMachine !== true || storage.snapshots.latest !== null) return false;
  return voters.some((voter) => sameMember(voter, self));
}

/** `first` is the configuration that the cluster was formed with. */
function stateOf(node: NodeParts, first: Configuration): ServerState {
  const { timing, priority, preferences, sizes = {} } = node.options;
  const { hardState, base, entries } = node.storage.recovered;
  const snapshot = node.storage.snapshots.latest;
  const configuration = snapshot?.configuration ?? first;
  const seed = node.environment.randomSeed();
  const recovered = { configuration, hardState, base, snapshot, entries, isNew: node.isNew };
  const typed = typedMachineOf(node.own);
  const commands = typed === null ? {} : { commands: typed.announcement };
  const request = { timing, priority, ...(preferences && { preferences: { ...preferences, ...commands } }) };
  const state = initialState({ self: node.self, seed, ...request, ...recovered, ...coreSizes(sizes) });
  node.environment.onState?.(state);
  return state;
}

function appliedPublisher(node: NodeParts, clusterId: string): ((block: AppliedBlock) => void) | undefined {
  if (node.environment.publishesApplied !== true) return undefined;
  const { clusterName } = node.options;
  return createAppliedPublisher({ link: node.link, clusterName, keys: node.keys, clusterId, member: node.self });
}

function divergenceMonitor(
  node: NodeParts,
  clusterId: string,
  state: ServerState,
  bus: EventBus,
): DivergenceMonitor | undefined {
  if (node.environment.publishesApplied !== true) return undefined;
  const monitor = new DivergenceMonitor({
    clusterId,
    self: node.self,
    configuration: () => configurationIn(state),
    state: comparedState(node.store, node.own, node.storage.snapshots),
    // A typed rejection quotes an exception, whose wording depends on the version of Node.js.
    isRejection: typedMachineOf(node.own) === null ? undefined : isRejection,
    bus,
    keys: node.keys,
    clock: node.environment.clock,
    log: node.options.log,
  });
  node.inspector.addAlarmSource(() => monitor.divergences.map(divergenceAlarm));
  return monitor;
}

function leaderChangeDeps(
  node: NodeParts,
  clusterId: string,
  boot: string,
  bus: EventBus,
): LeaderChangeDeps | undefined {
  const { log, observer } = node.options;
  const meter = node.environment.openThreadMeter?.();
  if (meter === undefined) return undefined;
  return {
    clusterId,
    bus,
    meter,
    boot,
    onObservation: (observation) => observer.onObservation?.(observation),
    onEventLoopDelay: (ms, waitedMs) => {
      const nowMs = node.environment.clock.nowMs();
      node.inspector.cpuWaits.note(nowMs, ms, waitedMs);
      node.inspector.metrics.eventLoopDelay.observe(ms);
      node.inspector.delays?.noteEventLoopDelay(nowMs, ms);
    },
    needsDetail: () => node.inspector.slowness?.hasSlowSync === true,
    onWhy: (update) => {
      log.info({ why: update.why, refined: update.refined }, "the leader has changed");
      node.inspector.recordLeaderChange(update);
      observer.onWhy?.(update);
    },
  };
}

/** Opens the client listener, together with the NATS micro service and the listener for member administration. */
function openListener(node: NodeParts, clusterId: string, rivals: Rivals): ClientListener {
  const { clusterName, nodeId } = node.options;
  const { clock, serviceVersion: version } = node.environment;
  const log = warningsOf(node.options);
  const { electionTimeoutMaxMs } = node.options.timing;
  const listener = new NatsClientListener({
    link: node.link,
    clusterName,
    clusterId,
    nodeId,
    rivals,
    electionTimeoutMaxMs,
    log,
    clock,
  });
  node.inspector.listener = listener;
  if (version === undefined) return listener;
  const metered = new MeteredListener(listener, clock, node.inspector.metrics);
  startNatsService({ link: node.link, clusterName, nodeId, version, listener: metered, clock, log });
  return new MembersListener({
    listener: metered,
    link: node.link,
    clusterName,
    clusterId,
    rivals,
    host: node.members,
    log,
  });
}

function recorderOf(
  options: NodeOptions,
  environment: NodeEnvironment,
  state: ServerState,
): FlightRecorder | undefined {
  const { nodeId, clusterName: cluster, recording = null, folder } = options;
  if (recording === null) return undefined;
  const { fileSystem, clock } = environment;
  return new FlightRecorder({
    state,
    cluster,
    bytesMax: recording.bytes,
    wallMs: () => clock.wallMs(),
    save: (bytes, file) =>
      file === null
        ? saveInFolder(fileSystem, recording.folder ?? folder, nodeId, bytes)
        : saveAs(fileSystem, file, bytes),
  });
}

const coreSizes = ({ trailingEntries, batchEntries }: NodeSizes) => ({
  ...(trailingEntries === undefined ? {} : { trailingEntries }),
  ...(batchEntries === undefined ? {} : { batchEntries }),
});
