/** Runs the example of docs/reference/go-graft.md as three processes with a server, and checks their logs. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";

const EXAMPLE = fileURLToPath(new URL("../../../../dist/examples/graft-example.js", import.meta.url));

class Terminal {
  readonly lines: string[] = [];
  readonly child;
  #waiting: { readonly wants: (line: string) => boolean; readonly resolve: () => void }[] = [];

  constructor(number: string, env: Readonly<Record<string, string>>) {
    this.child = spawn(process.execPath, [EXAMPLE, number], {
      env: { ...process.env, ...env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    createInterface({ input: this.child.stdout }).on("line", (line) => {
      this.lines.push(line);
      for (const { wants, resolve } of this.#waiting) if (wants(line)) resolve();
    });
  }

  /** Resolves with a line that matches `form`, whether it was already printed or comes later. */
  async see(form: RegExp): Promise<string> {
    const wants = (line: string): boolean => form.test(line);
    if (!this.lines.some(wants)) await new Promise<void>((resolve) => this.#waiting.push({ wants, resolve }));
    return this.lines.findLast(wants) ?? "";
  }

  async interrupt(): Promise<unknown> {
    const exited = once(this.child, "exit");
    this.child.kill("SIGINT");
    const [code] = await exited;
    return code;
  }
}

test("three example processes agree on a leader, and each logs its id, its state and its changes, the leader and the term", async () => {
  const broker = await startBroker();
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  const terminals = ["1", "2", "3"].map((number) => new Terminal(number, { NATS_URL: broker.url, TMPDIR: folder }));
  onTestFinished(async () => {
    for (const { child } of terminals) child.kill("SIGKILL");
    await broker.close();
    await rm(folder, { recursive: true, force: true });
  });
  const ids = await Promise.all(
    terminals.map(async (terminal) => /id ([0-9a-f]{26}),/.exec(await terminal.see(/ id /))?.[1]),
  );
  const reported = await Promise.all(terminals.map((terminal) => terminal.see(/leader [0-9a-f]{26}, term/)));
  const leaders = reported.map((line) => /leader ([0-9a-f]{26}), term \d+/.exec(line)?.[0]);
  expect(new Set(leaders).size).toBe(1);
  const leader = ids.findIndex((id) => leaders[0]?.includes(id ?? "none"));
  await terminals[leader]?.see(/state candidate -> leader, term \d+ \(electionWon\)/);
  await terminals[leader]?.see(/, that is this node/);
  for (const [index, terminal] of terminals.entries()) {
    expect(terminal.lines[1]).toMatch(/ state (follower|candidate|leader), term \d+$/);
    await terminal.see(index === leader ? / leader: leader \w{26}/ : / follower: leader \w{26}/);
    expect(await terminal.interrupt()).toBe(0);
    const log = await readFile(join(folder, `graft-${index + 1}.log`), "utf8");
    expect(log.split("\n").slice(0, -1)).toEqual(terminal.lines);
    expect(log).toMatch(/state \w+ -> stopped, term \d+ \(closed\)/);
  }
});

test("without a server, the example says in two lines how to start one, and exits with 1", async () => {
  const broker = await startBroker();
  await broker.close();
  const folder = await mkdtemp(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const env = { ...process.env, NATS_URL: broker.url, TMPDIR: folder };
  const { status, stderr } = spawnSync(process.execPath, [EXAMPLE, "1"], { env, encoding: "utf8" });
  expect(stderr.trimEnd().split("\n")).toEqual([
    expect.stringContaining(new URL(broker.url).host),
    expect.stringContaining("graft cluster --port 4222"),
  ]);
  expect(status).toBe(1);
});
