/**
 * The current code must read what release 0.1.0 wrote. The fixtures come from `write-fixtures.mjs` and must never
 * change.
 *
 * The three data folders hold log segments and snapshot files in format 2, and formation files (the first
 * configuration) in format 1. Sessions and keys, in format 1, are both in the snapshots and in the logs. The Raft
 * messages between nodes are tested in `test/lib/wire/golden.test.ts`.
 */
import { expect, onTestFinished, test } from "vitest";
import { connectKv, type Member, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { openFormationFile } from "../../src/lib/storage/formation-file.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { answersFrom } from "../../src/lib/wire/client-batches.ts";
import { createFormationCodec } from "../../src/lib/wire/formation-codec.ts";
import { clientMessageFrom, createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { answerFrom, requestFrom } from "../../src/lib/wire/members-messages.ts";
import { noKeys } from "../../src/lib/wire/signature.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";

const batchFrom = (bytes: Uint8Array) => clientMessageFrom(bytes).batch;

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  readonly snapshotIndex: number;
  /** Requests that clients of release 0.1.0 sent, and the leader's responses, in hex. */
  readonly exchanges: Record<"inSnapshot" | "inLog" | "batch" | "get" | "list" | "membersList", Exchange>;
  /** The messages with which the nodes formed the cluster, in hex. */
  readonly formation: readonly string[];
  /** The key, the revision and the value in hex of every entry of the store. */
  readonly entries: readonly string[];
}

const { manifest, dataFolderOf } = fixturesOf<Manifest>("2ca22b8");
const { clusterId, voters, exchanges } = manifest;
const codec = createClientCodec();

test("the current code starts a cluster on the data folders of release 0.1.0, with all their keys and sessions", async () => {
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const servers = broker.url;
  const nodes = await Promise.all(
    voters.map(async ({ id }) => {
      const dataDir = await dataFolderOf(id);
      const node = await startNode({ cluster: { name: "fixture" }, nats: { servers }, dataDir, logLevel: "silent" });
      onTestFinished(() => node.close());
      return node;
    }),
  );
  for (const node of nodes)
    expect(await node.report()).toMatchObject({ clusterId, voters, snapshotIndex: manifest.snapshotIndex });

  const { client, close } = await connectKv({ servers, name: "test", cluster: "fixture", callTimeoutMs: 20_000 });
  onTestFinished(close);
  const entries = async (): Promise<string[]> =>
    (await client.list()).items.map(({ key, revision, value }) => `${key} ${revision} ${toHex(value)}`);
  expect(await entries()).toEqual(manifest.entries);

  const send = await rawClient(servers);
  // A command that is sent again gets its first response, and is not executed a second time.
  for (const exchange of [exchanges.inSnapshot, exchanges.inLog])
    await expect.poll(() => send("propose", exchange)).toEqual(okResponse(fromHex(exchange.response)));
  for (const exchange of [exchanges.get, exchanges.list]) {
    const { result } = okResponse(fromHex(exchange.response));
    await expect.poll(() => send("read", exchange)).toMatchObject({ result });
  }
  expect(await entries()).toEqual(manifest.entries);
});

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

test("the current code decodes the messages with which nodes of release 0.1.0 formed a cluster", () => {
  const formation = createFormationCodec("fixture", noKeys);
  const types = manifest.formation.map((hex) => {
    const decoded = formation.decode(fromHex(hex));
    if (!decoded.ok) return decoded.problem;
    expect(voters).toContainEqual(decoded.message.from);
    expect(decoded.message).toMatchObject({ size: 3, leaseMs: 300 });
    return decoded.message.body.type;
  });
  expect(new Set(types)).toEqual(new Set(["free", "proposing", "bound", "formed"]));
});

test("the current code decodes a batch of client requests from release 0.1.0, and the responses to it", () => {
  const requests = batchFrom(fromHex(exchanges.batch.request))?.map((bytes) => codec.decodeRequest(bytes));
  expect(requests).toMatchObject(Array(3).fill({ ok: true, request: { type: "propose" } }));
  const answers = answersFrom(fromHex(exchanges.batch.response));
  expect(answers?.map(({ position, response }) => [position, okResponse(response).index])).toEqual([
    [0, 122],
    [1, 123],
    [2, 124],
  ]);
});

test("the current code decodes a request for the member list from release 0.1.0, and the response to it", () => {
  const { request, response } = exchanges.membersList;
  expect(requestFrom(fromHex(request))).toMatchObject({ type: "list" });
  expect(answerFrom(fromHex(response))).toMatchObject({ type: "members", members: voters.map(({ id }) => ({ id })) });
});
