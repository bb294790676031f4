/** For a file, a pipe or a terminal that cannot move its cursor. Law: every line is whole when it is written, and stays. */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { sayIn } from "../../i18n/messages.ts";
import { eventLine, noteLine, summaryLine } from "../../lab/console/event-line.ts";
import { type Span, spansText } from "../../lab/console/span.ts";
import type { View } from "../../lab/console/view.ts";
import { WhyLines } from "../../lab/console/why-sentence.ts";
import { PROGRAM } from "../args/flags.ts";
import { chaosLines } from "../commands/chaos-text.ts";
import type { Output } from "../environment.ts";

/** `quiet`: of a cluster that is broken on purpose there would be too many lines; what is found is told. */
export function lineView(stdout: Output, stderr: Output, language: Language, quiet = false): View {
  const say = sayIn(language);
  const whys = new WhyLines(say);
  const print = (spans: readonly Span[]) => stdout.write(`${spansText(spans, false)}\n`);
  return {
    promptArea: null,
    event: (event, atMs) => {
      if (!quiet && (event.type !== "why" || whys.isWorthOne(event))) print(eventLine(language, event, atMs));
    },
    chaos: (note, atMs) => {
      for (const line of chaosLines(say, note, atMs)) print(line);
    },
    watch: () => {},
    log: (line) => stderr.write(`${line}\n`),
    page: (url, atMs) => print(noteLine(say("line.page", { url }), atMs)),
    stopping: (atMs) => print(noteLine(say("line.stopping"), atMs)),
    summary: (tally, atMs, killed) => print(summaryLine(say, tally, atMs, killed)),
    failure: (error) => stderr.write(`${PROGRAM}: ${failureMessage(language, error)}\n`),
    close: () => {},
  };
}
