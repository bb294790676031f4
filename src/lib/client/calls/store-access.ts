/** Sends protobuf commands and queries to the built-in store, and turns its refusals into errors. */

import {
  type ErrorCode,
  GraftError,
  invalidOption,
  invalidValue,
  isGraftError,
  lastReasonOf,
  reasonError,
} from "../../errors.ts";
import { numberIfNumeric } from "../../given-value.ts";
import { limitExceeded, type Oversized, tooLarge } from "../../limit-errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { abortable, abortablePause } from "../../platform/signals.ts";
import type { LifetimeRule } from "../../service/ports/lifetime-rule.ts";
import { hasExtendedBody } from "../../service/ports/store.ts";
import { byteStringOf } from "../../store/keys/bytes.ts";
import { encodeQuery } from "../../store/keys/format.ts";
import { COMMAND_BYTES_MAX, ownProposalOf } from "../../wire/client-codec.ts";
import type { ProposalHooks } from "../../wire/proposal.ts";
import {
  type Decoded,
  decodeStoreResult,
  type ExtendedCommand,
  encodeStoreCommand,
  encodeStoreQuery,
  RefusalCode,
  type StoreQuery,
  type StoreRefusal,
  type StoreResult,
} from "../../wire/store-messages.ts";
import type { ProposalClient, StoreQueryOptions } from "../session/session-client.ts";
import { NO_NEWS, type OnPush } from "../session/stream.ts";
import { lockLost } from "../values/lock-lost.ts";

export type Result = Decoded<StoreResult>;

/** The result of a query. It shows the store as it was at `revision`, and at some time after `sentAtMs`. */
export type QueryResult = Result & { readonly revision: number; readonly sentAtMs: number };

/**
 * How long the leader holds a query that waits. If the leader's link is dead, the client notices a second after this.
 */
export const HOLD_MS = 3000;
/** The pause between two calls that failed, each after retries of its own. */
const RETRY_MS = 100;

const PROBE = encodeQuery({ type: "get", key: byteStringOf("-") });

const TEMPORARY: readonly ErrorCode[] = [
  "NO_LEADER",
  "WRONG_CLUSTER",
  "AMBIGUOUS_CLUSTER",
  "TIMED_OUT",
  "OVERLOADED",
  "UNCERTAIN",
  "SESSION_EXPIRED",
  "NATS_UNREACHABLE",
];

/** Whether the error says that the cluster cannot be reached now. */
export const isTemporary = (error: unknown): boolean => isGraftError(error) && TEMPORARY.includes(error.code);

export const hasCode = (error: unknown, code: ErrorCode): boolean => isGraftError(error) && error.code === code;

/**
 * Returns the error for a step that has failed or was aborted after an earlier step of the same call has changed
 * something. Any other error would say that nothing has changed. `situation` says what has been done.
 */
export const errorAfterChange = (situation: string, cause: unknown): GraftError =>
  reasonError("UNCERTAIN", `${situation}: ${lastReasonOf(cause)}`, { cause });

/**
 * Repeats `call` for as long as it fails with an error that `mayPass`: by default, while the cluster cannot be reached.
 * Rejects with the reason of `signal` when that aborts.
 */
export async function persist<T>(
  call: () => Promise<T>,
  clock: Clock,
  signal: AbortSignal,
  mayPass = isTemporary,
): Promise<T> {
  for (;;) {
    signal.throwIfAborted();
    try {
      return await abortable(call(), signal);
    } catch (error) {
      if (!mayPass(error)) throw error;
    }
    await abortablePause(clock, RETRY_MS, signal);
  }
}

/** The decoded form of `ProposalHooks`. */
interface CommandHooks extends Pick<ProposalHooks, "order"> {
  update(): ExtendedCommand | null;
  onResult(result: Result, index: number): void;
}

interface CommandExtras {
  readonly hooks?: CommandHooks;
  /** Below feature level 4, the cluster executes the command without the rule. */
  readonly rule?: LifetimeRule | undefined;
}

/** Keeps the decoded result, so that it is decoded only once. */
class EncodedHooks implements ProposalHooks {
  readonly order: ProposalHooks["order"];
  readonly #hooks: CommandHooks;
  result: Result | null = null;

  constructor(hooks: CommandHooks) {
    this.order = hooks.order;
    this.#hooks = hooks;
  }

  update(): Uint8Array | null {
    const updated = this.#hooks.update();
    return updated && encodeStoreCommand(updated);
  }

  onResult(bytes: Uint8Array, index: number): void {
    this.result = decodeStoreResult(bytes);
    if (this.result !== null) this.#hooks.onResult(this.result, index);
  }
}

export class StoreAccess {
  /** While this is false, a stream has a single result. */
  readonly receivesPushes: () => boolean;
  readonly #client: ProposalClient;
  readonly #clock: Clock;
  #outage: unknown = null;

  constructor(client: ProposalClient, clock: Clock, receivesPushes = (): boolean => true) {
    this.receivesPushes = receivesPushes;
    this.#client = client;
    this.#clock = clock;
  }

  /** The error with which the last query failed to reach the cluster, or null if it was answered. */
  get outage(): unknown {
    return this.#outage;
  }

