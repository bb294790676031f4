/**
 * Records what clients saw of locks, elections, watches and TTLs, and checks every promise at the end of a run. The
 * simulator, scenarios and live chaos runs all use this class. `events.ts` defines what to report.
 */
import { DRIFT_MAX } from "../../../lib/raft/core/types.ts";
import type { ReportViolation } from "../server-view.ts";
import { checkCallOrder } from "./call-order.ts";
import { claimsByLock, grantedClaims } from "./claims.ts";
import { checkEarlyExpiry } from "./early-expiry.ts";
import type { CoordinationEvent } from "./events.ts";
import { checkExclusion } from "./exclusion.ts";
import { checkFencing } from "./fencing.ts";
import { checkGrantOrder } from "./grant-order.ts";
import { checkIncrements } from "./increments.ts";
import { checkOnce } from "./once.ts";
import { checkPrefixDeletes } from "./prefix-deletes.ts";
import { withoutLostEvents } from "./rollbacks.ts";
import { checkTokens } from "./tokens.ts";
import { checkWatches } from "./watches.ts";

export interface CoordinationViolation {
  readonly checker: string;
  readonly what: string;
}

export interface CoordinationCheckOptions {
  /** How long a real process may need after a pause to run its overdue timers. Default: 0, for virtual time. */
  readonly reactionMs?: number;
  /** True if `written` events name every change of the store. The watches are then checked more strictly. */
  readonly areAllWritesReported?: boolean;
  /** The highest rate at which a node's clock was slewed. It excuses an early end of a TTL, but never of a claim. */
  readonly slewRateMax?: number;
}

export class CoordinationCheckers {
  readonly #options: CoordinationCheckOptions;
  readonly #events: CoordinationEvent[] = [];

  constructor(options: CoordinationCheckOptions = {}) {
    this.#options = options;
  }

  record(event: CoordinationEvent): void {
    this.#events.push(event);
  }

  get eventCount(): number {
    return this.#events.length;
  }

  /** Checks the first `eventCount` events. A claim without an `ended` event among them counts as still held. */
  violations(eventCount: number = this.eventCount): CoordinationViolation[] {
    const { reactionMs = 0, areAllWritesReported = false, slewRateMax = 1 } = this.#options;
    const clockRateMax = Math.max(1 + DRIFT_MAX, slewRateMax);
    const found: CoordinationViolation[] = [];
    const as =
      (checker: string): ReportViolation =>
      (what) =>
        void found.push({ checker, what });
    const events = withoutLostEvents(this.#events.slice(0, eventCount).sort((a, b) => a.atMs - b.atMs));
    const claims = grantedClaims(events, reactionMs);
    const queues = events.filter((event) => event.type === "queue");
    const writes = events.filter((event) => event.type === "fenced-write");
    for (const ofLock of claimsByLock(claims.values())) {
      checkExclusion(ofLock, as("one holder"));
      checkGrantOrder(ofLock, queues, as("grant order"));
      checkTokens(ofLock, as("tokens grow"));
      checkFencing(ofLock, writes, as("fencing"));
    }
    checkOnce(events, claims, clockRateMax, as("once"));
    checkCallOrder(events, as("call order"));
    checkIncrements(events, areAllWritesReported, as("increments"));
    checkPrefixDeletes(events, as("prefix deletes"));
    checkWatches(events, areAllWritesReported, as("watch"));
    checkEarlyExpiry(events, claims, areAllWritesReported, clockRateMax, as("early expiry"));
    return found;
  }
}
