/**
 * Tests the sentinel, a process that listens to a live cluster's NATS traffic and checks Raft's safety properties. It
 * must report nothing for a correct cluster, and must report frames that violate an invariant.
 */

import { randomBytes } from "node:crypto";
import { EventEmitter } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "nats";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { thisProcess } from "../../src/cli/framework/this-process.ts";
import type { SentinelViolation } from "../../src/lab/checkers/sentinel/invariants.ts";
import { type SentinelWatchOptions, type WatchStats, watchCluster } from "../../src/lab/checkers/sentinel/watch.ts";
import { type ClusterOptions, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { fromAll } from "../../src/lib/nats/subjects.ts";
import { encodeElection } from "../../src/lib/node/compat/election-codec.ts";
import { BLOCK_ENTRIES } from "../../src/lib/service/ports/applied.ts";
import { createCodec } from "../../src/lib/wire/codec.ts";
import { runSentinelCommand } from "../cli/commands.ts";
import { heartbeat } from "../lab/checkers/sentinel/frames.ts";
import { settledLeader } from "../support/live-cluster.ts";
import { Running } from "./run-cluster.ts";

/** For the tests that need no cluster to watch. Only a cluster named "other" runs on this server. */
let sharedServer: string;

beforeAll(async () => {
  const other = await startCluster({ size: 1, name: "other", logLevel: "silent" });
  sharedServer = String((await other.access()).nats.servers);
  return () => other.close();
});

async function clusterWith(options: ClusterOptions = {}) {
  const cluster = await startCluster({ size: 3, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  const { nats } = await cluster.access();
  return { cluster, server: String(nats.servers) };
}

async function watching(server: string, options: Partial<SentinelWatchOptions> = {}) {
  const breaches: SentinelViolation[] = [];
  const base = { servers: [server], name: "test", cluster: "graft", protocol: "raft" } as const;
  const watch = await watchCluster({ ...base, ...options }, (breach) => breaches.push(breach));
  onTestFinished(() => watch.close());
  return { watch, breaches };
}

async function write(server: string, count: number): Promise<void> {
  const requested = { servers: [server], name: "writer", cluster: "graft", callTimeoutMs: 20_000 };
  const { client, close } = await connectKv(requested);
  await Promise.all(Array.from({ length: count }, (_, at) => client.put(`k${at % 7}`, Buffer.from(`${at}`))));
  await close();
}

const keyFile = (): string => {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "key"), `${randomBytes(32).toString("hex")}\n`);
  return join(folder, "key");
};

test("the sentinel, a passive safety checker, compares the nodes' applied entries and finds no violation when the leader crashes", async () => {
  const { cluster, server } = await clusterWith();
  const { watch, breaches } = await watching(server);
  const leader = await settledLeader(cluster);
  await write(server, 2 * BLOCK_ENTRIES);
  await cluster.node(leader).crash();
  await cluster.waitForLeader();
  await cluster.node(leader).restart();
  await write(server, 2 * BLOCK_ENTRIES);
  await expect.poll(() => watch.sighted.comparisons >= 4).toBe(true);
  expect(watch.sighted).toMatchObject({ unreadable: 0, gaps: 0 });
  expect(watch.sighted.committedIndex).toBeGreaterThan(3 * BLOCK_ENTRIES);
  expect(watch.sighted.leaders).toBeGreaterThanOrEqual(1);
  expect(breaches).toEqual([]);
});

test("the sentinel reads a signed cluster's frames with the right key, and none with a wrong key", async () => {
  const file = keyFile();
  const { cluster, server } = await clusterWith({ clusterKeyFile: file });
  const knowing = await watching(server, { clusterKeyFile: file });
  const strange = await watching(server, { clusterKeyFile: keyFile() });
  await settledLeader(cluster);
  await write(server, BLOCK_ENTRIES + 10);
  await expect.poll(() => knowing.watch.sighted.comparisons >= 1).toBe(true);
  expect(knowing.watch.sighted).toMatchObject({ unreadable: 0 });
  await expect.poll(() => strange.watch.sighted.unreadable > 10).toBe(true);
  expect(strange.watch.sighted).toMatchObject({ frames: 0, comparisons: 0 });
});

test("the sentinel command reports two leaders in one term, and exits with 1", async () => {
  const sentinel = new Running(["--sentinel", "--nats", sharedServer, "--json", "--duration", "20s"]);
  await sentinel.line(({ type }) => type === "listening");
  const nats = await connect({ servers: sharedServer });
  onTestFinished(() => nats.close());
  for (const node of ["n1", "n2"]) nats.publish(fromAll("graft", node), createCodec().encode(heartbeat(node, 7)));
  const broken = await sentinel.line(({ type }) => type === "lawBroken");
  expect(broken).toMatchObject({ law: "oneLeader", what: "n1~inc-n1 and n2~inc-n2 both lead term 7" });
  sentinel.child.kill("SIGINT");
  const { code, lines } = await sentinel.finished();
  expect(code).toBe(1);
  expect(lines.at(-1)).toMatchObject({ type: "sentinelEnded", breaches: 1, frames: 2 });
});

/** Runs the sentinel command with `--json`, and stops it once `isDone` holds for a watch with the same options. */
async function listenUntil(
  server: string,
  options: Partial<SentinelWatchOptions>,
  isDone: (stats: WatchStats) => boolean,
) {
  const { cluster = "graft", protocol = "raft", clusterKeyFile } = options;
  const key = clusterKeyFile === undefined ? [] : ["--cluster-key-file", clusterKeyFile];
  const sentinel = new Running([
    "--sentinel",
    "--nats",
    server,
    "--json",
    "--name",
    cluster,
    "--protocol",
    protocol,
    ...key,
  ]);
  await sentinel.line(({ type }) => type === "listening");
  const { watch } = await watching(server, options);
  await expect.poll(() => isDone(watch.sighted)).toBe(true);
  sentinel.child.kill("SIGINT");
  const { code, lines, stderr } = await sentinel.finished();
  expect(lines.at(-1)).toMatchObject({ type: "sentinelEnded", breaches: 0 });
  return { code, stderr };
}

test("the sentinel command exits with 0 only if it has read a message, and otherwise says what to change", async () => {
  const clusterKeyFile = keyFile();
  const { server } = await clusterWith({ clusterKeyFile });
  const hasReceived = ({ frames, unreadable }: WatchStats): boolean => frames + unreadable > 30;
  const failure = (advice: RegExp) => ({ code: 1, stderr: expect.stringMatching(advice) });
  expect(
    await Promise.all([
      listenUntil(server, { clusterKeyFile }, hasReceived),
      listenUntil(server, {}, hasReceived),
      listenUntil(server, { clusterKeyFile: keyFile() }, hasReceived),
      listenUntil(server, { clusterKeyFile, cluster: "misspelt" }, () => true),
      listenUntil(server, { protocol: "graft" }, () => true),
    ]),
  ).toEqual([
    { code: 0, stderr: "" },
    failure(/pass it with --cluster-key-file/),
    failure(/Check that --cluster-key-file holds/),
    failure(/no message was received.*--name/),
    failure(/no message was received.*--protocol/),
  ]);
});

test.each([
  ["ENOSPC", "the output cannot be written: no space."],
  ["EPIPE", "the output has no reader any more, so the sentinel has stopped."],
])("the sentinel command exits with 1 if its output cannot be written (%s)", async (code, problem) => {
  const full = Object.assign(new Error("no space"), { code });
  const stdout = Object.assign(new EventEmitter(), {
    write: () => process.nextTick(() => stdout.emit("error", full)),
  });
  const sent: string[] = [];
  const stderr = Object.assign(new EventEmitter(), { write: (text: string) => sent.push(text) });
  const args = ["--sentinel", "--nats", sharedServer];
  expect(await runSentinelCommand({ ...thisProcess, args, env: {}, stdout, stderr })).toBe(1);
  expect(sent).toEqual([`graft-cluster: ${problem}\n`]);
});

test("neither the sentinel nor a cluster prints the password of a NATS URL", async () => {
  const nats = sharedServer.replace("nats://", "NATS://me:p@ss:s3cret@");
  const sentinel = new Running(["--sentinel", "--nats", nats, "--json", "--duration", "20s"]);
  const shown = sharedServer.replace("nats", "NATS");
  expect(await sentinel.line(({ type }) => type === "listening")).toMatchObject({ nats: shown });
  sentinel.child.kill("SIGINT");
  const events: ClusterEvent[] = [];
  await clusterWith({ size: 1, nats: [nats], onEvent: (event) => events.push(event) });
  expect(events[0]).toMatchObject({ type: "clusterStarted", nats: shown });
});

test("the sentinel, a passive safety checker, discards a message whose sender does not match its NATS subject", async () => {
  const { watch, breaches } = await watching(sharedServer);
  const nats = await connect({ servers: sharedServer });
  onTestFinished(() => nats.close());
  nats.publish(fromAll("graft", "n1"), createCodec().encode(heartbeat("n1", 7)));
  nats.publish(fromAll("graft", "n1"), createCodec().encode(heartbeat("n2", 7)));
  await expect.poll(() => watch.sighted.frames + watch.sighted.unreadable === 2).toBe(true);
  expect(watch.sighted).toMatchObject({ frames: 1, unreadable: 1 });
  expect(breaches).toEqual([]);
});

test("with protocol graft, the sentinel reports a node that votes for two candidates in one term", async () => {
  const { watch, breaches } = await watching(sharedServer, { protocol: "graft" });
  const nats = await connect({ servers: sharedServer });
  onTestFinished(() => nats.close());
  const send = (candidate: string): void => {
    const vote = { type: "voteResponse", term: 3, candidate, granted: true, voter: "c" } as const;
    nats.publish(`graft.${candidate}.vote_response`, encodeElection(vote));
  };
  for (const candidate of ["a", "b"]) send(candidate);
  nats.publish("graft.graft.heartbeat", encodeElection({ type: "heartbeat", term: 3, leader: "a" }));
  await expect.poll(() => watch.sighted.frames === 3).toBe(true);
  expect(breaches).toEqual([{ law: "oneVote", what: "c votes for a and for b in term 3" }]);
});
