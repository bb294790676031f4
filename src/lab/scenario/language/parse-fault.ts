/** Parses fault statements, and the statements that undo them: `heal`, `release`, `resume`, `disk n2 well`. */

import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import {
  type DiskFault,
  type LinkCondition,
  NODE_FAULTS,
  reorderingOf,
  type ScenarioFault,
} from "../../faults/fault.ts";
import { isDoneOnce, isSimulatedOnly } from "../../faults/kinds-of-fault.ts";
import type { TokenCursor } from "./cursor.ts";
import {
  type Names,
  needChance,
  needFilter,
  needLinks,
  needNode,
  needNodes,
  needNumber,
  needPlaces,
  needText,
  needTime,
  needTimes,
  takeLifetime,
} from "./keywords.ts";
import { failAt } from "./parse-key.ts";
import type { NodeName } from "./syntax.ts";

type Rule = (cursor: TokenCursor, names: Names) => ScenarioFault<NodeName>;

const MESSAGES = ["block", "hold"] as const;
const HELD = ["deliver", "drop", "duplicate"] as const;
const FOR_A_WHILE = ["pause", "suspend", "clog", "disconnect"] as const;

/** Parses `partition n1 n2 | n3 n4 | n5` or `partition eu | us`. A single side is separated from all others. */
function partition(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const sides = [needPlaces(cursor, names)];
  while (cursor.take("|")) sides.push(needPlaces(cursor, names));
  return { type: "partition", sides };
}

function link(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const links = needLinks(cursor, names);
  const type = cursor.needOneOf(["drop", "duplicate", "delay", "reorder", "corrupt"] as const);
  return { type: "link", links, weather: needLinkCondition(cursor, type) };
}

function needLinkCondition(cursor: TokenCursor, type: LinkCondition["type"]): LinkCondition {
  if (type === "drop" || type === "duplicate" || type === "corrupt") return { type, chance: needChance(cursor) };
  const isOneValue = cursor.next.type === "time";
  const [minMs, maxMs] = needTimes(cursor);
  return type === "delay" ? { type, minMs, maxMs } : reorderingOf({ minMs, maxMs }, isOneValue);
}

/** `clock n2 drift +1%`, `clock n3 jump 5m` */
function clock(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const node = needNode(cursor, names);
  if (cursor.take("drift"))
    return { type: "drift", node, rate: 1 + cursor.within("clockDrift", cursor.needType("drift", "percent")) };
  cursor.need("jump");
  return { type: "jump", node, ms: cursor.within("clockJump", cursor.needType("time", "time")) };
}

function disk(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const nodes = needNodes(cursor, names);
  return { type: "disk", nodes, how: needDiskFault(cursor) };
}

function needDiskFault(cursor: TokenCursor): DiskFault {
  if (cursor.take("slow")) return { type: "slow", ms: needTime(cursor) };
  if (cursor.takeAll("fails", "fsync")) return { type: "failsFsync" };
  return { type: cursor.needOneOf(["stuck", "full", "well"] as const) };
}

function corrupt(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const nodes = needNodes(cursor, names);
  return { type: "corrupt", nodes, file: cursor.needOneOf(["log", "snapshot"] as const) };
}

function powerLoss(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  cursor.need("loss");
  return { type: "powerLoss", nodes: needNodes(cursor, names) };
}

/** `copy n2 as twin` */
function copy(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const node = needNode(cursor, names);
  cursor.need("as");
  return { type: "copy", node, as: needProcessName(cursor, names) };
}

function needProcessName(cursor: TokenCursor, names: Names): string {
  if (names.isSiteOrClient(cursor.next.text)) cursor.fail("name");
  const name = needText(cursor, "name");
  names.give(name, "node");
  return name;
}

/** `broker restart`, `broker restart for 2s`, `broker stop`, `broker pause for 2s` */
function broker(cursor: TokenCursor): ScenarioFault<NodeName> {
  const what = cursor.needOneOf(["restart", "stop", "pause"] as const);
  if (what === "stop") return { type: "brokerStop", forMs: takeLifetime(cursor) };
  if (what === "pause") return { type: "brokerPause", forMs: takeLifetime(cursor) };
  return { type: "broker", downMs: takeLifetime(cursor) ?? 100 };
}

