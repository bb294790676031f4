/**
 * Tracks membership changes until their outcome is known.
 *
 * Invariant: each change is answered once, and the answer is true.
 * - Success means that the requested configuration is committed, and that an added member is a voter in it.
 * - A refusal means that nothing was or will be changed.
 * - UNCERTAIN means that the change is in a log and may still commit.
 *
 * The core accepts or refuses a change at once, and further progress is read from the committed configurations. A new
 * leader refuses changes until it has committed an entry of its own term. Such a change is deferred here and submitted
 * again.
 */

import { GraftError, invalidOption } from "../../../errors.ts";
import type { Clock, Timer } from "../../../platform/clock.ts";
import type { Answer, Refusal } from "../../core/effect.ts";
import type { MemberChange } from "../../core/event.ts";
import { configurationAt, configurationIndex } from "../../core/log.ts";
import { idOf } from "../../core/membership.ts";
import { allMembers } from "../../core/quorum.ts";
import type { ServerState } from "../../core/state.ts";
import { type Index, isJoint, sameMember } from "../../core/types.ts";

interface Waiting {
  readonly change: MemberChange;
  readonly timer: Timer;
  /** The index of the change's first log entry, or null if the core has not accepted the change. */
  index: Index | null;
  /** True if the leader could not accept the change yet, so the change must be submitted again. */
  isDeferred: boolean;
  readonly resolve: () => void;
  readonly reject: (error: GraftError) => void;
}

/** These refusals end with the next commit, so the change is submitted again. */
export const TRANSIENT_REFUSALS: ReadonlySet<Refusal> = new Set(["noOwnCommitYet", "changingSettings"] as const);

/** Returns true if this node leads and no transient refusal applies any longer. */
export const mayRetry = ({ role, commitIndex, log }: ServerState): boolean =>
  role.name === "leader" && commitIndex >= Math.max(role.firstIndex, configurationIndex(log));

export class PendingConfChanges {
  readonly #clock: Clock;
  readonly #waiting = new Map<number, Waiting>();
  readonly #nextRequestId: () => number;
  readonly #submit: (requestId: number, change: MemberChange) => void;

  /** `submit` passes a change to the core. The core's reply arrives through `answer`. */
  constructor(clock: Clock, nextRequestId: () => number, submit: (requestId: number, change: MemberChange) => void) {
    this.#clock = clock;
    this.#nextRequestId = nextRequestId;
    this.#submit = submit;
  }

  /** Submits a well-formed change, whose request has already used `spentMs` of its timeout. */
  open(change: MemberChange, timeoutMs: number, spentMs: number): Promise<void> {
    const requestId = this.#nextRequestId();
    return new Promise<void>((resolve, reject) => {
      const atMs = this.#clock.nowMs() + timeoutMs - spentMs;
      const timer = this.#clock.at(atMs, () => this.#giveUp(requestId, timeoutMs));
      this.#waiting.set(requestId, { change, timer, index: null, isDeferred: false, resolve, reject });
      this.#submit(requestId, change);
    });
  }

  /** Handles the core's answer to a request. Answers to other kinds of request are ignored. */
  answer(requestId: number, answer: Answer): void {
    const waiting = this.#waiting.get(requestId);
    if (waiting === undefined) return;
    if (answer.type === "accepted") this.#accepted(waiting, answer.index);
    else if (answer.type === "refused" && TRANSIENT_REFUSALS.has(answer.refusal)) waiting.isDeferred = true;
    else if (answer.type === "refused") this.#take(requestId)?.reject(changeRefused(answer.refusal, waiting.change));
  }

  /** Refuses the deferred changes, because a removal among them was checked against the members before this change. */
  #accepted(waiting: Waiting, index: Index): void {
    waiting.index = index;
    for (const [requestId, { isDeferred, change }] of this.#waiting)
      if (isDeferred) this.#take(requestId)?.reject(changeRefused("changeUnderWay", change));
  }

