/** `graft lock`, `graft elect` and `graft locks` as real processes, against a nats-server and three nodes. */
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, type TestContext, test } from "vitest";
import { signalGroup } from "../../src/cli/commands/lock/watchdog.ts";
import type { Grant } from "../../src/lib/client/claims/work.ts";
import { connect } from "../../src/lib/client/connect.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { GRAFT, GraftCluster } from "../support/graft-cluster.ts";
import { isRunning } from "../support/is-running.ts";

const STUBBORN = [process.execPath, fileURLToPath(new URL("lock-program.mjs", import.meta.url))];
const script = (code: string): string[] => [process.execPath, "-e", code];

let cluster: GraftCluster;
let client: Graft;
beforeAll(async () => {
  cluster = await GraftCluster.start();
  client = await connect({
    cluster: "graft",
    servers: cluster.url,
    name: "tester",
    ttlMs: 60_000,
    callTimeoutMs: 30_000,
  });
});
afterAll(async () => {
  await cluster.close();
  await client.close();
});

/** Starts `graft lock` or `graft elect` with a program whose two processes ignore SIGTERM. Resolves when both run. */
async function stubbornHolder({ onTestFinished }: TestContext, ...args: string[]) {
  const holder = cluster.spawn([...args, "--json", "--timeout", "30s", "--", ...STUBBORN]);
  const [leader = 0, helper = 0, watchdog = 0] = (await holder.prints(/ready (\d+) (\d+) (\d+)/)).slice(1).map(Number);
  const survivors = (): number[] => [leader, helper].filter(isRunning);
  onTestFinished(() => void (survivors().length > 0 && signalGroup(leader, "SIGKILL")));
  return { holder, leader, watchdog, survivors };
}

/**
 * Acquires the lock or wins the election `name` in this process, and returns the result of calling `look` at that
 * moment.
 */
async function atNextGrant<T>(command: string, name: string, look: (grant: Grant) => T): Promise<T> {
  if (command === "lock") return client.locks.request(name, look);
  const done = new AbortController();
  const seen: T[] = [];
  await client.election(name).run((grant) => seen.push(look(grant)) && done.abort(), { signal: done.signal });
  return seen[0] as T;
}

describe.concurrent("the program that graft runs under a lock", () => {
  test.for(["lock", "elect"])(
    "gets its arguments, stdin and fencing token from graft %s, which passes its exit code on",
    async (command) => {
      const code =
        "console.log(JSON.stringify([process.argv.slice(1), fs.readFileSync(0, 'utf8'), +process.env.GRAFT_FENCING_TOKEN])); process.exit(7)";
      const args = ["$HOME *", "--json", "--help", "；"];
      const holder = cluster.spawn([command, "plain", "--timeout", "30s", "--", ...script(code), "--", ...args], {
        GRAFT_FENCING_TOKEN: "-1",
      });
      holder.child.stdin.end("input");
      expect(await holder.ended).toMatchObject({ code: 7, stderr: "" });
      const [argv, input, token] = JSON.parse(holder.stdout);
      expect([argv, input, token > 0]).toEqual([args, "input", true]);
      expect(await atNextGrant(command, "plain", ({ fencingToken }) => fencingToken)).toBeGreaterThan(token);
    },
  );

  test("is never started if its file does not exist, and graft releases the lock and exits with 127", async () => {
    const { code, json } = await cluster.run("lock", "missing", "--json", "--timeout", "30s", "--", "/no/such/program");
    expect([code, json.at(-1)?.code]).toEqual([127, "PROGRAM_NOT_STARTED"]);
    expect(await client.locks.query({ prefix: "missing" })).toEqual([]);
  });

  test("gets the signals that graft gets", async () => {
    const holder = cluster.spawn([
      "lock",
      "signal",
      "--timeout",
      "30s",
      "--",
      ...script("console.log('up'); setTimeout(() => {}, 60000)"),
    ]);
    await holder.prints(/up/);
    expect(await holder.kill("SIGTERM")).toMatchObject({ code: 143, stderr: "" });
  });

  test.for([
    ["en", /Ctrl-Z is ignored: .* keeps running/],
    ["zh", /已忽略 Ctrl-Z/],
  ] as const)(
    "keeps running after Ctrl-Z, which graft says in one line in the language %s",
    async ([language, note]) => {
      const program = script("console.log('up'); process.stdin.resume()");
      const holder = cluster.spawn([
        "lock",
        `ctrl-z-${language}`,
        "--lang",
        language,
        "--timeout",
        "30s",
        "--",
        ...program,
      ]);
      await holder.prints(/up/);
      holder.child.kill("SIGTSTP");
      await holder.prints(note);
      holder.child.stdin.end();
      expect(await holder.ended).toMatchObject({ code: 0, stderr: expect.stringMatching(/^graft lock: .*\n$/) });
    },
  );

  test("can itself run graft kv put while GRAFT_TTL is set for the lock", async () => {
    const args = ["lock", "nested", "--", process.execPath, GRAFT, "kv", "put", "nested", "1"];
    const { code, stderr } = await cluster.spawn(args, { GRAFT_TTL: "1m", GRAFT_TIMEOUT: "30s" }).ended;
    expect([code, stderr, (await client.kv.get("nested"))?.string()]).toEqual([0, "", "1"]);
  });
});

