/**
 * Types the commands of the operator's guides in order, in one folder, against a real nats-server.
 *
 * - A `js` block whose first line is `// NAME` is saved under that name.
 * - A line with the comment `# terminal N` runs until that terminal gets `^C`. Any other line must exit with code 0.
 * - `graft status` is repeated until it shows every running node as ready, as the guides tell the reader to do.
 * - A `text` block must be one of the outputs of the `sh` block before it.
 *
 * The checkout replaces the installed package, and free ports replace those of the pages.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { SAMPLED_SERVERS } from "../conformance/servers.ts";
import { freePort } from "../support/free-port.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { FURTHER_TASKS, NOT_TYPED, STEPS, sectionAt } from "./operator-steps.ts";
import { ROOT } from "./pages.ts";

/** A shell command in a process group of its own, which is killed when the test ends. */
class Command {
  readonly line: string;
  output = "";
  readonly exited: Promise<number | null>;
  readonly #signal: (signal: NodeJS.Signals) => void;

  constructor(line: string, cwd: string, env: NodeJS.ProcessEnv) {
    // With a socket as its standard input, bash would read ~/.bashrc.
    const child = spawn("bash", ["-c", line], { cwd, env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text) => (this.output += text));
    this.line = line;
    this.exited = once(child, "close").then(([code]) => code);
    this.#signal = (signal) => {
      if (child.pid !== undefined && child.exitCode === null && child.signalCode === null)
        process.kill(-child.pid, signal);
    };
    onTestFinished(async () => {
      this.#signal("SIGKILL");
      await this.exited;
    });
  }

  async succeeds(): Promise<string> {
    expect(await this.exited, `${this.line}\n${this.output}`).toBe(0);
    return this.output;
  }

  async prints(text: string): Promise<void> {
    await expect.poll(() => this.output).toContain(text);
  }

  async interrupt(): Promise<void> {
    this.#signal("SIGINT");
    await this.succeeds();
  }
}

const clusterOf = (line: string): string | undefined => /--name (\S+)/.exec(line)?.[1];

/** The terminals of a reader. */
class Terminals {
  readonly #start: (line: string) => Command;
  /** The commands that are still running, by the number of their terminal. */
  readonly #running = new Map<string, Command>();

  constructor(folder: string, env: NodeJS.ProcessEnv) {
    this.#start = (line) => new Command(line, folder, env);
  }

  /** Returns the output of a line that runs to completion. */
  async type(lineWithComment: string): Promise<string> {
    const [line = "", comment = ""] = lineWithComment.split(/ +# /);
    const [, terminal] = /^terminal (\d)$/.exec(comment) ?? [];
    if (terminal !== undefined) {
      await this.#typeInto(terminal, line);
      return "";
    }
    if (line.startsWith("graft status") && !line.includes("--json")) await this.#waitForNodes(line);
    // Without a terminal, the command cannot ask for confirmation.
    const output = await this.#start(line.replace("graft rescue", "graft rescue --yes")).succeeds();
    if (line.includes("--signal reload")) await this.#commandIn("1").prints("Reloaded server configuration");
    return output;
  }

  #commandIn(terminal: string): Command {
    return this.#running.get(terminal) ?? expect.unreachable(`nothing runs in terminal ${terminal}`);
  }

  async #typeInto(terminal: string, line: string): Promise<void> {
    if (line === "^C") {
      await this.#commandIn(terminal).interrupt();
      this.#running.delete(terminal);
      return;
    }
    expect(this.#running.get(terminal)?.line).toBeUndefined();
    const command = this.#start(`exec ${line}`);
    this.#running.set(terminal, command);
    if (line.startsWith("nats-server")) await command.prints("Server is ready");
  }

