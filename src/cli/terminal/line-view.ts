/**
 * The view for a file, a pipe, or a terminal that cannot move its cursor. It writes whole lines and never redraws them.
 */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { connectLines, noteLine, summaryLine } from "../../lab/cluster/text/event-line.ts";
import { EventLines } from "../../lab/cluster/text/event-lines.ts";
import { type Span, spansText } from "../../lab/cluster/text/span.ts";
import { chaosLines } from "../../lab/console/chaos-text.ts";
import type { ConsoleView } from "../../lab/console/view.ts";
import { PROGRAM } from "../args/flags.ts";
import type { Output } from "../environment.ts";

/** With `quiet`, cluster events are left out, because a chaos run has too many. Its findings are still printed. */
export function lineView(
  stdout: Output,
  stderr: Output,
  language: Language,
  quiet = false,
  program = PROGRAM,
): ConsoleView {
  const translate = translatorFor(language);
  const eventLines = new EventLines();
  const print = (spans: readonly Span[]) => stdout.write(`${spansText(spans, false)}\n`);
  return {
    promptArea: null,
    event: (event, atMs, isAlreadyShown = false) => {
      const line = quiet ? null : eventLines.lineFor(event, atMs);
      if (line !== null && !isAlreadyShown) print(line(language));
      if (event.type === "clusterStarted") for (const note of connectLines(translate, event, atMs)) print(note);
    },
    chaos: (note, atMs) => {
      for (const line of chaosLines(translate, note, atMs)) print(line);
    },
    watch: () => {},
    log: (line) => stderr.write(`${line}\n`),
    page: (url, atMs) => print(noteLine(translate("line.page", { url }), atMs)),
    stopping: (atMs) => print(noteLine(translate("line.stopping"), atMs)),
    summary: (tally, atMs, killed) => print(summaryLine(translate, tally, atMs, killed)),
    failure: (error) => stderr.write(`${program}: ${failureMessage(language, error)}\n`),
    close: () => {},
  };
}
