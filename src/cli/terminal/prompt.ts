/**
 * The prompt below the live table. Typed commands and their answers are printed above the table.
 *
 * A typed command starts at once, even while earlier commands are still running, and pasted commands run in order. The
 * terminal is restored when the prompt closes.
 */

import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { columns } from "../../i18n/text-width.ts";
import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { completionOf } from "../../lab/console/prompt-completion.ts";
import { placesOf } from "../../lab/console/running-cluster.ts";
import type { PromptArea } from "../../lab/console/view.ts";
import type { ClusterCommandEnvironment } from "../environment.ts";
import { LineRunner, type LineRunnerDeps, shownLine } from "./line-runner.ts";
import { PromptEditor } from "./prompt-editor.ts";
import { PromptQueue, WAITING_LINES_MAX } from "./prompt-queue.ts";

export interface PromptDeps extends LineRunnerDeps {
  readonly environment: ClusterCommandEnvironment;
  readonly area: PromptArea;
  /** Called when the user quits. A second call requests an immediate stop. */
  readonly onQuit: () => void;
}

/** After this long without an answer, the prompt says that the command is still running. */
const SLOW_MS = 2_000;
const KEYS_MAX = 100;

export class Prompt {
  readonly #deps: PromptDeps;
  readonly #translate: Translate;
  readonly #runner: LineRunner;
  readonly #queue: PromptQueue;
  readonly #editor: PromptEditor;
  readonly #releases: (() => void)[];
  /** Repeats the offered commands, because the first election may scroll them away. */
  readonly #hint: string;
  #keys: string[] = [];

  constructor(deps: PromptDeps) {
    const { environment, area, cluster, language, onQuit } = deps;
    this.#deps = deps;
    this.#translate = translatorFor(language);
    this.#runner = new LineRunner(deps);
    this.#queue = new PromptQueue({
      run: (line) => this.#run(line),
      onDropped: (count, reason) =>
        this.#runner.print([this.#translate(`prompt.dropped.${reason}`, { count, max: WAITING_LINES_MAX })], "yellow"),
    });
    this.#editor = new PromptEditor(environment.stdin, environment.nowMs, {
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
    this.#runner.print([this.#translate("offer.head"), ...columns(offers)], "bold");
    this.#hint = this.#translate("line.promptHint", { commands: offers.map(([command]) => command).join(" → ") });
    this.#show();
  }

  /** Returns true if the event is the result of a typed command, whose answer already reports it. */
  observe(event: ClusterEvent, atMs: number): boolean {
    return this.#runner.observe(event, atMs);
  }

  /** Drops the lines that wait, stops reading keys and leaves raw mode, so that Ctrl-C sends a signal again. */
  leave(): void {
    this.#queue.drop();
    for (const release of this.#releases.splice(0)) release();
    this.#editor.close();
    this.#deps.area.show(null, "");
  }

  /** Resolves when everything that the prompt started has ended. */
  close(): Promise<void> {
    this.leave();
    return this.#runner.close();
  }

  async #run(line: string): Promise<void> {
    const parsed = this.#runner.parse(line);
    if (parsed.type === "command" && "key" in parsed.command)
      this.#keys = [...new Set([parsed.command.key, ...this.#keys])].slice(0, KEYS_MAX);
    const cancel = this.#deps.environment.timers.after(SLOW_MS, () => {
      this.#runner.print([this.#translate("prompt.slow", { line: shownLine(line) })], "dim");
    });
    await this.#runner.run(line, parsed);
    cancel();
  }

  #show(): void {
    const { line, offers } = this.#editor;
    const isUntouched = !this.#runner.hasRun && line.text === "";
    this.#deps.area.show(line, isUntouched ? this.#hint : offers.join("  "));
  }
}

/** With fewer than three nodes, a crash breaks the quorum, and no election follows. */
const firstCommands = (translate: Translate, size: number): [command: string, description: string][] => [
  size >= 3 ? ["crash leader", translate("offer.crash")] : ["crash leader force", translate("offer.crashForce")],
  size >= 3 ? ["why", translate("offer.why")] : ["status", translate("offer.status")],
  ["heal", translate("offer.heal")],
];