/** `slow n2 20ms every 100ms for 3s` */
function slow(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  const nodes = needNodes(cursor, names);
  const busyMs = needTime(cursor);
  cursor.need("every");
  return { type: "slowLoop", nodes, busyMs, everyMs: needTime(cursor), forMs: takeLifetime(cursor) };
}

/** `rival cluster r1 r2 r3` */
function rival(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> {
  cursor.need("cluster");
  const as = [needProcessName(cursor, names)];
  while (cursor.next.type === "word") as.push(needProcessName(cursor, names));
  return { type: "rival", as };
}

/** At the prompt `heal #2` ends one fault. Here the number would be a comment, and the line would end them all. */
function heal(cursor: TokenCursor): ScenarioFault<NodeName> {
  const numberAt = toHalfWidth(cursor.text).search(/(?<=^[^#]*)#\d+(?!\S)/);
  return numberAt < 0 ? { type: "heal" } : failAt(cursor, numberAt, "noFaultNumber");
}

/** `clients 5`, `clients stop` */
function clients(cursor: TokenCursor): ScenarioFault<NodeName> {
  return { type: "clients", count: cursor.take("stop") ? 0 : needNumber(cursor, "clientCount") };
}

const onNodes =
  (type: (typeof NODE_FAULTS)[number]): Rule =>
  (cursor, names) => ({ type, nodes: needNodes(cursor, names) });

const forAWhile =
  (type: (typeof FOR_A_WHILE)[number]): Rule =>
  (cursor, names) => ({ type, nodes: needNodes(cursor, names), forMs: takeLifetime(cursor) });

const ofMessages =
  (type: (typeof MESSAGES)[number]): Rule =>
  (cursor, names) => ({ type, filter: needFilter(cursor, names) });

const ofHeld =
  (type: (typeof HELD)[number]): Rule =>
  (cursor, names) => {
    cursor.need("held");
    return { type, filter: needFilter(cursor, names) };
  };

const rules = <Keyword extends string>(
  keywords: readonly Keyword[],
  rule: (keyword: Keyword) => Rule,
): Record<string, Rule> => Object.fromEntries(keywords.map((keyword) => [keyword, rule(keyword)]));

const FAULTS: Readonly<Record<string, Rule>> = {
  ...rules(NODE_FAULTS, onNodes),
  ...rules(FOR_A_WHILE, forAWhile),
  ...rules(MESSAGES, ofMessages),
  ...rules(HELD, ofHeld),
  power: powerLoss,
  slow,
  tear: (cursor, names) => ({ type: "tornWrite", nodes: needNodes(cursor, names) }),
  copy,
  rival,
  cut: (cursor, names) => ({ type: "cut", links: needLinks(cursor, names) }),
  partition,
  isolate: (cursor, names) => ({ type: "isolate", nodes: needPlaces(cursor, names) }),
  heal,
  link,
  release: () => ({ type: "release" }),
  clock,
  disk,
  corrupt,
  broker,
  clients,
};

export const FAULT_KEYWORDS = Object.keys(FAULTS);

/** Returns null if the next token does not begin a fault. */
export function takeFault(cursor: TokenCursor, names: Names): ScenarioFault<NodeName> | null {
  const keyword = cursor.takeOneOf(FAULT_KEYWORDS);
  return keyword === null ? null : (FAULTS[keyword]?.(cursor, names) ?? null);
}

/**
 * Parses what may follow a fault: a duration (`5s`, `for 5s`) if the fault has none of its own,
 * and then `force` or `!`.
 */
export function takeFaultEnding(
  cursor: TokenCursor,
  fault: ScenarioFault<NodeName>,
): { forMs: number | null; force: boolean } {
  const lasts = !isDoneOnce(fault) && !isSimulatedOnly(fault) && fault.type !== "clients";
  const forMs = lasts && !("forMs" in fault) ? takeLifetime(cursor) : null;
  return { forMs, force: cursor.take("force") || cursor.take("!") };
}
