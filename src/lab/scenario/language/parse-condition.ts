/**
 * Parses the conditions of `wait` and `expect`. A condition refers only to what is observable from outside a node,
 * including the node's report, so it means the same on every backend that can check it.
 */
import type { TokenCursor } from "./cursor.ts";
import { type Names, needFilter, needNode, needNumber, needText, takeNode } from "./keywords.ts";
import { needUnclaimed, takeClientCondition } from "./parse-client.ts";
import {
  type Compare,
  type NodeName,
  type ScenarioCondition,
  type ScenarioRole,
  type TermName,
  WRITE_ANSWERS,
} from "./syntax.ts";

const COMPARISONS: readonly Compare[] = ["=", "!=", ">=", "<=", ">", "<"];

export function needCondition(cursor: TokenCursor, names: Names): ScenarioCondition {
  if (cursor.take("no")) return negated(cursor, names);
  if (cursor.takeAll("one", "lease")) return { type: "leases", count: 1 };
  if (cursor.takeAll("all", "applied")) return { type: "applied", node: null };
  if (cursor.take("term")) return { type: "term", node: null, ...needTermCompared(cursor, names) };
  if (cursor.take("held")) return { type: "held", filter: needFilter(cursor, names), is: true };
  if (cursor.take("write")) return { type: "answered", key: needText(cursor, "key"), answer: needAnswer(cursor) };
  const ofClient = takeClientCondition(cursor, names);
  if (ofClient !== null) return { type: "ofClients", condition: ofClient };
  const node = takeNode(cursor, names);
  if (node === null) return cursor.fail("condition");
  return node === "leader" ? ofLeader(cursor, names) : ofNode(cursor, names, node);
}

function negated(cursor: TokenCursor, names: Names): ScenarioCondition {
  if (cursor.take("leader")) return { type: "led", is: false };
  if (cursor.take("lease")) return { type: "leases", count: 0 };
  if (cursor.take("held")) return { type: "held", filter: needFilter(cursor, names), is: false };
  if (cursor.take("holder")) return { type: "ofClients", condition: needUnclaimed(cursor, names) };
  cursor.need("vote");
  cursor.need("from");
  const voter = needNode(cursor, names);
  const candidate = cursor.take("for") ? needNode(cursor, names) : null;
  cursor.need("in");
  cursor.need("term");
  return { type: "vote", voter, candidate, term: needTerm(cursor, names), is: false };
}

/** `leader`, `leader = n1`, `leader != old`, `leader has a lease`. */
function ofLeader(cursor: TokenCursor, names: Names): ScenarioCondition {
  const compare = cursor.takeOneOf(["=", "!="] as const);
  if (compare !== null) return { type: "leader", compare, node: needNode(cursor, names) };
  return takeOfNode(cursor, names, "leader") ?? { type: "led", is: true };
}

const ofNode = (cursor: TokenCursor, names: Names, node: NodeName): ScenarioCondition =>
  takeOfNode(cursor, names, node) ?? cursor.fail();

function takeOfNode(cursor: TokenCursor, names: Names, node: NodeName): ScenarioCondition | null {
  return takeRole(cursor, node) ?? takeMember(cursor, node) ?? takeDoing(cursor, names, node);
}

const ROLE_KEYWORDS: readonly (readonly [keyword: string, role: ScenarioRole])[] = [
  ["leader", "leading"],
  ["follower", "following"],
  ["candidate", "campaigning"],
  ["running", "running"],
  ["down", "down"],
];

function takeRole(cursor: TokenCursor, node: NodeName): ScenarioCondition | null {
  for (const [keyword, role] of ROLE_KEYWORDS) {
    if (cursor.takeAll("not", keyword)) return { type: "role", node, role, is: false };
    if (cursor.take(keyword)) return { type: "role", node, role, is: true };
  }
  return null;
}

function takeMember(cursor: TokenCursor, node: NodeName): ScenarioCondition | null {
  for (const as of ["voter", "learner", "member"] as const) {
    if (cursor.takeAll("not", as)) return { type: "member", node, as, is: false };
    if (cursor.take(as)) return { type: "member", node, as, is: true };
  }
  return null;
}

function takeDoing(cursor: TokenCursor, names: Names, node: NodeName): ScenarioCondition | null {
  if (cursor.take("applied")) return { type: "applied", node };
  if (cursor.take("term")) return { type: "term", node, ...needTermCompared(cursor, names) };
  if (cursor.take("commit"))
    return { type: "commit", node, compare: cursor.takeOneOf(COMPARISONS) ?? "=", index: needNumber(cursor) };
  if (cursor.take("stopped"))
    return { type: "stopped", node, code: cursor.take("with") ? needText(cursor, "code") : null };
  if (cursor.take("votes")) return votes(cursor, names, node);
  if (cursor.takeAll("bound", "to")) return { type: "forming", node, how: "bound", other: needNode(cursor, names) };
  if (cursor.takeAll("waits", "for")) return { type: "forming", node, how: "waits", other: needNode(cursor, names) };
  if (cursor.takeAll("not", "crossed")) return { type: "crossed", node, is: false };
  if (cursor.take("crossed")) return { type: "crossed", node, is: true };
  if (!cursor.take("has")) return null;
  const is = !cursor.take("no");
  if (cursor.take("entry")) return entry(cursor, names, node, is);
  if (is) cursor.take("a");
  const what = cursor.needOneOf(["lease", "snapshot"] as const);
  return { type: what, node, is };
}

/** `n2 has entry 4`, `n2 has no entry 4 of term 1` */
function entry(cursor: TokenCursor, names: Names, node: NodeName, is: boolean): ScenarioCondition {
  const index = needNumber(cursor);
  return { type: "entry", node, index, term: cursor.takeAll("of", "term") ? needTerm(cursor, names) : null, is };
}

function votes(cursor: TokenCursor, names: Names, voter: NodeName): ScenarioCondition {
  const candidate = needNode(cursor, names);
  cursor.need("in");
  cursor.need("term");
  return { type: "vote", voter, candidate, term: needTerm(cursor, names), is: true };
}

const needTermCompared = (cursor: TokenCursor, names: Names): { compare: Compare; term: TermName } => ({
  compare: cursor.takeOneOf(COMPARISONS) ?? "=",
  term: needTerm(cursor, names),
});

/** `3`, `t`, `after t` */
function needTerm(cursor: TokenCursor, names: Names): TermName {
  const plus = cursor.take("after") ? 1 : 0;
  if (names.isTerm(cursor.next.text)) return { name: needText(cursor, "name"), plus };
  return plus === 0 ? needNumber(cursor) : cursor.fail("termName");
}

const needAnswer = (cursor: TokenCursor): (typeof WRITE_ANSWERS)[number] => cursor.needOneOf(WRITE_ANSWERS);
