/**
 * Parses the statements and conditions of named clients. Except for `client` itself, each of them is recognised by the
 * name of a client that an earlier line has started, so none of their words is reserved in other statements.
 */

import type { KeyValue } from "../../workload/clients/recorded-client.ts";
import {
  CLIENT_FATES,
  CLIENT_INTERRUPTIONS,
  type ClientCall,
  type ClientCondition,
  type ClientFaultStep,
  type ClientOperation,
  type ClientStart,
} from "./client-syntax.ts";
import type { TokenCursor } from "./cursor.ts";
import {
  type ClaimKind,
  type Names,
  needNewValue,
  needNumber,
  needSite,
  needText,
  needTime,
  takeLifetime,
} from "./keywords.ts";

/** A client with one of these names could not be told from a condition or a group of nodes. */
const RESERVED = ["no", "one", "all", "term", "held", "followers", "nothing"];

/** Parses what follows `client`: `alice, ttl 2s, site eu, release on disconnect`. `keywords` begin other statements. */
export function needClientStart(cursor: TokenCursor, names: Names, keywords: readonly string[]): ClientStart {
  const token = cursor.needType("name", "word");
  const client = token.text;
  if (names.isGiven(client) || RESERVED.includes(client) || keywords.includes(client)) cursor.fail("name", token);
  names.giveClient(client);
  let ttlMs: number | null = null;
  let releaseOnDisconnect = false;
  let site: string | null = null;
  while (cursor.take(",")) {
    if (cursor.take("ttl")) ttlMs = needTime(cursor);
    else if (names.sites.length > 0 && cursor.take("site")) site = needSite(cursor, names);
    else releaseOnDisconnect = cursor.takeAll("release", "on", "disconnect") || cursor.fail();
  }
  return { type: "client", client, ttlMs, releaseOnDisconnect, ...(site !== null && { site }) };
}

function takeClient(cursor: TokenCursor, names: Names): string | null {
  const { type, text } = cursor.next;
  return type === "word" && names.isClient(text) ? cursor.needType("name", "word").text : null;
}

/** Parses `crash alice` or `pause alice for 3s`. Returns null if the statement is not a fault of a client. */
export function takeClientFault(cursor: TokenCursor, names: Names): ClientFaultStep | null {
  if (!names.isClient(cursor.afterNext.text)) return null;
  const fate = cursor.takeOneOf(CLIENT_FATES);
  const fault = fate ?? cursor.takeOneOf(CLIENT_INTERRUPTIONS);
  if (fault === null) return null;
  const client = takeClient(cursor, names) ?? cursor.fail("node");
  return { type: "clientFault", client, fault, forMs: fate === null ? takeLifetime(cursor) : null };
}

type Rule = (cursor: TokenCursor, names: Names, client: string) => ClientCall;

/** Parses the name in a request for a claim. One name cannot be both a lock and an election. */
function needNewClaim(cursor: TokenCursor, names: Names, client: string, kind: ClaimKind): string {
  const { next } = cursor;
  const claim = needText(cursor, "claim");
  return names.request(client, claim, kind) ? claim : cursor.fail("name", next);
}

/** Parses the name of a claim that `client` has requested. */
function needClaim(cursor: TokenCursor, names: Names, client: string): string {
  const { next } = cursor;
  const claim = needText(cursor, "claim");
  return names.hasRequested(client, claim) ? claim : cursor.fail("ownClaim", next);
}

/** The cluster lists the holders and waiters of locks, but not those of elections. */
function needLock(cursor: TokenCursor, names: Names): string {
  const { next } = cursor;
  const claim = needText(cursor, "claim");
  return names.isLock(claim) ? claim : cursor.fail("lock", next);
}

/** `locks vendor limit 4 if available` */
function locks(cursor: TokenCursor, names: Names, client: string): ClientCall {
  const claim = needNewClaim(cursor, names, client, "lock");
  const limit = cursor.take("limit") ? needNumber(cursor) : 1;
  return { type: "lock", claim, limit, ifAvailable: cursor.takeAll("if", "available") };
}

/** `campaigns for mailer` */
function campaigns(cursor: TokenCursor, names: Names, client: string): ClientCall {
  cursor.need("for");
  return { type: "campaign", claim: needNewClaim(cursor, names, client, "election") };
}

