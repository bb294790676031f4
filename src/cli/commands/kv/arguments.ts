/** The subcommands and flags of `graft-kv`. */

import { KV_EN } from "../../../i18n/en/kv.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { printable, shortenText } from "../../../i18n/text-width.ts";
import { KV_ZH } from "../../../i18n/zh/kv.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { KEY_TTL_MS_MAX } from "../../../lib/store/limits.ts";
import { type GivenValues, optionalFlag, parseOneOf, required } from "../../args/arguments.ts";
import { clientFlags, NAMESPACE_FLAG, type StoreTarget, storeTargetOf } from "../../args/client-flags.ts";
import { durationWithin, parseDuration } from "../../args/duration.ts";
import { sharedFlags, switchFlag, valueFlag } from "../../args/flags.ts";
import { type UsageError, usageError } from "../../args/usage.ts";
import type { TypedCommand } from "../../framework/define-command.ts";

export const kvText = textsOf(createTranslator({ en: KV_EN, zh: KV_ZH }));

const CONSISTENCIES = ["linearizable", "stale"] as const;
export type KvConsistency = (typeof CONSISTENCIES)[number];

/** A value as typed, or the file that holds it. */
export type ValueSource = { readonly text: string } | { readonly file: string };

export type KvCommandRequest =
  /** With a null `ttlMs` the key stays. */
  | { readonly type: "put"; readonly key: string; readonly value: ValueSource; readonly ttlMs: number | null }
  | { readonly type: "get"; readonly key: string }
  /** A null `revision` deletes the key at any revision. */
  | { readonly type: "delete"; readonly key: string; readonly revision: number | null }
  | { readonly type: "deletePrefix"; readonly prefix: string }
  | { readonly type: "increment"; readonly key: string; readonly by: number; readonly ttlMs: number | null }
  /** A null `revision` requires the key to be absent. */
  | { readonly type: "cas"; readonly key: string; readonly revision: number | null; readonly value: ValueSource }
  | { readonly type: "list"; readonly prefix: string }
  | WatchRequest
  | ImportRequest;

const LEASED = ["skip", "keep"] as const;

export interface ImportRequest {
  readonly type: "import";
  readonly file: string;
  /** Accepts a list that does not end with its count. */
  readonly isPartial: boolean;
  /** What to do with the keys that have a lease in etcd. Null refuses them. */
  readonly leased: (typeof LEASED)[number] | null;
}

export interface WatchRequest {
  readonly type: "watch";
  readonly prefix: string;
  /** The cursor to resume from. */
  readonly after: string | null;
  /** Null watches until the command is stopped. */
  readonly durationMs: number | null;
}

interface KvOperation {
  readonly request: KvCommandRequest;
  readonly consistency: KvConsistency;
}

export type KvSettings = StoreTarget & KvOperation;