  /**
   * The command takes its place in the order of the client's commands before this returns. `name` is the lock that it
   * concerns. A body of StoreCommand is sent as one, which is the shorter form in the log.
   */
  async execute(
    command: ExtendedCommand,
    name = "",
    signal?: AbortSignal,
    extras: CommandExtras = {},
  ): Promise<Result> {
    const { hooks, rule } = extras;
    const bytes = encodeStoreCommand(command);
    if (bytes.length > COMMAND_BYTES_MAX) throw tooLarge(oversizedIn(command), bytes.length, COMMAND_BYTES_MAX);
    const target = rule !== undefined || hasExtendedBody(bytes) ? "extended" : "store";
    const encoded = hooks && new EncodedHooks(hooks);
    const { result } = await this.#client.submit(ownProposalOf(bytes, encoded, rule), target, signal);
    return this.#checked(encoded?.result ?? decodeStoreResult(result), "UNCERTAIN", name);
  }

  async query(query: StoreQuery, options?: StoreQueryOptions): Promise<QueryResult> {
    const sentAtMs = this.#clock.nowMs();
    try {
      const { result, index: revision } = await this.#client.queryStore(encodeStoreQuery(query), options);
      this.#outage = null;
      return Object.assign(this.#checked(decodeStoreResult(result), "INVALID_REQUEST", ""), { revision, sentAtMs });
    } catch (error) {
      if (isTemporary(error) && options?.signal?.aborted !== true) this.#outage = error;
      throw error;
    }
  }

  /** Resolves when a majority has confirmed the leader. It reads a key, and ignores the result. */
  async reachMajority(options: StoreQueryOptions): Promise<void> {
    await this.#client.queryStore(PROBE, options);
  }

  /**
   * Sends a query that is answered at once, and retries it after a temporary error. Rejects with any other error, such
   * as NATS_REFUSED, and with the reason of `signal` when that aborts.
   */
  read(query: StoreQuery, signal: AbortSignal): Promise<QueryResult> {
    return this.persist(() => this.query(query, { signal }), signal);
  }

  /** Sends a query that the leader may hold, and retries or rejects as `read` does. */
  wait(query: StoreQuery, signal: AbortSignal): Promise<QueryResult> {
    return this.persist(() => this.query(query, { waitMs: HOLD_MS, signal }), signal);
  }

  /**
   * Opens a stream, and passes each of its results to `onResult`. Resolves when the stream has ended, which is after
   * `HOLD_MS` at the latest. Retries or rejects as `read` does.
   *
   * A push proves nothing about the present, because its sender may have been deposed. So every result has the
   * `sentAtMs` of the request, after which a quorum has confirmed the leader.
   */
  async stream(query: StoreQuery, signal: AbortSignal, onResult: (result: QueryResult) => void): Promise<void> {
    const open = (): Promise<QueryResult> => {
      const sentAtMs = this.#clock.nowMs();
      const onPush: OnPush = ({ result: bytes, index: revision }) => {
        const result = decodeStoreResult(bytes);
        if (result === null) return false;
        this.#outage = null;
        if (!signal.aborted) onResult(Object.assign(result, { revision, sentAtMs }));
        return true;
      };
      return this.query(query, { waitMs: HOLD_MS, signal, onPush: this.receivesPushes() ? onPush : undefined });
    };
    const last = await this.persist(open, signal);
    if (last.revision !== NO_NEWS.index) onResult(last);
  }

  persist<T>(call: () => Promise<T>, signal: AbortSignal, mayPass = isTemporary): Promise<T> {
    return persist(call, this.#clock, signal, mayPass);
  }

  pauseBeforeRetry(signal: AbortSignal): Promise<void> {
    return abortablePause(this.#clock, RETRY_MS, signal);
  }

  #checked(result: Result | null, ifGarbled: ErrorCode, name: string): Result {
    if (result === null) throw reasonError(ifGarbled, "the answer is not a result of the built-in store");
    if (result.refusal !== null) throw errorOf(result.refusal, name, this.#client.namespace);
    return result;
  }
}

function oversizedIn({ transaction }: ExtendedCommand): Oversized {
  const operations = [...(transaction?.writes ?? []), ...(transaction?.conditions ?? [])];
  const [largest] = operations.toSorted((a, b) => (b.value?.length ?? 0) - (a.value?.length ?? 0));
  return largest === undefined ? { what: "command" } : { what: "transaction", key: largest.key ?? "" };
}

function errorOf({ code, name, value, allowed }: Decoded<StoreRefusal>, lock: string, namespace: string): GraftError {
  switch (code) {
    case RefusalCode.LEASE_EXPIRED:
      return new GraftError("LEASE_EXPIRED", "the client's lease has ended", name === "" ? {} : { reason: name });
    case RefusalCode.LOCK_LOST:
      return lockLost(lock, "ended");
    case RefusalCode.LIMIT_EXCEEDED:
      return limitExceeded(name, Number(value), Number(allowed), namespace);
    case RefusalCode.NOT_A_COUNTER:
      return invalidValue(name, "it or the sum is not a whole number from -(2^53 - 1) to 2^53 - 1", {
        counter: value,
      });
    default: {
      // The store reports numbers as text too, and they must not be shown as strings.
      const given = numberIfNumeric(value);
      return invalidOption(name, given, allowed, given === value ? {} : { value });
    }
  }
}
