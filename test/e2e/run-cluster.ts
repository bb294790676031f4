/** Runs the built `dist/cluster.js`, or another command, as a user would, and gathers what it prints. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";

const fileOf = (command: string): string => fileURLToPath(new URL(`../../dist/${command}.js`, import.meta.url));

export type Line = Readonly<Record<string, unknown>> & { readonly at: number; readonly type: string };

export interface Finished {
  readonly code: number | null;
  readonly lines: readonly Line[];
  readonly stderr: string;
}

export class Running {
  readonly child: ChildProcess;
  readonly lines: Line[] = [];
  /** The process's own temporary folder, in which a test can look for leftovers. It is removed after the test. */
  readonly tmp: string;
  readonly #finished: Promise<Finished>;
  readonly #waits = new Set<() => void>();
  #stderr = "";

  constructor(args: readonly string[], env: NodeJS.ProcessEnv = {}, command = "cluster") {
    this.tmp = mkdtempSync(join(tmpdir(), "graft-test-"));
    onTestFinished(() => rmSync(this.tmp, { recursive: true, force: true }));
    this.child = spawn(process.execPath, [fileOf(command), ...args], {
      env: { ...process.env, LANG: "C.UTF-8", LC_ALL: "", TMPDIR: this.tmp, ...env },
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#finished = this.#gather();
  }

  /** Resolves with the first matching line, whether past or future. Rejects if the process ends first. */
  line(matches: (line: Line) => boolean): Promise<Line> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        const found = this.lines.find(matches);
        if (found === undefined) return;
        this.#waits.delete(check);
        resolve(found);
      };
      this.#waits.add(check);
      check();
      void this.#finished.then(({ stderr }) => reject(new Error(`the cluster ended before: ${stderr}`)));
    });
  }

  finished(): Promise<Finished> {
    return this.#finished;
  }

  leftBehind(): string[] {
    return readdirSync(this.tmp);
  }

  async #gather(): Promise<Finished> {
    const { stdout, stderr } = this.child;
    if (stdout === null || stderr === null) throw new Error("no pipes");
    stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#stderr += text;
    });
    createInterface({ input: stdout }).on("line", (line) => {
      this.lines.push(JSON.parse(line) as Line);
      for (const check of [...this.#waits]) check();
    });
    const [code] = (await once(this.child, "close")) as [number | null];
    return { code, lines: this.lines, stderr: this.#stderr };
  }
}

export const runCluster = (...args: string[]): Promise<Finished> => new Running(args).finished();

/** Runs a cluster until it has a leader, however long that takes, and then stops it as Ctrl-C does. */
export async function runUntilLeader(...args: string[]): Promise<Finished> {
  const running = new Running([...args, "--json"]);
  await running.line(({ type }) => type === "leaderChange");
  running.child.kill("SIGINT");
  return running.finished();
}
