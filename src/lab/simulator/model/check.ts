/**
 * A model checker for elections among three servers. It runs the production core through every sequence of events up to
 * a given depth, breadth first.
 *
 * These events are possible in every state:
 * - A deadline expires on any server.
 * - Any message that was ever sent arrives at its receiver. Sent messages stay in the network for ever, which models
 *   loss, delay, reordering and duplication.
 * - A disk makes its oldest write durable.
 * - A server crashes, keeps any prefix of its pending writes, and restarts. The number of crashes is limited.
 *
 * Terms above `termMax` are not explored.
 *
 * These invariants are checked in every state: a term has one leader, counting former leaders by their heartbeats; a
 * server votes once in a term across restarts, judging by its messages and by its disk; the term on a disk never
 * decreases; and the core's own invariants hold for each state and step. The first violation is reached by a shortest
 * path.
 *
 * States that differ only in the names of the servers are merged, by keeping the least of the six namings. The outcome
 * of an event on a server is computed once. A state is identified by a 64-bit hash, so among n states the probability
 * of a collision is about n^2 / 2^65.
 */

import type { NodeId } from "../../../lib/raft/core/types.ts";
import { Catalogue, CRASH, PERMUTATIONS, RECEIVE } from "./catalogue.ts";
import { conflictText } from "./invariants.ts";
import {
  dependsOnFreshness,
  happen,
  MODEL_IDS,
  type ModelEvent,
  type ModelNode,
  newNode,
  type Permutation,
  renamedMessage,
  type Transition,
} from "./node.ts";
import { add, has, Level, RECORD, SERVERS } from "./state.ts";
import { StateTable } from "./table.ts";

export interface ModelOptions {
  /** The maximum number of events from the initial state. */
  readonly depth: number;
  /** The search stops when it has found this many states. */
  readonly statesMax: number;
  readonly termMax: number;
  /** The maximum number of crashes of each server. */
  readonly crashes: number;
  readonly onLevel?: (depth: number, states: number) => void;
}

export interface PathStep {
  readonly node: NodeId;
  readonly event: ModelEvent;
  /** The result of the event, or null if the event threw an exception. */
  readonly transition: Transition | null;
}

export interface ModelVerdict {
  /** All states reachable within this many events have been explored. */
  readonly depth: number;
  readonly states: number;
  /** The number of events tried. A state may be reached by many of them. */
  readonly transitions: number;
  /** Whether the search stopped early at `statesMax`. */
  readonly isCut: boolean;
  /** The terms that have a leader in at least one state. */
  readonly termsLed: readonly number[];
  /** Whether the state space is exhausted, so that more events lead to no new state. */
  readonly isComplete: boolean;
  readonly violation: { readonly what: string; readonly path: readonly PathStep[] } | null;
}

const SERVER_BITS = 2;
const EVENT_BITS = 16;

export function checkModel(options: ModelOptions): ModelVerdict {
  return new ModelSearch(options).run();
}

class ModelSearch {
  readonly #options: ModelOptions;
  readonly #catalogue: Catalogue;
  readonly #known = new StateTable();
  #transitions = 0;
  readonly #scratch = new Uint32Array(RECORD);
  readonly #least = new Uint32Array(RECORD);

  constructor(options: ModelOptions) {
    this.#options = options;
    this.#catalogue = new Catalogue(options.termMax);
  }

