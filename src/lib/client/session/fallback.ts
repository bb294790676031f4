/**
 * Lets a client work with a cluster below feature level 2, which knows neither pipelined sessions nor a store beside the state
 * machine. The client then sends one command at a time in the form of version 0.1, and tries the new form again every second.
 */
import { isGraftError } from "../../errors.ts";
import { decodeResult, encodeQuery } from "../../store/keys/format.ts";
import { type AttemptDeps, retry } from "./attempts.ts";

const RETRY_MS = 1000;

export class Fallback {
  readonly #deps: AttemptDeps;
  #untilMs = Number.NEGATIVE_INFINITY;
  #isStoreConfirmed = false;

  constructor(deps: AttemptDeps) {
    this.#deps = deps;
  }

  get isActive(): boolean {
    return this.#deps.clock.nowMs() < this.#untilMs;
  }

  /** True once `reachesStore` has returned true. */
  get isStoreConfirmed(): boolean {
    return this.#isStoreConfirmed;
  }

  activate(): void {
    this.#untilMs = this.#deps.clock.nowMs() + RETRY_MS;
  }

  deactivate(): void {
    this.#untilMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Finds out whether requests in the old form reach the built-in store. In a cluster with a state machine of its own they reach
   * that, and a key-value command could stop it. A query cannot, so the answer to one decides.
   */
  async reachesStore(deadlineMs: number): Promise<boolean> {
    if (this.#isStoreConfirmed) return true;
    const query = encodeQuery({ type: "list", prefix: "", after: "", limit: 1, withValues: false });
    const bytes = this.#deps.codec.encodeRequest({ type: "read", consistency: "stale", query });
    try {
      const { result } = await retry(this.#deps, bytes, { subject: "read", deadlineMs });
      this.#isStoreConfirmed = decodeResult(result)?.type === "page";
    } catch (error) {
      if (!isGraftError(error) || error.code !== "INVALID_REQUEST") throw error;
    }
    return this.#isStoreConfirmed;
  }
}
