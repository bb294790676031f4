/**
 * Converts between stored bytes and JSON values that a Standard Schema has checked. The schema
 * may be synchronous or not.
 */
import { isUtf8 } from "node:buffer";
import { type GraftError, invalidValue, reasonOf } from "../../errors.ts";
import { type InputSchema, issuesText, type SchemaResult } from "../../store/machine/definition.ts";
import { canonicalJson } from "../../store/machine/json.ts";
import type { StoredEntry } from "./kv-entry.ts";

/** A key whose value has passed the schema. `key` does not include the prefix. */
export interface JsonEntry<Value> {
  readonly key: string;
  readonly revision: number;
  readonly value: Value;
}

/** A key whose value is not JSON or fails the schema. `key` does not include the prefix. */
export interface InvalidEntry {
  readonly key: string;
  readonly revision: number;
  /** Has the code INVALID_VALUE. */
  readonly error: GraftError;
}

/** A JSON text, and what the schema has made of it. */
export interface CheckedJson<Output> {
  readonly text: string;
  readonly output: Output;
}

/**
 * Checks a value that is to be written to `key`. The schema sees what a reader will see, so no reader with
 * this schema refuses it. With a synchronous schema the result is no promise, which lets the write keep its
 * place in the order of the calls.
 * @throws GraftError INVALID_VALUE
 */
export function checkedInput<Output>(
  schema: InputSchema<unknown, Output>,
  key: string,
  input: unknown,
): CheckedJson<Output> | Promise<CheckedJson<Output>> {
  return checked(schema, key, () => JSON.stringify(canonicalJson("value", input)));
}

/** Never rejects. `prefix` is cut from the key. */
export async function parsedEntry<Output>(
  schema: InputSchema<unknown, Output>,
  prefix: string,
  entry: StoredEntry,
): Promise<JsonEntry<Output> | InvalidEntry> {
  const place = { key: entry.key.slice(prefix.length), revision: entry.revision };
  try {
    if (!isUtf8(entry.value)) throw invalidValue(entry.key, "it is not text in UTF-8");
    return { ...place, value: (await checked(schema, entry.key, () => entry.string())).output };
  } catch (error) {
    return { ...place, error: error as GraftError };
  }
}

function checked<Output>(
  schema: InputSchema<unknown, Output>,
  key: string,
  textOf: () => string,
): CheckedJson<Output> | Promise<CheckedJson<Output>> {
  const refuse = (cause: unknown): never => {
    throw invalidValue(key, reasonOf(cause), {}, { cause });
  };
  try {
    const text = textOf();
    const accept = (result: SchemaResult<Output>): CheckedJson<Output> => {
      if (result.issues === undefined) return { text, output: result.value };
      throw Object.assign(new Error(issuesText("value", result.issues)), { issues: result.issues });
    };
    const result = schema["~standard"].validate(JSON.parse(text));
    return "then" in result ? Promise.resolve(result).then(accept).catch(refuse) : accept(result);
  } catch (error) {
    return refuse(error);
  }
}
