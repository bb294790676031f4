/**
 * The model checker's invariants on pairs of messages: a term has one leader, and a server votes once in a term, even
 * across restarts.
 */
import type { Message } from "../../../lib/raft/core/message.ts";

/** Returns whether the messages show two leaders in one term, or two different votes of one server in one term. */
export function contradict(a: Message, b: Message): boolean {
  if (a.term !== b.term) return false;
  if (a.body.type === "heartbeat" && b.body.type === "heartbeat") return a.from.id !== b.from.id;
  const grants = [a, b].every(({ body }) => body.type === "voteResponse" && body.granted);
  return grants && a.from.id === b.from.id && a.to !== b.to;
}

export const conflictText = (a: Message, b: Message): string =>
  a.body.type === "heartbeat"
    ? `${a.from.id} and ${b.from.id} lead term ${a.term}`
    : `${a.from.id} has voted for ${b.to} and for ${a.to} in term ${a.term}`;
