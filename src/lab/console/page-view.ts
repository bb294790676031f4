/**
 * The view that feeds the dashboard. It shows the same text as the terminal, and accepts the same commands as the
 * prompt.
 *
 * Nodes are polled only while a browser is connected. Like the prompt, the dashboard accepts no commands during a
 * `--chaos` run.
 */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { printable, shortenText } from "../../i18n/text-width.ts";
import { momentSpan, noteLine, summaryLine } from "../cluster/text/event-line.ts";
import { EventLines } from "../cluster/text/event-lines.ts";
import { type Span, type Style, span } from "../cluster/text/span.ts";
import type { CancellableTimers } from "../dashboard/cancellable-timers.ts";
import { inBothLanguages } from "../dashboard/feed.ts";
import { LabSession } from "../dashboard/lab-session.ts";
import type { EventLine, PageAction } from "../dashboard/protocol.ts";
import type { Dashboard, DashboardOptions } from "../dashboard/server.ts";
import type { SiteLayout } from "../faults/sites.ts";
import { type ChaosNote, chaosLines } from "./chaos-text.ts";
import { FaultWatch, faultsLine } from "./fault-watch.ts";
import { clusterSummary, currentLeader, headings, type NodeRow, nodeCells } from "./node-table.ts";
import { NodeWatch, POLL_PERIOD_MS } from "./node-watch.ts";
import { ChaosControl } from "./prompt-chaos.ts";
import type { PromptCommand } from "./prompt-command.ts";
import { PromptExecutor, shownKey } from "./prompt-executor.ts";
import { parsePromptLine } from "./prompt-grammar.ts";
import { columnOf, problemLines } from "./prompt-text.ts";
import { placesOf, type RunningCluster } from "./running-cluster.ts";
import { markAt } from "./scenario-text.ts";
import { ANSWER_INDENT, type ConsoleView, PROMPT_SIGN, type WatchedEvent } from "./view.ts";

const ANSWER_COLUMNS = 120;

export interface PageViewEnvironment {
  readonly timers: CancellableTimers;
  readonly nowMs: () => number;
  readonly openPage: (options: DashboardOptions) => Promise<Dashboard>;
}

export interface PageViewOptions {
  readonly language: Language;
  readonly port: number;
  readonly takesCommands: boolean;
  /** Null if the cluster has no sites. */
  readonly layout: SiteLayout | null;
  /** Called when a user types `quit` on the dashboard. */
  readonly onQuit: () => void;
  /**
   * Reports chaos that was started on the dashboard, so that a user at the terminal knows where the faults come from.
   */
  readonly onChaos: (note: ChaosNote) => void;
}

/** @throws GraftError INVALID_OPTION if the port is not available */
export async function openPageView(
  environment: PageViewEnvironment,
  options: PageViewOptions,
): Promise<{ readonly view: ConsoleView; readonly url: string }> {
  const translate = translatorFor(options.language);
  const labels = {
    crash: translate("page.crash"),
    restart: translate("page.restart"),
    pause: translate("page.pause"),
    isolate: translate("page.isolate"),
    transfer: translate("page.transfer"),
    heal: translate("page.heal"),
    add: translate("page.add"),
    why: translate("page.why"),
    line: translate("page.line"),
    send: translate("page.send"),
    refused: translate("page.refused"),
    over: translate("page.over"),
    silent: translate("page.silent"),
  };
  const { port, language } = options;
  const page = await environment.openPage({
    port,
    language,
    labels,
    onWatched: (isWatched) => view.watched(isWatched),
    onCommand: (line, answerIn = language) => void view.enter(line, answerIn),
    onTraced: (isTraced) => view.session.setWatched(isTraced),
    greeting: () => view.session.greeting(),
    onAction: (action) => (action.type === "put" ? void view.put(action) : view.session.perform(action)),
  });
  const view = new PageView(environment, page, options);
  return { view, url: page.url };
}

class PageView implements ConsoleView {
  readonly promptArea = null;
  readonly session: LabSession;
  readonly #environment: PageViewEnvironment;
  readonly #page: Dashboard;
  readonly #options: PageViewOptions;
  readonly #translate: Translate;
  readonly #nodes = new NodeWatch();
  readonly #faults = new FaultWatch();
  readonly #eventLines = new EventLines();
  #about: { readonly name: string; readonly nats: string; readonly startedAtMs: number } | null = null;
  #running: { readonly cluster: RunningCluster; readonly executors: Record<Language, PromptExecutor> } | null = null;
  #stopPolling: (() => void) | null = null;

  constructor(environment: PageViewEnvironment, page: Dashboard, options: PageViewOptions) {
    this.#environment = environment;
    this.#page = page;
    this.#options = options;
    this.#translate = translatorFor(options.language);
    this.session = new LabSession(environment, (message) => page.trace(message), options.takesCommands);
  }

