/**
 * The help and the error messages of the prompt. An error gives its position, what was expected there, and an example.
 */

import { SENTENCE_GAPS } from "../../i18n/clauses.ts";
import type { Translate } from "../../i18n/messages.ts";
import { suggest } from "../../i18n/suggest.ts";
import { columns, printable, shortenText, textWidth } from "../../i18n/text-width.ts";
import { siteInCommand } from "../dashboard/protocol.ts";
import { MESSAGE_KINDS } from "../faults/message-kinds.ts";
import type { ExpectedToken } from "../scenario/language/cursor.ts";
import type { PromptProblem } from "./prompt-command.ts";
import {
  exampleOf,
  isPromptKeyword,
  MISSING_COMMANDS,
  PROMPT_COMMANDS,
  PROMPT_KEYWORDS,
  type PromptKeyword,
  SYNONYMS,
} from "./prompt-tokens.ts";
import { expectedText, oneExpected, suggestionText } from "./scenario-text.ts";

const TOKEN_COLUMNS_MAX = 60;
const typed = (text: string): string => shortenText(printable(text), TOKEN_COLUMNS_MAX);

/** Returns the column of the error, counted from 1. */
export const columnOf = (problem: PromptProblem): number =>
  problem.type === "notUnderstood" ? problem.problem.column : problem.column;

export function problemLines(translate: Translate, problem: PromptProblem, nodeIds: readonly string[]): string[] {
  switch (problem.type) {
    case "unknownCommand":
      return unknownLines(translate, problem.keyword);
    case "needsLink":
      return linkLines(translate, problem.condition, nodeIds);
    case "needsNodes": {
      const { site, nodes } = problem;
      const ownNodes = nodes.length === 0 ? [] : [translate("prompt.nodesOfSite", { site, nodes: nodes.join(" ") })];
      return [translate("prompt.isSite", { site, example: `isolate ${siteInCommand(site)}` }), ...ownNodes];
    }
    case "simulatedOnly":
      return [translate("prompt.simulatedOnly", { keyword: problem.keyword })];
    case "notUnderstood": {
      const { expected: possible, found } = problem.problem;
      const expected = expectedText(translate, possible.filter(isWorthListing), (_, one) =>
        possibleText(translate, one, nodeIds),
      );
      const sentence =
        found === ""
          ? translate("prompt.expectedEnd", { expected })
          : translate("prompt.expected", { expected, found: `"${typed(found)}"` });
      return [sentence + suggestionText(translate, problem.problem), exampleLine(translate, problem.keyword)];
    }
  }
}

function unknownLines(translate: Translate, keyword: string): string[] {
  const sentence = translate("prompt.unknown", { keyword: typed(keyword) });
  const advice = MISSING_COMMANDS.get(keyword);
  if (advice !== undefined) return [sentence, translate(advice)];
  const suggestion = suggest(keyword, PROMPT_KEYWORDS, SYNONYMS);
  if (suggestion === null || !isPromptKeyword(suggestion))
    return [sentence, translate("prompt.commands", { commands: PROMPT_KEYWORDS.join(" ") })];
  const question = translate("scenario.suggest", { suggestion });
  return [sentence + SENTENCE_GAPS[translate.language] + question, exampleLine(translate, suggestion)];
}

function linkLines(translate: Translate, condition: string, [from, to]: readonly string[]): string[] {
  const allLinks = translate("prompt.needsLink", { example: `link all > all ${condition}` });
  if (to === undefined) return [allLinks];
  return [allLinks, translate("prompt.oneLink", { example: `link ${from} > ${to} ${condition}` })];
}

/** Explains how the sides of a partition are written, with an example that separates the last node from the others. */
export function sidesLines(translate: Translate, nodeIds: readonly string[]): string[] {
  if (nodeIds.length < 2) return [translate("prompt.tooFewToPartition")];
  const example = `partition ${nodeIds.slice(0, -1).join(" ")} | ${nodeIds.at(-1)}`;
  // Neither of two nodes is a majority.
  return [
    translate("prompt.needsSides"),
    translate("prompt.example", { example: nodeIds.length === 2 ? `${example} force` : example }),
  ];
}

const exampleLine = (translate: Translate, keyword: string): string =>
  translate("prompt.example", { example: isPromptKeyword(keyword) ? exampleOf(keyword) : keyword });

/** Leaves out `!` and `,`, which add nothing to `force` and the other expected tokens. */
const isWorthListing = (one: ExpectedToken): boolean => one.type === "kind" || (one.text !== "!" && one.text !== ",");

const possibleText = (translate: Translate, one: ExpectedToken, nodeIds: readonly string[]): string =>
  one.type === "kind" && one.kind === "node"
    ? translate("prompt.node", { nodes: [...nodeIds, "leader", "follower"].join(" ") })
    : oneExpected(translate, one);

/**
 * Returns the overview: a line for each common command, and then examples of the others, wrapped to `width`. The box on
 * the dashboard lacks the keys of a terminal, so with `isOnPage` the overview names none.
 */
export function promptHelpLines(translate: Translate, width: number, isOnPage = false): string[] {
  const main = PROMPT_COMMANDS.filter(({ isMain }) => isMain);
  const more = PROMPT_COMMANDS.filter(({ isMain }) => !isMain).map(({ example }) => example);
  const label = translate("prompt.help.more");
  return [
    translate(isOnPage ? "prompt.help.head.page" : "prompt.help.head"),
    ...columns(main.map(({ keyword, example }) => [example, purposeOf(translate, keyword, isOnPage)])),
    ...wrapped(more, " · ", Math.max(20, width - textWidth(label) - 1)).map(
      (line, at) => `${at === 0 ? label : " ".repeat(textWidth(label))} ${line}`,
    ),
    ...translate("prompt.help.foot").split("\n"),
  ];
}

