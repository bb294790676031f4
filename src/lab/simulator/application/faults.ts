/**
 * The faults of an application. All are drawn before the run, so leaving one out does not change the others.
 *
 * The mistakes of an application show in windows of milliseconds, which a fault at a random time rarely hits. Most faults therefore
 * wait for a moment, such as the start of a write, and strike the replica that has reached it.
 *
 * Invariant: every fault ends, no disk is lost, and all clocks agree.
 */
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
import { Rng } from "../../scenario/rng.ts";
import { cutLink, type LinkRule } from "../link-conditions.ts";
import type { SimulatedFault, SimulateSettings } from "./options.ts";
import type { RunRecord } from "./record.ts";
import type { ReplicaMoment, ReplicaProcess } from "./replica.ts";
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
const AIMS: readonly (readonly ReplicaMoment[])[] = [
  [],
  ["write"],
  ["write"],
  ["wait", "write"],
  ["wait", "claim"],
  ["claim", "wait", "write", "answer"],
];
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
    const moments = rng.pick(at < 2 ? AIMS.slice(1) : AIMS);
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

export class ApplicationFaults {
  readonly #record: RunRecord;
  readonly #replicas: Replicas;
  readonly #active: Promise<void>[] = [];
  #waiting: ApplicationFault[] = [];

  constructor(record: RunRecord, replicas: Replicas) {
    this.#record = record;
    this.#replicas = replicas;
    replicas.onMoment = (moment, replica) => {
      this.#waiting = this.#waiting.map((one) =>
        one.moments.includes(moment) ? { ...one, skips: one.skips - 1 } : one,
      );
      const fault = this.#waiting.find(({ skips }) => skips < 0);
      if (fault !== undefined) this.#endWait(fault, replica);
    };
  }

  /** Resolves when the time of the faults is over, and the last one has ended. */
  async inject(plan: readonly ApplicationFault[]): Promise<void> {
    const { environment, settings } = this.#record;
    for (const fault of plan)
      environment.loop.after(fault.atMs, () => {
        if (fault.moments.length === 0) this.#schedule(fault);
        else this.#waiting = [...this.#waiting, fault].slice(-WAITING_MAX);
        if (fault.isImpatient) environment.loop.after(PATIENCE_MS, () => this.#endWait(fault));
      });
    await environment.sleep(settings.forMs);
    await Promise.all(this.#active);
  }

  #endWait(fault: ApplicationFault, aimedAt?: ReplicaProcess): void {
    const others = this.#waiting.filter(({ seed }) => seed !== fault.seed);
    if (others.length < this.#waiting.length) this.#schedule(fault, aimedAt);
    this.#waiting = others;
  }

  #schedule(fault: ApplicationFault, aimedAt?: ReplicaProcess): void {
    this.#record.environment.loop.after(fault.delayMs, () => {
      if (this.#record.nowMs >= this.#record.settings.forMs) return;
      const rng = new Rng(fault.seed);
      const running = rng.shuffled(this.#replicas.alive).filter(({ host }) => !host.isPaused);
      const holder = rng.chance(0.7) ? running.find(({ holding }) => holding.length > 0) : undefined;
      const victim = aimedAt ?? holder ?? running[0];
      if (victim === undefined || !running.includes(victim)) return;
      this.#record.counts.faults += 1;
      this.#active.push(this[fault.kind](victim, fault.forMs, rng));
    });
  }

  async kill(victim: ReplicaProcess, forMs: number, rng: Rng): Promise<void> {
    victim.end("killed", "", rng.chance(0.5));
    await this.#record.environment.sleep(rng.scaled(100, forMs));
    this.#replicas.restart(victim);
  }

  async freeze(victim: ReplicaProcess, forMs: number): Promise<void> {
    victim.tell("freezes", { forMs, holding: victim.holding });
    victim.block(forMs);
    await this.#record.environment.sleep(forMs);
    victim.tell("wakes");
  }

  cut(victim: ReplicaProcess, forMs: number, rng: Rng): Promise<void> {
    const [deaf, mute] = [cutLink(null, victim.name), cutLink(victim.name, null)];
    const type = rng.pick(["deaf", "deaf", "mute", "mute", "stalls", "disconnected"] as const);
    victim.tell(type, { forMs, holding: victim.holding });
    if (type === "stalls") victim.link.clog(forMs);
    if (type === "disconnected") victim.link.lose(1, forMs);
    return this.#apply({ deaf: [deaf], mute: [mute], stalls: [], disconnected: [] }[type], forMs);
  }

  async deploy(first: ReplicaProcess): Promise<void> {
    for (const replica of new Set([first, ...this.#replicas.alive])) {
      await this.#replicas.stop(replica);
      this.#replicas.restart(replica);
      await this.#record.environment.sleep(1000);
    }
  }

  /** Strikes the leader or all nodes. */
  async nodes(_: ReplicaProcess, forMs: number, rng: Rng): Promise<void> {
    const { cluster } = this.#record.environment;
    const type = rng.pick(["leaderDown", "leaderCut", "nodesDown"] as const);
    const leader = cluster.leader ?? rng.pick(cluster.nodes);
    this.#record.tell("cluster", type, { forMs, text: leader.id });
    if (type === "leaderCut") return this.#apply([cutLink(leader.id, null), cutLink(null, leader.id)], forMs);
    const victims = (type === "nodesDown" ? cluster.nodes : [leader]).filter(({ driver }) => driver !== null);
    for (const node of victims) {
      node.staysDown = true;
      node.die(rng.pick(["kill", "power"] as const));
    }
    await this.#record.environment.sleep(forMs);
    for (const node of victims) {
      node.staysDown = false;
      cluster.restart(node);
    }
  }

  nats(_: ReplicaProcess, forMs: number): Promise<void> {
    this.#record.tell("cluster", "natsDown", { forMs });
    this.#record.environment.broker.restart(forMs);
    return this.#apply([cutLink(null, null)], forMs);
  }

  async #apply(rules: readonly LinkRule[], forMs: number): Promise<void> {
    const { environment } = this.#record;
    for (const rule of rules) environment.conditions.begin(rule);
    await environment.sleep(forMs);
    for (const rule of rules) environment.conditions.end(rule);
  }
}
