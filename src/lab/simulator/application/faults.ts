/**
 * Injects the faults of a plan into the replicas of an application, its services and its cluster.
 *
 * Invariant: every fault begins within `forMs` and ends, no disk is lost, and all clocks agree.
 */
import { Rng } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import { cutLink, type LinkRule } from "../environment/link-conditions.ts";
import { generalAimsOf, type OutgoingCall, type ServiceState, stepAimsOf } from "./moments.ts";
import type { SimulatedFault } from "./options.ts";
import type { RunRecord } from "./record.ts";
import type { ReplicaProcess } from "./replica.ts";
import type { Replicas } from "./replicas.ts";
import { SERVICE_TIMEOUT_MS } from "./service-network.ts";
import { countHit } from "./tally.ts";

export interface ApplicationFault {
  readonly kind: SimulatedFault;
  /** The fault lets `skips` moments that match `aim` pass, and hits the replica that reaches the next one. */
  readonly trigger: { readonly aim: string; readonly skips: number } | null;
  /** The time from that moment, or without a trigger from the start of the application. */
  readonly delayMs: number;
  readonly forMs: number;
  /** Decides the variant, and without a trigger the victim. */
  readonly seed: string;
}

/**
 * A tick that is due before its schedule has been stored never runs, and the application is not to blame for that. So
 * for this long there is no outage and no fault without a trigger, and the aimed faults leave one replica alone while
 * it has not begun any work.
 */
const SPARED_MS = 1000;

/** A late request arrives within this time after its caller's timeout. */
const LATE_MS_MAX = 3000;
const SERVICE_OUTAGE_MS_MAX = 20_000;
/** An outage loses a request too, so few faults do only that. */
const SERVICE_FAULTS = [
  "requestLost",
  "replyLost",
  "replyLost",
  "replyLost",
  "requestLate",
  "requestLate",
  "outage",
  "outage",
] as const;

const isOutage = (kind: SimulatedFault): boolean => kind === "nodes" || kind === "nats";

/** Resolves when the time of the faults is over, and the last one has ended. */
export async function injectFaults(record: RunRecord, replicas: Replicas, plan: ApplicationFault[]): Promise<void> {
  const { environment, settings } = record;
  const active: Promise<void>[] = [];
  const waiting = new Map<string, { passed: number; readonly faults: ApplicationFault[] }>();
  const aimedAtNames = new Set<string>();

  function isSpared({ name, runningWork }: ReplicaProcess): boolean {
    const isLastUnharmed = !aimedAtNames.has(name) && aimedAtNames.size === settings.replicas - 1;
    return settings.hasSchedules === true && record.nowMs < SPARED_MS && isLastUnharmed && runningWork.length === 0;
  }

  function hit({ kind, seed, forMs }: ApplicationFault, aimedAt?: ReplicaProcess, call?: OutgoingCall): void {
    const rng = new Rng(seed);
    const running = rng.shuffled(replicas.alive).filter(({ host }) => !host.isPaused);
    const holder = rng.chance(0.7) ? running.find(({ holding }) => holding.length > 0) : undefined;
    const victim = aimedAt ?? holder ?? running[0];
    if (record.nowMs >= settings.forMs || victim === undefined || !running.includes(victim)) return;
    record.tally.faults += 1;
    countHit(record.tally, isOutage(kind) ? replicas.alive : [victim]);
    active.push(EFFECTS[kind]({ record, replicas, victim, call, forMs, rng }, environment));
  }

  function begin(fault: ApplicationFault, aimedAt?: ReplicaProcess, call?: OutgoingCall): void {
    const sparedMs = fault.trigger === null || isOutage(fault.kind) ? SPARED_MS - record.nowMs : 0;
    environment.loop.after(Math.max(fault.delayMs, sparedMs), () => hit(fault, aimedAt, call));
  }

  for (const fault of plan) {
    if (fault.trigger === null) begin(fault);
    else if (waiting.has(fault.trigger.aim)) waiting.get(fault.trigger.aim)?.faults.push(fault);
    else waiting.set(fault.trigger.aim, { passed: 0, faults: [fault] });
  }
  // A moment sets off one fault. Any other fault that is due waits for the next moment of its aim,
  // such as that of a retry.
  replicas.onMoment = (moment, replica) => {
    const aims = [...stepAimsOf(moment).map(({ aim }) => aim), ...generalAimsOf(moment)];
    const queues = aims.flatMap((aim) => waiting.get(aim) ?? []);
    for (const queue of queues) queue.passed += 1;
    if (isSpared(replica)) return;
    for (const { passed, faults } of queues) {
      const due = faults.find(({ trigger }) => trigger !== null && trigger.skips < passed);
      if (due === undefined) continue;
      faults.splice(faults.indexOf(due), 1);
      aimedAtNames.add(replica.name);
      return begin(due, replica, moment.call);
    }
  };
  await environment.sleep(settings.forMs);
  await Promise.all(active);
}

