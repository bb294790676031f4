/**
 * Types the commands of the operator's guides in order, in one folder, against a real nats-server.
 *
 * - A line with the comment `# terminal N` runs until that terminal gets `^C`, or its node is removed.
 * - A line with the comment `# is refused` must fail at the login. Any other line must exit with code 0.
 * - `graft status` is repeated until it shows every running node as ready, as the guides tell the reader to do.
 * - A `text` block must be one of the outputs of the `sh` block before it.
 *
 * The checkout replaces the installed package, and free ports replace those of the pages.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { failureMessage } from "../../src/i18n/error-message.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { type ConnectOptions, connect } from "../../src/lib/client/connect.ts";
import { SAMPLED_SERVERS } from "../conformance/servers.ts";
import { freePort } from "../support/free-port.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import {
  CHANGES,
  CHECK_CERTIFICATE,
  FURTHER_TASKS,
  NOT_TYPED,
  STEPS,
  sectionAt,
  TURN_ON_TLS,
} from "./operator-steps.ts";
import { ROOT } from "./pages.ts";

/** Limits the load of the writing client. */
const WRITE_PAUSE_MS = 50;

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

  async fails(reason: string): Promise<string> {
    expect(await this.exited, `${this.line}\n${this.output}`).toBe(1);
    expect(this.output).toContain(reason);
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

/** The terminal windows in which a reader of the guides types the commands. */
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
    if (comment === "is refused") return this.#start(line).fails("refused the login");
    if (line.includes("--signal reload")) return this.#reload(line);
    // Without a terminal, the command cannot ask for confirmation.
    const output = await this.#start(line.replace("graft rescue", "graft rescue --yes")).succeeds();
    const [, removed] = /^graft members remove (\S+)/.exec(line) ?? [];
    if (removed !== undefined) await this.#waitForRemoved(removed);
    return output;
  }

  async restart(terminal: string): Promise<void> {
    const { line } = this.#commandIn(terminal);
    await this.#typeInto(terminal, "^C");
    await this.#typeInto(terminal, line.replace(/^exec /, ""));
  }

  async #reload(line: string): Promise<string> {
    const server = this.#commandIn("1");
    const printedBefore = server.output.length;
    const output = await this.#start(line).succeeds();
    await expect.poll(() => server.output.slice(printedBefore)).toContain("Reloaded server configuration");
    return output;
  }

  async #waitForRemoved(id: string): Promise<void> {
    const [terminal = ""] = [...this.#running].find(([, { line }]) => line.includes(`--data data/${id} `)) ?? [];
    await this.#commandIn(terminal).fails(`${id} was removed`);
    this.#running.delete(terminal);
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
    // Each try of `graft status` starts a process, so the polling begins only when all nodes have started.
    for (const node of nodes) await node.prints(" started\n");
    await expect
      .poll(async () => {
        const command = this.#start(status);
        const code = await command.exited;
        const ready = command.output.match(/ ready$/gm)?.length;
        // The outputs are returned only so that a failed assertion shows them.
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

/**
 * Simulates a reader of the guides who starts in an empty folder. `follow` runs the commands of the sections at the
 * given links. `followWithoutReload` runs them too, but leaves out the reload of nats-server.
 */
async function newReader(natsServer: string) {
  const folder = await testFolder();
  const port = await freePort();
  const secondPort = await freePort();
  const terminals = new Terminals(folder, environmentIn(folder, natsServer, port));
  const adapted = (line: string): string =>
    line.replace(/\b422[23]\b/g, (found) => String(found === "4222" ? port : secondPort));

  async function typeSections(links: readonly string[], isTyped: (line: string) => boolean): Promise<void> {
    const blocks = links.filter((link) => !NOT_TYPED.includes(link)).flatMap((link) => sectionAt(link).blocks);
    let outputs: string[] = [];
    for (const { language, code } of blocks) {
      if (language === "text") expect(outputs).toContain(code.trimEnd());
      if (language !== "sh") continue;
      outputs = [];
      const lines = code.replaceAll("\\\n", "").trimEnd().split("\n");
      for (const line of lines.filter(isTyped)) outputs.push((await terminals.type(adapted(line))).trimEnd());
    }
  }

  const follow = (...links: string[]) => typeSections(links, () => true);
  const followWithoutReload = (...links: string[]) => typeSections(links, (line) => !line.includes("--signal reload"));
  const loginOf = (user: string): ConnectOptions => ({
    cluster: "graft",
    servers: `nats://127.0.0.1:${port}`,
    nkeyFile: join(folder, `${user}.nk`),
  });
  return { folder, terminals, follow, followWithoutReload, loginOf };
}

/**
 * Runs `tasks` while a client holds a lock and keeps writing a counter. The client must keep the lock, and no write may
 * fail.
 */
async function underWritingHolder(login: ConnectOptions, tasks: () => Promise<void>): Promise<void> {
  const graft = await connect({ ...login, ttlMs: 30_000, callTimeoutMs: 30_000 });
  onTestFinished(() => graft.close());
  await graft.locks.request("holder", async ({ signal }) => {
    let count = await graft.kv.increment("count");
    let isDone = false;
    const write = async (): Promise<void> => {
      while (!isDone) {
        await sleep(WRITE_PAUSE_MS);
        count += 1;
        expect(await graft.kv.increment("count")).toBe(count);
      }
    };
    await Promise.all([write(), tasks().finally(() => (isDone = true))]);
    expect(signal.aborted).toBe(false);
  });
  await graft.close();
}

const noTools = missingTools("bash", "cmp", "gzip", "openssl");

for (const { name, executable } of SAMPLED_SERVERS) {
  test.skipIf(executable === null || noTools !== null)(
    `all commands of the operator's guides work when they are run in order from an empty folder, on ${name}${skipNoteFor(noTools)}`,
    { timeout: 300_000 },
    async () => {
      const { terminals, follow } = await newReader(executable ?? "");
      await follow(...STEPS, ...FURTHER_TASKS);

      // The key `greeting`, which was written at the start, has survived the restore and the rescue. The user `client`
      // has survived the server's reload.
      expect(await terminals.type("graft kv get greeting --nkey client.nk")).toMatch(/^hello$/m);
      await expect(terminals.type("graft kv get greeting")).rejects.toThrow(/Authorization Violation/i);
    },
  );

  test.skipIf(executable === null || noTools !== null)(
    `a client keeps its lock and goes on writing while the guides' commands change the cluster's size, users and credentials, on ${name}${skipNoteFor(noTools)}`,
    { timeout: 400_000 },
    async () => {
      const { folder, terminals, follow, followWithoutReload, loginOf } = await newReader(executable ?? "");
      await follow(...STEPS.slice(0, STEPS.indexOf("deployment.md#write-a-key") + 1));
      await underWritingHolder(loginOf("client"), async () => {
        await follow(CHANGES.head, CHANGES.grow, CHANGES.addUser);
        // All five nodes have kept their login.
        await terminals.type("graft status --nkey admin.nk");
        const batch = await connect({ ...loginOf("batch"), callTimeoutMs: 5000 });
        onTestFinished(() => batch.close());
        await batch.kv.put("batch", "before");
        await follow(CHANGES.revokeUser);
        const error = await batch.kv.put("batch", "after").catch((thrown: unknown) => thrown);
        expect(error).toMatchObject({ code: "TIMED_OUT", message: expect.stringContaining("Authorization Violation") });
        expect(failureMessage("zh", error)).toMatch(/重新登录.*Authorization Violation/);
        await batch.close();
        await follow(CHANGES.shrink, CHANGES.replaceKeys, CHANGES.restart);
      });

      await follow(TURN_ON_TLS);
      await underWritingHolder({ ...loginOf("client"), tls: { caFile: join(folder, "trusted.pem") } }, async () => {
        await expect(followWithoutReload(CHANGES.renewCertificate, CHECK_CERTIFICATE)).rejects.toThrow(
          /served\.pem differ/,
        );
        await follow(CHANGES.renewCertificate, CHECK_CERTIFICATE, CHANGES.replaceCa);
        await expect(terminals.type("graft members list --nkey admin.nk --tlsca ca1.pem")).rejects.toThrow(
          /signed by nobody/,
        );
        // Only a reconnect shows that the running nodes and the client trust the new CA.
        await terminals.restart("1");
        await terminals.type("graft status --nkey admin.nk --tlsca trusted.pem");
      });
    },
  );
}

test("the code examples of node.md run against a node that is started as that page shows", async () => {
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
