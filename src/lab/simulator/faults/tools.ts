/**
 * Helpers shared by all simulated faults: random durations, the choice of a victim, and traps that a message triggers.
 * After `calm`, no scheduled fault fires and all active faults end.
 */

import type { Body, Message } from "../../../lib/raft/core/message.ts";
import { type NodeId, type Timing, waitMarginMs } from "../../../lib/raft/core/types.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedBroker } from "../environment/broker.ts";
import type { SimulatedCluster } from "../environment/cluster.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { EventLoop } from "../environment/event-loop.ts";
import type { LinkConditions, LinkRule } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";

/**
 * The faults by kind. Each function injects its fault and describes it, or returns null if there was no suitable
 * target.
 */
export type FaultTable = Readonly<Record<string, () => string | null>>;

/** What the faults need to know of a workload. */
export interface FaultTarget {
  /** Set if its checks do not allow for a restore from a backup. */
  readonly forbidsRollback?: boolean;
  /** The faults that hit its own processes. */
  faults?(tools: FaultTools): FaultTable;
  /** Called when all folders are copied. The result is called when they are put back. */
  onBackup?(rng: Rng): () => void;
}

/** An action that runs shortly after a node next sends a message of the given type. */
export interface Trap {
  /** null matches any node. */
  readonly node: SimulatedNode | null;
  readonly messageType: Body["type"];
  /** The maximum delay, in minimum election timeouts. Default: 0.1. */
  readonly within?: number;
  readonly run: (sender: SimulatedNode, to: NodeId | null) => void;
}

/** A node, or the host of a client. */
type Slewable = Pick<SimulatedNode, "slew">;

export class FaultTools {
  readonly rng: Rng;
  readonly loop: EventLoop;
  readonly cluster: SimulatedCluster;
  readonly broker: SimulatedBroker;
  readonly conditions: LinkConditions;
  readonly timing: Timing;
  isCalm = false;
  #traps: Trap[] = [];
  /** Ends the fault that runs alone; null if there is none. */
  #endExclusive: (() => void) | null = null;
  /** The host whose clocks are slewed now. */
  #slewed: Slewable | null = null;

  /** `name` selects the generator. */
  constructor({ rng, loop, cluster, broker, conditions }: SimulatedEnvironment, timing: Timing, name = "faults") {
    this.rng = rng.fork(name);
    this.loop = loop;
    this.cluster = cluster;
    this.broker = broker;
    this.conditions = conditions;
    this.timing = timing;
  }

  /**
   * Cancels scheduled faults, resumes all paused or suspended nodes, repairs their disks and clocks, clears the link
   * conditions and stops the old hosts.
   */
  calm(): void {
    this.#endExclusive?.();
    this.#endSlew();
    this.isCalm = true;
    this.#traps = [];
    this.conditions.clear();
    for (const old of this.cluster.oldHosts) old.die("kill");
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

  /** Calls `run` after `delayMs`, unless the faults have ended by then. */
  later(delayMs: number, run: () => void): void {
    this.loop.after(delayMs, () => {
      if (!this.isCalm) run();
    });
  }

  durationMs(): number {
    const { electionTimeoutMinMs, electionTimeoutMaxMs } = this.timing;
    return this.rng.scaled(electionTimeoutMinMs / 8, electionTimeoutMaxMs * 8);
  }

  /** Returns a random duration of `min` to `max` maximum election timeouts. */
  timeoutsMs(min: number, max: number): number {
    return this.timing.electionTimeoutMaxMs * this.rng.between(min, max);
  }

  /** Picks a running node, with a bias towards the leader. A node that is still forming or joining counts too. */
  victim(): SimulatedNode | null {
    const { leader, nodes, isSelfFormed } = this.cluster;
    if (leader !== null && this.rng.chance(0.4)) return leader;
    const up = nodes.filter(({ driver, isUp }) => (isSelfFormed ? isUp : driver !== null));
    return up.length === 0 ? null : this.rng.pick(up);
  }

  /**
   * Returns a fault that hits a `victim`. `hit` may return false if it had no effect, or a text to
   * replace the id in the trace.
   */
  onVictim(hit: (victim: SimulatedNode) => unknown): () => string | null {
    return () => {
      const victim = this.victim();
      if (victim === null) return null;
      const result = hit(victim);
      if (result === false) return null;
      return typeof result === "string" ? result : victim.id;
    };
  }

  /** Returns the other running nodes in random order. */
  othersThan(node: SimulatedNode): SimulatedNode[] {
    return this.rng.shuffled(this.cluster.nodes.filter((other) => other !== node && other.driver !== null));
  }

  set(trap: Trap): void {
    this.#traps.push(trap);
  }

  /** Must be called for every message that a node sends. */
  onSend(node: SimulatedNode, { to, body }: Message): void {
    if (this.#traps.length === 0 || (body.type === "voteResponse" && !body.granted)) return;
    const trap = this.#traps.find((one) => (one.node ?? node) === node && one.messageType === body.type);
    if (trap === undefined) return;
    this.#traps = this.#traps.filter((one) => one !== trap);
    const withinMs = this.timing.electionTimeoutMinMs * (trap.within ?? 0.1);
    this.later(this.rng.scaled(withinMs / 10_000, withinMs), () => trap.run(node, to));
  }

  /** Applies the link rules for `forMs`. */
  applyRules(rules: readonly LinkRule[], forMs: number): void {
    for (const rule of rules) this.conditions.begin(rule);
    this.loop.after(forMs, () => {
      for (const rule of rules) this.conditions.end(rule);
    });
  }

  pause({ host }: SimulatedNode, forMs: number): boolean {
    if (host === null || host.isPaused) return false;
    host.pause();
    this.later(forMs, () => host.resume());
    return true;
  }

  /** A suspension of at least this length is long enough to be detected from the wall clock. */
  get noticedSleepMs(): number {
    return 2 * waitMarginMs(this.timing.electionTimeoutMinMs) + 5;
  }

  suspend(node: SimulatedNode, forMs: number): boolean {
    const { host } = node;
    if (host === null || host.isPaused) return false;
    node.suspend();
    this.later(this.noticedSleepMs + forMs, () => {
      if (node.host === host) node.resume();
    });
    return true;
  }

  /** Runs the clocks of `target` at `rate` for `forMs`. Returns false if those of any host are slewed already. */
  slew(target: Slewable, rate: number, forMs: number): boolean {
    if (this.#slewed !== null) return false;
    this.#slewed = target;
    target.slew(rate);
    this.later(forMs, () => this.#endSlew());
    return true;
  }

  #endSlew(): void {
    this.#slewed?.slew(null);
    this.#slewed = null;
  }

  stickDisk({ disk }: SimulatedNode, forMs: number): void {
    disk.stuckUntilMs = this.loop.nowMs + forMs;
  }
}

export function mendDisk({ files }: SimulatedNode): void {
  files.failOperation = null;
  files.landedOfFailed = null;
}
