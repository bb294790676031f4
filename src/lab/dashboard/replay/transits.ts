/**
 * Follows each message of a run from its sender to its receiver. Messages carry no number, so an arrival is matched to
 * a departure by its content. Two messages with the same content look the same on the page, so a swap does no harm.
 */
import type { MessageView } from "../../../lib/raft/ports/trace.ts";
import type { Transit, TransitMessage } from "./format.ts";

type OpenTransit = { -readonly [Key in keyof Transit]: Transit[Key] };

const keyOf = ({ kind, from, term, index, count, ok }: MessageView, receiver: string): string =>
  [kind, from, receiver, term, index, count, ok].join();

const isHeld = ({ heldMs, releasedMs }: Transit): boolean => heldMs !== undefined && releasedMs === undefined;
const wasNeverHeld = ({ heldMs }: Transit): boolean => heldMs === undefined;

/** This is less than the time between two events, so a duplicate leaves after the previous event. */
const DUPLICATE_MS = 0.0005;
/** The events of one virtual instant lie closer together than this. */
const INSTANT_MS = 0.02;

/** `sender` and `receiver` are the names of processes. They differ from the ids in a message only for a node's copy. */
export class TransitLog {
  readonly all: OpenTransit[] = [];
  /** The messages that have not arrived, by content and receiver, oldest first. */
  readonly #underWay = new Map<string, OpenTransit[]>();
  #latestArrival: OpenTransit | null = null;

  sent(message: MessageView, sender: string, receiver: string, atMs: number): void {
    // A leader that learns from a heartbeat's answer that entries are missing sends them at once.
    const cause = this.#latestArrival;
    if (message.kind === "appendEntries" && cause?.message.to === sender && atMs - (cause.arrivedMs ?? 0) < INSTANT_MS)
      cause.hasEffect = true;
    const transit = { message: { ...message, from: sender, to: receiver }, sentMs: atMs };
    this.all.push(transit);
    this.#equalTo(message, receiver).push(transit);
  }

  held(message: MessageView, receiver: string, atMs: number): void {
    const transit = this.#equalTo(message, receiver).findLast(wasNeverHeld);
    if (transit !== undefined) transit.heldMs = atMs;
  }

  released(message: MessageView, receiver: string, atMs: number): void {
    const transit = this.#equalTo(message, receiver).find(isHeld);
    if (transit !== undefined) transit.releasedMs = atMs;
  }

  /** The latest equal message is the one that arrives, because earlier ones may have been lost. */
  arrived(message: MessageView, receiver: string, atMs: number, hasEffect: boolean): void {
    const equal = this.#equalTo(message, receiver);
    const at = equal.findLastIndex((transit) => !isHeld(transit));
    const [transit] = at === -1 ? [] : equal.splice(at, 1);
    // A duplicate has no departure of its own.
    if (transit === undefined) this.add({ ...message, to: receiver }, atMs - DUPLICATE_MS, atMs);
    else this.#latestArrival = Object.assign(transit, { arrivedMs: atMs, hasEffect });
  }

  /** Adds a message whose whole way is known. `arrivedMs` is null if it was lost. */
  add(message: TransitMessage, sentMs: number, arrivedMs: number | null): void {
    this.all.push({ message, sentMs, ...(arrivedMs !== null && { arrivedMs }) });
  }

  #equalTo(message: MessageView, receiver: string): OpenTransit[] {
    const key = keyOf(message, receiver);
    const equal = this.#underWay.get(key) ?? [];
    this.#underWay.set(key, equal);
    return equal;
  }
}
