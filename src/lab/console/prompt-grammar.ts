/**
 * Parses a line of the prompt into a command.
 *
 * The parser never throws. It returns either a complete command, or a problem with its column and the tokens
 * that were expected. Faults and the commands for keys are read by the parser of the scenario language, so
 * their syntax is the same.
 */

import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { CHAOS_LEVELS } from "../chaos/plan.ts";
import { isLiveFault } from "../faults/kinds-of-fault.ts";
import { NO_PLACES, type Places } from "../faults/sites.ts";
import { type ExpectedToken, ParseError, type SyntaxProblem, TokenCursor } from "../scenario/language/cursor.ts";
import { Names, NODE_ID, needNode, needNumber, takeLifetime, takeNode } from "../scenario/language/keywords.ts";
import { takeFault, takeFaultEnding } from "../scenario/language/parse-fault.ts";
import { failAt, type KeyCommand, needKeyCommand } from "../scenario/language/parse-key.ts";
import { type ParsedLine, type PromptCommand, type PromptProblem, SEED_MAX } from "./prompt-command.ts";
import { guessedCondition } from "./prompt-guesses.ts";
import {
  isPromptKeyword,
  LIVE_FAULT_KEYWORDS,
  PROMPT_KEYWORDS,
  type PromptKeyword,
  REFUSED_KEYWORDS,
} from "./prompt-tokens.ts";

/** Accepts only the nodes that exist, so that a mistyped id is reported at its column. */
class ClusterNames extends Names {
  readonly #ids: readonly string[];

  constructor(ids: readonly string[], { sites, clients }: Places) {
    super();
    this.#ids = ids;
    this.sites.push(...sites);
    for (const client of clients) this.giveClient(client);
  }

  override isNode(name: string): boolean {
    return this.#ids.includes(name) || name === "leader" || name === "follower";
  }
}

type Rule = (cursor: TokenCursor, names: Names) => PromptCommand;

