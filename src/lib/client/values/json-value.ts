/**
 * Converts between stored bytes and JSON values that a Standard Schema has checked. The schema
 * may be synchronous or not.
 */
import { isUtf8 } from "node:buffer";
import { type GraftError, invalidValue, reasonOf } from "../../errors.ts";
import { loggedMessages } from "../../platform/error-copy.ts";
import { jsonOrUndefined } from "../../platform/json.ts";
import { type InputSchema, issuesText, type SchemaIssue, type SchemaResult } from "../../store/machine/definition.ts";
import { canonicalJson } from "../../store/machine/json.ts";
import type { StoredEntry } from "./kv-entry.ts";
import { quoteFinder } from "./quotes.ts";
import { schemaNames } from "./schema-names.ts";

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
  let text: string;
  try {
    text = JSON.stringify(canonicalJson("value", input));
  } catch (cause) {
    throw invalidValue(key, reasonOf(cause), {}, { cause });
  }
  return checked(schema, key, text);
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
    return { ...place, value: (await checked(schema, entry.key, entry.string())).output };
  } catch (error) {
    return { ...place, error: error as GraftError };
  }
}

/**
 * Returns what the schema makes of a JSON text.
 * @throws GraftError INVALID_VALUE
 */
export const schemaOutput = async (schema: InputSchema, key: string, text: string): Promise<unknown> =>
  (await checked(schema, key, text)).output;

/** No error quotes the value, because errors reach logs and the histories of jobs. */
function checked<Output>(
  schema: InputSchema<unknown, Output>,
  key: string,
  text: string,
): CheckedJson<Output> | Promise<CheckedJson<Output>> {
  const value = jsonOrUndefined(text);
  if (value === undefined) throw invalidValue(key, "it is not JSON");
  const refuse = (cause: unknown): never => {
    const whole: unknown = JSON.parse(text); // The schema may have changed `value`.
    const isQuote = quoteFinder(whole, schemaNames(schema));
    const isQuoted = [reasonOf(cause), ...loggedMessages(cause)].some((message) => isQuote(message, whole));
    if (isQuoted) throw invalidValue(key, `the schema has thrown an error ${NOT_SHOWN}`);
    throw invalidValue(key, reasonOf(cause), {}, { cause });
  };
  const accept = (result: SchemaResult<Output>): CheckedJson<Output> => {
    if (result.issues === undefined) return { text, output: result.value };
    throw schemaRefusal(key, JSON.parse(text), schemaNames(schema), result.issues);
  };
  let result: SchemaResult<Output> | Promise<SchemaResult<Output>>;
  try {
    result = schema["~standard"].validate(value);
    if ("then" in result) return Promise.resolve(result).then(accept, refuse);
  } catch (error) {
    return refuse(error);
  }
  return accept(result);
}

const NOT_SHOWN = "(the message may quote the value, and is left out)";
const SHOWN_ISSUES_MAX = 20;

function schemaRefusal(
  key: string,
  value: unknown,
  fieldNames: ReadonlySet<string>,
  issues: readonly SchemaIssue[],
): GraftError {
  const isQuote = quoteFinder(value, fieldNames);
  const withoutData = ({ path = [], message }: SchemaIssue): SchemaIssue => {
    let part = value;
    /** The keys of dictionaries on the path, which the message may quote too. */
    const keys: string[] = [];
    const steps = Array.from(path, (step) => {
      const name = String(typeof step === "object" ? step.key : step);
      const isShown = fieldNames.has(name) || (Array.isArray(part) && /^\d+$/.test(name));
      part = typeof part === "object" && part !== null ? Reflect.get(part, name) : part;
      if (!isShown) keys.push(name);
      return isShown ? name : "*";
    });
    return { path: steps, message: isQuote(String(message), [part, keys]) ? `fails the schema ${NOT_SHOWN}` : message };
  };
  const shown = Array.from(issues).slice(0, SHOWN_ISSUES_MAX).map(withoutData);
  const reason = issuesText("value", shown);
  // The issues may hold the value, so they are not enumerable.
  return invalidValue(
    key,
    reason,
    {},
    { cause: Object.defineProperty(new Error(reason), "issues", { value: issues }) },
  );
}
