/**
 * What all faults need: dice, time, somebody to strike, and a trap for who says a certain word. Law: once it is calm nothing
 * that was set out to happen happens any more, and what was begun ends.
 */
import type { Body, Message } from "../../../lib/core/message.ts";
import { leaseMarginMs, type NodeId, type Timing } from "../../../lib/core/types.ts";
import type { History } from "../../checkers/history.ts";
import type { Rng } from "../../scenario/rng.ts";
import type { SimulatedBroker } from "../broker.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { EventLoop } from "../event-loop.ts";
import type { LinkConditions, LinkRule } from "../link-conditions.ts";
import type { SimulatedNode } from "../node.ts";
import type { Trace } from "../trace.ts";
import type { SimulatedClient } from "../workload.ts";

export interface FaultDeps {
  readonly rng: Rng;
  readonly loop: EventLoop;
  readonly cluster: SimulatedCluster;
  readonly broker: SimulatedBroker;
  readonly weather: LinkConditions;
  readonly timing: Timing;
  readonly trace: Trace;
  readonly clients: readonly SimulatedClient[];
  readonly history: History;
}

/** Each says what it did; null: there was nothing to do it to. */
export type FaultTable = Readonly<Record<string, () => string | null>>;

/** Something happens soon after a node has next said this. */
export interface Trap {
  /** null: any. */
  readonly node: SimulatedNode | null;
  readonly said: Body["type"];
  /** In least election timeouts: how soon at most. Default 0.1. */
  readonly within?: number;
  readonly run: (sender: SimulatedNode, to: NodeId | null) => void;
}

export class FaultTools {
  readonly rng: Rng;
  readonly loop: EventLoop;
  readonly cluster: SimulatedCluster;
  readonly broker: SimulatedBroker;
  readonly weather: LinkConditions;
  readonly timing: Timing;
  readonly clients: readonly SimulatedClient[];
  readonly history: History;
  isCalm = false;
  #traps: Trap[] = [];
  /** Ends the fault that runs alone; null if there is none. */
  #endExclusive: (() => void) | null = null;

  constructor({ rng, loop, cluster, broker, weather, timing, clients, history }: FaultDeps) {
    this.clients = clients;
    this.history = history;
    this.rng = rng;
    this.loop = loop;
    this.cluster = cluster;
    this.broker = broker;
    this.weather = weather;
    this.timing = timing;
  }

  /** Nothing that was planned happens any more; what sleeps, is paused or stuck goes on, and the sky is clear. */
  calm(): void {
    this.#endExclusive?.();
    this.isCalm = true;
    this.#traps = [];
    this.weather.clear();
    for (const node of this.cluster.nodes) {
      if (node.host?.isSuspended === true) this.loop.after(this.noticedSleepMs, () => node.resume());
      else node.resume();
      node.disk.stuckUntilMs = 0;
      mendDisk(node);
    }
  }

  get isExclusiveFaultActive(): boolean {
    return this.#endExclusive !== null;
  }

  /** No new fault begins until `end` has been called, which happens after `forMs` or when the calm begins. */
  runAlone(forMs: number, end: () => void): void {
    this.#endExclusive = () => {
      this.#endExclusive = null;
      end();
    };
    this.later(forMs, this.#endExclusive);
  }

  /** After `delayMs`, unless it is calm by then. */
  later(delayMs: number, run: () => void): void {
    this.loop.after(delayMs, () => {
      if (!this.isCalm) run();
    });
  }

  durationMs(): number {
    const { electionTimeoutMinMs, electionTimeoutMaxMs } = this.timing;
    return this.rng.scaled(electionTimeoutMinMs / 8, electionTimeoutMaxMs * 8);
  }

  /** So many longest election timeouts, from `min` to `max`. */
  timeoutsMs(min: number, max: number): number {
    return this.timing.electionTimeoutMaxMs * this.rng.between(min, max);
  }

  /** The leader more often than its share. */
  victim(): SimulatedNode | null {
    const { leader, nodes } = this.cluster;
    if (leader !== null && this.rng.chance(0.4)) return leader;
    const up = nodes.filter(({ driver }) => driver !== null);
    return up.length === 0 ? null : this.rng.pick(up);
  }

  /** The nodes that run, but for this one, in any order. */
  othersThan(node: SimulatedNode): SimulatedNode[] {
    return this.rng.shuffled(this.cluster.nodes.filter((other) => other !== node && other.driver !== null));
  }

  set(trap: Trap): void {
    this.#traps.push(trap);
  }

  /** To be told of all that nodes say. */
  said(node: SimulatedNode, { to, body }: Message): void {
    if (this.#traps.length === 0 || (body.type === "voteResponse" && !body.granted)) return;
    const trap = this.#traps.find((one) => (one.node ?? node) === node && one.said === body.type);
    if (trap === undefined) return;
    this.#traps = this.#traps.filter((one) => one !== trap);
    const withinMs = this.timing.electionTimeoutMinMs * (trap.within ?? 0.1);
    this.later(this.rng.scaled(withinMs / 10_000, withinMs), () => trap.run(node, to));
  }

  /** While the storms last. */
  storms(storms: readonly LinkRule[], forMs: number): void {
    for (const storm of storms) this.weather.begin(storm);
    this.loop.after(forMs, () => {
      for (const storm of storms) this.weather.end(storm);
    });
  }

  pause({ host }: SimulatedNode, forMs: number): boolean {
    if (host === null || host.isPaused) return false;
    host.pause();
    this.loop.after(forMs, () => host.resume());
    return true;
  }

  /** Longer than what no calendar could tell. */
  get noticedSleepMs(): number {
    return 2 * leaseMarginMs(this.timing.electionTimeoutMinMs) + 5;
  }

  suspend(node: SimulatedNode, forMs: number): boolean {
    const { host } = node;
    if (host === null || host.isPaused) return false;
    node.suspend();
    this.loop.after(this.noticedSleepMs + forMs, () => {
      if (node.host === host) node.resume();
    });
    return true;
  }

  stickDisk({ disk }: SimulatedNode, forMs: number): void {
    disk.stuckUntilMs = this.loop.nowMs + forMs;
  }
}

export function mendDisk({ files }: SimulatedNode): void {
  files.failOperation = null;
  files.landedOfFailed = null;
}
