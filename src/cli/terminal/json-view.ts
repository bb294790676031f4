/** The view for `--json`. Stdout carries only JSON lines, and text for people goes to stderr. */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import type { ConsoleView } from "../../lab/console/view.ts";
import { PROGRAM } from "../args/flags.ts";
import type { Output } from "../environment.ts";
import { chaosJson, eventJson, summaryJson } from "./event-json.ts";
import { failureJson, objectLine } from "./json-lines.ts";

export const jsonView = (stdout: Output, stderr: Output, language: Language, program = PROGRAM): ConsoleView => ({
  promptArea: null,
  event: (event, atMs) => stdout.write(eventJson(event, atMs)),
  chaos: (note, atMs) => stdout.write(chaosJson(note, atMs)),
  watch: () => {},
  log: (line) => stderr.write(`${line}\n`),
  page: (url, atMs) => stdout.write(objectLine(atMs, "dashboard", { url })),
  stopping: () => {},
  summary: (tally, atMs, killed) => stdout.write(summaryJson(tally, atMs, killed)),
  failure: (error, atMs) => {
    stdout.write(failureJson(error, atMs));
    stderr.write(`${program}: ${failureMessage(language, error)}\n`);
  },
  close: () => {},
});