const giveUp: Rule = (cursor, names, client) => ({ type: "giveUp", claim: needClaim(cursor, names, client) });

/** `resigns from mailer` */
function resigns(cursor: TokenCursor, names: Names, client: string): ClientCall {
  cursor.need("from");
  return giveUp(cursor, names, client);
}

const takeUnder = (cursor: TokenCursor, names: Names, client: string): string | null =>
  cursor.take("under") ? needClaim(cursor, names, client) : null;

/** `writes k = v ttl 3s`, `writes k = v ephemeral`, `writes k = v under invoice` */
function writes(cursor: TokenCursor, names: Names, client: string): ClientCall {
  const key = needText(cursor, "key");
  cursor.need("=");
  const value = needNewValue(cursor, names, key);
  const ttlMs = cursor.take("ttl") ? needTime(cursor) : null;
  const isEphemeral = ttlMs === null && cursor.take("ephemeral");
  return { type: "put", key, value, ttlMs, isEphemeral, under: takeUnder(cursor, names, client) };
}

/** `transacts a = v2, b = nothing if a = v1, c = nothing under invoice` */
function transacts(cursor: TokenCursor, names: Names, client: string): ClientCall {
  const written = needPairs(cursor, (key) => needNewValue(cursor, names, key));
  const expected = cursor.take("if") ? needPairs(cursor, () => needText(cursor, "value")) : [];
  return { type: "transact", writes: written, expected, under: takeUnder(cursor, names, client) };
}

function needPairs(cursor: TokenCursor, needValue: (key: string) => string): KeyValue[] {
  const pairs: KeyValue[] = [];
  do {
    const key = needText(cursor, "key");
    cursor.need("=");
    pairs.push({ key, value: cursor.take("nothing") ? null : needValue(key) });
  } while (cursor.take(","));
  return pairs;
}

const CALLS: Readonly<Record<string, Rule>> = {
  locks,
  unlocks: giveUp,
  campaigns,
  resigns,
  writes,
  transacts,
  watches: (cursor) => ({ type: "watch", prefix: needText(cursor, "key") }),
};

/** Parses `alice locks invoice`. Returns null if the next token is not the name of a client. */
export function takeClientOperation(cursor: TokenCursor, names: Names): ClientOperation | null {
  const client = takeClient(cursor, names);
  if (client === null) return null;
  const rule = CALLS[cursor.needOneOf(Object.keys(CALLS))] ?? cursor.fail();
  return { type: "byClient", client, call: rule(cursor, names, client) };
}

/** Parses what follows `no holder`: `of invoice`. */
export function needUnclaimed(cursor: TokenCursor, names: Names): ClientCondition {
  cursor.need("of");
  return { type: "unclaimed", claim: needLock(cursor, names) };
}

const CLAIM_PHRASES = [
  [["holds"], "holds", true],
  [["does", "not", "hold"], "holds", false],
  [["waits", "for"], "waits", true],
  [["does", "not", "wait", "for"], "waits", false],
  [["lost"], "lost", true],
] as const;

/**
 * Parses `alice holds invoice` or `carol saw k expired`. Returns null if the next token is not the name of a client.
 */
export function takeClientCondition(cursor: TokenCursor, names: Names): ClientCondition | null {
  const client = takeClient(cursor, names);
  if (client === null) return null;
  for (const [words, state, is] of CLAIM_PHRASES) {
    if (!cursor.takeAll(...words)) continue;
    const claim = state === "waits" ? needLock(cursor, names) : needClaim(cursor, names, client);
    return { type: "claim", client, claim, state, is };
  }
  const type = cursor.needOneOf(["saw", "sees"] as const);
  const key = needText(cursor, "key");
  const removal = type === "saw" ? cursor.takeOneOf(["deleted", "expired"] as const) : null;
  if (removal !== null) return { type: "saw", client, key, change: { type: removal } };
  cursor.need("=");
  if (type === "saw") return { type, client, key, change: { type: "put", value: needText(cursor, "value") } };
  return { type, client, key, value: cursor.take("nothing") ? null : needText(cursor, "value") };
}
