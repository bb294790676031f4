/**
 * Writes to a node's log what an operator should know about the built-in store. Every node does
 * this, not only the leader.
 */
import type { Logger } from "../../../platform/log.ts";
import type { StoreEvent } from "../../../store/events.ts";

/** A client can change the limits of `default` as often as it writes. Changes within this time share one line. */
const CLIENT_GAP_MS = 1000;

const MESSAGES: Readonly<Record<StoreEvent["type"], string>> = {
  created: "a namespace was created",
  deleting: "a namespace is being deleted, and its data is removed once its leases have run out",
  deleted: "a namespace was deleted",
  limits: "the limits of a namespace were changed",
  evicted: "a client was evicted",
};

type LimitsEvent = Extract<StoreEvent, { type: "limits" }>;

export class StoreLog {
  readonly #log: Logger;
  readonly #storedIndex: number;
  readonly #isCaughtUp: () => boolean;
  #wasPaused = false;
  /** The changes by clients that have not been written yet. */
  #pending: { readonly event: LimitsEvent; readonly index: number; readonly changes: number } | null = null;
  #nextClientLineMs = Number.NEGATIVE_INFINITY;

  /** `storedIndex` is the last index that the node had on its disk when it started. Entries up to it are a replay. */
  constructor(log: Logger, storedIndex: number, isCaughtUp: () => boolean) {
    this.#log = log;
    this.#storedIndex = storedIndex;
    this.#isCaughtUp = isCaughtUp;
  }

  add(event: StoreEvent, index: number): void {
    if (index <= this.#storedIndex) return this.#write("debug", event, { index });
    if (event.type !== "limits" || event.by !== "client") {
      this.#flush();
      return this.#write("warn", event, { index });
    }
    const { event: earlier = event, changes = 0 } = this.#pending ?? {};
    const merged = { ...event, from: { ...event.from, ...earlier.from }, to: { ...earlier.to, ...event.to } };
    this.#pending = { event: merged, index, changes: changes + 1 };
  }

  /**
   * Called after entries were applied, and at least with each heartbeat. `pausedMs` is what is left of
   * the pause after a restore.
   */
  poll(pausedMs: number, nowMs: () => number): void {
    if (this.#pending !== null && nowMs() >= this.#nextClientLineMs) {
      this.#nextClientLineMs = nowMs() + CLIENT_GAP_MS;
      this.#flush();
    }
    if (pausedMs > 0 === this.#wasPaused) return;
    // A node that restarts or joins passes through the pause again, however long ago it ended.
    if (pausedMs > 0 && !this.#isCaughtUp()) return;
    this.#wasPaused = pausedMs > 0;
    if (this.#wasPaused) this.#log.warn({ remainingMs: pausedMs }, PAUSED);
    else this.#log.warn({}, "the old leases have run out, so locks are granted again");
  }

  #flush(): void {
    if (this.#pending === null) return;
    const { event, ...values } = this.#pending;
    this.#pending = null;
    this.#write("warn", event, values);
  }

  #write(level: "debug" | "warn", { type, ...fields }: StoreEvent, values: object): void {
    this.#log[level]({ ...fields, ...values }, MESSAGES[type]);
  }
}

const PAUSED = "the cluster was restored, so no lock is granted until the old leases have run out";
