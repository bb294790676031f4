/** The network of the simulated cluster. It may lose, duplicate, delay and reorder messages, but never invents one. */
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import { nextBetween, nextRandom, type RandomState } from "../../../../src/lib/raft/core/random.ts";
import type { NodeId } from "../../../../src/lib/raft/core/types.ts";

/** A message on its way to one server. */
export interface Flight {
  readonly to: NodeId;
  readonly message: Message;
  readonly dueAtMs: number;
}

export type Choose = (flight: Flight) => boolean;

/** Selects messages by link, written as "n1>n2", and by type. An omitted argument matches everything. */
export const flightsOf =
  (link: string | null, type: Message["body"]["type"] | null = null): Choose =>
  ({ to, message }) =>
    (link === null || link === `${message.from.id}>${to}`) && (type === null || type === message.body.type);

const LATENCY_MS = { low: 0.2, high: 3 };

export class Network {
  /** The messages in flight, in the order in which they were sent. */
  flights: Flight[] = [];
  readonly #random: RandomState;
  readonly #lossRate: number;
  readonly #cuts = new Set<string>();
  readonly #frozen = new Set<string>();

  constructor(random: RandomState, lossRate: number) {
    this.#random = random;
    this.#lossRate = lossRate;
  }

  /** Sends a message. Returns false if it is lost. */
  post(message: Message, to: NodeId, nowMs: number): boolean {
    const link = `${message.from.id}>${to}`;
    if (this.#cuts.has(link) || this.#isLost()) return false;
    const latencyMs = this.#frozen.has(link) ? Infinity : nextBetween(this.#random, LATENCY_MS.low, LATENCY_MS.high);
    this.flights.push({ to, message, dueAtMs: nowMs + latencyMs });
    return true;
  }

  #isLost(): boolean {
    return this.#lossRate > 0 && nextRandom(this.#random) < this.#lossRate;
  }

  /** Returns the message that is due first. */
  next(): Flight | null {
    let first: Flight | null = null;
    for (const flight of this.flights) if (first === null || flight.dueAtMs < first.dueAtMs) first = flight;
    return first;
  }

  /** Removes the chosen messages from the network without delivering them, and returns them. */
  take(choose: Choose): Flight[] {
    const chosen = new Set(this.flights.filter(choose));
    this.flights = this.flights.filter((flight) => !chosen.has(flight));
    return [...chosen];
  }

  duplicate(choose: Choose): void {
    this.flights.push(...this.flights.filter(choose).map((flight) => ({ ...flight })));
  }

  /** Reverses the order of the chosen messages. */
  reverse(choose: Choose): void {
    const last = this.flights.filter(choose).reverse();
    this.flights = this.flights.map((flight) => (choose(flight) ? (last.shift() ?? flight) : flight));
  }

  /** Drops all messages that are sent on this link from now on. */
  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(`${from}>${to}`);
  }

  heal(): void {
    this.#cuts.clear();
  }

  /** Holds back the messages that are sent on this link from now on, until `thaw` releases them together. */
  freeze(from: NodeId, to: NodeId): void {
    this.#frozen.add(`${from}>${to}`);
  }

  thaw(nowMs: number): void {
    this.#frozen.clear();
    this.flights = this.flights.map((flight) => ({ ...flight, dueAtMs: Math.min(flight.dueAtMs, nowMs) }));
  }
}
