/** The effect of each option of `backup`, `verify`, `restore` and `rescue`, as the package exports them. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import {
  type BackupProgress,
  backup,
  type RaftNodeOptions,
  rescue,
  restore,
  startNode,
  verify,
} from "../../../../src/index.ts";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { CALM, testFolder } from "../../../support/live-cluster.ts";

const COUNTER = new URL("../../../../examples/counter-machine.js", import.meta.url);

/** Starts a cluster "zy" of one node, which holds one key. */
async function setUp(options: Partial<RaftNodeOptions> = {}) {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const folder = await testFolder();
  const start = async (name: string, dataDir: string, id?: string) => {
    const place = { cluster: { name, size: 1 }, nats: { servers: broker.url }, dataDir, id };
    const node = await startNode({ ...place, thread: "same", timing: CALM, logLevel: "silent", ...options });
    onTestFinished(() => node.close());
    return node;
  };
  const dataDir = join(folder, "n1");
  const node = await start("zy", dataDir);
  const revision = await node.client.kv.put("color", "red");
  await expect.poll(() => node.report()).toMatchObject({ featureLevel: 4 });
  const target = { cluster: "zy", servers: broker.url, callTimeoutMs: 30_000 };
  return { folder, dataDir, node, revision, start, target };
}

/** Returns an `onProgress`, and says whether its last call reported that all bytes were done. */
function progress() {
  let last: BackupProgress | undefined;
  return {
    onProgress: (step: BackupProgress): void => {
      last = step;
    },
    isComplete: (): boolean => last !== undefined && last.bytes > 0 && last.bytes === last.totalBytes,
  };
}

test("a backup describes itself as verify does, and is restored under the given cluster, id and maxTtlMs", async () => {
  const { folder, node, revision, start, target } = await setUp();
  const file = join(folder, "backup");
  const steps = [progress(), progress()];
  const beganMs = Date.now();
  const info = await backup(file, { ...target, onProgress: steps[0].onProgress });
  const { clusterId, term } = await node.report();
  const { appliedIndex: index, hash: stateHash } = await node.stateHash();
  expect(info).toMatchObject({ file, bytes: statSync(file).size, cluster: "zy", clusterId, node: "n1", index, term });
  expect(info).toMatchObject({ stateHash, voters: ["n1"], keys: 1, namespaces: 0, hasStateMachine: false });
  expect(Date.parse(info.createdAt)).toSatisfy((ms) => ms >= beganMs - 1000 && ms <= Date.now() + 1000);
  expect(await verify(file, { onProgress: steps[1].onProgress })).toEqual(info);
  expect(steps.map(({ isComplete }) => isComplete())).toEqual([true, true]);

  const dataDir = join(folder, "new");
  const restored = await restore(file, { dataDir, cluster: "copy", id: "first", maxTtlMs: 0 });
  expect(restored).toMatchObject({ folder: dataDir, cluster: "copy", node: "first", keys: 1, lockWaitMs: 0 });
  const copy = await start("copy", dataDir, "first");
  expect((await copy.client.kv.get("color"))?.revision).toBe(revision);
  expect(await copy.client.locks.request("job", ({ fencingToken }) => fencingToken)).toBeGreaterThan(restored.index);
});

test("backup, verify and restore reject with the reason of their signal, and leave nothing behind", async () => {
  const { folder, target } = await setUp();
  const file = join(folder, "backup");
  await backup(file, target);
  const calls = [
    (options: object) => backup(join(folder, "second"), { ...target, ...options }),
    (options: object) => verify(file, options),
    (options: object) => restore(file, { dataDir: join(folder, "new"), ...options }),
  ];
  for (const call of calls) {
    const cancel = new AbortController();
    const onProgress = (): void => cancel.abort(new Error("enough"));
    await expect(call({ signal: cancel.signal, onProgress })).rejects.toThrow("enough");
  }
  expect(readdirSync(folder).sort()).toEqual(["backup", "n1"]);
});

test("a node of the old cluster stops for good when it meets the cluster that was restored from its backup", async () => {
  const { folder, dataDir, node, start, target } = await setUp();
  const file = join(folder, "backup");
  await backup(file, target);
  await node.close();
  const restored = await restore(file, { dataDir: join(folder, "n2") });
  await (await start(restored.cluster, restored.folder)).client.kv.put("color", "blue");
  // The answer of the new cluster may come during the start, or just after it.
  const failure = start("zy", dataDir).then((old) => new Promise((_, reject) => old.on("error", reject)));
  await expect(failure).rejects.toMatchObject({ code: "CLUSTER_SUPERSEDED" });
});

test("a rescue changes nothing unless it is confirmed, and then applies the log to the given state machine", async () => {
  const { dataDir, node, start } = await setUp({ stateMachine: COUNTER });
  await node.propose(Buffer.from("42"));
  const { clusterId, term, lastIndex } = await node.report();
  await node.close();
  const files = readdirSync(dataDir);
  const holds = { cluster: "zy", clusterId, node: "n1", term, lastIndex, lastTerm: term, voters: ["n1"] };
  expect(await verify(dataDir)).toMatchObject({ type: "folder", ...holds });
  const declined = await rescue(dataDir, { stateMachine: COUNTER, confirm: ({ keys }) => keys !== 1 });
  expect([declined, readdirSync(dataDir)]).toMatchObject([{ plan: holds, rescued: null }, files]);

  const { onProgress, isComplete } = progress();
  const { plan, rescued } = await rescue(dataDir, { stateMachine: COUNTER, confirm: true, maxTtlMs: 7000, onProgress });
  expect([rescued, isComplete()]).toMatchObject([{ keys: 1, hasStateMachine: true, lockWaitMs: 7000 }, true]);
  expect(existsSync(plan.keptIn)).toBe(true);
  const successor = await start("zy", dataDir);
  expect(Buffer.from((await successor.read(new Uint8Array())).result).toString()).toBe("42");
  expect((await successor.report()).clusterId).toBe(rescued?.clusterId);
});
