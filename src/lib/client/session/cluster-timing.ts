/**
 * What a client knows of its cluster's election timeouts. A failover takes longer with longer timeouts, so the
 * client's default time limits grow in proportion. The leader states its timeout in announcements and answers, so
 * knowing it costs no request.
 */
import { DEFAULT_TIMING, WAIT_MS_MAX } from "../../raft/core/types.ts";

/**
 * Scales `ms`, a time that outlasts a failover with the default election timeout, to another timeout. The result is at
 * least `ms`.
 */
export const scaledToTimeout = (ms: number, electionTimeoutMaxMs: number): number =>
  Math.max(ms, Math.ceil((ms * electionTimeoutMaxMs) / DEFAULT_TIMING.electionTimeoutMaxMs));

export class ClusterTiming {
  #electionTimeoutMaxMs = 0;

  /**
   * The cluster's longest election timeout, or 0 until a leader has stated it.
   */
  get electionTimeoutMaxMs(): number {
    return this.#electionTimeoutMaxMs;
  }

  /** Stores the timeout that a leader has stated, unless it is outside the range that a node allows. */
  note(ms: number | undefined): void {
    if (ms !== undefined && ms > 0 && ms <= WAIT_MS_MAX) this.#electionTimeoutMaxMs = ms;
  }

  scaled(ms: number): number {
    return scaledToTimeout(ms, this.#electionTimeoutMaxMs);
  }
}
