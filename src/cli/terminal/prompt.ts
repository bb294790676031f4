/**
 * The prompt below the live table. Typed commands and their answers are printed above the table.
 *
 * A typed command starts at once, even while earlier commands are still running, and pasted commands run in order. An
 * answer that arrives after a later command names the command that it belongs to. The terminal is restored when the
 * prompt closes.
 */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { columns, printable, textWidth } from "../../i18n/text-width.ts";
import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { noteLine } from "../../lab/cluster/text/event-line.ts";
import { type Span, type Style, span } from "../../lab/cluster/text/span.ts";
import { FaultWatch } from "../../lab/console/fault-watch.ts";
import { ChaosControl } from "../../lab/console/prompt-chaos.ts";
import type { PromptCommand } from "../../lab/console/prompt-command.ts";
import { completionOf } from "../../lab/console/prompt-completion.ts";
import { PromptExecutor } from "../../lab/console/prompt-executor.ts";
import { parsePromptLine } from "../../lab/console/prompt-grammar.ts";
import { columnOf, problemLines } from "../../lab/console/prompt-text.ts";
import { placesOf, type RunningCluster } from "../../lab/console/running-cluster.ts";
import { markAt } from "../../lab/console/scenario-text.ts";
import { ANSWER_INDENT, type ConsoleView, PROMPT_SIGN, type PromptArea } from "../../lab/console/view.ts";
import type { ClusterCommandEnvironment } from "../environment.ts";
import { PromptEditor } from "./prompt-editor.ts";
import { PromptQueue, WAITING_LINES_MAX } from "./prompt-queue.ts";

export interface PromptDeps {
  readonly environment: ClusterCommandEnvironment;
  readonly view: ConsoleView;
  readonly area: PromptArea;
  readonly cluster: RunningCluster;
  readonly language: Language;
  /** Called when the user quits. A second call requests an immediate stop. */
  readonly onQuit: () => void;
}

/** After this long without an answer, the prompt says that the command is still running. */
const SLOW_MS = 2_000;
const KEYS_MAX = 100;

export class Prompt {
  readonly #deps: PromptDeps;
  readonly #translate: Translate;
  readonly #faults = new FaultWatch();
  readonly #chaos: ChaosControl;
  readonly #executor: PromptExecutor;
  readonly #queue: PromptQueue;
  readonly #editor: PromptEditor;
  readonly #releases: (() => void)[];
  /** Repeats the offered commands, because the first election may scroll them away. */
  readonly #hint: string;
  #keys: string[] = [];
  #lines = 0;
  #isOver = false;

