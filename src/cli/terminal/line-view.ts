/** For a file, a pipe or a terminal that cannot move its cursor. Law: every line is whole when it is written, and stays. */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { eventLine, noteLine, summaryLine } from "../../lab/console/event-line.ts";
import { type Span, spansText } from "../../lab/console/span.ts";
import type { ClusterView } from "../../lab/console/view.ts";
import { WhyLineFilter } from "../../lab/console/why-sentence.ts";
import { PROGRAM } from "../args/flags.ts";
import { chaosLines } from "../commands/chaos-text.ts";
import type { Output } from "../environment.ts";

/** `quiet`: of a cluster that is broken on purpose there would be too many lines; what is found is told. */
export function lineView(stdout: Output, stderr: Output, language: Language, quiet = false): ClusterView {
  const translate = translatorFor(language);
  const whys = new WhyLineFilter(translate);
  const print = (spans: readonly Span[]) => stdout.write(`${spansText(spans, false)}\n`);
  return {
    promptArea: null,
    event: (event, atMs) => {
      if (!quiet && (event.type !== "why" || whys.shouldPrint(event))) print(eventLine(language, event, atMs));
    },
    chaos: (note, atMs) => {
      for (const line of chaosLines(translate, note, atMs)) print(line);
    },
    watch: () => {},
    log: (line) => stderr.write(`${line}\n`),
    page: (url, atMs) => print(noteLine(translate("line.page", { url }), atMs)),
    stopping: (atMs) => print(noteLine(translate("line.stopping"), atMs)),
    summary: (tally, atMs, killed) => print(summaryLine(translate, tally, atMs, killed)),
    failure: (error) => stderr.write(`${PROGRAM}: ${failureMessage(language, error)}\n`),
    close: () => {},
  };
}
