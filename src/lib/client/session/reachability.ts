/**
 * Concludes from the outcomes of a client's attempts whether the cluster can be reached.
 *
 * It sends nothing and has no timer. An idle client therefore keeps its last conclusion. The requests of a lease or a
 * watch keep the conclusion up to date.
 *
 * One failed attempt proves little, because every leader change makes some fail. The cluster counts as having no leader
 * when attempts have failed for `GRACE_MS`, when a call has timed out on such attempts, or when the client's lease has
 * lapsed because its renewals got no answer.
 */
import { GraftError, NO_LEADER_CAUSES } from "../../errors.ts";
import type { NatsLink } from "../../nats/link.ts";
import type { Clock } from "../../platform/clock.ts";

/**
 * How long attempts must fail before the cluster counts as having no leader. It outlasts an election, which takes about
 * a second with the default timeouts. A watch thus notices a frozen cluster at its second failed attempt, after 8 s.
 */
const GRACE_MS = 2500;

/**
 * How often the announcement of a new leader may restart the grace period. An announcement is a sign of life, because
 * it needs the votes of a majority. The limit is for a cluster that elects one leader after another and never answers.
 */
const GRACE_RESTARTS_MAX = 4;

/** One attempt of a request. */
export interface SentAttempt {
  readonly sentAtMs: number;
  /** How long the leader may hold the request. */
  readonly holdMs: number;
  /** True if the leader needs a majority just before it answers, as it does for a command or a renewal. */
  readonly needsMajority: boolean;
}

/** Why an attempt has failed. */
interface Setback {
  readonly reason: string;
  /** Present if another cluster of this name has refused the attempt. */
  readonly error?: GraftError;
}

/** The attempts that have failed since the last answer. */
interface Silence {
  readonly sinceMs: number;
  readonly announcements: number;
  readonly restarts: number;
  latest: Setback;
}

export class Reachability {
  /** Called when `problem` has been set or cleared, and after each failed attempt while there is one. */
  onChange: () => void = () => {};
  readonly #cluster: string;
  readonly #clock: Clock;
  #linkProblem: GraftError | null = null;
  #leaderProblem: GraftError | null = null;
  #silence: Silence | null = null;
  #answeredAtMs = Number.NEGATIVE_INFINITY;
  /**
   * True from the lapse of a lease until an answer that needed a majority. Other answers do not clear the problem,
   * because a leader that has lost its majority still answers some reads until it steps down.
   */
  #awaitsMajority = false;

  constructor(cluster: string, clock: Clock) {
    this.#cluster = cluster;
    this.#clock = clock;
  }

  /** Why the cluster cannot be reached, or null if nothing says so. */
  get problem(): GraftError | null {
    return this.#linkProblem ?? this.#leaderProblem;
  }

  get hasEverAnswered(): boolean {
    return this.#answeredAtMs > Number.NEGATIVE_INFINITY;
  }

  follow(link: NatsLink): void {
    const onDown = (reason: string): void =>
      this.setLinkProblem(new GraftError("NATS_LOST", `the connection to NATS was lost: ${reason}`, { reason }));
    link.watch({ onDown, onEnded: (error) => this.setLinkProblem(error), onUp: () => this.setLinkProblem(null) });
    // The link may be down from the start, if it is the application's own connection and is reconnecting.
    if (link.isUp) this.setLinkProblem(null);
    else onDown("it is not connected now");
  }

  setLinkProblem(problem: GraftError | null): void {
    this.#linkProblem = problem;
    this.#silence = null;
    this.onChange();
  }

  /** Notes that a leader has answered a request, even if the answer is a refusal. */
  answered(needsMajority: boolean): void {
    this.#answeredAtMs = this.#clock.nowMs();
    this.#silence = null;
    if (this.#leaderProblem === null || (this.#awaitsMajority && !needsMajority)) return;
    this.#awaitsMajority = false;
    this.#leaderProblem = null;
    this.onChange();
  }

  /** Notes that no leader has answered an attempt. `announcements` is the number of leader announcements so far. */
  failed({ sentAtMs, holdMs }: SentAttempt, latest: Setback, announcements: number): void {
    const nowMs = this.#clock.nowMs();
    const dueAtMs = Math.min(nowMs, sentAtMs + holdMs);
    if (this.#linkProblem !== null || this.#answeredAtMs > dueAtMs) return;
    let silence = this.#silence ?? { sinceMs: dueAtMs, announcements, restarts: 0, latest };
    if (silence.announcements !== announcements && silence.restarts < GRACE_RESTARTS_MAX)
      silence = { sinceMs: nowMs, announcements, restarts: silence.restarts + 1, latest };
    silence.latest = latest;
    this.#silence = silence;
    if (this.#leaderProblem !== null || nowMs - silence.sinceMs >= GRACE_MS) this.#lackLeader(latest);
  }

  /** Notes that a call has timed out. If attempts have been failing, the cluster then counts as having no leader. */
  timedOut(): void {
    if (this.#silence !== null) this.#lackLeader(this.#silence.latest);
  }

  /**
   * Notes that a caller has waited since `sinceMs` and gives up. Unless an answer has arrived since then, the cluster
   * counts as having no leader, even if attempts are still in flight.
   */
  unansweredSince(sinceMs: number): void {
    if (this.#linkProblem !== null || this.#answeredAtMs > sinceMs) return;
    this.#lackLeader(this.#silence?.latest ?? { reason: "no answer in time" });
  }

  /** Notes that the client's lease has lapsed although its renewals were sent in time. */
  leaseLapsed(): void {
    if (this.#linkProblem !== null) return;
    this.#awaitsMajority = true;
    this.#lackLeader(this.#silence?.latest ?? { reason: "the renewals of the client's lease got no answer" });
  }

  #lackLeader({ reason, error }: Setback): void {
    const cluster = this.#cluster;
    const advice = this.hasEverAnswered ? "" : ". It has never answered this client, so check its name";
    const message = `the cluster ${cluster} has no leader that answers: ${reason}${advice}. ${NO_LEADER_CAUSES}`;
    this.#leaderProblem = error ?? this.#leaderProblem ?? new GraftError("NO_LEADER", message, { reason, cluster });
    this.onChange();
  }
}
