/**
 * Parsers for the elements of statements and conditions: nodes, times, values, filters and links. A node is named by
 * its id, by its role (`leader`, `follower`), or by a name that an earlier line defined.
 */
import { parseDurationRange } from "../../../lib/platform/duration.ts";
import type { FaultLink, Filter } from "../../faults/fault.ts";
import { MESSAGE_KINDS } from "../../faults/message-kinds.ts";
import { meansNodes } from "../../faults/sites.ts";
import type { TokenCursor } from "./cursor.ts";
import type { RangeName } from "./limits.ts";
import type { NodeName } from "./syntax.ts";

export const NODE_ID = /^n[1-9]\d?$/;

export type ClaimKind = "lock" | "election";

/** The names and written values that earlier lines introduced. */
export class Names {
  readonly #nodes = new Set<string>();
  readonly #terms = new Set<string>();
  readonly #written = new Set<string>();
  /** The claims that each named client has requested. */
  readonly #clients = new Map<string, Set<string>>();
  readonly #claims = new Map<string, ClaimKind>();
  readonly sites: string[] = [];
  /** The highest node number seen so far. */
  highest = 0;
  /** The highest number of a node that is in the cluster, or has been added to it. */
  highestMember = 0;
  /** The node ids that have been seen since the set was last cleared. */
  readonly mentioned = new Set<NodeName>();
  /** What `write N keys` has written so far. */
  readonly bulk = { keys: 0, bytes: 0 };

