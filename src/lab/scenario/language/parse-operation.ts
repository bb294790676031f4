/**
 * Parses requests to the cluster: writes, reads and membership changes. By default, a request must succeed within ten
 * seconds, or twenty if it removes a voter, and the next line waits for it.
 */
import { DURATION_PATTERN } from "../../../lib/platform/duration.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { REMOVAL_TIMEOUT_MS } from "../../../lib/raft/ports/members.ts";
import type { TokenCursor } from "./cursor.ts";
import { type Names, needCount, needNewValue, needNode, needText, needTime, takeNode } from "./keywords.ts";
import { takeClientOperation } from "./parse-client.ts";
import { failAt, needKeyCommand, withoutComment } from "./parse-key.ts";
import type { Operate, ScenarioOperation } from "./syntax.ts";

const OPERATION_MS = 10_000;
/** The default value size of `write N keys`. */
const VALUE_BYTES = 16;

type Rule = (cursor: TokenCursor, names: Names) => ScenarioOperation;

const onNode = (cursor: TokenCursor, names: Names): string | null =>
  cursor.take("on") ? needNode(cursor, names) : null;

function write(cursor: TokenCursor, names: Names): ScenarioOperation {
  const { next } = cursor;
  const key = needText(cursor, "key");
  if (next.type === "number" && cursor.take("keys")) {
    const bytes = cursor.take("of") ? needCount(cursor, "bytes", "valueBytes") : VALUE_BYTES;
    const { bulk } = names;
    bulk.keys = cursor.within("totalKeys", next, bulk.keys + next.value);
    bulk.bytes = cursor.within("totalBytes", next, bulk.bytes + next.value * bytes);
    const on = onNode(cursor, names);
    return { type: "writeMany", count: next.value, bytes, on, oneByOne: cursor.takeAll("one", "by", "one") };
  }
  cursor.need("=");
  return { type: "write", key, value: needNewValue(cursor, names, key), on: onNode(cursor, names) };
}

function read(cursor: TokenCursor, names: Names): ScenarioOperation {
  const key = needText(cursor, "key");
  const from = cursor.take("from") ? needNode(cursor, names) : null;
  const isStale = cursor.takeOneOf(["linearizable", "stale"]) === "stale";
  const request = { type: "read", key, from, isStale } as const;
  if (!cursor.take("=")) return request;
  return { ...request, value: cursor.take("nothing") ? null : needText(cursor, "value") };
}

function cas(cursor: TokenCursor, names: Names): ScenarioOperation {
  const key = needText(cursor, "key");
  const expected = cursor.take("nothing") ? null : needText(cursor, "value");
  cursor.need("->");
  return { type: "cas", key, expected, value: needNewValue(cursor, names, key) };
}

const ofNode =
  (type: "remove" | "replace" | "snapshot"): Rule =>
  (cursor, names) => ({ type, node: needNode(cursor, names) });

const OPERATIONS: Readonly<Record<string, Rule>> = {
  write,
  read,
  cas,
  delete: (cursor) => ({ type: "delete", key: needText(cursor, "key") }),
  add: (cursor, names) => ({ type: "add", node: names.add(takeNode(cursor, names)) }),
  remove: ofNode("remove"),
  replace: ofNode("replace"),
  snapshot: ofNode("snapshot"),
  transfer: (cursor, names) => ({ type: "transfer", node: takeNode(cursor, names) }),
};

export const OPERATION_KEYWORDS = Object.keys(OPERATIONS);

/** Matches a clause of `write` at the end of a text. A time without its unit counts too. */
const LAST_CLAUSE = new RegExp(
  String.raw`(?<=^|\s)(?:on\s+(?<node>\S+)|fails(?:\s+with\s+\S+)?|within\s+(?:${DURATION_PATTERN}|\d+))$`,
);

/** In `put k v fails`, the clause would become a part of the value, and the line would not check what it says. */
function refuseClause(cursor: TokenCursor, names: Names, line: string, value: string): void {
  const isQuoted = !line.endsWith(value);
  const clause = isQuoted ? null : LAST_CLAUSE.exec(toHalfWidth(value));
  if (clause === null) return;
  const node = clause.groups?.node;
  if (node === undefined || names.isNode(node)) failAt(cursor, line.length - clause[0].length, "noClause");
}

/** Parses `put a 1`, `get a` or `delete config/a`. A client may be named `put` or `get`. */
function takeKeyOperation(cursor: TokenCursor, names: Names): ScenarioOperation | null {
  const { text: type, column } = cursor.next;
  if ((type !== "put" && type !== "get" && type !== "delete") || names.isClient(type)) return null;
  const line = withoutComment(cursor.text);
  // With a quoted key, a comment or further words such as `fails`, a `delete` is read token by token.
  if (type === "delete" && !/^\S+\s+[^\s"“＂#＃]+\s*$/u.test(line.slice(column - 1))) return null;
  const keyToken = cursor.afterNext;
  const command = needKeyCommand(cursor, type, line);
  const { key } = command;
  if (command.type !== "put")
    return command.type === "get" ? { type: "read", key, from: null, isStale: false } : { type: "delete", key };
  refuseClause(cursor, names, line.trimEnd(), command.value);
  if (!names.write(key, command.value)) cursor.fail("newValue", { ...keyToken, written: command.value });
  return { type: "write", key, value: command.value, on: null };
}

function takeOperation(cursor: TokenCursor, names: Names): Operate["operation"] | null {
  const keyword = cursor.takeOneOf(OPERATION_KEYWORDS);
  return keyword === null ? takeClientOperation(cursor, names) : (OPERATIONS[keyword] ?? cursor.fail())(cursor, names);
}

/**
 * Parses `begin write k = v`, `try add n4` or `write k = v on n1 fails with OVERLOADED within 2s`. Returns null if no
 * operation is next.
 */
export function takeOperate(cursor: TokenCursor, names: Names): Operate | null {
  const how = cursor.takeOneOf(["begin", "try"]);
  const operation = takeKeyOperation(cursor, names) ?? takeOperation(cursor, names);
  if (operation === null) return how === null ? null : cursor.fail();
  const fails = how === null && cursor.take("fails");
  const code = fails && cursor.take("with") ? needText(cursor, "code") : null;
  const defaultMs = operation.type === "remove" || operation.type === "replace" ? REMOVAL_TIMEOUT_MS : OPERATION_MS;
  const withinMs = how !== "begin" && cursor.take("within") ? needTime(cursor) : defaultMs;
  return { type: "operate", operation, how: how ?? (fails ? "fail" : "must"), code, withinMs };
}
