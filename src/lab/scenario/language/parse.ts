/**
 * The parser of the scenario language, which describes a test of a cluster with one statement on each line.
 *
 *     # The leader dies, and another takes its place.
 *     cluster of 3
 *     wait leader within 5s
 *     let old be leader
 *     write 100 keys
 *     at 10s crash old
 *     wait leader within 5s
 *     expect leader != old
 *     expect no acknowledged write lost
 *
 * A syntax error names the line, the column and what was expected there. A scenario with a syntax error does not run at
 * all. `cluster of` must be the first statement and may appear only once.
 */

import { isSimulatedOnly } from "../../faults/kinds-of-fault.ts";
import { TokenCursor } from "./cursor.ts";
import { Names, needTime, takeTimeAfter } from "./keywords.ts";
import { needClientStart, takeClientFault } from "./parse-client.ts";
import { needClusterOptions } from "./parse-cluster.ts";
import { needCondition } from "./parse-condition.ts";
import { FAULT_KEYWORDS, takeFault, takeFaultEnding } from "./parse-fault.ts";
import { OPERATION_KEYWORDS, takeOperate } from "./parse-operation.ts";
import type { Action, Mention, Scenario, ScenarioCluster, ScenarioCondition, SourceLine, Statement } from "./syntax.ts";

const WAIT_MS = 10_000;

/** These commands operate the terminal of a running cluster. */
const PROMPT_ONLY = ["status", "show", "log", "why", "help", "quit", "exit", "chaos"];

/** The keywords that can begin a statement, used to suggest corrections. */
export const STATEMENT_KEYWORDS: readonly string[] = [
  "cluster",
  "at",
  "after",
  "wait",
  "expect",
  "let",
  "begin",
  "try",
  "client",
  ...OPERATION_KEYWORDS,
  ...FAULT_KEYWORDS,
];

/** @throws ParseError */
export function parseScenario(text: string): Scenario {
  const names = new Names();
  const statements: Statement[] = [];
  const mentions: Mention[] = [];
  let cluster: ScenarioCluster | null = null;
  let firstUnfit: SourceLine | null = null;
  const lines = text.replace(/^\uFEFF/, "").split(/\r\n?|\n/);
  for (const [at, line] of lines.entries()) {
    const cursor = new TokenCursor(line, at + 1);
    if (cursor.isEmpty) continue;
    if (cluster === null) {
      cluster = needCluster(cursor, names);
      names.highestMember = cluster.size;
      if (cluster.isSelfFormed) firstUnfit = { line: at + 1, text: line.trim() };
    } else statements.push(needStatement(cursor, names));
    cursor.end();
    for (const node of names.mentioned) mentions.push({ line: at + 1, text: line.trim(), node });
    names.mentioned.clear();
  }
  if (cluster === null) return new TokenCursor("", lines.length).fail("clusterFirst");
  const simulatorOnly = firstUnfit ?? statements.find(({ only }) => only !== null) ?? null;
  return { cluster, statements, simulatorOnly, nodes: Math.max(cluster.size, names.highest), mentions };
}

function needCluster(cursor: TokenCursor, names: Names): ScenarioCluster {
  if (!cursor.takeAll("cluster", "of")) cursor.fail("clusterFirst");
  return needClusterOptions(cursor, names);
}

function needStatement(cursor: TokenCursor, names: Names): Statement {
  if (cursor.next.text === "cluster") cursor.fail("noSecondCluster");
  const due = takeDue(cursor);
  const mayMiss = ["block", "hold"].includes(cursor.afterNext.text) && cursor.take("try");
  const action = needAction(cursor, names);
  const { line, text } = cursor;
  return { line, text: text.trim(), due, action, only: onlyOf(action), ...(mayMiss && { mayMiss }) };
}

function takeDue(cursor: TokenCursor): Statement["due"] {
  const atMs = takeTimeAfter(cursor, "at");
  if (atMs !== null) return { type: "at", ms: atMs };
  const afterMs = takeTimeAfter(cursor, "after");
  return afterMs === null ? null : { type: "after", ms: afterMs };
}

function needAction(cursor: TokenCursor, names: Names): Action {
  if (cursor.take("wait")) return wait(cursor, names);
  if (cursor.take("expect")) return expect(cursor, names);
  if (cursor.take("let")) return give(cursor, names);
  if (cursor.take("client")) return needClientStart(cursor, names, STATEMENT_KEYWORDS);
  return takeOperate(cursor, names) ?? takeClientFault(cursor, names) ?? needFault(cursor, names);
}

/** `force` changes nothing, because a scenario may always break the quorum. */
function needFault(cursor: TokenCursor, names: Names): Action {
  if (PROMPT_ONLY.includes(cursor.next.text)) cursor.fail("noPromptCommand");
  const fault = takeFault(cursor, names) ?? cursor.fail("statement");
  const { forMs } = takeFaultEnding(cursor, fault);
  return forMs === null ? fault : { type: "timed", fault, forMs };
}

/** `wait 3s`, `wait n2 leader within 1s` */
function wait(cursor: TokenCursor, names: Names): Action {
  if (cursor.next.type === "time") return { type: "pass", forMs: needTime(cursor) };
  cursor.expect("time");
  const condition = needCondition(cursor, names);
  return { type: "wait", condition, withinMs: takeTimeAfter(cursor, "within") ?? WAIT_MS };
}

/** `expect term = 4`, `expect leader = n1 for 10s`, `expect n2 applied within 5s`, `expect read k = v` */
function expect(cursor: TokenCursor, names: Names): Action {
  if (cursor.takeAll("no", "acknowledged", "write", "lost")) return { type: "audit" };
  if (cursor.next.text === "read") return { ...(takeOperate(cursor, names) ?? cursor.fail()), isExpectation: true };
  const condition = needCondition(cursor, names);
  const withinMs = takeTimeAfter(cursor, "within");
  if (withinMs !== null) return { type: "wait", condition, withinMs };
  return { type: "expect", condition, forMs: takeTimeAfter(cursor, "for") };
}

/** `let old be leader`, `let before be term` */
function give(cursor: TokenCursor, names: Names): Action {
  const given = cursor.next;
  const name = cursor.needType("name", "word").text;
  const isTaken =
    names.isNode(name) || names.isSiteOrClient(name) || ["term", "all", "followers", "nothing"].includes(name);
  if (isTaken) cursor.fail("name", given);
  cursor.need("be");
  if (cursor.take("term")) {
    names.give(name, "term");
    return { type: "let", name, value: "term" };
  }
  const node = cursor.next.text;
  if (!names.isNode(node)) cursor.fail("node");
  names.give(name, "node");
  return { type: "let", name, value: cursor.needType("node", "word").text };
}

/** A live cluster cannot show its held messages or its logs, and is already formed when its scenario begins. */
const SIMULATED_CONDITIONS: readonly ScenarioCondition["type"][] = ["held", "entry", "forming"];

function onlyOf(action: Action): Statement["only"] {
  switch (action.type) {
    case "wait":
    case "expect":
      return SIMULATED_CONDITIONS.includes(action.condition.type) ? "simulator" : null;
    case "let":
    case "pass":
    case "audit":
    case "timed":
    case "operate":
    case "client":
      return null;
    case "clientFault":
      return action.fault === "suspend" ? "simulator" : null;
    default:
      return isSimulatedOnly(action) ? "simulator" : null;
  }
}
