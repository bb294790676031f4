/**
 * A change of members, put to whoever leads.
 *
 * Law: what the caller is told is true (DESIGN 3.10). A leader that is lost on the way leaves the change in doubt; the next
 * one is then asked for it again, and its refusal ("a member already", "no such member") says that it was done before. That
 * a change is under way says nothing then: it may be this very one, which the new leader completes. Without such a doubt a
 * refusal is passed on: nothing was changed.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { MemberChange } from "../../lib/core/event.ts";
import type { NodeId } from "../../lib/core/types.ts";
import { type ErrorCode, GraftError, isGraftError } from "../../lib/errors.ts";
import type { NodeHandle } from "../../lib/node/worker/node-handle.ts";
import { withinMs } from "../../lib/platform/within.ts";
import type { Formation } from "../../lib/ports/storage.ts";
import { noLeader } from "./leader-watch.ts";

/** As much of a cluster as a change needs. */
export interface Leaders {
  waitForLeader(options: { readonly timeoutMs: number }): Promise<NodeId>;
  node(id: NodeId): Pick<NodeHandle, "changeMembers" | "formation" | "report">;
}

const PAUSE_MS = 50;
/** A leader that gives up in time says so by then; one whose thread hangs says nothing. */
const ANSWER_MS = 500;

/** The leader asked may lead no more, or may have gone: another one will do. */
const ANOTHER_LEADER: readonly ErrorCode[] = ["NOT_LEADER", "NODE_STOPPED", "UNCERTAIN"];
/** Of those, the ones that leave open whether the change was taken. */
const DOUBT: readonly ErrorCode[] = ["NODE_STOPPED", "UNCERTAIN"];
/** What a second asking is told where the first was heard. */
const DONE_BEFORE = { add: "ALREADY_MEMBER", remove: "UNKNOWN_NODE" } as const satisfies Record<string, ErrorCode>;

/**
 * Resolves once the change is committed, and an added member votes.
 * @throws GraftError as `NodeHandle.changeMembers`; UNCERTAIN where it may yet commit, TIMED_OUT where nobody leads
 */
export async function changeThroughLeader(leaders: Leaders, change: MemberChange, timeoutMs: number): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  const leftMs = (): number => Math.max(1, deadlineMs - performance.now());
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
 * The `answer` of `asked`. One that hangs gives none, and the others replace it: the next leader is to be asked then.
 * @throws GraftError as `answer`; UNCERTAIN where it gives none
 */
async function answerOf(leaders: Leaders, target: NodeId, answer: Promise<void>, deadlineMs: number): Promise<void> {
  while ((await withinMs(ANSWER_MS, answer)) === "late") {
    const timeoutMs = deadlineMs - performance.now();
    if (timeoutMs <= 0) throw uncertain(new Error(`${target} does not answer`));
    const leader = await Promise.race([answer.then(() => target), leaderWithin(leaders, timeoutMs)]);
    if (leader !== target) throw uncertain(new Error(`${target} does not answer, and ${leader} leads`));
  }
}

/**
 * What a new member has to know: the cluster's id, and whom it may hear from. The log will tell the rest.
 * @throws GraftError TIMED_OUT where nobody leads, or who does hangs
 */
export async function formationByLeader(leaders: Leaders, timeoutMs: number): Promise<Formation> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    const leftMs = Math.max(1, deadlineMs - performance.now());
    const leader = leaders.node(await leaders.waitForLeader({ timeoutMs: leftMs }));
    const formation = await withinMs(leftMs, leader.formation()).catch((error: unknown) => {
      if (isGraftError(error) && error.code === "NODE_STOPPED") return null;
      throw error;
    });
    if (formation === "late") throw noLeader(timeoutMs);
    if (formation !== null) return formation;
    await pause(PAUSE_MS);
  }
}

const uncertain = (last: Error): GraftError =>
  new GraftError("UNCERTAIN", `the change of members may yet commit: ${last.message}`, { reason: last.message });

/** For a change that may have been taken. @throws GraftError UNCERTAIN where nobody leads */
const leaderWithin = (leaders: Leaders, timeoutMs: number): Promise<NodeId> =>
  leaders.waitForLeader({ timeoutMs }).catch((error: Error) => Promise.reject(uncertain(error)));

/** The change is in the log. An added member is promoted by whoever leads. */
async function untilPromoted(leaders: Leaders, change: MemberChange, deadlineMs: number): Promise<void> {
  if (change.type === "remove") return;
  const { id, incarnation } = change.member;
  while (performance.now() < deadlineMs) {
    const timeoutMs = Math.max(1, deadlineMs - performance.now());
    const leader = await leaderWithin(leaders, timeoutMs);
    const report = await withinMs(timeoutMs, leaders.node(leader).report()).catch(() => "late" as const);
    if (report !== "late" && report.voters.some((voter) => voter.id === id && voter.incarnation === incarnation))
      return;
    await pause(PAUSE_MS);
  }
  const reason = `${id} is a member, but does not vote yet`;
  throw new GraftError("UNCERTAIN", reason, { reason });
}
