/**
 * The history of client operations on a key-value store. An operation spans the real time from its call to its
 * response. An operation with an unknown outcome may take effect at any time after its call, or never.
 *
 * Each value is written to a key by only one operation, so a value that is read identifies its write.
 */
export type Call =
  | { readonly type: "get" }
  | { readonly type: "put"; readonly value: string }
  | { readonly type: "delete" }
  /** Writes `value` if the current value equals `expected`. An `expected` of null means that the key is absent. */
  | { readonly type: "cas"; readonly expected: string | null; readonly value: string };

export type KvOutcome =
  /** The result of a get. `value` is null if the key was absent. */
  | { readonly type: "read"; readonly value: string | null; readonly revision: number | null }
  /** `revision` is the revision that a put or cas wrote, or that a delete removed (null if the key was absent). */
  | { readonly type: "done"; readonly revision: number | null }
  /** A cas found a different value. */
  | { readonly type: "conflict"; readonly revision: number | null }
  /** The operation was certainly not executed, and never will be. */
  | { readonly type: "refused"; readonly code: string }
  /** The operation may have been executed, or may still be. */
  | { readonly type: "unknown" };

export interface KvOperation {
  readonly client: string;
  readonly key: string;
  readonly call: Call;
  /** Whether this is a read that may be served from any past state. */
  readonly isStale: boolean;
  readonly startMs: number;
  /** Infinity if the operation never got a response. */
  readonly endMs: number;
  readonly outcome: KvOutcome;
}

/** Records operations as they begin and end. */
export class KvHistory {
  readonly #operations: (KvOperation | null)[] = [];
  readonly #open = new Map<number, KvOperation>();
  readonly #rollbacks: { readonly fromMs: number; readonly untilMs: number }[] = [];

  begin(client: string, key: string, call: Call, startMs: number, isStale = false): number {
    const id = this.#operations.push(null) - 1;
    const outcome = { type: "unknown" } as const;
    this.#open.set(id, { client, key, call, isStale, startMs, endMs: Number.POSITIVE_INFINITY, outcome });
    return id;
  }

  end(id: number, outcome: KvOutcome, endMs: number): void {
    const begun = this.#open.get(id);
    if (begun === undefined) throw new RangeError(`operation ${id} is not under way`);
    this.#open.delete(id);
    const isUnknown = outcome.type === "unknown";
    const { client, key, call, isStale, startMs } = begun;
    const overMs = isUnknown ? Number.POSITIVE_INFINITY : endMs;
    this.#operations[id] = { client, key, call, isStale, startMs, endMs: overMs, outcome };
  }

  get underWay(): number {
    return this.#open.size;
  }

  /**
   * Records that what the store did in this time was undone. An operation that overlaps the
   * time has an unknown outcome.
   */
  rollBack(fromMs: number, untilMs: number): void {
    this.#rollbacks.push({ fromMs, untilMs });
  }

  /** Returns the operations in the order in which they began. */
  operations(): KvOperation[] {
    const all = this.#operations.flatMap((ended, id) => ended ?? this.#open.get(id) ?? []);
    return all.map((operation) =>
      this.#rollbacks.some(({ fromMs, untilMs }) => operation.startMs <= untilMs && operation.endMs >= fromMs)
        ? { ...operation, endMs: Number.POSITIVE_INFINITY, outcome: { type: "unknown" } }
        : operation,
    );
  }
}

export function operationText({ client, key, call, startMs, endMs, outcome, isStale }: KvOperation): string {
  const argumentsText =
    call.type === "get"
      ? ""
      : call.type === "cas"
        ? ` ${call.expected} -> ${call.value}`
        : call.type === "put"
          ? ` ${call.value}`
          : "";
  const outcomeText = JSON.stringify(outcome);
  return `[${startMs.toFixed(2)}, ${endMs.toFixed(2)}] ${client} ${isStale ? "stale " : ""}${call.type} ${key}${argumentsText}: ${outcomeText}`;
}
