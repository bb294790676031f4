/**
 * Formats the parse errors, failures and warnings of scenarios. Each message gives the location first, and then what
 * was expected there.
 */

import { joinItems, SENTENCE_GAPS } from "../../i18n/clauses.ts";
import type { Translate } from "../../i18n/messages.ts";
import { suggest } from "../../i18n/suggest.ts";
import { printable, shortenText, textWidth } from "../../i18n/text-width.ts";
import { MESSAGE_KINDS } from "../faults/message-kinds.ts";
import type { ScenarioAnswer, ScenarioNode } from "../scenario/backend.ts";
import type { ClientView } from "../scenario/clients/named-client.ts";
import type { ExpectedToken, SyntaxProblem } from "../scenario/language/cursor.ts";
import { STATEMENT_KEYWORDS } from "../scenario/language/parse.ts";
import type { ActualState, ScenarioFailure } from "../scenario/result.ts";
import type { ScenarioWarning } from "../scenario/warnings.ts";

const EXPECTED_MAX = 12;
const shown = (text: string): string => shortenText(printable(text), 300);
const quoted = (text: string): string => `"${shown(text)}"`;
const seconds = (ms: number): string => (ms / 1_000).toFixed(3);

/** Returns the message, the offending line, and a caret under the position of the error. */
export function parseProblemText(translate: Translate, file: string, problem: SyntaxProblem): string {
  const { line, column, text, found } = problem;
  const expected = expectedText(translate, problem.expected);
  const where = { file, line, column, expected };
  const there = { ...where, found: quoted(found) };
  const sentence = found === "" ? translate("scenario.parseEnd", where) : translate("scenario.parse", there);
  const lines = text === "" ? [] : [`  ${shown(text)}`, `  ${markAt(text, column)}`];
  return [sentence + suggestionText(translate, problem), ...lines].join("\n");
}

/** Returns a line with a caret under the given column of `text`, allowing for wide characters. */
export const markAt = (text: string, column: number): string =>
  `${" ".repeat(textWidth(printable(text.slice(0, column - 1))))}^`;

export function suggestionText(translate: Translate, { found, expected, needsQuotes }: SyntaxProblem): string {
  const gap = SENTENCE_GAPS[translate.language];
  if (needsQuotes) return `${gap}${translate("scenario.needsQuotes")}`;
  const isStatement = expected.some((one) => one.type === "kind" && one.kind === "statement");
  const literals = expected.flatMap((one) => (one.type === "literal" ? [one.text] : []));
  const isMessage = expected.some((one) => one.type === "kind" && one.kind === "messageKind");
  const known = [
    ...literals,
    ...(isStatement ? STATEMENT_KEYWORDS : []),
    ...(isMessage ? Object.keys(MESSAGE_KINDS) : []),
  ];
  const suggestion = suggest(found, known);
  return suggestion === null ? "" : `${gap}${translate("scenario.suggest", { suggestion })}`;
}

export function expectedText(
  translate: Translate,
  expected: readonly ExpectedToken[],
  textOf: (translate: Translate, one: ExpectedToken) => string = oneExpected,
): string {
  const kinds = expected.filter((one) => one.type === "kind");
  const literals = expected.filter((one) => one.type === "literal");
  const all = [...kinds, ...literals].slice(0, EXPECTED_MAX).map((one) => textOf(translate, one));
  return alternatives(translate, all);
}

/** Returns "a, b or c". */
function alternatives(translate: Translate, items: readonly string[]): string {
  const second = items.at(-1) ?? "";
  if (items.length < 2) return second;
  return translate("scenario.or", { first: joinItems(translate.language, items.slice(0, -1)), second });
}

export function oneExpected(translate: Translate, one: ExpectedToken): string {
  if (one.type === "literal") return quoted(one.text);
  if (one.kind !== "messageKind") return translate(`scenario.expected.${one.kind}`);
  return translate("scenario.expected.messageKind", {
    kinds: joinItems(translate.language, Object.keys(MESSAGE_KINDS)),
  });
}

export function failureText(translate: Translate, file: string, failure: ScenarioFailure): string {
  const { line, text, atMs } = failure;
  const head = translate("scenario.failed", { file, line, seconds: seconds(atMs), text: shown(text) });
  return [head, ...reasonLines(translate, failure).map((one) => `  ${one}`)].join("\n");
}