export const KV_SYNTAX = {
  name: "graft-kv",
  intro: "kv.help.intro",
  subcommands: [
    { name: "put", synopsis: "put KEY VALUE|--file FILE", help: "kv.help.command.put" },
    { name: "get", synopsis: "get KEY", help: "kv.help.command.get" },
    { name: "delete", synopsis: "delete KEY [--expect REVISION|--prefix]", help: kvText("help.delete") },
    {
      name: "cas",
      synopsis: "cas KEY --expect REVISION|--absent VALUE|--file FILE",
      help: "kv.help.command.cas",
    },
    { name: "increment", synopsis: "increment KEY [BY]", help: kvText("help.increment") },
    { name: "list", synopsis: "list [PREFIX]", help: "kv.help.command.list" },
    { name: "watch", synopsis: "watch [PREFIX]", help: kvText("help.watch") },
    { name: "import", synopsis: "import FILE", help: kvText("help.import") },
  ],
  synonyms: {
    set: "put",
    write: "put",
    read: "get",
    cat: "get",
    del: "delete",
    rm: "delete",
    remove: "delete",
    unset: "delete",
    decr: "increment",
    decrement: "increment",
    ls: "list",
    keys: "list",
    scan: "list",
    export: "list --json",
  },
  flags: clientFlags(
    "5s",
    NAMESPACE_FLAG,
    valueFlag("consistency", CONSISTENCIES.join("|"), "linearizable"),
    valueFlag("file", "FILE"),
    valueFlag("expect", "REVISION"),
    switchFlag("absent"),
    // A variable must never turn the deletion of one key into that of many.
    switchFlag("prefix", { help: kvText("help.prefix"), variable: null, synonyms: ["recurse", "recursive"] }),
    // GRAFT_TTL belongs to `graft lock`. A program under the lock inherits it, and must not write keys that expire.
    valueFlag("ttl", "TIME", null, {
      help: kvText("help.ttl"),
      allowed: kvText("allowed.ttl"),
      variable: "GRAFT_KV_TTL",
      synonyms: ["ex", "expire", "expires"],
    }),
    valueFlag("after", "CURSOR", null, { help: kvText("help.after"), allowed: kvText("allowed.after") }),
    ...sharedFlags("duration"),
    switchFlag("partial", { help: kvText("help.partial") }),
    valueFlag("leased", LEASED.join("|"), null, { help: kvText("help.leased"), allowed: kvText("allowed.leased") }),
  ),
  takenBy: {
    consistency: ["get", "list"],
    file: ["put", "cas"],
    expect: ["cas", "delete"],
    absent: ["cas"],
    prefix: ["delete"],
    ttl: ["put", "increment"],
    after: ["watch"],
    duration: ["watch"],
    partial: ["import"],
    leased: ["import"],
  },
  examples: [
    ["put config/mode fast", "example.kv"],
    ["put otp/42 9041 --ttl 5m", kvText("example.ttl")],
    ["increment rate/alice --ttl 1m", kvText("example.increment")],
    ["delete --prefix cache/", kvText("example.prefix")],
    ["watch config/", kvText("example.watch")],
    ["list --json > keys.jsonl", kvText("example.export")],
    ["import keys.jsonl", kvText("example.import")],
  ],
  flagHelp: { duration: kvText("help.duration") },
  exit: "kv.help.exit",
  settingsOf: (typed: TypedCommand): KvSettings => ({
    ...storeTargetOf(typed),
    consistency: required(typed.given, "consistency", parseOneOf(CONSISTENCIES)),
    request: requestOf(typed),
  }),
} as const;

function requestOf({ command, operands, given, badArguments }: TypedCommand): KvCommandRequest {
  const bad = badArguments();
  const [first, ...rest] = operands;
  if (command === "list" || command === "watch") {
    if (rest.length > 0) throw bad;
    const prefix = first ?? "";
    if (command === "list") return { type: "list", prefix };
    return {
      type: "watch",
      prefix,
      after: given.get("after") ?? null,
      durationMs: optionalFlag(given, "duration", parseDuration),
    };
  }
  if (first === "" && given.has("prefix")) throw usageError(kvText("emptyPrefix"));
  if (first === undefined || first === "") throw bad;
  if (command === "put" || command === "cas") {
    const value = valueFrom(rest, (rest.length > 0 ? given.typed : given).get("file"));
    if (value === null) throw bad;
    if (command === "cas") return casOf(first, value, given.exclusive("absent", "expect"), bad);
    return { type: "put", key: first, value, ttlMs: ttlOf(given) };
  }
  if (command === "increment" && rest.length <= 1)
    return { type: "increment", key: first, by: parseBy(rest[0] ?? "1"), ttlMs: ttlOf(given) };
  if (rest.length > 0) throw bad;
  if (command === "import")
    return {
      type: "import",
      file: first,
      isPartial: given.has("partial"),
      leased: optionalFlag(given, "leased", parseOneOf(LEASED)),
    };
  if (command === "get") return { type: "get", key: first };
  if (!given.has("prefix"))
    return { type: "delete", key: first, revision: optionalFlag(given, "expect", parseRevision) };
  if (given.has("expect")) throw bad;
  return { type: "deletePrefix", prefix: first };
}

const ttlOf = (given: GivenValues): number | null => optionalFlag(given, "ttl", durationWithin(1, KEY_TTL_MS_MAX));

/** Returns null unless exactly one value was given. */
function valueFrom(operands: readonly string[], file: string | undefined): ValueSource | null {
  const [text] = operands;
  if (file !== undefined) return operands.length === 0 ? { file } : null;
  return text !== undefined && operands.length === 1 ? { text } : null;
}

function casOf(key: string, value: ValueSource, given: GivenValues, bad: UsageError): KvCommandRequest {
  if (given.has("absent") === given.has("expect")) throw bad;
  return { type: "cas", key, revision: optionalFlag(given, "expect", parseRevision), value };
}

function parseBy(typed: string): number {
  const text = toHalfWidth(typed);
  if (/^[+-]?\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  throw usageError(kvText("badBy", { by: shortenText(printable(JSON.stringify(typed)), 40) }));
}

function parseRevision(text: string): number | null {
  const revision = /^\d{1,16}$/.test(text) ? Number(text) : 0;
  return Number.isSafeInteger(revision) && revision > 0 ? revision : null;
}