test("while a lock is held, `graft locks` shows the holder and the waiter, and `graft lock` stops waiting at --wait or on SIGINT", async () => {
  await client.locks.request("busy", async ({ fencingToken }) => {
    const args = ["lock", "busy", "--json", "--timeout", "30s"];
    const program = ["--", ...script("process.exit(99)")];
    const waiter = cluster.spawn([...args, ...program]);
    for (const { code, json } of await Promise.all(
      ["0", "50ms"].map((wait) => cluster.run(...args, "--wait", wait, ...program)),
    ))
      expect([code, json.at(-1)?.type]).toEqual([3, "busy"]);
    await expect.poll(async () => (await client.locks.query({ prefix: "busy" }))[0]?.waiterCount).toBe(1);
    const listed = new RegExp(
      `^lock busy\n  holder  tester, fencing token ${fencingToken}, for .+\n  waiter  .+:${waiter.child.pid}, for .+\n$`,
    );
    expect((await cluster.run("locks", "bu")).stdout).toMatch(listed);
    expect((await waiter.kill("SIGINT")).code).toBe("SIGINT");
    expect(await client.locks.query({ prefix: "busy" })).toMatchObject([{ waiterCount: 0 }]);
  });
});

test("`graft lock --shared` runs its program while another client shares the lock, and `graft locks` shows each client's mode", async () => {
  await using reader = await client.locks.acquire("doc", { mode: "shared" });
  const shared = await cluster.run("lock", "doc", "--shared", "--wait", "0", "--timeout", "30s", "--", ...script(""));
  const written = client.locks.request("doc", () => {});
  await client.locks.query();
  expect([shared.code, (await cluster.run("locks", "doc")).stdout]).toEqual([
    0,
    expect.stringMatching(
      `^lock doc\n  holder  tester, shared, fencing token ${reader.fencingToken}, for .+\n  waiter  tester, exclusive, for .+\n$`,
    ),
  ]);
  await Promise.all([reader.release(), written]);
});

describe.concurrent("a program run under a lock is dead, with all its children, before the next client gets the lock", () => {
  test.for([
    ["lock", "SIGKILL"],
    ["lock", "SIGSTOP"],
    ["elect", "SIGSTOP"],
  ] as const)("if `graft %s`, which holds the lock, gets %s", async ([command, signal], context) => {
    const { holder, survivors } = await stubbornHolder(context, command, signal, "--ttl", "6s", "--grace", "1s");
    const next = atNextGrant(command, signal, survivors);
    holder.child.kill(signal);
    expect(await next).toEqual([]);
    await holder.kill("SIGCONT");
    expect(holder.stderr.match(/SIGTERM/g)).toHaveLength(2);
    if (signal === "SIGSTOP") expect([holder.code, holder.json.at(-1)?.code]).toEqual([1, "LOCK_LOST"]);
  });

  test.for(["leader", "watchdog"] as const)(
    "if only one of the processes that graft started gets SIGKILL (%s)",
    async (victim, context) => {
      const started = await stubbornHolder(context, "lock", victim, "--ttl", "1m", "--grace", "200ms");
      const next = atNextGrant("lock", victim, started.survivors);
      process.kill(started[victim], "SIGKILL");
      expect(await next).toEqual([]);
      expect((await started.holder.ended).code).toBe(victim === "leader" ? 137 : 1);
    },
  );
});

test("a program that runs under `graft elect` keeps running when the Raft leader is killed", async (context) => {
  const { survivors } = await stubbornHolder(context, "elect", "survivor", "--ttl", "1m");
  await cluster.node(cluster.leader()).kill();
  const runs = ["lock", "elect"].map((command) =>
    cluster.run(command, "after", "--timeout", "30s", "--", ...script("")),
  );
  expect(await Promise.all(runs)).toMatchObject([{ code: 0 }, { code: 0 }]);
  const { json } = await cluster.run("locks", "survivor", "--json", "--timeout", "30s");
  expect(json).toMatchObject([{ kind: "election", name: "survivor", holderCount: 1 }, { count: 1 }]);
  expect(survivors()).toHaveLength(2);
});

test("graft kills its program and fails if it loses contact with the cluster while it holds the lock", async (context) => {
  const { holder, survivors } = await stubbornHolder(context, "lock", "cut", "--ttl", "4s", "--grace", "200ms");
  await client.close();
  await cluster.server.close();
  await holder.prints(/LOCK_LOST/);
  expect([survivors(), (await holder.ended).code]).toEqual([[], 1]);
});
