/** Runs a program as a process of its own, and collects the lines that it prints. */
import { type ChildProcess, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";

export class Program {
  readonly lines: string[] = [];
  /**
   * Resolves to the exit code, or to the name of the signal that ended the process. All lines
   * have been collected by then.
   */
  readonly exited: Promise<number | string>;
  readonly #child: ChildProcess;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  #hasExited = false;

  /** `path` is relative to the repository. The process is killed when the test ends. */
  constructor(path: string, args: readonly string[], env: NodeJS.ProcessEnv = {}, interpreter = process.execPath) {
    const file = fileURLToPath(new URL(`../../${path}`, import.meta.url));
    const child = spawn(interpreter, [file, ...args], {
      // No test reads the warnings, and those about short TTLs and skipped ticks are expected.
      env: { ...process.env, NODE_OPTIONS: `${process.env.NODE_OPTIONS} --disable-warning=GraftWarning`, ...env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#child = child;
    createInterface({ input: child.stdout }).on("line", (line) => {
      this.lines.push(line);
      this.#changes.emit("change");
    });
    this.exited = once(child, "close").then(([code, signal]) => {
      this.#hasExited = true;
      this.#changes.emit("change");
      return code ?? signal;
    });
    onTestFinished(async () => void (await this.kill("SIGKILL")));
  }

  /** Sends a signal that does not end the process, such as SIGSTOP. */
  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Sends a signal. The result resolves when the process has exited. */
  kill(signal: NodeJS.Signals): Promise<number | string> {
    this.#child.kill(signal);
    return this.exited;
  }

  /** Waits until `line` is the last line that the program has printed. */
  async shows(line: string): Promise<void> {
    while (this.lines.at(-1) !== line) {
      if (this.#hasExited) throw new Error(`the program exited before it printed "${line}":\n${this.lines.join("\n")}`);
      await once(this.#changes, "change");
    }
  }
}