const purposeOf = (translate: Translate, keyword: PromptKeyword, isOnPage: boolean): string =>
  translate(isOnPage && keyword === "quit" ? "prompt.help.quit.page" : `prompt.help.${keyword}`);

function wrapped(items: readonly string[], between: string, width: number): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const last = lines.at(-1);
    const longer = last === undefined ? item : `${last}${between}${item}`;
    if (last === undefined || textWidth(longer) > width) lines.push(item);
    else lines[lines.length - 1] = longer;
  }
  return lines;
}

/** Examples of each command. Faults are written as in a scenario. */
const FORMS: Readonly<Record<PromptKeyword, readonly string[]>> = {
  status: ["status"],
  show: ["show n1", "show leader"],
  log: ["log n1", "log leader"],
  heal: ["heal", "heal #2", "heal n2", "heal all"],
  why: ["why", "why all"],
  help: ["help", "help pause", "help table"],
  quit: ["quit"],
  put: ["put a 1", 'put "a key" some text'],
  get: ["get a"],
  keys: ["keys", "keys config/"],
  delete: ["delete a"],
  transfer: ["transfer n3", "transfer"],
  add: ["add"],
  remove: ["remove n2", "remove leader"],
  replace: ["replace n3"],
  chaos: ["chaos on gentle", "chaos on rough seed 7 for 30s", "chaos on brutal", "chaos off"],
  crash: ["crash leader", "crash n2 5s", "crash all force"],
  stop: ["stop n2", "stop leader 5s"],
  restart: ["restart n2"],
  wipe: ["wipe n3"],
  resume: ["resume n2"],
  pause: ["pause n2 3s", "pause leader", "pause n1 n2 3s force"],
  clog: ["clog n3 2s"],
  disconnect: ["disconnect n3 2s"],
  slow: ["slow n2 20ms every 100ms", "slow leader 50ms every 100ms 5s"],
  tear: ["tear n2"],
  cut: ["cut n1 > n2", "cut n1 <> n2 10s", "cut all > leader 5s"],
  partition: ["partition leader | followers", "partition leader", "partition n1 | n2 n3 10s"],
  isolate: ["isolate leader", "isolate n1 5s"],
  link: [
    "link n1>n2 drop 30%",
    "link n1 <> n2 delay 20ms..80ms 10s",
    "link n1 > all duplicate 10%",
    "link all > n3 reorder 50ms",
  ],
  block: ["block AppendEntries from leader 5s", "block any from n1 to n2 5s"],
  hold: ["hold Heartbeat to follower 5s", "hold any from n1 to n2", "hold PreVote from all to n3"],
  release: ["release"],
  clock: ["clock n2 jump 5m", "clock n2 drift +1%"],
  disk: ["disk n3 full", "disk n3 slow 200ms 10s", "disk n3 stuck 2s", "disk n3 fails fsync", "disk n3 well"],
  corrupt: ["corrupt n3 log", "corrupt n3 snapshot"],
  broker: ["broker restart", "broker stop 2s force", "broker pause 2s force"],
};

export const formsOf = (keyword: PromptKeyword): readonly string[] => FORMS[keyword];

/** The examples name the cluster's own sites, if it has several. */
function siteFormsOf(keyword: PromptKeyword, sites: readonly string[]): string[] {
  const [first, ...others] = sites.length > 1 ? sites.map(siteInCommand) : ["eu", "us", "asia"];
  if (keyword === "isolate") return [`isolate ${first}`, `isolate ${first} 30s`];
  return keyword === "partition" ? [`partition ${first} | ${others.join(" ")}`] : [];
}

export function commandHelpLines(
  translate: Translate,
  keyword: PromptKeyword,
  isOnPage = false,
  sites: readonly string[] = [],
): string[] {
  const indented = (forms: readonly string[]): string[] => forms.map((form) => `  ${form}`);
  const siteForms = siteFormsOf(keyword, sites);
  return [
    `${keyword}: ${purposeOf(translate, keyword, isOnPage)}`,
    translate("prompt.help.forms"),
    ...indented(FORMS[keyword]),
    ...(siteForms.length === 0 ? [] : [translate("prompt.help.siteForms"), ...indented(siteForms)]),
    ...(keyword === "block" || keyword === "hold" ? filterLines(translate) : []),
    ...(keyword === "hold" ? [translate("prompt.help.holdEnds")] : []),
    ...(keyword === "heal" ? [translate("prompt.help.faultNumbers")] : []),
  ];
}

const KINDS_COLUMNS = 76;

const filterLines = (translate: Translate): string[] => [
  translate("prompt.help.kinds"),
  ...wrapped(["any", ...Object.keys(MESSAGE_KINDS)], " ", KINDS_COLUMNS).map((line) => `  ${line}`),
  translate("prompt.help.ends"),
];

const EXPLAINED_COLUMNS = [
  "currentTerm",
  "leader",
  "heartbeats",
  "lastContact",
  "commit",
  "applied",
  "log",
  "snapshot",
] as const;

export const tableHelpLines = (translate: Translate): string[] => [
  translate("prompt.help.table"),
  ...columns(EXPLAINED_COLUMNS.map((column) => [translate(`table.${column}`), translate(`prompt.column.${column}`)])),
];