export function parsePromptLine(line: string, nodeIds: readonly string[], places = NO_PLACES): ParsedLine {
  const [, gap = "", typed = ""] = /^(\s*)(\S*)/.exec(toHalfWidth(line)) ?? [];
  const column = gap.length + 1;
  const keyword = ALIASES[typed] ?? typed;
  if (keyword === "" || keyword.startsWith("#")) return { type: "nothing" };
  const condition = guessedCondition(line, isLinkCondition);
  if (condition !== null) return { type: "problem", problem: { type: "needsLink", column, condition } };
  if (REFUSED_KEYWORDS.includes(keyword))
    return { type: "problem", problem: { type: "simulatedOnly", column, keyword: faultNameOf(keyword) } };
  if (!isPromptKeyword(keyword)) return { type: "problem", problem: { type: "unknownCommand", column, keyword } };
  try {
    return { type: "command", command: commandOf(keyword, line, new ClusterNames(nodeIds, places)) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return { type: "problem", problem: problemOf(keyword, error.problem, places) };
  }
}

/** A user who gives a site to a fault of nodes wants to lose the site. `restart` and `resume` only end faults. */
function problemOf(keyword: string, problem: SyntaxProblem, { sites, nodeSites }: Places): PromptProblem {
  const { found: site, expected, column } = problem;
  const breaks = LIVE_FAULT_KEYWORDS.includes(keyword) && keyword !== "restart" && keyword !== "resume";
  const wantsNode = expected.some((one) => one.type === "kind" && one.kind === "node");
  if (!breaks || !wantsNode || !sites.includes(site)) return { type: "notUnderstood", keyword, problem };
  const nodes = [...nodeSites].filter(([, one]) => one === site).map(([id]) => id);
  return { type: "needsNodes", column, site, nodes };
}

const faultNameOf = (keyword: string): string => (keyword === "power" ? "power loss" : keyword);

const isLinkCondition = (text: string): boolean => parsePromptLine(`link all > all ${text}`, []).type === "command";

const ALIASES: Readonly<Record<string, string>> = Object.assign(Object.create(null), {
  exit: "quit",
  "?": "help",
  退出: "quit",
  帮助: "help",
});

/** @throws ParseError */
function commandOf(keyword: PromptKeyword, line: string, names: Names): PromptCommand {
  if (keyword === "put" || keyword === "get" || keyword === "delete") return keyCommand(keyword, line);
  if (keyword === "keys") return keys(line);
  const cursor = new TokenCursor(line, 1);
  if (LIVE_FAULT_KEYWORDS.includes(keyword)) return fault(cursor, names);
  cursor.takeType("end", "word", "unknown");
  const command = (RULES[keyword] ?? cursor.fail())(cursor, names);
  cursor.end();
  return command;
}

const RULES: Readonly<Partial<Record<PromptKeyword, Rule>>> = {
  status: () => ({ type: "status" }),
  heal,
  quit: () => ({ type: "quit" }),
  why: (cursor) => ({ type: "why", all: cursor.take("all") }),
  show: (cursor, names) => ({ type: "show", node: needNode(cursor, names) }),
  log: (cursor, names) => ({ type: "log", node: needNode(cursor, names) }),
  help: (cursor) => ({ type: "help", about: cursor.takeOneOf([...PROMPT_KEYWORDS, "table"]) }),
  transfer: (cursor, names) => ({ type: "transfer", node: takeNode(cursor, names) }),
  add,
  remove: (cursor, names) => ({ type: "remove", node: needNode(cursor, names) }),
  replace: (cursor, names) => ({ type: "replace", node: needNode(cursor, names) }),
  chaos,
};

/**
 * Parses `heal`, `heal all`, `heal n2` or `heal #2`. To the cursor every `#` begins a comment, so a mistyped number
 * would end all faults. On this line, a comment therefore needs a space after its `#`, and then no bare number.
 */
function heal(cursor: TokenCursor, names: Names): PromptCommand {
  const isAll = cursor.take("all");
  const node = isAll ? null : takeNode(cursor, names);
  const takesNumber = !isAll && node === null;
  if (takesNumber) cursor.expect("faultNumber");
  cursor.end();
  const line = toHalfWidth(cursor.text).replace(/#\s+(?!\d+\b)\S.*/su, "");
  const marked = /#(\S*)\s*/u.exec(line);
  if (marked === null) return node === null ? { type: "heal" } : { type: "healNode", node };
  if (!takesNumber) failAt(cursor, marked.index, "end");
  const [token, digits = ""] = marked;
  if (!/^\d{1,15}$/.test(digits)) failAt(cursor, marked.index, "faultNumber");
  const endAt = marked.index + token.length;
  return endAt === line.length ? { type: "healFault", id: Number(digits) } : failAt(cursor, endAt, "end");
}

/** Parses `add` or `add n4`. */
function add(cursor: TokenCursor): PromptCommand {
  const isNode = NODE_ID.test(cursor.next.text);
  return { type: "add", node: isNode ? cursor.needType("name", "word").text : null };
}

/** Parses `chaos on gentle seed 7 for 30s` or `chaos off`. */
function chaos(cursor: TokenCursor): PromptCommand {
  if (cursor.take("off")) return { type: "chaosOff" };
  cursor.need("on");
  const level = cursor.needOneOf(CHAOS_LEVELS);
  return { type: "chaosOn", level, seed: cursor.take("seed") ? needSeed(cursor) : null, forMs: takeLifetime(cursor) };
}

function needSeed(cursor: TokenCursor): number {
  const { next } = cursor;
  const seed = needNumber(cursor);
  return seed <= SEED_MAX ? seed : cursor.fail("number", next);
}

function fault(cursor: TokenCursor, names: Names): PromptCommand {
  const taken = takeFault(cursor, names);
  if (taken === null || !isLiveFault(taken)) return cursor.fail();
  const ending = takeFaultEnding(cursor, taken);
  cursor.end();
  return { type: "fault", fault: taken, ...ending };
}

/** Parses `keys` or `keys config/`. The prefix is written like the key of `get`, but may be empty. */
function keys(line: string): PromptCommand {
  const hasPrefix = !/^\s*\S+\s*(""\s*)?$/u.test(line);
  return { type: "keys", prefix: hasPrefix ? keyCommand("get", line).key : "" };
}

function keyCommand(type: KeyCommand["type"], line: string): KeyCommand {
  const cursor = new TokenCursor(line, 1);
  const command = needKeyCommand(cursor, type, line);
  return command.key === PROBE_CHARACTER ? failAt(cursor, line.indexOf(PROBE_CHARACTER), "key") : command;
}

/**
 * A character that no rule accepts. When parsing fails on it, the error lists every token that is valid at that
 * position.
 */
const PROBE_CHARACTER = "\u{1}";

/** Returns the tokens that may follow `before`, or none if `before` itself is invalid. */
export function expectedAfter(
  before: string,
  nodeIds: readonly string[],
  places = NO_PLACES,
): readonly ExpectedToken[] {
  const parsed = parsePromptLine(before + PROBE_CHARACTER, nodeIds, places);
  if (parsed.type !== "problem" || parsed.problem.type !== "notUnderstood") return [];
  const { problem }: { problem: SyntaxProblem } = parsed.problem;
  return problem.found === PROBE_CHARACTER ? problem.expected : [];
}
