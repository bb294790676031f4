/**
 * Lets a client work with a cluster below feature level 2, which knows neither pipelined sessions nor a store
 * beside the state machine. The client then sends one command at a time in the form of version 0.1, and tries the
 * new form again every second.
 */

import { isGraftError } from "../../errors.ts";
import { abortable } from "../../platform/signals.ts";
import type { Target } from "../../raft/ports/client-listener.ts";
import { isKvFormat } from "../../raft/ports/store.ts";
import { decodeResult, encodeQuery } from "../../store/keys/format.ts";
import type { ClientProposal } from "../../wire/proposal.ts";
import { type AttemptDeps, type Failure, retry } from "../session/attempts.ts";
import type { ReadRequest } from "../session/read-queue.ts";

const RETRY_MS = 1000;

interface Command {
  readonly target: Target;
  readonly proposal: ClientProposal;
  /** Why the last attempt failed. */
  readonly failure: Failure;
}

/** Whether a cluster below feature level 2 understands the command. */
const hasOldForm = ({ target, proposal }: Command): boolean =>
  target === "machine" || (target === "store" && isKvFormat(proposal.command));

const isLevelRefusal = ({ code, command }: Failure): boolean => code === "FEATURE_NOT_ENABLED" && command === undefined;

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

  usesOldForm(command: Command): boolean {
    return this.isActive && hasOldForm(command);
  }

  /** Is called when a command has failed in the new form. Returns true if it should be sent again in the old one. */
  activateFor(command: Command): boolean {
    if (!isLevelRefusal(command.failure) || !hasOldForm(command)) return false;
    this.#untilMs = this.#deps.clock.nowMs() + RETRY_MS;
    return true;
  }

  /** Whether `checkStore` must precede the command. */
  needsStoreCheck(command: Command): boolean {
    return command.target === "store" && this.usesOldForm(command) && !this.#isStoreConfirmed;
  }

  /** Returns false if the command reaches the store in neither form. */
  async checkStore(command: Command, deadlineMs: number): Promise<boolean> {
    if (await this.#reachesStore(deadlineMs)) return true;
    if (isLevelRefusal(command.failure)) return false;
    // The cluster may have been upgraded since it refused an earlier command, so each command tries the new form.
    this.#untilMs = Number.NEGATIVE_INFINITY;
    return true;
  }

  /**
   * Returns the old form of a read of the store that has failed with `error`, or throws that error if there is none.
   */
  async oldFormOf(
    { consistency, query }: ReadRequest,
    error: unknown,
    timeoutMs: number,
    signal?: AbortSignal,
  ): Promise<ReadRequest> {
    if (!isGraftError(error) || error.code !== "FEATURE_NOT_ENABLED" || !isKvFormat(query)) throw error;
    if (!(await abortable(this.#reachesStore(this.#deps.clock.nowMs() + timeoutMs), signal))) throw error;
    return { type: "read", consistency, query };
  }

  /**
   * Finds out whether requests in the old form reach the built-in store. In a cluster with a state machine of its own
   * they reach that, and a key-value command could stop it. A query cannot, so the answer to one decides.
   */
  async #reachesStore(deadlineMs: number): Promise<boolean> {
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
