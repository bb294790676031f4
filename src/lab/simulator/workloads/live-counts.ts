/**
 * Follows the count of the workload `machine` with live queries. They share a client, and one of them reads slowly.
 * Each result must be higher than the one before it, and at least as high as every count that a client knew when the
 * consumer asked. In the end, all must show the last count.
 */
import { isExplainedByFaults } from "../../workload/activity.ts";
import type { WorkloadDeps } from "./workload.ts";

/** The longest pause of each consumer after a result. */
const PAUSES_MS_MAX = [0, 5, 3000];
const RETRY_MS = 100;

export interface LiveCountsDeps extends Pick<WorkloadDeps, "environment" | "rng"> {
  readonly watch: (signal: AbortSignal) => AsyncIterable<number>;
  /** Returns the highest count that a client has read. */
  readonly knownCount: () => number;
}

export class LiveCounts {
  readonly #deps: LiveCountsDeps;
  readonly #stopped = new AbortController();
  /** The last result of each consumer. */
  readonly #shown = PAUSES_MS_MAX.map(() => -1);

  constructor(deps: LiveCountsDeps) {
    this.#deps = deps;
    for (const [consumer, pauseMsMax] of PAUSES_MS_MAX.entries()) void this.#keepFollowing(consumer, pauseMsMax);
  }

  /** Describes a live query that does not show `count`, or returns null. */
  behind(count: number): string | null {
    const shown = this.#shown.find((one) => one !== count);
    return shown === undefined ? null : `a live query shows the count ${shown} instead of ${count}`;
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** A live query fails as a query does while the state machine cannot start. */
  async #keepFollowing(consumer: number, pauseMsMax: number): Promise<void> {
    const { environment } = this.#deps;
    while (!this.#stopped.signal.aborted) {
      await this.#follow(consumer, pauseMsMax).catch((error: unknown) => {
        if (!isExplainedByFaults(error)) environment.report("client", `a live query failed: ${String(error)}`);
      });
      await environment.sleep(RETRY_MS);
    }
  }

  async #follow(consumer: number, pauseMsMax: number): Promise<void> {
    const { environment, rng, watch, knownCount } = this.#deps;
    let least = knownCount();
    for await (const count of watch(this.#stopped.signal)) {
      if (count < least)
        environment.report("machine", `a live query yielded the count ${count} instead of ${least} or more`);
      this.#shown[consumer] = count;
      if (pauseMsMax > 0) await environment.sleep(rng.between(0, pauseMsMax));
      least = Math.max(count + 1, knownCount());
    }
  }
}