/** Returns one line, which says what was not checked and what to change. */
export function warningText(translate: Translate, file: string, warning: ScenarioWarning): string {
  const where = { file: printable(file), line: warning.line, text: shown(warning.text) };
  return translate("scenario.unchecked", { ...where, reason: uncheckedText(translate, warning) });
}

function uncheckedText(translate: Translate, warning: ScenarioWarning): string {
  switch (warning.type) {
    case "unknownNode":
      return translate("scenario.unchecked.unknownNode", { node: warning.node });
    case "overdue":
      return translate("scenario.unchecked.overdue", { seconds: seconds(warning.lateMs) });
    case "silent":
      return translate("scenario.unchecked.silent", { seconds: seconds(warning.silentMs) });
    case "usedUp":
      return translate("scenario.unchecked.usedUp", { seconds: seconds(warning.tookMs) });
    default:
      return translate(`scenario.unchecked.${warning.type}`);
  }
}

function reasonLines(translate: Translate, failure: ScenarioFailure): string[] {
  switch (failure.type) {
    case "notTrue":
      return [translate("scenario.failed.notTrue"), ...actualLines(translate, failure)];
    case "notInTime": {
      const late = translate("scenario.failed.notInTime", { seconds: seconds(failure.withinMs) });
      return [late, ...actualLines(translate, failure)];
    }
    case "answer":
      return [answerLine(translate, failure)];
    case "noFailure":
      return [noFailureLine(translate, failure)];
    case "value": {
      const values = failure.expected.map((value) => valueText(translate, value));
      return [
        translate("scenario.failed.value", {
          key: shown(failure.key),
          expected: alternatives(translate, values),
          value: valueText(translate, failure.value),
        }),
      ];
    }
    case "found":
      return [translate("scenario.failed.found", { checker: failure.checker, what: shown(failure.what) })];
    case "nobody":
      return [translate("scenario.failed.noSuchNode", { node: shown(failure.node) })];
    case "refused":
      return [translate("scenario.failed.refused", { reason: printable(failure.reason) })];
    case "onlySimulated":
      return [translate("scenario.failed.onlySimulated")];
  }
}

function answerLine(
  translate: Translate,
  { answer, withinMs, code }: Extract<ScenarioFailure, { type: "answer" }>,
): string {
  if (code !== undefined)
    return translate("scenario.failed.noRefusal", { code: shown(code), seconds: seconds(withinMs) });
  if (answer === null) return translate("scenario.failed.noAnswer", { seconds: seconds(withinMs) });
  return translate("scenario.failed.answer", { answer: answerText(translate, answer) });
}

function noFailureLine(
  translate: Translate,
  { answer, code }: Extract<ScenarioFailure, { type: "noFailure" }>,
): string {
  const there = answerText(translate, answer);
  if (code === null) return translate("scenario.failed.noFailure", { answer: there });
  return translate("scenario.failed.otherFailure", { code: shown(code), answer: there });
}

function answerText(translate: Translate, answer: ScenarioAnswer): string {
  if (answer.type === "done") return translate("scenario.answer.done");
  return translate(answer.type === "refused" ? "scenario.answer.refused" : "scenario.answer.unknown", {
    code: answer.code,
  });
}

const valueText = (translate: Translate, value: string | null): string =>
  value === null ? translate("scenario.nothing") : quoted(value);

const actualLines = (translate: Translate, { nodes, clients = [] }: ActualState): string[] => [
  translate("scenario.actual"),
  ...nodes.map((node) => `  ${nodeLine(translate, node)}`),
  ...clients.map((client) => `  ${clientLine(translate, client)}`),
];

function clientLine(translate: Translate, { name, holds, lost }: ClientView): string {
  const listed = (claims: readonly string[]): string => claims.map(quoted).join(", ") || translate("scenario.noClaim");
  return translate("scenario.client", { client: name, holds: listed(holds), lost: listed(lost) });
}

function nodeLine(translate: Translate, { id: node, role, stopCode, ...rest }: ScenarioNode): string {
  if (role === null)
    return stopCode === null
      ? translate("scenario.nodeDown", { node })
      : translate("scenario.nodeStopped", { node, code: stopCode });
  return translate("scenario.node", {
    node,
    role: translate(`role.${role}`),
    term: rest.term,
    commit: rest.commitIndex,
    applied: rest.appliedIndex,
    lease: rest.hasLease ? translate("scenario.lease") : "",
  });
}