  run(): ModelVerdict {
    const first = new Uint32Array(RECORD);
    MODEL_IDS.forEach((id, place) => {
      first[place] = this.#catalogue.nodeNumber(newNode(id, this.#options.crashes));
    });
    let level = new Level();
    this.#canonical(first);
    this.#known.add(this.#least, 0, 0);
    level.push(this.#least, 0);
    let depth = 0;
    while (depth < this.#options.depth && level.count > 0) {
      const next = new Level();
      const violation = this.#expand(level, next);
      if (violation !== null) return this.#verdict(depth, violation, false);
      if (this.#known.count >= this.#options.statesMax) return this.#verdict(depth, null, false);
      level = next;
      if (level.count > 0) depth += 1;
      this.#options.onLevel?.(depth, this.#known.count);
    }
    return this.#verdict(depth, null, level.count === 0);
  }

  #verdict(depth: number, violation: ModelVerdict["violation"], isComplete: boolean): ModelVerdict {
    const isCut = violation === null && !isComplete && depth < this.#options.depth;
    const heartbeats = this.#catalogue.messages.filter(({ body }) => body.type === "heartbeat");
    const termsLed = [...new Set(heartbeats.map(({ term }) => term))].sort();
    const { count: states } = this.#known;
    return { depth, states, transitions: this.#transitions, isCut, isComplete, termsLed, violation };
  }

  /** Adds to `next` all states that are one event away from `level`. */
  #expand(level: Level, next: Level): ModelVerdict["violation"] {
    for (let place = 0; place < level.count; place++) {
      const state = level.at(place);
      const number = level.numberAt(place);
      for (const action of this.#actions(state)) {
        const what = this.#try(state, action, number, next);
        if (what !== null) return { what, path: this.#path(number, action) };
      }
      if (this.#known.count >= this.#options.statesMax) return null;
    }
    return null;
  }

  /**
   * Returns the possible actions. Each holds the event code in its high bits and the server's index in its low bits.
   */
  #actions(state: Uint32Array): number[] {
    const actions: number[] = [];
    for (let server = 0; server < SERVERS; server++) {
      const node = this.#nodeAt(state, server);
      actions.push(server);
      if (node.writes.length > 0) actions.push((1 << SERVER_BITS) | server);
      if (node.crashesLeft > 0)
        for (let kept = 0; kept <= node.writes.length; kept++) actions.push(((CRASH + kept) << SERVER_BITS) | server);
    }
    for (let number = 0; number < this.#catalogue.messages.length; number++)
      if (has(state, number)) this.#arrivals(state, number, actions);
    return actions;
  }

  #arrivals(state: Uint32Array, number: number, actions: number[]): void {
    const message = this.#catalogue.message(number);
    for (let server = 0; server < SERVERS; server++) {
      const id = MODEL_IDS[server];
      if (id === message.from.id || (message.to !== null && message.to !== id)) continue;
      actions.push(((RECEIVE + 2 * number) << SERVER_BITS) | server);
      if (dependsOnFreshness(this.#nodeAt(state, server), message))
        actions.push(((RECEIVE + 2 * number + 1) << SERVER_BITS) | server);
    }
  }

  /** Tries one action, and returns the violation that it causes or null. */
  #try(state: Uint32Array, action: number, parent: number, next: Level): string | null {
    this.#transitions += 1;
    const server = action & ((1 << SERVER_BITS) - 1);
    const before = state[server] ?? 0;
    const outcome = this.#catalogue.outcome(before, action >> SERVER_BITS);
    if (outcome.violation !== null) return outcome.violation;
    const news = outcome.sent.filter((message) => !has(state, message));
    if (outcome.next < 0 || (outcome.next === before && news.length === 0)) return null;
    const violation = this.#withMessages(state, news);
    if (violation !== null) return violation;
    this.#scratch[server] = outcome.next;
    const permutation = this.#canonical(this.#scratch);
    const number = this.#known.add(this.#least, parent, action | (permutation << (SERVER_BITS + EVENT_BITS)));
    if (number !== null) next.push(this.#least, number);
    return null;
  }

  /** Stores `state` with the new messages in `#scratch`, and returns the violation that they cause or null. */
  #withMessages(state: Uint32Array, news: readonly number[]): string | null {
    const scratch = this.#scratch;
    scratch.set(state);
    for (const message of news) {
      const other = this.#catalogue.contradictions(message).find((one) => has(scratch, one));
      if (other !== undefined) return conflictText(this.#catalogue.message(message), this.#catalogue.message(other));
      add(scratch, message);
    }
    return null;
  }

  /** Stores the least naming of `state` in `#least`, and returns the permutation that produces it. */
  #canonical(state: Uint32Array): number {
    let chosen = 0;
    this.#least.fill(0xffffffff);
    for (let number = 0; number < PERMUTATIONS.length; number++)
      if (this.#isLess(state, number)) {
        this.#rename(state, number);
        chosen = number;
      }
    return chosen;
  }

  /** Compares the server states first, and the messages only if those are equal. */
  #isLess(state: Uint32Array, permutation: number): boolean {
    const to = PERMUTATIONS[permutation] ?? [];
    for (let place = 0; place < SERVERS; place++) {
      const from = to.indexOf(place);
      const mine = this.#catalogue.nodeImage(permutation, state[from] ?? 0);
      const least = this.#least[place] ?? 0;
      if (mine !== least) return mine < least;
    }
    const renamed = this.#renamedMessages(state, permutation);
    for (let cell = SERVERS; cell < RECORD; cell++) {
      const mine = renamed[cell] ?? 0;
      const least = this.#least[cell] ?? 0;
      if (mine !== least) return mine < least;
    }
    return false;
  }

  #rename(state: Uint32Array, permutation: number): void {
    const to = PERMUTATIONS[permutation] ?? [];
    this.#least.set(this.#renamedMessages(state, permutation));
    for (let server = 0; server < SERVERS; server++)
      this.#least[to[server] ?? 0] = this.#catalogue.nodeImage(permutation, state[server] ?? 0);
  }

  readonly #renamed = new Uint32Array(RECORD);

  #renamedMessages(state: Uint32Array, permutation: number): Uint32Array {
    const renamed = this.#renamed;
    renamed.fill(0);
    for (let cell = SERVERS; cell < RECORD; cell++)
      for (let bits = state[cell] ?? 0; bits !== 0; bits &= bits - 1) {
        const number = (cell - SERVERS) * 32 + 31 - Math.clz32(bits & -bits);
        add(renamed, this.#catalogue.messageImage(permutation, number));
      }
    return renamed;
  }

  #nodeAt = (state: Uint32Array, server: number): ModelNode => this.#catalogue.node(state[server] ?? 0);

  /**
   * Returns the path to state `number`, followed by the action `last`. Each state is stored under its least naming, so
   * the actions are renamed back to the servers' initial names.
   */
  #path(number: number, last: number): PathStep[] {
    const actions = [...this.#known.actionsTo(number), last];
    /** Maps the names in the stored state to the names on the path. */
    let names: Permutation = PERMUTATIONS[0] ?? [];
    const nodes = MODEL_IDS.map((id) => newNode(id, this.#options.crashes));
    return actions.map((action) => {
      const server = names[action & ((1 << SERVER_BITS) - 1)] ?? 0;
      const event = this.#catalogue.event((action >> SERVER_BITS) & ((1 << EVENT_BITS) - 1));
      const named: ModelEvent =
        event.type === "receive" ? { ...event, message: renamedMessage(event.message, names) } : event;
      const node = nodes[server];
      const transition = node === undefined ? null : attempt(() => happen(node, named));
      if (transition !== null) nodes[server] = transition.node;
      names = after(names, PERMUTATIONS[action >>> (SERVER_BITS + EVENT_BITS)] ?? []);
      return { node: MODEL_IDS[server] ?? "", event: named, transition };
    });
  }
}

/** Returns the permutation that undoes `renaming` and then applies `names`. */
const after = (names: Permutation, renaming: Permutation): Permutation =>
  names.map((_, place) => names[renaming.indexOf(place)] ?? 0);

function attempt(work: () => Transition): Transition | null {
  try {
    return work();
  } catch {
    return null;
  }
}
