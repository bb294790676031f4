/**
 * Follows a page of the manual, block by block, in a project that has the package.
 *
 * - A `js` block whose first line is `// NAME` is saved under that name. Other `js` blocks are fragments, which
 *   `snippets.live.gate.test.ts` compiles.
 * - A line of an `sh` block with the comment `# terminal N` runs until the page ends or that terminal gets another
 *   line, which may be `^C`. It is then stopped as by Ctrl-C. Any other line runs to completion, once the programs that
 *   are still running have printed something. All must exit with code 0.
 * - The lines of a `text` block must have been printed since the `sh` block before it began. A number at the end of a
 *   line may differ.
 * - A `console` block is left to `transcripts.live.release.test.ts`.
 *
 * A free port replaces the default port. `npm run check:package` tests the installation itself.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { findNatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { connect } from "../../src/lib/client/connect.ts";
import { POLL } from "../support/poll.ts";
import { codeBlocksOf, isChinese, ROOT, read } from "./pages.ts";

export const PACKAGE = JSON.parse(read("package.json"));

/** These lines build, test or install the package, so running them here would be a recursion. */
const SETUP = [
  `npm ci && ${PACKAGE.scripts.start}`,
  "npm ci && npm test",
  "npm ci && npm pack",
  "mkdir ../demo && cd ../demo",
  "npm init -y && npm pkg set type=module",
  `npm install ../graft-ts/graft-ts-${PACKAGE.version}.tgz`,
];

/** A shell command in a process group of its own, which is killed when the test ends. */
export class Terminal {
  output = "";
  readonly #command: string;
  readonly #exited: Promise<unknown[]>;
  readonly #signal: (signal: NodeJS.Signals) => void;

  constructor(command: string, cwd: string, env: NodeJS.ProcessEnv) {
    const child = spawn("sh", ["-c", command], { cwd, env: { ...process.env, ...env }, detached: true });
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text) => (this.output += text));
    this.#command = command;
    this.#exited = once(child, "close");
    this.#signal = (signal) => {
      if (child.pid !== undefined && child.exitCode === null && child.signalCode === null)
        process.kill(-child.pid, signal);
    };
    onTestFinished(async () => {
      this.#signal("SIGKILL");
      await this.#exited;
    });
  }

  async succeeds(): Promise<void> {
    const [code] = await this.#exited;
    expect(code, `${this.#command}\n${this.output}`).toBe(0);
  }

  /**
   * Sends SIGINT, as Ctrl-C does. The command must exit with code 0, or else die of the signal, as it does if it is
   * still loading and has no handler yet.
   */
  async interrupt(): Promise<void> {
    this.#signal("SIGINT");
    const [, signal] = await this.#exited;
    if (signal !== "SIGINT") await this.succeeds();
  }
}

export function newProject(): string {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 10 }));
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(ROOT, join(folder, "node_modules/graft-ts"));
  return folder;
}

export function saveProgram(folder: string, code: string): void {
  const [, name] = /^\/\/ (\S+)\n/.exec(code) ?? [];
  if (name !== undefined) writeFileSync(join(folder, name), code);
}

/** Starts the server for the line `nats-server`. The embedded broker stands in where nats-server is not installed. */
async function startServer(port: number): Promise<void> {
  const server = (await findNatsServer()) === null ? await startBroker({ port }) : await startNatsServer({ port });
  onTestFinished(() => server.close());
}

export async function freePort(): Promise<number> {
  const broker = await startBroker();
  await broker.close();
  return broker.port;
}

async function waitForCluster(url: string): Promise<void> {
  const graft = await connect({ cluster: "graft", servers: url, signal: AbortSignal.timeout(POLL.timeout) });
  await graft.close();
}

const withoutLastNumbers = (text: string): string => text.replace(/ \d+( \(\w+\))?$/gm, " N");

export async function follow(page: string, text = read(page)): Promise<{ commands: number; outputs: number }> {
  const folder = newProject();
  const port = await freePort();
  const url = `nats://127.0.0.1:${port}`;
  const env = { NATS_URL: url, TMPDIR: folder, LC_ALL: isChinese(page) ? "zh_CN.UTF-8" : "C" };
  /** The commands that are still running, by the number of their terminal. */
  const open = new Map<string, Terminal>();
  const programs = new Set<Terminal>();
  /** Every command, with the length that its output had when the last `sh` block began. */
  const printedBefore = new Map<Terminal, number>();
  const counts = { commands: 0, outputs: 0 };

  async function stop(number: string): Promise<void> {
    const terminal = open.get(number);
    if (terminal === undefined) return;
    open.delete(number);
    programs.delete(terminal);
    await terminal.interrupt();
  }

  async function run(line: string): Promise<void> {
    const [typed = "", comment = ""] = line.split(/ +# /);
    if (SETUP.includes(typed)) return;
    if (typed === "nats-server") return startServer(port);
    expect(typed).not.toMatch(/^npm /);
    const command = typed.replace(/(?<=^|\| )npx graft /, `node node_modules/graft-ts/${PACKAGE.bin.graft} `);
    const [, number = ""] = /^(?:terminal|终端) (\d)$/.exec(comment) ?? [];
    const staysOpen = number !== "";
    await stop(number);
    if (typed === "^C") return;
    if (!staysOpen && open.size > 0) await waitForCluster(url);
    if (!staysOpen) for (const program of programs) await expect.poll(() => program.output).not.toBe("");
    const terminal = new Terminal(staysOpen ? `exec ${command}` : command, folder, env);
    printedBefore.set(terminal, 0);
    counts.commands++;
    if (staysOpen && typed.startsWith("node ")) programs.add(terminal);
    if (staysOpen) open.set(number, terminal);
    else await terminal.succeeds();
    if (typed.includes(" --port ")) await waitForCluster(url);
  }

  for (const { language, code } of codeBlocksOf(text.replaceAll("4222", String(port)))) {
    const lines = code.trimEnd().split("\n");
    if (language === "js") saveProgram(folder, code);
    else if (language === "sh") {
      for (const terminal of printedBefore.keys()) printedBefore.set(terminal, terminal.output.length);
      for (const line of lines) await run(line);
    } else if (language !== "console") {
      expect(language).toBe("text");
      const output = () =>
        withoutLastNumbers([...printedBefore].map(([{ output }, start]) => output.slice(start)).join("\n"));
      for (const line of lines) await expect.poll(output).toContain(withoutLastNumbers(line));
      counts.outputs++;
    }
  }
  for (const number of [...open.keys()].reverse()) await stop(number);
  return counts;
}
