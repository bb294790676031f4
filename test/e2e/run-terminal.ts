/** Runs the built `dist/cluster.js` on a pseudo-terminal from util-linux's `script`, and types into it. */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { FakeTerminal } from "../cli/fake-terminal.ts";

const COMMAND = fileURLToPath(new URL("../../dist/cluster.js", import.meta.url));
const SEEN_WITHIN_MS = 30_000;
/** The terminal is so wide that no line wraps. */
const COLUMNS = 400;

/** Whether util-linux's `script` is installed. The `script` of BSD takes other arguments. */
export const hasTerminal =
  process.platform === "linux" && spawnSync("script", ["-qec", "true", "/dev/null"], { stdio: "ignore" }).status === 0;

/** Matches the table once all three nodes have committed the leader's first entry. */
export const THREE_NODES_COMMITTED = /(^n\d .* m?s +[1-9]\d* +[1-9].*\n){3}/m;

export class Terminal {
  readonly #child: ChildProcess;
  readonly #finished: Promise<unknown>;
  readonly #waits = new Set<() => void>();
  #written = "";

  constructor(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    const tmp = mkdtempSync(join(tmpdir(), "graft-terminal-"));
    onTestFinished(() => {
      this.#child.kill("SIGKILL");
      rmSync(tmp, { recursive: true, force: true });
    });
    const line = ["stty", "cols", COLUMNS, "rows", 50, "&&", "exec", process.execPath, COMMAND, ...args].join(" ");
    this.#child = spawn("script", ["-qefc", line, "/dev/null"], {
      env: { ...process.env, LANG: "C.UTF-8", LC_ALL: "", NO_COLOR: "1", TERM: "xterm", TMPDIR: tmp, ...env },
      stdio: ["pipe", "pipe", "inherit"],
    });
    this.#child.stdout?.setEncoding("utf8").on("data", (text: string) => {
      this.#written += text;
      for (const check of [...this.#waits]) check();
    });
    // If all processes are stopped for a moment to imitate a stall of the host, `script` notices that its child was
    // stopped, and stops itself until it gets SIGCONT. So send SIGCONT regularly.
    const resume = setInterval(() => this.#child.kill("SIGCONT"), 500);
    this.#finished = once(this.#child, "close").finally(() => clearInterval(resume));
  }

  type(keys: string): void {
    this.#child.stdin?.write(keys);
  }

  /** Returns the text on the screen, including the lines that have scrolled away. */
  text(): string {
    const terminal = new FakeTerminal(COLUMNS);
    terminal.write(this.#written);
    return terminal.text();
  }

  /**
   * Resolves with the match once `pattern` is on the screen. If the process ends first or the wait times out, it
   * rejects with the text of the screen.
   */
  seen(pattern: RegExp): Promise<RegExpExecArray> {
    return new Promise((resolve, reject) => {
      const give = (): void => {
        this.#waits.delete(check);
        reject(new Error(`${pattern} was not seen, but:\n${this.text()}`));
      };
      const timer = setTimeout(give, SEEN_WITHIN_MS);
      const check = (): void => {
        const found = pattern.exec(this.text());
        if (found === null) return;
        this.#waits.delete(check);
        clearTimeout(timer);
        resolve(found);
      };
      this.#waits.add(check);
      check();
      void this.#finished.then(give);
    });
  }

  async exitCode(): Promise<number | null> {
    await this.#finished;
    return this.#child.exitCode;
  }
}
