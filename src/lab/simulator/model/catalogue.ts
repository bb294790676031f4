/**
 * Numbers the server states and messages of the model checker, and caches the outcome of each event in each server
 * state. Every outcome is computed once and never changes.
 */

import { reasonOf } from "../../../lib/errors.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import { contradict } from "./invariants.ts";
import {
  happen,
  keyOf,
  type ModelEvent,
  type ModelNode,
  type Permutation,
  renamedMessage,
  renamedNode,
} from "./node.ts";
import { MESSAGE_CELLS } from "./state.ts";

export const PERMUTATIONS: readonly Permutation[] = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
];
/**
 * Event codes: 0 is a deadline, 1 is a sync, CRASH + n is a crash that keeps n writes, and each message has two codes
 * from RECEIVE on.
 */
export const CRASH = 2;
export const RECEIVE = 16;

/** The outcome of an event, in terms of catalogue numbers. */
export interface EventOutcome {
  /** The next server state, or -1 after a violation or if the term would exceed `termMax`. */
  readonly next: number;
  readonly sent: readonly number[];
  readonly violation: string | null;
}

export class Catalogue {
  readonly #nodes: ModelNode[] = [];
  readonly #nodeNumbers = new Map<string, number>();
  readonly messages: Message[] = [];
  readonly #messageNumbers = new Map<string, number>();
  /** Indexed by server state, then by event code. */
  readonly #outcomes: (EventOutcome | undefined)[][] = [];
  /** Indexed by permutation, then by catalogue number. */
  readonly #nodeImages: number[][] = PERMUTATIONS.map(() => []);
  readonly #messageImages: number[][] = PERMUTATIONS.map(() => []);
  /** For each message, the messages that contradict it. */
  readonly #conflicts: number[][] = [];
  readonly #termMax: number;

  /** Terms above `termMax` are not explored. */
  constructor(termMax: number) {
    this.#termMax = termMax;
  }

  /** Returns the messages that must never be sent in the same run as `message`. */
  contradictions(message: number): readonly number[] {
    return this.#conflicts[message] ?? [];
  }

  outcome(node: number, code: number): EventOutcome {
    const ofNode = this.#outcomes[node] ?? [];
    const known = ofNode[code];
    if (known !== undefined) return known;
    const outcome = this.#computed(node, code);
    ofNode[code] = outcome;
    this.#outcomes[node] = ofNode;
    return outcome;
  }

  #computed(number: number, code: number): EventOutcome {
    try {
      const { node: next, sent } = happen(this.node(number), this.event(code));
      if (next.state.term > this.#termMax) return { next: -1, sent: [], violation: null };
      const useful = sent.filter(({ body }) => body.type !== "preVoteRequest" || body.nextTerm <= this.#termMax);
      return {
        next: this.nodeNumber(next),
        sent: useful.map((message) => this.#messageNumber(message)),
        violation: null,
      };
    } catch (error) {
      return { next: -1, sent: [], violation: reasonOf(error) };
    }
  }

  event(code: number): ModelEvent {
    if (code === 0) return { type: "deadline" };
    if (code === 1) return { type: "sync" };
    if (code < RECEIVE) return { type: "crash", kept: code - CRASH };
    const message = this.message((code - RECEIVE) >> 1);
    return { type: "receive", message, leaderIsFresh: (code - RECEIVE) % 2 === 0 };
  }

  nodeImage(permutation: number, number: number): number {
    const images = this.#nodeImages[permutation] ?? [];
    images[number] ??= this.nodeNumber(renamedNode(this.node(number), PERMUTATIONS[permutation] ?? []));
    return images[number];
  }

  messageImage(permutation: number, number: number): number {
    const images = this.#messageImages[permutation] ?? [];
    images[number] ??= this.#messageNumber(renamedMessage(this.message(number), PERMUTATIONS[permutation] ?? []));
    return images[number];
  }

  nodeNumber(node: ModelNode): number {
    const key = keyOf(node);
    const known = this.#nodeNumbers.get(key);
    if (known !== undefined) return known;
    this.#nodeNumbers.set(key, this.#nodes.length);
    return this.#nodes.push(node) - 1;
  }

  #messageNumber(message: Message): number {
    const key = keyOf(message);
    const known = this.#messageNumbers.get(key);
    if (known !== undefined) return known;
    const number = this.messages.length;
    if (number >= MESSAGE_CELLS * 32)
      throw new RangeError(`more than ${MESSAGE_CELLS * 32} messages: raise MESSAGE_CELLS`);
    this.#messageNumbers.set(key, number);
    this.#conflicts.push([]);
    this.messages.forEach((other, place) => {
      if (!contradict(message, other)) return;
      this.#conflicts[number]?.push(place);
      this.#conflicts[place]?.push(number);
    });
    this.messages.push(message);
    return number;
  }

  node(number: number): ModelNode {
    const node = this.#nodes[number];
    if (node === undefined) throw new RangeError(`no server ${number}`);
    return node;
  }

  message(number: number): Message {
    const message = this.messages[number];
    if (message === undefined) throw new RangeError(`no message ${number}`);
    return message;
  }
}
