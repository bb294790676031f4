/**
 * Fast failover: hints that the leader is gone let a follower act before its election timeout. NATS supplies two kinds.
 * The server reports the end of the connection that the leader's heartbeats name; or a probe, sent because the leader
 * is silent, finds no subscriber on the leader's liveness subject.
 *
 * Safety never depends on a hint. A hint only lifts the stickiness towards that leader and shortens the election timer.
 * Votes follow the same rules as always: they are durable, given once per term, and marked as early while a lease may
 * run. A hint about another server, or about an earlier connection of the leader, is ignored. A later message from the
 * leader cancels the hint, unless the follower drops that message.
 *
 * Between NATS servers, the report of an ended connection has a route of its own, and can overtake the leader's last
 * messages. Say that n2 gets the report and campaigns, while n3 gets the report and then one more entry. If n3 took the
 * entry, it would protect the dead leader again, and its log would be longer than that of n2. So a follower drops the
 * term's further messages, which to Raft is only a loss. The report may be false, so the follower accepts them again
 * after the shortest election timeout.
 *
 * Followers that receive the same hint start one after the other: first the successor that the leader has named, then
 * the others by id. They start with a PreVote, which is harmless if the leader is alive. Only the successor of a leader
 * whose connection has ended skips the PreVote. That leader steps down even if it is alive
 * (docs/internals/architecture.md, rule 9), so there is no leader to disturb.
 */

import { campaign, startPreVote } from "../candidate.ts";
import type { Cause } from "../effect.ts";
import { type Follower, isElectable, type ServerState } from "../state.ts";
import type { Turn } from "../turn.ts";
import type { NodeId, Term } from "../types.ts";
import { placeInSuccession } from "./succession.ts";
import { diskIsStalled } from "./sync-time.ts";

/** Handles the hint that nobody subscribes to the liveness subject of `id`. */
export function peerGone(turn: Turn, id: NodeId): void {
  const { role } = turn.state;
  if (role.name === "follower" && role.leader?.id === id) leaderGone(turn, role, startPreVote);
}

/** Handles the hint that `connection` has ended. */
export function connectionEnded(turn: Turn, connection: string): void {
  const { state, nowMs } = turn;
  const { role, term } = state;
  if (role.name !== "follower" || connection === "" || role.leaderConnection !== connection) return;
  // A repeated report does not prolong the drop.
  if (!dropsTerm(state, term, nowMs)) state.droppedTerm = { term, untilMs: nowMs + state.timing.electionTimeoutMinMs };
  leaderGone(turn, role, campaign);
}

/** Returns true if the messages of `term` are dropped now, because the connection of its leader has ended. */
export const dropsTerm = ({ droppedTerm }: ServerState, term: Term, nowMs: number): boolean =>
  droppedTerm?.term === term && nowMs < droppedTerm.untilMs;

/**
 * The first server in the succession calls `startElection` at once. The others wait for their turn and then start a
 * PreVote.
 */
function leaderGone(turn: Turn, role: Follower, startElection: (turn: Turn, cause: Cause) => void): void {
  const { state, nowMs } = turn;
  if (role.leader === null || role.isLeaderGone) return;
  role.isLeaderGone = true;
  if (!state.connected || !isElectable(state)) return;
  const waitMs = placeInSuccession(state, role) * state.timing.earlyStartStepMs;
  role.electionDeadlineMs = Math.min(role.electionDeadlineMs, nowMs + waitMs);
  if (waitMs === 0 && !diskIsStalled(state, nowMs)) startElection(turn, "leaderGone");
}
