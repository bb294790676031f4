/**
 * The view for an interactive terminal: a table of the nodes that is redrawn in place, with a line for each event above
 * it and the prompt below it. What a state machine prints also appears above the table.
 *
 * Each row of the table is either at most one poll period old or marked as unknown. The terminal is restored however
 * the process ends. In the background, only the lines are printed.
 */

import type { Readable } from "node:stream";
import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { connectLines, momentSpan, noteLine, summaryLine } from "../../lab/cluster/text/event-line.ts";
import { EventLines } from "../../lab/cluster/text/event-lines.ts";
import { clipSpans, type Span, span, spansText } from "../../lab/cluster/text/span.ts";
import { chaosLines } from "../../lab/console/chaos-text.ts";
import { FaultWatch, faultsLine } from "../../lab/console/fault-watch.ts";
import { nodeTableLines } from "../../lab/console/node-table.ts";
import { NodeWatch, POLL_PERIOD_MS } from "../../lab/console/node-watch.ts";
import type { ConsoleView, TypedLine } from "../../lab/console/view.ts";
import { PROGRAM } from "../args/flags.ts";
import type { ClusterCommandEnvironment, Output } from "../environment.ts";
import type { GuardedOutput } from "./guarded-output.ts";
import { JobControl } from "./job-control.ts";
import { readableLogLine } from "./log-line.ts";
import { inputLineOf } from "./prompt-line.ts";
import { type InputLine, Screen, terminalSize } from "./screen.ts";
import { ThreadOutput } from "./thread-output.ts";

export interface LiveViewOptions {
  readonly language: Language;
  readonly colours: boolean;
}

export function liveView(
  environment: ClusterCommandEnvironment,
  stdout: GuardedOutput,
  stderr: Output,
  { language, colours }: LiveViewOptions,
  program = PROGRAM,
): ConsoleView {
  const translate = translatorFor(language);
  const screen = new Screen(stdout, colours);
  const job = new JobControl(environment);
  const nodes = new NodeWatch();
  const faults = new FaultWatch();
  const eventLines = new EventLines();
  let typed: { readonly line: TypedLine; readonly hint: string } | null = null;
  let cluster: { readonly name: string; readonly nats: string; readonly startedAtMs: number } | null = null;
  let stopPolling = () => {};

  /** Returns the lines below the table: the active faults, and a hint for the prompt. */
  const below = (): Span[][] => {
    const active = faults.seen(environment.nowMs());
    const lines = [
      ...(active.length === 0 ? [] : [faultsLine(translate, active)]),
      ...(typed === null ? [] : [[span(typed.hint, "dim")]]),
    ];
    const { columns, rows } = terminalSize(stdout);
    // Two rows are reserved, for the cluster summary and the input line.
    return lines.slice(0, Math.max(0, rows - 2)).map((line) => clipSpans(line, columns - 1));
  };
  const table = (): Span[][] => {
    if (cluster === null) return [];
    const content = { ...cluster, rows: nodes.rows, runningMs: environment.nowMs() - cluster.startedAtMs };
    const { columns, rows } = terminalSize(stdout);
    const under = below();
    return [...nodeTableLines(translate, content, { columns, rows: rows - under.length }), ...under];
  };
  const inputLine = (): InputLine | null =>
    typed === null ? null : inputLineOf(typed.line, terminalSize(stdout).columns);
  const redraw = (): void => {
    if (job.isInForeground) screen.draw(table(), inputLine());
  };
  const print = (line: readonly Span[]): void => {
    if (job.isInForeground) screen.print(line, table());
    else stdout.write(`${spansText(line, colours)}\n`);
  };
  const threads = new ThreadOutput({
    timers: environment.timers,
    print: (texts) =>
      screen.interrupt(() => {
        for (const { stream, text } of texts) (stream === "stdout" ? stdout : stderr).write(text);
      }),
    onDropped: (stream, count) =>
      print(noteLine(translate("line.outputDropped", { stream, count }), environment.nowMs())),
  });
  job.onChange((isInForeground) => (isInForeground ? redraw() : screen.erase()));
  stdout.onResize(redraw);
  environment.onExit(() => screen.erase());

  return {
    promptArea: {
      get columns() {
        return terminalSize(stdout).columns;
      },
      get isInForeground() {
        return job.isInForeground;
      },
      onForegroundChange: (listener) => job.onChange(listener),
      show(line, hint) {
        typed = line === null ? null : { line, hint };
        if (line === null) screen.erase();
        redraw();
      },
      print(lines) {
        for (const line of lines) print(line);
      },
      suspend: () => job.suspend(),
    },
    threadOutput: {
      stdout: (source) => threads.read("stdout", source),
      // In a file or a pipe, stderr cannot collide with the table.
      ...(stderr.isTTY ? { stderr: (source: Readable) => threads.read("stderr", source) } : {}),
    },
    event(event, atMs, isAlreadyShown = false) {
      nodes.observe(event);
      faults.observe(event, atMs);
      if (event.type === "clusterStarted") cluster = { name: event.name, nats: event.nats, startedAtMs: atMs };
      const line = eventLines.lineFor(event, atMs);
      if (isAlreadyShown || line === null) redraw();
      else print(line(language));
      if (event.type === "clusterStarted") for (const note of connectLines(translate, event, atMs)) print(note);
    },
    chaos(note, atMs) {
      for (const line of chaosLines(translate, note, atMs)) print(line);
    },
    watch(watched) {
      nodes.poll(watched);
      stopPolling = environment.timers.every(POLL_PERIOD_MS, () => {
        nodes.poll(watched);
        redraw();
      });
    },
    log(line) {
      const moment = spansText([momentSpan(environment.nowMs())], colours);
      if (stderr.isTTY) screen.interrupt(() => stderr.write(`${moment}${readableLogLine(line)}\n`));
      else stderr.write(`${line}\n`);
    },
    page: (url, atMs) => print(noteLine(translate("line.page", { url }), atMs)),
    stopping: (atMs) => print(noteLine(translate("line.stopping"), atMs)),
    summary(tally, atMs, killed) {
      threads.close();
      cluster = null;
      print(summaryLine(translate, tally, atMs, killed));
    },
    failure(error) {
      threads.close();
      cluster = null;
      screen.erase();
      stderr.write(`${program}: ${failureMessage(language, error)}\n`);
    },
    close() {
      threads.close();
      cluster = null;
      stopPolling();
      job.close();
      screen.erase();
    },
  };
}