  constructor(deps: PromptDeps) {
    const { environment, view, area, cluster, language, onQuit } = deps;
    this.#deps = deps;
    this.#translate = translatorFor(language);
    const { nowMs } = environment;
    this.#chaos = new ChaosControl({
      cluster,
      translate: this.#translate,
      nowMs,
      emit: (note) => view.chaos(note, nowMs()),
      fail: (error) => this.#print([failureMessage(language, error)], "red"),
    });
    this.#executor = new PromptExecutor({
      cluster,
      language,
      timers: environment.timers,
      chaos: this.#chaos,
      quit: onQuit,
      faults: () => this.#faults.seen(nowMs()),
      columns: () => area.columns - 1,
    });
    this.#queue = new PromptQueue({
      run: (line) => this.#run(line),
      onDropped: (count, reason) =>
        this.#print([this.#translate(`prompt.dropped.${reason}`, { count, max: WAITING_LINES_MAX })], "yellow"),
    });
    this.#editor = new PromptEditor(environment.stdin, nowMs, {
      onChange: () => this.#show(),
      onLine: (line, followsPrevious) => this.#queue.enter(line, followsPrevious),
      onCancel: () => this.#queue.drop(),
      onInterrupt: onQuit,
      onEnd: onQuit,
      onSuspend: () => area.suspend(),
      complete: (line) => completionOf(line, { nodeIds: cluster.nodeIds, places: placesOf(cluster), keys: this.#keys }),
    });
    this.#releases = [area.onForegroundChange((isInForeground) => this.#editor.setRaw(isInForeground))];
    const offers = firstCommands(this.#translate, cluster.nodeIds.length);
    this.#print([this.#translate("offer.head"), ...columns(offers)], "bold");
    this.#hint = this.#translate("line.promptHint", { commands: offers.map(([command]) => command).join(" → ") });
    this.#show();
  }

  /** Returns true if the event is the result of a typed command, whose answer already reports it. */
  observe(event: ClusterEvent, atMs: number): boolean {
    this.#faults.observe(event, atMs);
    this.#executor.observe(event);
    return event.type === "faultBegan" && this.#executor.isInjecting;
  }

  /** Drops the lines that wait, stops reading keys and leaves raw mode, so that Ctrl-C sends a signal again. */
  leave(): void {
    this.#queue.drop();
    for (const release of this.#releases.splice(0)) release();
    this.#editor.close();
    this.#deps.area.show(null, "");
  }

  /** Resolves when everything that the prompt started has ended. */
  async close(): Promise<void> {
    this.leave();
    if (this.#chaos.isRunning) this.#print([this.#translate("prompt.chaosFirst")], "yellow");
    await Promise.all([this.#chaos.close(), this.#executor.close()]);
    this.#isOver = true;
  }

  async #run(line: string): Promise<void> {
    const { nodeIds } = this.#deps.cluster;
    const parsed = parsePromptLine(line, nodeIds, placesOf(this.#deps.cluster));
    if (parsed.type === "nothing") return;
    this.#lines += 1;
    this.#echo(line);
    if (parsed.type === "command") return this.#do(line, parsed.command);
    const { problem } = parsed;
    this.#deps.area.print([[span(`${ECHO_INDENT}${markAt(line, columnOf(problem))}`, "red")]]);
    this.#print(problemLines(this.#translate, problem, nodeIds), "plain");
  }

  async #do(line: string, command: PromptCommand): Promise<void> {
    const own = this.#lines;
    if ("key" in command) this.#keys = [...new Set([command.key, ...this.#keys])].slice(0, KEYS_MAX);
    const cancel = this.#deps.environment.timers.after(SLOW_MS, () => {
      this.#print([this.#translate("prompt.slow", { line: printable(line.trim()) })], "dim");
    });
    const { ok, lines } = await this.#executor.execute(command);
    cancel();
    const [first, ...rest] = lines;
    if (first === undefined) return;
    const isLate = own !== this.#lines;
    const answer = isLate ? this.#translate("prompt.answerTo", { line: printable(line.trim()), answer: first }) : first;
    this.#print([answer, ...rest], ok ? "plain" : "red", command.type === "help" ? "" : ANSWER_INDENT);
  }

  #echo(line: string): void {
    const [moment = span("")] = noteLine("", this.#deps.environment.nowMs());
    this.#deps.area.print([[moment, span(`${PROMPT_SIGN}${printable(line)}`, "bold")]]);
  }

  /** Prints lines below the echoed command. Help passes an empty `indent` to use the full width. */
  #print(lines: readonly string[], style: Style, indent = ANSWER_INDENT): void {
    if (!this.#isOver) this.#deps.area.print(lines.map((line): Span[] => [span(`${indent}${line}`, style)]));
  }

  #show(): void {
    const { line, offers } = this.#editor;
    const isUntouched = this.#lines === 0 && line.text === "";
    this.#deps.area.show(line, isUntouched ? this.#hint : offers.join("  "));
  }
}

/** With fewer than three nodes, a crash breaks the quorum, and no election follows. */
const firstCommands = (translate: Translate, size: number): [command: string, description: string][] => [
  size >= 3 ? ["crash leader", translate("offer.crash")] : ["crash leader force", translate("offer.crashForce")],
  size >= 3 ? ["why", translate("offer.why")] : ["status", translate("offer.status")],
  ["heal", translate("offer.heal")],
];

const ECHO_INDENT = " ".repeat(10 + textWidth(PROMPT_SIGN));
