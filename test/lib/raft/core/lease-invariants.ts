/** Tracks the leader leases in the simulation's true time, and checks that no two servers hold a lease at once. */
import type { Lease } from "../../../../src/lib/raft/core/effect.ts";
import type { NodeId } from "../../../../src/lib/raft/core/types.ts";

interface Clocked {
  readonly id: NodeId;
  readonly clockRate: number;
}

interface Held {
  readonly id: NodeId;
  readonly fromMs: number;
  readonly untilMs: number;
}

export class LeaseInvariants {
  /** The number of leases taken, not counting renewals. */
  taken = 0;
  /** The number of leases that began some time after the election, because an earlier lease might still have run. */
  delayed = 0;
  readonly #held = new Map<NodeId, Held>();

  /** Records the lease that a server reports at the true time `nowMs`. */
  set({ id, clockRate }: Clocked, lease: Lease | null, nowMs: number): void {
    const before = this.#held.get(id);
    this.#held.delete(id);
    if (before !== undefined) this.#close({ ...before, untilMs: Math.min(before.untilMs, nowMs) });
    if (lease === null) return;
    if (before === undefined) {
      this.taken += 1;
      if (lease.fromMs > nowMs * clockRate) this.delayed += 1;
    }
    const held = { id, fromMs: Math.max(nowMs, lease.fromMs / clockRate), untilMs: lease.untilMs / clockRate };
    for (const other of [...this.#held.values(), ...this.#past]) this.#mustNotMeet(held, other);
    this.#held.set(id, held);
  }

  /** Ends the lease of a server that has gone down. */
  lost(server: Clocked, nowMs: number): void {
    this.set(server, null, nowMs);
  }

  /** Leases that have ended. They are kept because a lease that is reported later may still overlap them. */
  #past: Held[] = [];

  #close(held: Held): void {
    if (held.untilMs <= held.fromMs) return;
    this.#past = [...this.#past.filter(({ untilMs }) => untilMs > held.fromMs - 10_000), held];
  }

  #mustNotMeet(one: Held, other: Held): void {
    const fromMs = Math.max(one.fromMs, other.fromMs);
    const untilMs = Math.min(one.untilMs, other.untilMs);
    if (one.id === other.id || untilMs <= fromMs) return;
    throw new Error(`leases overlap: ${one.id} and ${other.id} hold one from ${fromMs} to ${untilMs} ms`);
  }
}