  event(event: WatchedEvent, atMs: number): void {
    this.#nodes.observe(event);
    this.#faults.observe(event, atMs);
    this.session.event(event, atMs);
    for (const executor of this.#executors) executor.observe(event);
    if (event.type === "clusterStarted") this.#about = { name: event.name, nats: event.nats, startedAtMs: atMs };
    const line = this.#eventLines.lineFor(event, atMs);
    if (line !== null) this.#printTranslated(line);
  }

  chaos(note: ChaosNote, atMs: number): void {
    const lines = inBothLanguages((language) => chaosLines(translatorFor(language), note, atMs));
    for (const at of lines.en.keys()) this.#printTranslated((language) => lines[language][at] ?? []);
  }

  watch(cluster: RunningCluster): void {
    const { language, onQuit, onChaos } = this.#options;
    const { timers, nowMs } = this.#environment;
    const chaos = new ChaosControl({
      cluster,
      translate: this.#translate,
      nowMs,
      emit: (note) => {
        this.chaos(note, nowMs());
        onChaos(note);
      },
      fail: (error) => this.#answer([failureMessage(language, error)], "red"),
    });
    const faults = () => this.#faults.seen(nowMs());
    const columns = () => ANSWER_COLUMNS;
    const deps = { cluster, timers, chaos, faults, columns, quit: onQuit, isOnPage: true };
    this.#running = { cluster, executors: inBothLanguages((one) => new PromptExecutor({ ...deps, language: one })) };
    if (cluster.lab !== undefined) void this.session.start(cluster.lab, this.#options.layout);
    this.#show();
  }

  log(): void {}

  page(): void {}

  stopping(atMs: number): void {
    this.session.close();
    this.#printTranslated((language) => noteLine(translatorFor(language)("line.stopping"), atMs));
  }

  summary(tally: Parameters<ConsoleView["summary"]>[0], atMs: number, killed: boolean): void {
    this.#printTranslated((language) => summaryLine(translatorFor(language), tally, atMs, killed));
  }

  failure(error: unknown, atMs: number): void {
    this.#print(noteLine(failureMessage(this.#options.language, error), atMs));
  }

  close(): void {
    this.watched(false);
    this.session.close();
    for (const executor of this.#executors) void executor.close();
    this.#running = null;
    void this.#page.close();
  }

  watched(isWatched: boolean): void {
    this.#stopPolling?.();
    this.#stopPolling = isWatched ? this.#environment.timers.every(POLL_PERIOD_MS, () => this.#show()) : null;
  }

  /** Echoes a command, runs it and prints its answer, as the prompt does. */
  async enter(line: string, language: Language): Promise<void> {
    if (this.#running === null || !this.#options.takesCommands) return;
    const { cluster, executors } = this.#running;
    const parsed = parsePromptLine(line, cluster.nodeIds, placesOf(cluster));
    if (parsed.type === "nothing") return;
    this.#echo(line);
    if (parsed.type === "problem") {
      const { problem } = parsed;
      this.#answer([`${" ".repeat(PROMPT_SIGN.length)}${markAt(line, columnOf(problem))}`], "red");
      const lines = problemLines(translatorFor(language), problem, cluster.nodeIds);
      this.#page.trace({ type: "answer", ok: false, text: lines[0] ?? "" });
      return this.#answer(lines, "plain");
    }
    await this.#execute(parsed.command, executors[language]);
  }

  /** Writes a key of the Store form. The text bypasses the prompt's grammar, which cannot quote every key and value. */
  async put({ key, value, language }: Extract<PageAction, { type: "put" }>): Promise<void> {
    if (this.#running === null || !this.#options.takesCommands) return;
    this.#echo(`put ${shownKey(key)} ${shortenText(value, ANSWER_COLUMNS)}`);
    await this.#execute({ type: "put", key, value }, this.#running.executors[language]);
  }

  #echo(line: string): void {
    this.#print([momentSpan(this.#environment.nowMs()), span(`${PROMPT_SIGN}${printable(line)}`, "bold")]);
  }

  async #execute(command: PromptCommand, executor: PromptExecutor): Promise<void> {
    if (command.type === "put" || command.type === "delete") this.session.keyChanges(command.key);
    const { ok, lines } = await executor.execute(command);
    this.#page.trace({ type: "answer", ok, text: lines[0] ?? "" });
    this.#answer(lines, ok ? "plain" : "red");
  }

  get #executors(): PromptExecutor[] {
    return Object.values(this.#running?.executors ?? {});
  }

  #printTranslated(spansIn: (language: Language) => readonly Span[]): void {
    const translations = inBothLanguages(spansIn);
    const message: EventLine = { type: "line", spans: translations[this.#options.language], translations };
    this.#page.broadcast(message);
  }

  #answer(lines: readonly string[], style: Style): void {
    for (const line of lines) this.#print([span(`${ANSWER_INDENT}${line}`, style)]);
  }

  #print(spans: readonly Span[]): void {
    const message = { type: "line", spans };
    this.#page.broadcast(message);
  }

  /** Sends the latest state to the dashboard, and then polls the nodes again. */
  #show(): void {
    if (this.#running === null || this.#about === null) return;
    const translate = this.#translate;
    const { rows } = this.#nodes;
    const { takesCommands } = this.#options;
    const nowMs = this.#environment.nowMs();
    const leader = currentLeader(rows);
    const faults = this.#faults.seen(nowMs);
    const state = {
      type: "state",
      name: this.#about.name,
      summary: clusterSummary(translate, { nats: this.#about.nats, rows, runningMs: nowMs - this.#about.startedAtMs }),
      headings: headings(translate, rows),
      leader,
      nodes: rows.map((row) => ({ ...placeInRing(row, leader), cells: nodeCells(translate, row) })),
      faults: faults.length === 0 ? [] : faultsLine(translate, faults),
      takesCommands,
    };
    this.#page.broadcast(state);
    this.#nodes.poll(this.#running.cluster);
  }
}

/** Returns the node's colour in the ring diagram, and whether the node is in contact with the leader. */
function placeInRing({ id, status, report }: NodeRow, leader: string | null) {
  const answers = status === "answering" && report !== null;
  const isCampaigning = report?.role === "candidate" || report?.role === "preCandidate";
  const colour = !answers ? "red" : id === leader ? "green" : isCampaigning || !report.connected ? "yellow" : "plain";
  return { id, colour, inContact: answers && id !== leader && leader !== null && report.leader === leader };
}
