/**
 * Submits a membership change to the current leader, and retries it across leader changes.
 *
 * The outcome that the caller receives is true (docs/internals/architecture.md, rule 10). If a leader is lost during
 * the change, the change is in doubt and is submitted to the next leader. ALREADY_MEMBER or UNKNOWN_NODE then means
 * that the first attempt succeeded. CHANGE_UNDER_WAY then proves nothing, because the new leader may be completing this
 * very change. Without such doubt, a refusal is passed on and means that nothing was changed.
 */
import { setTimeout as pause } from "node:timers/promises";
import { type ErrorCode, GraftError, isGraftError } from "../../lib/errors.ts";
import type { NodeHandle } from "../../lib/node/worker/node-handle.ts";
import { within } from "../../lib/platform/deadline.ts";
import type { MemberChange } from "../../lib/raft/core/event.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Formation } from "../../lib/raft/ports/storage.ts";
import { isPromoted } from "./promotion.ts";

/** The part of a cluster that a change needs. */
export interface Leaders {
  waitForLeader(options: { readonly timeoutMs: number }): Promise<NodeId>;
  node(id: NodeId): Pick<NodeHandle, "changeMembers" | "formation" | "report">;
}

const PAUSE_MS = 50;
/** How long to wait for the leader's answer before checking whether the leader hangs and has been replaced. */
const ANSWER_MS = 500;

/** After these errors the change is submitted again, because the node may have lost leadership or stopped. */
const ANOTHER_LEADER: readonly ErrorCode[] = ["NOT_LEADER", "NODE_STOPPED", "UNCERTAIN"];
/** These errors leave open whether the leader accepted the change. */
const DOUBT: readonly ErrorCode[] = ["NODE_STOPPED", "UNCERTAIN"];
/** The error that a retry gets if the first attempt succeeded. */
const DONE_BEFORE = { add: "ALREADY_MEMBER", remove: "UNKNOWN_NODE" } as const satisfies Record<string, ErrorCode>;

/**
 * Resolves once the final configuration of the change is committed, with an added member among its voters.
 * @throws GraftError as `NodeHandle.changeMembers` does; UNCERTAIN if the change may still commit; TIMED_OUT if there
 * is no leader
 */
export async function changeThroughLeader(leaders: Leaders, change: MemberChange, timeoutMs: number): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  // The leader's error names this time, so it is a whole number.
  const leftMs = (): number => Math.max(1, Math.ceil(deadlineMs - performance.now()));
  let inDoubt = false;
  for (;;) {
    try {
      const leader = await leaders.waitForLeader({ timeoutMs: leftMs() });
      return await answerOf(leaders, leader, leaders.node(leader).changeMembers(change, leftMs()), deadlineMs);
    } catch (error) {
      if (!isGraftError(error)) throw error;
      if (inDoubt && error.code === DONE_BEFORE[change.type]) return untilPromoted(leaders, change, deadlineMs);
      const mayRetry = ANOTHER_LEADER.includes(error.code) || (inDoubt && error.code === "CHANGE_UNDER_WAY");
      if (!mayRetry || leftMs() === 1) throw inDoubt ? uncertain(error) : error;
      inDoubt ||= DOUBT.includes(error.code);
    }
    await pause(PAUSE_MS);
  }
}

/**
 * Waits for the `answer` of `target`. A hung leader never answers, so the wait also ends when another node leads.
 * @throws GraftError the error of `answer`; UNCERTAIN if there is no answer
 */
async function answerOf(leaders: Leaders, target: NodeId, answer: Promise<void>, deadlineMs: number): Promise<void> {
  while ((await within(answer, ANSWER_MS)) === "late") {
    const timeoutMs = deadlineMs - performance.now();
    if (timeoutMs <= 0) throw uncertain(new Error(`${target} does not answer`));
    const leader = await Promise.race([answer.then(() => target), leaderWithin(leaders, timeoutMs)]);
    if (leader !== target) throw uncertain(new Error(`${target} does not answer, and ${leader} leads`));
  }
}

/**
 * Returns what a new member needs to start: the cluster's id and the current members. The rest comes with the log.
 * @throws GraftError TIMED_OUT if there is no leader or the leader hangs
 */
export async function formationByLeader(leaders: Leaders, timeoutMs: number): Promise<Formation> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    const leftMs = Math.max(1, deadlineMs - performance.now());
    const leader = leaders.node(await leaders.waitForLeader({ timeoutMs: leftMs }));
    const formation = await within(leader.formation(), leftMs).catch((error: unknown) => {
      if (isGraftError(error) && error.code === "NODE_STOPPED") return null;
      throw error;
    });
    if (formation === "late")
      throw new GraftError("TIMED_OUT", `no leader within ${timeoutMs} ms: the last known leader does not answer`, {
        timeoutMs,
      });
    if (formation !== null) return formation;
    await pause(PAUSE_MS);
  }
}

/** The reason leaves out the timeline with which the message of a wait ends. */
function uncertain({ message }: Error): GraftError {
  const [reason = ""] = message.split("\n");
  return new GraftError("UNCERTAIN", `the change of members may yet commit: ${message}`, { reason });
}

/**
 * Waits for a leader while a change is in doubt.
 * @throws GraftError UNCERTAIN if there is no leader
 */
const leaderWithin = (leaders: Leaders, timeoutMs: number): Promise<NodeId> =>
  leaders.waitForLeader({ timeoutMs }).catch((error: Error) => Promise.reject(uncertain(error)));

/** Waits until the promotion of an added member is complete. The change is in the log, so any leader completes it. */
async function untilPromoted(leaders: Leaders, change: MemberChange, deadlineMs: number): Promise<void> {
  if (change.type === "remove") return;
  const { member } = change;
  while (performance.now() < deadlineMs) {
    const timeoutMs = Math.max(1, deadlineMs - performance.now());
    const leader = await leaderWithin(leaders, timeoutMs);
    const promoted = isPromoted(leaders.node(leader), member, deadlineMs);
    if ((await within(promoted, timeoutMs).catch(() => false)) === true) return;
    await pause(PAUSE_MS);
  }
  const reason = `${member.id} is a member, but its promotion to a voter is not committed yet`;
  throw new GraftError("UNCERTAIN", reason, { reason });
}
