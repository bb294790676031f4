/** The transactions that users write, and their translation into the store's. */
import { invalidOption } from "../../errors.ts";
import { KEY_TTL_MS_MAX } from "../../store/limits.ts";
import { type Condition, ConditionKind, type Write } from "../../wire/store-messages.ts";
import { checkedFlag, checkedOptions, checkedWhole } from "../values/arguments.ts";
import { checkedKey, checkedValue, type Value } from "../values/kv-arguments.ts";

/** A condition of a transaction. */
export type KvCondition =
  | { readonly key: string; readonly revision: number }
  | { readonly key: string; readonly absent: true }
  | { readonly key: string; readonly value: Value };

/**
 * How long a key lives. Without either option it stays until it is deleted. Each write replaces the
 * options of the earlier one.
 */
export interface PutOptions {
  /** The key is deleted when at least this time has passed by the leader's clock. From 1 ms to ten years. */
  readonly ttlMs?: number;
  /** The key is deleted when this client closes or dies. */
  readonly ephemeral?: boolean;
}

/** A put or a delete in a transaction. */
export type KvWrite = ({ readonly put: string; readonly value: Value } & PutOptions) | { readonly delete: string };

/** Writes that are made together, if all conditions hold. */
export interface KvTransaction {
  /** The writes are made only if all of these hold. */
  readonly expect?: readonly KvCondition[];
  /** No key may occur twice. */
  readonly write?: readonly KvWrite[];
}

/** The result of `Kv.transact`. */
export interface TransactOutcome {
  /** False if a condition did not hold. Nothing was changed then. */
  readonly done: boolean;
  /** The revision of the transaction, which is the new revision of each key that it put. */
  readonly revision: number;
}

export type CheckedWrite = Write & { readonly key: string };

export interface CheckedTransaction {
  readonly conditions: Condition[];
  readonly writes: CheckedWrite[];
}

/** The highest value that the cluster's limit can have. It refuses a huge array before anything is encoded. */
const OPERATIONS_MAX = 1024;

export function checkedTransaction(transaction: KvTransaction): CheckedTransaction {
  if (transaction === undefined || transaction === null)
    throw invalidOption("transaction", transaction, "an object with expect and write");
  const { expect = [], write = [] } = checkedOptions("transaction", transaction, ["expect", "write"]);
  const writes = Array.from(checkedList("write", write), writeOf);
  const keys = new Set<string>();
  for (const { key } of writes)
    if (keys.size === keys.add(key).size)
      throw invalidOption("key", key, "each key at most once in a transaction's writes");
  return { conditions: Array.from(checkedList("expect", expect), conditionOf), writes };
}

function checkedList<Item>(option: string, list: readonly Item[]): readonly Item[] {
  if (!Array.isArray(list)) throw invalidOption(option, list, "an array");
  if (list.length > OPERATIONS_MAX)
    throw invalidOption(option, `${list.length} operations`, `at most ${OPERATIONS_MAX}`);
  return list;
}

type AnyCondition = { key: string; revision?: number; absent?: boolean; value?: Value };

function conditionOf(condition: AnyCondition): Condition {
  const {
    key = "",
    revision,
    absent,
    value,
  } = checkedOptions("expect", condition, ["key", "revision", "absent", "value"]);
  checkedKey(key);
  const given = [revision, absent, value].filter((each) => each !== undefined).length;
  if (given === 1 && absent === true) return { key, kind: ConditionKind.ABSENT };
  // A transaction with ephemeral writes may be encoded again for a later attempt, so the bytes are copied.
  if (given === 1 && value !== undefined)
    return {
      key,
      kind: ConditionKind.VALUE,
      value: new Uint8Array(checkedValue(value, { what: "expectedValue", key })),
    };
  if (given === 1 && revision !== undefined)
    return {
      key,
      kind: ConditionKind.REVISION,
      revision: checkedWhole("revision", revision, 0, Number.MAX_SAFE_INTEGER),
    };
  throw invalidOption("expect", key, "for each key exactly one of revision, absent: true and value");
}

/** Returns 0 for a key without a TTL. */
export const checkedTtlMs = (ttlMs: number | undefined): number =>
  ttlMs === undefined ? 0 : checkedWhole("ttlMs", ttlMs, 1, KEY_TTL_MS_MAX);

function writeOf(write: KvWrite): CheckedWrite {
  if (typeof write === "object" && write !== null && "delete" in write) {
    checkedOptions("write", write, ["delete"]);
    checkedKey(write.delete);
    return { key: write.delete, remove: true };
  }
  const { ttlMs, ephemeral } = checkedOptions("write", write, ["put", "value", "ttlMs", "ephemeral"]);
  checkedKey(write?.put);
  return {
    key: write.put,
    // An ephemeral key may be written again later, so the bytes are copied.
    value: new Uint8Array(checkedValue(write.value, { what: "value", key: write.put })),
    ttlMs: checkedTtlMs(ttlMs),
    ephemeral: checkedFlag("ephemeral", ephemeral),
  };
}
