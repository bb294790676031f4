/**
 * The current code reads what version 0.1.0 wrote. The fixtures come from `write-fixtures.mjs` and must never change.
 *
 * The three data folders hold log segments (version 2), snapshot files (2) and formation files (1), with sessions (1)
 * and the key-value store (1) both in the snapshots and in the logs. The recording has version 1, and so have the NATS
 * messages. The frames that nodes exchange are in `test/lib/wire/golden.test.ts`.
 */
import { expect, onTestFinished, test } from "vitest";
import { connectKv, type Member, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { replay } from "../../src/lab/simulator/search/replay.ts";
import { decodeRecording } from "../../src/lib/operations/diagnostics/recorder/recording.ts";
import { openFormationFile } from "../../src/lib/storage/formation-file.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { answersFrom } from "../../src/lib/wire/client-batches.ts";
import { createFormationCodec } from "../../src/lib/wire/formation-codec.ts";
import { batchFrom, createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { answerFrom, requestFrom } from "../../src/lib/wire/members-messages.ts";
import { noKeys } from "../../src/lib/wire/signature.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  readonly snapshotIndex: number;
  /** Requests of released clients and the responses of the released leader, in hex. */
  readonly exchanges: Record<"inSnapshot" | "inLog" | "batch" | "get" | "list" | "membersList", Exchange>;
  /** The messages with which the nodes formed the cluster, in hex. */
  readonly formation: readonly string[];
  /** The key, the revision and the value in hex of every entry of the store. */
  readonly entries: readonly string[];
}

const { manifest, unzipped, dataFolderOf } = fixturesOf<Manifest>("2ca22b8");
const { clusterId, voters, exchanges } = manifest;
const codec = createClientCodec();

test("a cluster starts on released data folders with all its keys and sessions", async () => {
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

test("released formation files are read", async () => {
  const records = await Promise.all(
    voters.map(async ({ id, incarnation }) => {
      const file = await openFormationFile({ fileSystem: realFileSystem, folder: await dataFolderOf(id), incarnation });
      return file.record;
    }),
  );
  const proposal = { clusterId, proposer: voters[0], members: voters, leaseMs: 300 };
  expect(records).toEqual(["proposing", "bound", "bound"].map((type) => ({ type, proposal })));
});

test("a released recording is read to its last step, and replays bit for bit", () => {
  expect(replay(decodeRecording(unzipped("recording.graft.gz"))).difference).toBeNull();
  const { header, chunks } = decodeRecording(unzipped("recording.graft.gz"));
  const steps = chunks.flatMap((chunk) => chunk.steps);
  expect(header).toMatchObject({ cluster: "fixture", node: "a", fault: null, steps: steps.length });
  expect(chunks[0]?.state.self).toEqual(voters[0]);
  expect(steps.map(({ event }) => event.type)).toEqual(expect.arrayContaining(["receive", "propose"]));
});

test("released formation messages are read", () => {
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

test("a released batch of requests and its responses are read", () => {
  const requests = batchFrom(fromHex(exchanges.batch.request))?.map((bytes) => codec.decodeRequest(bytes));
  expect(requests).toMatchObject(Array(3).fill({ ok: true, request: { type: "propose" } }));
  const answers = answersFrom(fromHex(exchanges.batch.response));
  expect(answers?.map(({ position, response }) => [position, okResponse(response).index])).toEqual([
    [0, 122],
    [1, 123],
    [2, 124],
  ]);
});

test("a released request for the members and its response are read", () => {
  const { request, response } = exchanges.membersList;
  expect(requestFrom(fromHex(request))).toMatchObject({ type: "list" });
  expect(answerFrom(fromHex(response))).toMatchObject({ type: "members", members: voters.map(({ id }) => ({ id })) });
});