  /** Resubmits deferred changes and settles finished ones. It is called after the core's state has changed. */
  poll(state: ServerState): void {
    if (this.#waiting.size === 0) return;
    for (const [requestId, waiting] of [...this.#waiting]) {
      if (waiting.isDeferred && mayRetry(state)) {
        waiting.isDeferred = false;
        this.#submit(requestId, waiting.change);
      }
      const outcome = outcomeOf(waiting, state);
      if (outcome === "done") this.#take(requestId)?.resolve();
      if (outcome === "undone") this.#take(requestId)?.reject(undone(waiting.change));
    }
  }

  /**
   * Rejects the changes that have not committed. It polls first, because a leader that removes itself steps down only
   * after that change has committed.
   */
  leadershipLost(state: ServerState): void {
    this.poll(state);
    for (const [requestId, { index, isDeferred, change }] of [...this.#waiting]) {
      if (index !== null)
        this.#take(requestId)?.reject(uncertain("leadership was lost before the change was complete"));
      else if (isDeferred) this.#take(requestId)?.reject(changeRefused("notLeader", change));
    }
  }

  /** Rejects all changes when the node stops, including those that the core has not received. */
  close(state: ServerState): void {
    this.leadershipLost(state);
    for (const [requestId, { change }] of [...this.#waiting])
      this.#take(requestId)?.reject(changeRefused("notLeader", change));
  }

  #giveUp(requestId: number, timeoutMs: number): void {
    const waiting = this.#take(requestId);
    if (waiting?.isDeferred === true) waiting.reject(tooEarly(timeoutMs));
    else waiting?.reject(uncertain(`it was not done within ${timeoutMs} ms`));
  }

  #take(requestId: number): Waiting | undefined {
    const waiting = this.#waiting.get(requestId);
    this.#waiting.delete(requestId);
    waiting?.timer.cancel();
    return waiting;
  }
}

/** Uses the committed configuration, because an uncommitted one may still be removed from the log. */
function outcomeOf({ change, index }: Waiting, { log, commitIndex }: ServerState): "open" | "done" | "undone" {
  if (index === null || commitIndex < index) return "open";
  const committed = configurationAt(log, commitIndex);
  const members = allMembers(committed);
  if (change.type === "remove") return members.some(({ id }) => id === change.id) ? "open" : "done";
  if (!members.some((member) => sameMember(member, change.member))) return "undone";
  const votes = committed.voters.some((voter) => sameMember(voter, change.member));
  return votes && !isJoint(committed) ? "done" : "open";
}

const NAME = /^[A-Za-z0-9_-]{1,64}$/;

/**
 * Validates a change at run time, for JavaScript callers. A malformed change would stop the node once the core read it.
 */
export function problemOf(change: MemberChange): GraftError | null {
  const { type }: { readonly type: unknown } = change;
  if (type !== "add" && type !== "remove") return invalidOption("change.type", String(type), "add, remove");
  const names: readonly unknown[] =
    change.type === "add" ? [change.member?.id, change.member?.incarnation] : [change.id];
  const bad = names.findIndex((name) => typeof name !== "string" || !NAME.test(name));
  return bad === -1 ? null : invalidOption("member", String(names[bad]), "1 to 64 letters, digits, _ or -");
}

/** Rejects NaN too. Every comparison with NaN is false, so such a timer would block all timers queued behind it. */
export const problemOfTime = (timeoutMs: unknown): GraftError | null =>
  typeof timeoutMs === "number" && !Number.isNaN(timeoutMs)
    ? null
    : invalidOption("timeoutMs", timeoutMs, "ms", { value: String(timeoutMs) });

const uncertain = (reason: string): GraftError =>
  new GraftError("UNCERTAIN", `the membership change may yet commit: ${reason}`, { reason });

export const tooEarly = (timeoutMs: number): GraftError =>
  new GraftError("TIMED_OUT", `the leader has committed nothing within ${timeoutMs} ms: nothing was changed`, {
    timeoutMs,
  });

const undone = (change: MemberChange): GraftError =>
  new GraftError("UNKNOWN_NODE", `${idOf(change)} was removed before it could vote`, { node: idOf(change) });

export function changeRefused(refusal: Refusal, change: MemberChange): GraftError {
  const node = idOf(change);
  switch (refusal) {
    case "alreadyMember":
      return new GraftError("ALREADY_MEMBER", `${node} is already a member`, { node });
    case "unknownMember":
      return new GraftError("UNKNOWN_NODE", `${node} is not a member of this cluster`, { node });
    case "lastVoter":
      return new GraftError("LAST_VOTER", `${node} is the last voter and cannot be removed`, { node });
    case "tooFewAnswer":
      return new GraftError("TOO_FEW_VOTERS", `without ${node}, too few working voters would remain`, { node });
    case "changeUnderWay":
    case "transferring":
      return new GraftError("CHANGE_UNDER_WAY", "another membership change or a leadership transfer is in progress");
    default:
      return new GraftError("NOT_LEADER", "this node is not the leader, so it cannot change the members", { node });
  }
}
