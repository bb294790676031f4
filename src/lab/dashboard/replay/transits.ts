/**
 * Follows each message of a run from its sender to its receiver. Messages carry no number, so an arrival is matched to
 * a departure by its content. Two messages with the same content look the same on the page, so a swap does no harm.
 */
import { messageView } from "../../../lib/operations/diagnostics/trace/sampling.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import { fieldsOf } from "./fields.ts";
import type { Decision, Transit, TransitMessage } from "./format.ts";

type OpenTransit = { -readonly [Key in keyof Transit]: Transit[Key] };

const transitMessageOf = (message: Message, receiver: string): TransitMessage => ({
  ...messageView(message),
  to: receiver,
  fields: fieldsOf(message),
});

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

  sent(message: Message, sender: string, receiver: string, atMs: number, decision: Decision | undefined): void {
    // A leader that learns from a heartbeat's answer that entries are missing sends them at once.
    const cause = this.#latestArrival;
    const isAppend = message.body.type === "appendEntries";
    if (isAppend && cause?.message.to === sender && atMs - (cause.arrivedMs ?? 0) < INSTANT_MS) cause.hasEffect = true;
    const shown = { ...transitMessageOf(message, receiver), from: sender };
    const transit = { message: shown, sentMs: atMs, ...(decision && { decision }) };
    this.all.push(transit);
    this.#equalTo(message, receiver).push(transit);
  }

  held(message: Message, receiver: string, atMs: number): void {
    const transit = this.#equalTo(message, receiver).findLast(wasNeverHeld);
    if (transit !== undefined) transit.heldMs = atMs;
  }

  released(message: Message, receiver: string, atMs: number): void {
    const transit = this.#equalTo(message, receiver).find(isHeld);
    if (transit !== undefined) transit.releasedMs = atMs;
  }

  /** The latest equal message is the one that arrives, because earlier ones may have been lost. */
  arrived(message: Message, receiver: string, atMs: number, outcome: Pick<Transit, "hasEffect" | "decision">): void {
    const equal = this.#equalTo(message, receiver);
    const at = equal.findLastIndex((transit) => !isHeld(transit));
    const [transit] = at === -1 ? [] : equal.splice(at, 1);
    // A duplicate has no departure of its own.
    if (transit === undefined)
      this.all.push({
        message: transitMessageOf(message, receiver),
        sentMs: atMs - DUPLICATE_MS,
        arrivedMs: atMs,
        ...outcome,
      });
    else this.#latestArrival = Object.assign(transit, { arrivedMs: atMs }, outcome);
  }

  /** Adds a message whose whole way is known. `arrivedMs` is null if it was lost. */
  add(message: TransitMessage, sentMs: number, arrivedMs: number | null): void {
    this.all.push({ message, sentMs, ...(arrivedMs !== null && { arrivedMs }) });
  }

  #equalTo(message: Message, receiver: string): OpenTransit[] {
    const key = JSON.stringify(transitMessageOf(message, receiver));
    const equal = this.#underWay.get(key) ?? [];
    this.#underWay.set(key, equal);
    return equal;
  }
}
