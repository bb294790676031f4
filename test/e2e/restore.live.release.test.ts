/** `restore` and `rescue` as functions of the library, with running nodes and clients. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import {
  backup,
  clusterStatus,
  connect,
  defineMachine,
  type RaftNodeOptions,
  rescue,
  restore,
  startNode,
} from "../../src/index.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { natsServerMissing, skipNote } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { EXAMPLE, withNewKeys } from "../support/nats-keys.ts";
import { OutlivingClient, TTL_MS } from "./outliving-client.ts";

/** Returns a function that starts a node of the cluster "graft" on a subfolder of `folder`. */
function starterOf(folder: string, shared: Pick<RaftNodeOptions, "nats"> & Partial<RaftNodeOptions>) {
  return async (subfolder: string, options: Partial<RaftNodeOptions> = {}) => {
    const own = { cluster: { name: "graft" }, dataDir: join(folder, subfolder), timing: STEADY };
    const node = await startNode({ ...own, thread: "same", logLevel: "silent", ...shared, ...options });
    onTestFinished(() => node.close());
    return node;
  };
}

async function ownBroker(): Promise<string> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  return broker.url;
}

test("a client keeps running across a restore: it can write again, its watch is reset, and its next fencing token is larger", async () => {
  const folder = await testFolder();
  const servers = await ownBroker();
  const start = starterOf(folder, { nats: { servers } });
  const file = join(folder, "graft.backup");
  const old = await start("old", { cluster: { name: "graft", size: 1 } });
  const client = await OutlivingClient.start({ cluster: "graft", servers });
  await client.put("before");
  await backup(file, { cluster: "graft", servers });
  await client.put("lost");
  await client.takeLock();
  await client.expectKeys(["before", "lost"], 1);
  await old.close();

  await restore(file, { dataDir: join(folder, "new"), maxTtlMs: TTL_MS });
  const log: string[] = [];
  const startedAtMs = performance.now();
  await start("new", { logLevel: "warn", onLog: (line) => log.push(JSON.parse(line).msg) });
  await client.put("after");
  await client.takeLock();
  expect(performance.now() - startedAtMs).toBeGreaterThanOrEqual(TTL_MS);
  await client.expectKeys(["before", "after"], 2);
  expect(log.filter((message) => /lock/.test(message))).toEqual([
    expect.stringContaining("no lock is granted"),
    expect.stringContaining("locks are granted again"),
  ]);
  await client.graft.close();
});

test("a restored cluster logs that it briefly grants no locks, and nodes that start after that period do not repeat the message", async () => {
  const folder = await testFolder();
  const servers = await ownBroker();
  const start = starterOf(folder, { nats: { servers }, logLevel: "warn" });
  const file = join(folder, "graft.backup");
  const old = await start("old", { cluster: { name: "graft", size: 1 }, logLevel: "silent" });
  await old.lead(() => backup(file, { cluster: "graft", servers }));
  await old.close();
  await restore(file, { dataDir: join(folder, "first"), maxTtlMs: TTL_MS });
  const log: string[] = [];
  const onLog = (line: string): void => void log.push(JSON.parse(line).msg);
  const first = await start("first", { onLog });
  await expect.poll(() => log.join()).toContain("locks are granted again");
  const { nodes } = await clusterStatus({ cluster: "graft", servers });
  expect(nodes[0]?.detail).toMatchObject({ lastLeaderChange: { cause: "firstElection" } });

  log.length = 0;
  await first.close();
  await start("first", { onLog });
  await (await start("second", { join: true, onLog })).close();
  await start("second", { onLog });
  await using graft = await connect({ cluster: "graft", servers, callTimeoutMs: 30_000 });
  await graft.locks.request("job", () => undefined);
  expect(log.filter((message) => /lock/.test(message))).toEqual([]);
});

test("a state machine from defineMachine keeps its state through a rescue, and through a restore under another cluster name", async () => {
  const stateMachine = defineMachine({
    initial: () => ({ sum: 0 }),
    commands: {
      add(state, n: number) {
        state.sum += n;
        return state.sum;
      },
    },
  });
  const folder = await testFolder();
  const servers = await ownBroker();
  const start = starterOf(folder, { nats: { servers }, stateMachine });
  const add = async (cluster: string, n: number): Promise<number> => {
    await using graft = await connect({ cluster, servers, callTimeoutMs: 30_000 });
    return await graft.machine<typeof stateMachine>().commands.add(n);
  };
  const old = await start("n1", { cluster: { name: "graft", size: 1 } });
  await add("graft", 1);
  await expect(rescue(join(folder, "n1"), { stateMachine })).rejects.toMatchObject({ code: "DATA_FOLDER_IN_USE" });
  await old.close();
  await rescue(join(folder, "n1"), { stateMachine, confirm: true });
  await start("n1");
  expect(await add("graft", 20)).toBe(21);
  await using waiter = await connect({ cluster: "graft", servers });
  waiter.locks.request("job", () => {}).catch(() => undefined);
  const paused = { holderCount: 0, waiterCount: 1, pausedMs: expect.toSatisfy((ms) => ms > 400_000) };
  await eventually(async () => expect(await waiter.locks.query()).toMatchObject([paused]));

  const file = join(folder, "graft.backup");
  await backup(file, { cluster: "graft", servers });
  await restore(file, { dataDir: join(folder, "copy"), cluster: "copy" });
  await start("copy", { cluster: { name: "copy" } });
  expect([await add("copy", 300), await add("graft", 4000)]).toEqual([321, 4021]);
});

test.skipIf(natsServerMissing)(
  `after graft rescue, a node refuses to start while its old cluster runs, also under the permissions of the example configuration${skipNote}`,
  async () => {
    const folder = await testFolder();
    const configuration = withNewKeys(EXAMPLE, folder);
    const clusterKeyFile = join(folder, "cluster.key");
    await writeFile(clusterKeyFile, "ab".repeat(32), { mode: 0o600 });
    const server = await startNatsServer({ configuration });
    onTestFinished(() => server.close());
    const start = starterOf(folder, {
      nats: { servers: server.url, nkeyFile: join(folder, "{node}.nk") },
      clusterKeyFile,
    });
    const [n1, ...others] = await Promise.all(
      ["n1", "n2", "n3"].map((id) => start(id, { cluster: { name: "graft", size: 3 } })),
    );
    await n1?.close();
    await rescue(join(folder, "n1"), { confirm: true });
    await expect(start("n1")).rejects.toMatchObject({ code: "OLD_CLUSTER_RUNNING" });
    for (const node of others) await node.close();

    const successor = await start("n1");
    const joined = await start("new-n3", { id: "n3", join: true });
    await eventually(async () => expect((await joined.report()).voters).toHaveLength(2));
    // With n1 closed, only n3 can tell the old node n2 that its cluster was superseded, although n3 joined later.
    await successor.close();
    const error = await start("n2").then(
      (node) => new Promise((resolve) => node.on("stopped", (event) => resolve(event.error))),
      (refusal: unknown) => refusal,
    );
    expect(error).toMatchObject({ code: "CLUSTER_SUPERSEDED", values: { node: "n2", successor: "n3" } });
  },
);