interface Hit {
  readonly record: RunRecord;
  readonly replicas: Replicas;
  readonly victim: ReplicaProcess;
  /** The call of a service that has set the fault off. */
  readonly call: OutgoingCall | undefined;
  readonly forMs: number;
  readonly rng: Rng;
}

const EFFECTS: Record<SimulatedFault, (hit: Hit, environment: SimulatedEnvironment) => Promise<void>> = {
  async kill({ replicas, victim, forMs, rng }, environment) {
    victim.end("killed", "", rng.chance(0.5));
    await environment.sleep(rng.scaled(100, forMs));
    replicas.restart(victim);
  },
  async freeze({ victim, forMs }, environment) {
    victim.tell("freezes", { forMs, holding: victim.holding });
    victim.block(forMs);
    await environment.sleep(forMs);
    victim.tell("wakes");
  },
  cut({ victim, forMs, rng }, environment) {
    const deaf = cutLink(null, victim.name);
    const mute = cutLink(victim.name, null);
    const type = rng.pick(["deaf", "deaf", "mute", "mute", "stalls", "disconnected"] as const);
    victim.tell(type, { forMs, holding: victim.holding });
    for (const link of victim.clients.links) {
      if (type === "stalls") link.clog(forMs);
      if (type === "disconnected") link.lose(1, forMs);
    }
    return applyRules(environment, { deaf: [deaf], mute: [mute], stalls: [], disconnected: [] }[type], forMs);
  },
  async deploy({ record, replicas, victim }, environment) {
    for (const replica of new Set([victim, ...replicas.alive])) {
      if (replica !== victim && replica.isAlive) countHit(record.tally, [replica]);
      await replicas.stop(replica);
      replicas.restart(replica);
      await environment.sleep(1000);
    }
  },
  async nodes({ record, forMs, rng }, environment) {
    const { cluster } = environment;
    const type = rng.pick(["leaderDown", "leaderCut", "nodesDown"] as const);
    const { id } = cluster.leader ?? rng.pick(cluster.nodes);
    record.tell("cluster", type, { forMs, text: id });
    if (type === "leaderCut") return applyRules(environment, [cutLink(id, null), cutLink(null, id)], forMs);
    const victims = cluster.nodes.filter((node) => node.driver !== null && (type === "nodesDown" || node.id === id));
    for (const node of victims) {
      node.staysDown = true;
      node.die(rng.pick(["kill", "power"] as const));
    }
    await environment.sleep(forMs);
    for (const node of victims) {
      node.staysDown = false;
      cluster.restart(node);
    }
  },
  nats({ record, forMs }, environment) {
    record.tell("cluster", "natsDown", { forMs });
    environment.broker.restart(forMs);
    return applyRules(environment, [cutLink(null, null)], forMs);
  },
  async service({ record, call, rng }, environment) {
    if (call === undefined) return;
    call.service.tally.struck += 1;
    const type = rng.pick(SERVICE_FAULTS);
    if (type === "requestLate") {
      call.fault = { type, afterTimeoutMs: rng.between(0, LATE_MS_MAX) };
      return environment.sleep(SERVICE_TIMEOUT_MS + call.fault.afterTimeoutMs);
    }
    call.fault = { type: type === "replyLost" ? type : "requestLost" };
    if (type === "outage") await takeDown(record, call.service, rng.between(SERVICE_TIMEOUT_MS, SERVICE_OUTAGE_MS_MAX));
    // The last call that the fault hits has yet to time out.
    await environment.sleep(SERVICE_TIMEOUT_MS);
  },
};

/** Lets the calls of a service fail for all replicas, and resolves when the service is up again. */
async function takeDown(record: RunRecord, service: ServiceState, forMs: number): Promise<void> {
  const { environment, settings } = record;
  if (settings.hasSchedules && record.nowMs < SPARED_MS) await environment.sleep(SPARED_MS - record.nowMs);
  // To a caller that retries, an outage soon after another would be a single one that exceeds the limit.
  if (record.nowMs >= settings.forMs || record.nowMs < service.downUntilMs + SERVICE_OUTAGE_MS_MAX) return;
  service.downUntilMs = record.nowMs + forMs;
  record.tell(service.tally.name, "serviceDown", { forMs });
  await environment.sleep(forMs);
}

async function applyRules(environment: SimulatedEnvironment, rules: readonly LinkRule[], forMs: number): Promise<void> {
  for (const rule of rules) environment.conditions.begin(rule);
  await environment.sleep(forMs);
  for (const rule of rules) environment.conditions.end(rule);
}
