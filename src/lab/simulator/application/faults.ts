/**
 * The faults of an application. All are drawn before the run, so leaving one out does not change the others.
 *
 * The mistakes of an application show in windows of milliseconds, which a fault at a random time rarely hits. Most faults therefore
 * wait for a moment, such as the start of a write, and strike the replica that has reached it.
 *
 * Invariant: every fault ends, no disk is lost, and all clocks agree.
 */
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
import { Rng } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import { cutLink, type LinkRule } from "../environment/link-conditions.ts";
import type { SimulatedFault, SimulateSettings } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { MOMENTS, type ReplicaMoment, type ReplicaProcess } from "./replica.ts";
import type { Replicas } from "./replicas.ts";

export interface ApplicationFault {
  readonly kind: SimulatedFault;
  readonly atMs: number;
  /** After `atMs`, the fault waits for one of these. Without any, it strikes at once. */
  readonly moments: readonly ReplicaMoment[];
  /** It lets this many of them pass, and so also reaches the later steps of a piece of work. */
  readonly skips: number;
  /** It strikes without its moment if that does not come soon, because some applications only read or watch. */
  readonly isImpatient: boolean;
  readonly delayMs: number;
  readonly forMs: number;
  /** Decides the victim and the variant. */
  readonly seed: string;
}

const WEIGHTS: Readonly<Record<SimulatedFault, number>> = { kill: 3, freeze: 3, cut: 4, deploy: 1, nodes: 1, nats: 1 };
const AIMS: readonly ReplicaMoment[][] = [["write"], ["write"], ["wait", "write"], ["wait", "claim"], [...MOMENTS]];
/** The mean time between two faults. */
const INTERVAL_MS = 5000;
/** More would all strike the one run of a rare job, until that has used up its `maxStarts`. */
const WAITING_MAX = 3;
const PATIENCE_MS = 2000;
/** A new schedule has no past, so the replicas get this long to store theirs before anything strikes blindly. */
const SPARED_MS = 1000;

export function drawApplicationFaults(seed: number, { faults, forMs, client }: SimulateSettings): ApplicationFault[] {
  const rng = new Rng(`faults ${seed}`);
  const all = faults.flatMap((kind) => Array<SimulatedFault>(WEIGHTS[kind]).fill(kind));
  if (all.length === 0 || forMs === 0) return [];
  // Some seeds have few kinds, because a kill can hide what a freeze would show.
  const kinds = rng.chance(0.5) ? all : [rng.pick(all), rng.pick(all)];
  const limitsMs = [client.ttlMs ?? CALL_TIMEOUT_MS, client.callTimeoutMs ?? CALL_TIMEOUT_MS];
  return Array.from({ length: 2 + Math.round((forMs / INTERVAL_MS) * rng.between(0.5, 1.5)) }, (_, at) => {
    const kind = rng.pick(kinds);
    // Many applications do all their work right after their start, so two more faults aim at that.
    const moments = rng.pick(at < 2 ? AIMS : [[], ...AIMS]);
    const atMs = [0, rng.scaled(10, 3000)][at] ?? rng.between(0, forMs);
    const isBlind = moments.length === 0 || kind === "nodes" || kind === "nats";
    return {
      ...{ kind, moments, seed: rng.hex(), atMs: isBlind ? Math.max(SPARED_MS, atMs) : atMs },
      isImpatient: at >= 2 && at % 2 === 0,
      skips: rng.pick(at === 0 ? [0, 0, 0, 1] : [0, 0, 1, 1, 2, 3, 4]),
      delayMs: rng.chance(0.7) ? 0 : rng.scaled(2, 500),
      forMs: rng.pick(limitsMs) * (rng.chance(0.75) ? rng.between(1.1, 2.2) : rng.between(0.1, 1.1)),
    };
  });
}

/** Resolves when the time of the faults is over, and the last one has ended. */
export async function injectFaults(record: RunRecord, replicas: Replicas, plan: ApplicationFault[]): Promise<void> {
  const { environment, settings } = record;
  const active: Promise<void>[] = [];
  /** For each fault that waits, the number of moments that it has yet to let pass. */
  let waiting = new Map<ApplicationFault, number>();

  function strike({ kind, seed, forMs }: ApplicationFault, aimedAt?: ReplicaProcess): void {
    const rng = new Rng(seed);
    const running = rng.shuffled(replicas.alive).filter(({ host }) => !host.isPaused);
    const holder = rng.chance(0.7) ? running.find(({ holding }) => holding.length > 0) : undefined;
    const victim = aimedAt ?? holder ?? running[0];
    if (record.nowMs >= settings.forMs || victim === undefined || !running.includes(victim)) return;
    record.counts.faults += 1;
    active.push(STRIKES[kind]({ record, replicas, victim, forMs, rng }, environment));
  }

  function endWait(fault: ApplicationFault, aimedAt?: ReplicaProcess): void {
    if (waiting.delete(fault)) environment.loop.after(fault.delayMs, () => strike(fault, aimedAt));
  }

  replicas.onMoment = (moment, replica) => {
    for (const [fault, skips] of waiting) if (fault.moments.includes(moment)) waiting.set(fault, skips - 1);
    for (const [fault, skips] of waiting) if (skips < 0) return endWait(fault, replica);
  };
  for (const fault of plan)
    environment.loop.after(fault.atMs, () => {
      waiting.set(fault, fault.skips);
      if (fault.moments.length === 0) endWait(fault);
      waiting = new Map([...waiting].slice(-WAITING_MAX));
      if (fault.isImpatient) environment.loop.after(PATIENCE_MS, () => endWait(fault));
    });
  await environment.sleep(settings.forMs);
  await Promise.all(active);
}

type Strike = Readonly<{ record: RunRecord; replicas: Replicas; victim: ReplicaProcess; forMs: number; rng: Rng }>;

const STRIKES: Record<SimulatedFault, (strike: Strike, environment: SimulatedEnvironment) => Promise<void>> = {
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
    const [deaf, mute] = [cutLink(null, victim.name), cutLink(victim.name, null)];
    const type = rng.pick(["deaf", "deaf", "mute", "mute", "stalls", "disconnected"] as const);
    victim.tell(type, { forMs, holding: victim.holding });
    if (type === "stalls") victim.link.clog(forMs);
    if (type === "disconnected") victim.link.lose(1, forMs);
    return applyRules(environment, { deaf: [deaf], mute: [mute], stalls: [], disconnected: [] }[type], forMs);
  },
  async deploy({ replicas, victim }, environment) {
    for (const replica of new Set([victim, ...replicas.alive])) {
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
};

async function applyRules(environment: SimulatedEnvironment, rules: readonly LinkRule[], forMs: number): Promise<void> {
  for (const rule of rules) environment.conditions.begin(rule);
  await environment.sleep(forMs);
  for (const rule of rules) environment.conditions.end(rule);
}