  async #waitForNodes(status: string): Promise<void> {
    const nodes = [...this.#running.values()].filter(
      ({ line }) => line.includes("graft node") && clusterOf(line) === clusterOf(status),
    );
    // Each try starts a process, so the tries begin only when they can succeed.
    for (const node of nodes) await node.prints(" started\n");
    await expect
      .poll(async () => {
        const command = this.#start(status);
        const code = await command.exited;
        const ready = command.output.match(/ ready$/gm)?.length;
        // The outputs explain a failure.
        return { code, ready, outputs: [command, ...nodes].map(({ output }) => output) };
      })
      .toEqual({ code: 0, ready: nodes.length, outputs: expect.anything() });
  }
}

/** Returns an environment in which `graft` is the checkout's command, and `nats-server` is the given file. */
function environmentIn(folder: string, natsServer: string, port: number): NodeJS.ProcessEnv {
  const bin = join(folder, "bin");
  mkdirSync(bin);
  symlinkSync(process.execPath, join(bin, "node"));
  symlinkSync(natsServer, join(bin, "nats-server"));
  writeFileSync(join(bin, "graft"), `#!/bin/sh\nexec node "${join(ROOT, "dist/graft.js")}" "$@"\n`, { mode: 0o755 });
  return {
    PATH: [bin, process.env.PATH].join(delimiter),
    LC_ALL: "C",
    NATS_URL: `nats://127.0.0.1:${port}`,
    GRAFT_ELECTION_TIMEOUT: `${STEADY.electionTimeoutMinMs}-${STEADY.electionTimeoutMaxMs}`,
  };
}

const noTools = missingTools("bash", "gzip", "openssl");

for (const { name, executable } of SAMPLED_SERVERS) {
  test.skipIf(executable === null || noTools !== null)(
    `the guides lead from an empty folder to a restore, and their further tasks work, on ${name}${skipNoteFor(noTools)}`,
    { timeout: 300_000 },
    async () => {
      const folder = await testFolder();
      const port = await freePort();
      const secondPort = await freePort();
      const terminals = new Terminals(folder, environmentIn(folder, executable ?? "", port));
      const adapted = (line: string): string =>
        line
          .replace(/\b422[23]\b/g, (found) => String(found === "4222" ? port : secondPort))
          .replace("/opt/graft/", () => `"${ROOT}"`);

      const links = [...STEPS, ...FURTHER_TASKS].filter((link) => !NOT_TYPED.includes(link));
      let outputs: string[] = [];
      for (const { language, code } of links.flatMap((link) => sectionAt(link).blocks)) {
        const [, file] = /^\/\/ (\S+)\n/.exec(code) ?? [];
        if (file !== undefined) writeFileSync(join(folder, file), code);
        if (language === "text") expect(outputs).toContain(code.trimEnd());
        if (language !== "sh") continue;
        outputs = [];
        for (const line of code.trimEnd().split("\n")) outputs.push((await terminals.type(adapted(line))).trimEnd());
      }

      // The first key has outlasted the restore and the rescue, and its user has outlasted the reload.
      expect(await terminals.type("graft kv get greeting --nkey client.nk")).toMatch(/^hello$/m);
      await expect(terminals.type("graft kv get greeting")).rejects.toThrow(/Authorization Violation/i);
    },
  );
}

test("the blocks of node.md that use the node work on the node of that page", async () => {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const [program = "", ...uses] = ["one-process-at-a-time", "use-the-store-and-follow-the-leader", "inspect-a-node"]
    .flatMap((anchor) => sectionAt(`node.md#${anchor}`).blocks)
    .map(({ code }) => code);
  const [start = ""] = program.replace("size: 3", "size: 1").split("await node.run");
  const cwd = await testFolder();
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(ROOT, join(cwd, "node_modules/graft-ts"), "junction");
  writeFileSync(join(cwd, "program.mjs"), [start, ...uses, "await node.close();"].join(""));
  const { stdout } = await promisify(execFile)(process.execPath, ["program.mjs"], {
    cwd,
    env: { ...process.env, NATS_URL: broker.url },
  });
  expect(stdout).toMatch(/^leader n1 \d+$/m);
});