  give(name: string, what: "node" | "term"): void {
    (what === "node" ? this.#nodes : this.#terms).add(name);
  }

  /** Records that a node is added, and returns it. Null stands for the next free id. */
  add(given: NodeName | null): NodeName {
    const node = given ?? `n${this.highestMember + 1}`;
    if (NODE_ID.test(node)) this.highestMember = Math.max(this.highestMember, Number(node.slice(1)));
    this.highest = Math.max(this.highest, this.highestMember);
    return node;
  }

  giveClient(name: string): void {
    this.#clients.set(name, new Set());
  }

  /** Records that `client` requests `claim`. Returns false if the name is in use for the other kind of claim. */
  request(client: string, claim: string, kind: ClaimKind): boolean {
    if ((this.#claims.get(claim) ?? kind) !== kind) return false;
    this.#claims.set(claim, kind);
    this.#clients.get(client)?.add(claim);
    return true;
  }

  hasRequested(client: string, claim: string): boolean {
    return this.#clients.get(client)?.has(claim) === true;
  }

  isLock(claim: string): boolean {
    return this.#claims.get(claim) === "lock";
  }

  isClient(name: string): boolean {
    return this.#clients.has(name);
  }

  get clients(): readonly string[] {
    return [...this.#clients.keys()];
  }

  isSiteOrClient(name: string): boolean {
    return this.sites.includes(name) || this.isClient(name);
  }

  isGiven(name: string): boolean {
    return this.isNode(name) || this.isTerm(name) || this.isSiteOrClient(name);
  }

  /** Returns false if `value` has been written to `key` before. */
  write(key: string, value: string): boolean {
    const known = this.#written.size;
    return this.#written.add(JSON.stringify([key, value])).size > known;
  }

  isTerm(name: string): boolean {
    return this.#terms.has(name);
  }

  isNode(name: string): boolean {
    if (!NODE_ID.test(name)) return this.#nodes.has(name) || name === "leader" || name === "follower";
    this.highest = Math.max(this.highest, Number(name.slice(1)));
    this.mentioned.add(name);
    return true;
  }
}

export function takeNode(cursor: TokenCursor, names: Names): NodeName | null {
  return names.isNode(cursor.next.text) ? (cursor.takeType("node", "word")?.text ?? null) : cursor.expect("node");
}

export const needNode = (cursor: TokenCursor, names: Names): NodeName => takeNode(cursor, names) ?? cursor.fail();

/** Parses one or more nodes, with or without commas. `all` and `followers` name several. */
export const needNodes = (cursor: TokenCursor, names: Names): NodeName[] =>
  needList(cursor, () => takeNode(cursor, names));

/** Like `needNodes`, but also takes sites and clients. */
export const needPlaces = (cursor: TokenCursor, names: Names): string[] =>
  needList(cursor, () => takeNode(cursor, names) ?? takeSiteOrClient(cursor, names));

function needList(cursor: TokenCursor, takeOne: () => string | null): string[] {
  const takeOneOrGroup = (): string | null => cursor.takeOneOf(["all", "followers"]) ?? takeOne();
  const list = [takeOneOrGroup() ?? cursor.fail()];
  for (;;) {
    const more = cursor.take(",") ? (takeOne() ?? cursor.fail()) : takeOneOrGroup();
    if (more === null) return list;
    list.push(more);
  }
}

/** A name needs quotes if it is not one word, or if it is `for` or `force`, which end a fault. */
function takeSiteOrClient(cursor: TokenCursor, names: Names): string | null {
  const { type, text } = cursor.next;
  const isName = type === "text" || (type === "word" && text !== "for" && text !== "force");
  if (isName && names.isSiteOrClient(text) && !meansNodes(text)) return cursor.needType("name", type).text;
  if (names.sites.length > 0) cursor.expect("site");
  return names.clients.length > 0 ? cursor.expect("client") : null;
}

export const needSite = (cursor: TokenCursor, names: Names): string => cursor.needOneOf(names.sites);

export function needTime(cursor: TokenCursor, range: RangeName = "duration"): number {
  const time = cursor.needType("time", "time");
  return time.value < 0 ? cursor.fail("time", time) : cursor.within(range, time);
}

export const takeTimeAfter = (cursor: TokenCursor, keyword: string): number | null =>
  cursor.take(keyword) ? needTime(cursor) : null;

/** Parses a duration: `for 3s`, or just `3s`. */
export function takeLifetime(cursor: TokenCursor): number | null {
  if (cursor.take("for")) return needTime(cursor);
  const isNext = cursor.next.type === "time";
  return isNext ? needTime(cursor) : cursor.expect("time");
}

/** Parses `20ms-80ms` or `20ms..80ms`. A single time is used for both ends. */
export function needTimes(cursor: TokenCursor): [min: number, max: number] {
  const token = cursor.takeType("time", "range");
  if (token !== null) {
    const { minMs, maxMs } = parseDurationRange(token.text) ?? cursor.fail("time", token);
    return [cursor.within("duration", token, minMs), cursor.within("duration", token, maxMs)];
  }
  const min = needTime(cursor);
  return [min, cursor.take("..") ? needTime(cursor) : min];
}

export function needChance(cursor: TokenCursor): number {
  const percent = cursor.needType("percent", "percent");
  return percent.value >= 0 && percent.value <= 1 ? percent.value : cursor.fail("percent", percent);
}

export const needNumber = (cursor: TokenCursor, range: RangeName = "safeNumber"): number =>
  cursor.within(range, cursor.needType("number", "number"));

/** Parses a number and its unit, such as `20 entries`. */
export function needCount(cursor: TokenCursor, unit: string, range?: RangeName): number {
  const count = needNumber(cursor, range);
  cursor.need(unit);
  return count;
}

/** Parses a bare name, a number or a quoted text. Keys, values and claims stay exactly as they were written. */
export function needText(cursor: TokenCursor, kind: "key" | "value" | "claim" | "name" | "code"): string {
  const { text, written } = cursor.needType(kind, "word", "number", "text");
  return kind === "name" || kind === "code" ? text : written;
}

/** Parses the value of a write. It must be new for the key, so that a read identifies the write. */
export function needNewValue(cursor: TokenCursor, names: Names, key: string): string {
  const { next } = cursor;
  const value = needText(cursor, "value");
  return names.write(key, value) ? value : cursor.fail("newValue", next);
}

/** Parses a message kind such as `AppendEntries`. Returns null for `any`. */
function needKind(cursor: TokenCursor): string | null {
  if (cursor.take("any")) return null;
  if (Object.hasOwn(MESSAGE_KINDS, cursor.next.text)) return cursor.needType("messageKind", "word").text;
  cursor.expect("messageKind");
  return cursor.fail();
}

/** Parses `RequestVote from n1 to n2`. An end that is omitted or `all` matches any node. */
export function needFilter(cursor: TokenCursor, names: Names): Filter<NodeName> {
  const kind = needKind(cursor);
  const from = cursor.take("from") ? needEnd(cursor, names) : null;
  const to = cursor.take("to") ? needEnd(cursor, names) : null;
  return { kind, from, to };
}

/** Parses `n1 > n2` (one direction) or `n1 <> n2` (both directions). `all` matches any node. */
export function needLinks(cursor: TokenCursor, names: Names): FaultLink<NodeName>[] {
  const one = needEnd(cursor, names);
  const both = cursor.needOneOf([">", "<>"]) === "<>";
  const other = needEnd(cursor, names);
  const links = [{ from: one, to: other }];
  return both ? [...links, { from: other, to: one }] : links;
}

const needEnd = (cursor: TokenCursor, names: Names): NodeName | null =>
  cursor.take("all") ? null : needNode(cursor, names);
