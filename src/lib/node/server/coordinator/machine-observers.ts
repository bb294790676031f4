/**
 * Holds the clients that wait for a change of the state machine (`ObserveMachine` in proto/store.proto). No handler
 * runs here: a client that gets a new version asks its live queries again.
 *
 * Those queries must leave time for commands. No client can see to that alone, because while one pauses, the others
 * keep the leader busy. So a client has a *cooldown* after its queries, and gets no new version before the cooldown is
 * over.
 *
 * Invariant: a version is never used for two states, nor by two leaders. It is drawn at random and is not stored, so a
 * new leader, whose module or history may differ, wakes every client.
 */
import type { HeldWatch } from "../../../operations/application/survey.ts";
import { checkLimit } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { HeldQueries, type HeldQuery } from "./held-queries.ts";
import type { StoreReply } from "./reply.ts";

/** With this factor, live queries take up to about half of the leader's time, unless `COOLDOWN_MS_MAX` is reached. */
const COOLDOWN_PER_COST = 3;
export const COOLDOWN_MS_MAX = 1000;
/** What a client's round costs the leader besides its queries: the messages, and two confirmations by a majority. */
const ROUND_COST_MS = 0.1;
/** The cooldowns that are over are found by a scan, at most this often. */
const COOLDOWN_SCAN_GAP_MS = 5;

export interface MachineObserversDeps {
  /** Returns a value that differs after each change of the machine's state, such as the immutable state itself. */
  readonly machineState: () => unknown;
  /** Returns 16 random bytes in hex. */
  readonly randomHex: () => string;
}

interface Observer extends HeldQuery {
  readonly reply: StoreReply;
}

const costMsOf = ({ sender }: StoreReply): number => ROUND_COST_MS + (sender?.repeatedReads.costMs ?? 0);

export class MachineObservers {
  readonly #store: StoreState;
  readonly #deps: MachineObserversDeps;
  /** The observers that know the current version. */
  readonly #current = new HeldQueries<Observer>();
  /** The observers that do not, until their cooldown is over. */
  readonly #coolingDown = new HeldQueries<Observer>(undefined, COOLDOWN_SCAN_GAP_MS);
  /** All observers, each with the cost of its client's last round. */
  readonly #costsMs = new Map<StoreReply, number>();
  #totalCostMs = 0;
  /** As of the last poll. */
  #state: unknown;
  /** The version of `#state`, once a client has asked for it. */
  #version: string | null = null;

  constructor(store: StoreState, deps: MachineObserversDeps) {
    this.#store = store;
    this.#deps = deps;
    this.#state = deps.machineState();
  }

  get size(): number {
    return this.#costsMs.size;
  }

  get wakeAtMs(): number {
    return Math.min(this.#current.wakeAtMs, this.#coolingDown.wakeAtMs);
  }

  *held(): Generator<HeldWatch> {
    for (const { sender } of this.#costsMs.keys())
      yield { sender, kind: "machine", count: 1, watched: "machine.watch" };
  }

  /** `slotsTaken` is how much of the limit `watchers` is in use. */
  serve(knownVersion: string, reply: StoreReply, slotsTaken: number, nowMs: number): void {
    if (knownVersion === "") return this.#answer(reply);
    checkLimit(this.#store.limits, "watchers", slotsTaken + 1);
    this.#count(reply);
    if (knownVersion === this.#version) this.#current.hold({ topics: [], untilMs: reply.untilMs, reply });
    else if (!this.#holdForCooldown(reply, nowMs)) this.#answer(this.#released(reply));
  }

  poll(nowMs: number): void {
    const state = this.#deps.machineState();
    const hasChanged = state !== this.#state;
    this.#state = state;
    if (hasChanged) this.#version = null;
    const woken = hasChanged ? this.#current.takeAll() : this.#current.takeOverdue(nowMs);
    for (const observers of [this.#coolingDown.takeOverdue(nowMs), woken])
      for (const { reply } of observers)
        if (!this.#holdForCooldown(reply, nowMs)) this.#released(reply).enqueue(() => this.#answer(reply));
  }

  close(): void {
    for (const { reply } of [...this.#current.takeAll(), ...this.#coolingDown.takeAll()]) this.#released(reply).retry();
  }

  /**
   * Holds an observer if its client's cooldown is not over, and returns whether it does. The client's round may still
   * be under way, so the cooldown is computed anew each time.
   *
   * The cooldown grows with the time that all observers need for a round. For a client with cheap queries, that time is
   * estimated as if all were as cheap, so it does not wait for the others' costly queries.
   */
  #holdForCooldown(reply: StoreReply, nowMs: number): boolean {
    this.#count(reply);
    const roundMs = Math.min(this.#totalCostMs, this.size * costMsOf(reply));
    const cooldownFromMs = reply.sender?.repeatedReads.lastAtMs ?? Number.NEGATIVE_INFINITY;
    const untilMs = Math.min(reply.untilMs, cooldownFromMs + Math.min(COOLDOWN_MS_MAX, COOLDOWN_PER_COST * roundMs));
    if (untilMs <= nowMs) return false;
    this.#coolingDown.hold({ topics: [], untilMs, reply });
    return true;
  }

  #count(reply: StoreReply): void {
    const costMs = costMsOf(reply);
    this.#totalCostMs += costMs - (this.#costsMs.get(reply) ?? 0);
    this.#costsMs.set(reply, costMs);
  }

  #released(reply: StoreReply): StoreReply {
    this.#totalCostMs -= this.#costsMs.get(reply) ?? 0;
    this.#costsMs.delete(reply);
    return reply;
  }

  #answer(reply: StoreReply): void {
    if (reply.sender !== undefined) reply.sender.repeatedReads.costMs = 0;
    this.#version ??= this.#deps.randomHex();
    reply.send({ machineVersion: this.#version });
  }
}
