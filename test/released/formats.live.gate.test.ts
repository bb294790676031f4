/**
 * The current code must read what release 0.1.0 wrote. The fixtures must never change.
 *
 * The three data folders hold log segments and snapshot files in format 2, and formation files (the first
 * configuration) in format 1. Sessions and keys, in format 1, are both in the snapshots and in the logs.
 */
import { expect, onTestFinished, test } from "vitest";
import { type Graft, type Member, startNode } from "../../src/index.ts";
import { openFormationFile } from "../../src/lib/storage/formation-file.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  readonly snapshotIndex: number;
  /** Requests that clients of release 0.1.0 sent, and the leader's responses, in hex. */
  readonly exchanges: Record<"inSnapshot" | "inLog" | "get" | "list", Exchange>;
  /** The key, the revision and the value in hex of every entry of the store. */
  readonly entries: readonly string[];
}

const { manifest, dataFolderOf } = fixturesOf<Manifest>("0.1.0");
const { clusterId, voters, exchanges } = manifest;

const entriesOf = async ({ kv }: Graft): Promise<string[]> =>
  (await kv.list()).items.map(({ key, revision, value }) => `${key} ${revision} ${toHex(value)}`);

test("the current code starts a cluster on the data folders of release 0.1.0, with all their keys and sessions", async () => {
  const { servers, nodes, graft } = await clusterOn(await Promise.all(voters.map(({ id }) => dataFolderOf(id))));
  for (const node of nodes)
    expect(await node.report()).toMatchObject({ clusterId, voters, snapshotIndex: manifest.snapshotIndex });

  expect(await entriesOf(graft)).toEqual(manifest.entries);

  const send = await rawClient(servers);
  // A command that is sent again gets its first response, and is not executed a second time.
  for (const exchange of [exchanges.inSnapshot, exchanges.inLog])
    await expect.poll(() => send("propose", exchange)).toEqual(okResponse(fromHex(exchange.response)));
  for (const exchange of [exchanges.get, exchanges.list]) {
    const { result } = okResponse(fromHex(exchange.response));
    await expect.poll(() => send("read", exchange)).toMatchObject({ result });
  }
  expect(await entriesOf(graft)).toEqual(manifest.entries);
});

test.each(voters.map(({ id }) => id))(
  "the data folders of release 0.1.0 reach feature level 4 while the member %s is absent, and it catches up later",
  async (absent) => {
    const present = voters.filter(({ id }) => id !== absent);
    const { servers, nodes, graft } = await clusterOn(await Promise.all(present.map(({ id }) => dataFolderOf(id))));
    expect(await entriesOf(graft)).toEqual(manifest.entries);
    await graft.locks.request("lock", ({ kv }) => kv.put("fenced", ""));
    expect(await graft.kv.increment("new counter")).toBe(1);
    for (const node of nodes) await expect.poll(() => node.report()).toMatchObject({ featureLevel: 4, voters });

    const dataDir = await dataFolderOf(absent);
    const late = await startNode({ cluster: { name: "fixture" }, nats: { servers }, dataDir, logLevel: "silent" });
    onTestFinished(() => late.close());
    const hashes = () => Promise.all([late, ...nodes].map(async (node) => JSON.stringify(await node.stateHash())));
    await expect.poll(async () => new Set(await hashes()).size).toBe(1);
  },
);

test("the current code reads the files in which release 0.1.0 stored how the cluster was first formed", async () => {
  const records = await Promise.all(
    voters.map(async ({ id, incarnation }) => {
      const file = await openFormationFile({ fileSystem: realFileSystem, folder: await dataFolderOf(id), incarnation });
      return file.record;
    }),
  );
  const proposal = { clusterId, proposer: voters[0], members: voters, leaseMs: 300 };
  expect(records).toEqual(["proposing", "bound", "bound"].map((type) => ({ type, proposal })));
});
