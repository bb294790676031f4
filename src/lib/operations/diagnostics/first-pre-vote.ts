/**
 * Recognises the pre-vote that a node starts right after it connects. The core reports it as an election timeout,
 * because it sets the election timer to a few milliseconds. For a reader, no timeout has passed.
 */
import type { Cause } from "../../raft/core/effect.ts";

/** `previous` is the cause of the node's previous change of role, term or leader, or null if this is its first. */
export const isFirstPreVote = (cause: Cause, previous: Cause | null): boolean =>
  cause === "electionTimeout" && (previous === null || previous === "disconnected" || previous === "connected");
