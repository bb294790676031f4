/**
 * Backups that are taken under full write load restore to exactly the state at their index. That state is computed here
 * from the indexes with which the writes were acknowledged, so the comparison does not rest on a snapshot.
 */
import { createHash } from "node:crypto";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type BackupInfo, backup, connect, connectClient, restore, startNode } from "../../src/index.ts";
import { testFolder } from "../support/live-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { ownCluster } from "./own-cluster.ts";

const stateMachine = join(import.meta.dirname, "../../examples/counter-machine.js");
const WRITERS = 256;
const KEYS = 1000;

/** A put of the built-in store, or an amount that was added to the state machine's counter. */
type Write = { readonly index: number } & (
  | { readonly key: string; readonly value: string }
  | { readonly amount: number }
);

const hashOf = (entries: readonly string[], sum: number): string =>
  createHash("sha256")
    .update(JSON.stringify([entries.toSorted(), sum]))
    .digest("hex");

function hashAt(index: number, writes: readonly Write[]): string {
  const entries = new Map<string, string>();
  let sum = 0;
  for (const write of writes.filter((each) => each.index <= index).sort((a, b) => a.index - b.index))
    if ("amount" in write) sum += write.amount;
    else entries.set(write.key, `${write.key} ${write.index} ${write.value}`);
  return hashOf([...entries.values()], sum);
}

async function clientsOf(servers: string, cluster: string) {
  const target = { servers, cluster, name: "load", callTimeoutMs: 30_000 };
  const [graft, counter] = await Promise.all([connect(target), connectClient(target)]);
  onTestFinished(async () => void (await Promise.all([graft.close(), counter.close()])));
  return { kv: graft.kv, counter: counter.client };
}

async function restoredHash(servers: string, { file, index }: BackupInfo): Promise<string> {
  const { folder, cluster } = await restore(file, {
    dataDir: join(await testFolder(), "n1"),
    cluster: `copy-${index}`,
  });
  const node = await startNode({
    cluster: { name: cluster },
    dataDir: folder,
    nats: { servers },
    stateMachine,
    logLevel: "silent",
  });
  onTestFinished(() => node.close());
  const { kv, counter } = await clientsOf(servers, cluster);
  const { items } = await kv.list({ prefix: "", limit: KEYS });
  const { result } = await counter.query(new Uint8Array(), "linearizable");
  return hashOf(
    items.map((entry) => `${entry.key} ${entry.revision} ${entry.string()}`),
    Number(Buffer.from(result)),
  );
}

test("a backup taken during heavy writing contains exactly the writes up to the log index that it reports", {
  timeout: 180_000,
}, async () => {
  const { url: servers } = await ownCluster(3, { stateMachine, snapshotEvery: 1000 });
  const { kv, counter } = await clientsOf(servers, "zy");
  const writes: Write[] = [];
  let count = 0;
  let isWriting = true;
  async function writeOne(): Promise<void> {
    const amount = ++count;
    const key = `key/${(amount * 7919) % KEYS}`;
    const value = String(amount).padEnd(64);
    if (amount % 3 === 0) writes.push({ amount, index: (await counter.execute(Buffer.from(String(amount)))).index });
    else writes.push({ key, value, index: await kv.put(key, value) });
  }
  const writer = async (untilCount: number): Promise<void> => {
    while (isWriting && count < untilCount) await writeOne();
  };
  const load = (untilCount: number) => Promise.all(Array.from({ length: WRITERS }, () => writer(untilCount)));
  await load(2 * KEYS);
  const writing = load(1_000_000);
  const backups: BackupInfo[] = [];
  try {
    for (let round = 0; round < repeats(2, 10); round++) {
      await writeOne();
      const acknowledged = writes.reduce((last, { index }) => Math.max(last, index), 0);
      const info = await backup(join(await testFolder(), "backup"), { servers, cluster: "zy", callTimeoutMs: 30_000 });
      expect(info.index).toBeGreaterThanOrEqual(acknowledged);
      backups.push(info);
    }
  } finally {
    isWriting = false;
    await writing;
  }
  for (const info of backups) {
    expect(hashAt(info.index, writes)).not.toBe(hashAt(Number.POSITIVE_INFINITY, writes));
    expect(await restoredHash(servers, info)).toBe(hashAt(info.index, writes));
  }
});
