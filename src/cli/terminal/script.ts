/**
 * Runs the lines of a pipe or a file as commands of the prompt, one after another, once the cluster has a leader.
 *
 * The input is read only one chunk ahead of the lines that run, so a script may have any length. Its end does not stop
 * the cluster, and nothing waits for an input that stays silent.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { printable } from "../../i18n/text-width.ts";
import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { spansText } from "../../lab/cluster/text/span.ts";
import { reasonOf } from "../../lib/errors.ts";
import { withResolvers } from "../../lib/platform/with-resolvers.ts";
import type { GuardedOutput } from "./guarded-output.ts";
import { LineRunner, type LineRunnerDeps, shownLine } from "./line-runner.ts";
import { terminalSize } from "./screen.ts";
import { LINE_LENGTH_MAX, type ScriptLine, scriptLines } from "./script-lines.ts";

export interface ScriptStreams {
  readonly input: AsyncIterable<Buffer>;
  readonly stdout: GuardedOutput;
  readonly printError: (text: string) => void;
}

export type ScriptDeps = ScriptStreams & Omit<LineRunnerDeps, "area">;

/** What a wrong encoding leaves in a text. */
const GARBLED = /[\0\uFFFD]/;

export class Script {
  /** True once a line was not understood, or chaos that a line has started has found a violation. */
  hasFailed = false;
  /** True once a line has asked for a fault. From then on, a node that fails may be what the script intends. */
  injectsFaults = false;
  readonly #deps: ScriptDeps;
  readonly #translate: Translate;
  readonly #runner: LineRunner;
  readonly #hasLeader = withResolvers();
  readonly #leaving = new AbortController();
  /** The lines that have been read and have not begun, last first. */
  #waiting: ScriptLine[] = [];

  constructor(deps: ScriptDeps) {
    const { stdout, cluster, language, onChaos } = deps;
    this.#deps = deps;
    this.#translate = translatorFor(language);
    this.#runner = new LineRunner({
      ...deps,
      area: {
        columns: terminalSize(stdout).columns,
        print: (lines) => stdout.write(lines.map((line) => `${spansText(line, false)}\n`).join("")),
      },
      onChaos: (note) => {
        if (note.type === "chaosEnded" && note.report.verdict !== "ok") this.hasFailed = true;
        onChaos(note);
      },
    });
    if (cluster.leader !== null) this.#hasLeader.resolve();
    this.#runAll().catch((error: unknown) => {
      this.#fail(this.#translate("script.unreadable", { reason: printable(reasonOf(error)) }));
    });
  }

  /** Returns true if the event is the result of a command, whose answer already reports it. */
  observe(event: ClusterEvent, atMs: number): boolean {
    if (event.type === "leaderChange") this.#hasLeader.resolve();
    return this.#runner.observe(event, atMs);
  }

  /** Drops the lines that wait, and names the first of them. */
  leave(): void {
    this.#leaving.abort();
    const next = this.#waiting.splice(0).findLast(({ text }) => this.#runner.parse(text).type !== "nothing");
    if (next !== undefined) this.#deps.printError(this.#translate("script.notRun", { number: next.number }));
  }

  /** Resolves when everything that the script started has ended. */
  close(): Promise<void> {
    this.leave();
    return this.#runner.close();
  }

  async #runAll(): Promise<void> {
    let earlier = this.#hasLeader.promise;
    for await (const lines of scriptLines(this.#deps.input)) {
      if (this.#leaving.signal.aborted) return;
      this.#waiting = [...lines.toReversed(), ...this.#waiting];
      await earlier;
      earlier = this.#runNext(lines.length);
    }
  }

  async #runNext(count: number): Promise<void> {
    for (let left = count; left > 0; left -= 1) {
      // Many commands answer without any I/O, and a long run of them would hold up signals and timers.
      await nextTurn();
      const line = this.#waiting.pop();
      if (line === undefined) return;
      await this.#run(line);
      await this.#deps.stdout.waitForReader(this.#leaving.signal);
    }
  }

  async #run({ number, text }: ScriptLine): Promise<void> {
    const translate = this.#translate;
    if (text.length > LINE_LENGTH_MAX) return this.#fail(translate("script.tooLong", { number, max: LINE_LENGTH_MAX }));
    const parsed = this.#runner.parse(text);
    if (parsed.type === "nothing") return;
    if (GARBLED.test(text)) return this.#fail(translate("script.notText", { number }));
    if (parsed.type === "command" && ["fault", "chaosOn"].includes(parsed.command.type)) this.injectsFaults = true;
    await this.#runner.run(text, parsed);
    if (parsed.type === "problem") this.#fail(translate("script.notUnderstood", { number, line: shownLine(text) }));
  }

  #fail(message: string): void {
    this.hasFailed = true;
    this.#deps.printError(message);
  }
}
