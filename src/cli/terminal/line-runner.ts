/** Runs one line of the prompt, and prints it with its answer. The line may come from a keyboard or from a script. */

import { failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { printable, shortenText, textWidth } from "../../i18n/text-width.ts";
import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { noteLine } from "../../lab/cluster/text/event-line.ts";
import { type Span, type Style, span } from "../../lab/cluster/text/span.ts";
import type { ChaosNote } from "../../lab/console/chaos-text.ts";
import { FaultWatch } from "../../lab/console/fault-watch.ts";
import { ChaosControl } from "../../lab/console/prompt-chaos.ts";
import type { ParsedLine, PromptCommand } from "../../lab/console/prompt-command.ts";
import { PromptExecutor } from "../../lab/console/prompt-executor.ts";
import { parsePromptLine } from "../../lab/console/prompt-grammar.ts";
import { columnOf, problemLines } from "../../lab/console/prompt-text.ts";
import { placesOf, type RunningCluster } from "../../lab/console/running-cluster.ts";
import { markAt } from "../../lab/console/scenario-text.ts";
import { ANSWER_INDENT, PROMPT_SIGN, type PromptArea } from "../../lab/console/view.ts";
import type { StoppableEnvironment } from "../environment.ts";

export interface LineRunnerDeps {
  readonly environment: Pick<StoppableEnvironment, "nowMs" | "timers">;
  readonly area: Pick<PromptArea, "columns" | "print">;
  readonly cluster: RunningCluster;
  readonly language: Language;
  readonly onChaos: (note: ChaosNote) => void;
  readonly onQuit: () => void;
}

const ECHO_INDENT = " ".repeat(ANSWER_INDENT.length + textWidth(PROMPT_SIGN));

export class LineRunner {
  readonly #deps: LineRunnerDeps;
  readonly #translate: Translate;
  readonly #faults = new FaultWatch();
  readonly #chaos: ChaosControl;
  readonly #executor: PromptExecutor;
  #lines = 0;
  #isOver = false;

  constructor(deps: LineRunnerDeps) {
    const { environment, area, cluster, language, onChaos, onQuit } = deps;
    const { nowMs, timers } = environment;
    this.#deps = deps;
    this.#translate = translatorFor(language);
    this.#chaos = new ChaosControl({
      cluster,
      translate: this.#translate,
      nowMs,
      emit: onChaos,
      fail: (error) => this.print([failureMessage(language, error)], "red"),
    });
    this.#executor = new PromptExecutor({
      cluster,
      language,
      timers,
      chaos: this.#chaos,
      quit: onQuit,
      faults: () => this.#faults.seen(nowMs()),
      columns: () => area.columns - 1,
    });
  }

  get hasRun(): boolean {
    return this.#lines > 0;
  }

  /** Returns true if the event is the result of a command, whose answer already reports it. */
  observe(event: ClusterEvent, atMs: number): boolean {
    this.#faults.observe(event, atMs);
    this.#executor.observe(event);
    return event.type === "faultBegan" && this.#executor.isInjecting;
  }

  parse(line: string): ParsedLine {
    const { cluster } = this.#deps;
    return parsePromptLine(line, cluster.nodeIds, placesOf(cluster));
  }

  /** Resolves once the answer is printed, and never rejects. `parsed` is what `parse` has returned for the line. */
  async run(line: string, parsed: ParsedLine): Promise<void> {
    if (parsed.type === "nothing") return;
    const { environment, area, cluster } = this.#deps;
    this.#lines += 1;
    const [moment = span("")] = noteLine("", environment.nowMs());
    area.print([[moment, span(`${PROMPT_SIGN}${printable(line)}`, "bold")]]);
    if (parsed.type === "command") return this.#execute(line, parsed.command);
    const { problem } = parsed;
    area.print([[span(`${ECHO_INDENT}${markAt(line, columnOf(problem))}`, "red")]]);
    this.print(problemLines(this.#translate, problem, cluster.nodeIds), "plain");
  }

  /** Prints lines below the echoed command. Help passes an empty `indent` to use the full width. */
  print(lines: readonly string[], style: Style, indent = ANSWER_INDENT): void {
    if (!this.#isOver) this.#deps.area.print(lines.map((line): Span[] => [span(`${indent}${line}`, style)]));
  }

  /** Resolves when everything that the lines have started has ended. */
  async close(): Promise<void> {
    if (this.#chaos.isRunning) this.print([this.#translate("prompt.chaosFirst")], "yellow");
    await Promise.all([this.#chaos.close(), this.#executor.close()]);
    this.#isOver = true;
  }

  /** An answer that arrives after a later line names the command that it belongs to. */
  async #execute(line: string, command: PromptCommand): Promise<void> {
    const own = this.#lines;
    const { ok, lines } = await this.#executor.execute(command);
    const [first, ...rest] = lines;
    if (first === undefined) return;
    const isLate = own !== this.#lines;
    const answer = isLate ? this.#translate("prompt.answerTo", { line: shownLine(line), answer: first }) : first;
    this.print([answer, ...rest], ok ? "plain" : "red", command.type === "help" ? "" : ANSWER_INDENT);
  }
}

const LINE_COLUMNS_MAX = 80;

/** Names a line in a message. */
export const shownLine = (line: string): string => shortenText(printable(line.trim()), LINE_COLUMNS_MAX);
