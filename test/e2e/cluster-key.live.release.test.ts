/** A cluster whose nodes sign their frames, and two clusters with the same name. */
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "nats";
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { type Cluster, type ClusterOptions, startCluster } from "../../src/lab/cluster/cluster.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { createCodec } from "../../src/lib/wire/codec.ts";
import { STEADY, settledLeader, testFolder } from "../support/live-cluster.ts";
import { Running } from "./run-cluster.ts";

const A = "a1".repeat(32);
const B = "b2".repeat(32);

function keyFile(): { readonly path: string; put(...keys: readonly string[]): void } {
  const folder = mkdtempSync(join(tmpdir(), "graft-cluster-key-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "keys");
  return {
    path,
    put(...keys) {
      writeFileSync(`${path}.new`, `${keys.join("\n")}\n`, { mode: 0o600 });
      renameSync(`${path}.new`, path);
    },
  };
}

class Watched {
  readonly logs: string[] = [];
  readonly whys: unknown[] = [];
  #waiting: (() => void)[] = [];

  readonly options: Partial<ClusterOptions> = {
    timing: STEADY,
    onEvent: (event) => {
      if (event.type === "why") this.whys.push(event.why);
    },
    onLog: (line) => {
      this.logs.push(line);
      for (const check of this.#waiting.splice(0)) check();
    },
  };

  async logged(text: string, times: number): Promise<void> {
    while (this.logs.filter((line) => line.includes(text)).length < times)
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }
}

async function started(options: ClusterOptions): Promise<Cluster> {
  const cluster = await startCluster(options);
  onTestFinished(() => cluster.close());
  await settledLeader(cluster);
  return cluster;
}

async function servers(): Promise<string> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  return broker.url;
}

const reportsOf = (cluster: Cluster) => Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
const trafficOf = async (cluster: Cluster) => (await reportsOf(cluster)).map(({ traffic }) => traffic);
const termsOf = async (cluster: Cluster) => (await reportsOf(cluster)).map(({ term }) => term);

test("unsigned or altered frames are counted, logged once per node, and change nothing", async () => {
  const url = await servers();
  const keys = keyFile();
  keys.put(A);
  const watched = new Watched();
  const cluster = await started({ ...watched.options, nats: [url], clusterKeyFile: keys.path });
  const { clusterId, term } = await cluster.node(await cluster.waitForLeader()).report();

  const forger = await connect({ servers: url });
  onTestFinished(() => forger.close());
  const received: Uint8Array[] = [];
  forger.subscribe("graft.graft.from.*.all", {
    max: 1,
    callback: (_, { data }) => received.push(Uint8Array.from(data)),
  });
  await expect.poll(() => received.length).toBe(1);
  const [altered = new Uint8Array()] = received;
  altered[altered.length - 1] = (altered.at(-1) ?? 0) ^ 1;
  const from = { id: "n9", incarnation: "i9" };
  const vote = { type: "voteRequest", last: { index: 1e9, term: 1e6 }, transfer: true } as const;
  const campaign = { from, to: null, term: term + 1000, body: vote };
  const unsigned = createCodec().encode({ clusterId, boot: "b", from, message: campaign });
  for (const frame of [altered, unsigned, unsigned]) forger.publish("graft.graft.from.n9.all", frame);
  await expect.poll(async () => (await trafficOf(cluster)).map((each) => each.unauthenticated)).toEqual([3, 3, 3]);
  expect((await trafficOf(cluster)).map(({ malformed }) => malformed)).toEqual([0, 0, 0]);
  expect(await termsOf(cluster)).toEqual([term, term, term]);
  expect(watched.logs.filter((line) => line.includes("unauthenticated"))).toHaveLength(3);
  expect(watched.logs.join()).not.toContain(A);
});

test("rotating the cluster key while clients write fails no write, drops no frame, and keeps the leader", async () => {
  const url = await servers();
  const keys = keyFile();
  keys.put(A);
  const watched = new Watched();
  const cluster = await started({ ...watched.options, nats: [url], clusterKeyFile: keys.path });
  const terms = await termsOf(cluster);
  const { client, close } = await connectKv({ servers: [url], name: "test", cluster: "graft" });
  onTestFinished(close);
  let writing = true;
  let written = 0;
  const writer = (async () => {
    for (; writing; written++) await client.put("k", Buffer.from(String(written)));
  })();
  let steps = 0;
  for (const lines of [[A, B], [B, A], [B]]) {
    keys.put(...lines);
    steps += 1;
    await watched.logged("the cluster's keys were read anew", 3 * steps);
  }
  const atLast = written;
  await expect.poll(() => written).toBeGreaterThan(atLast + 5);
  writing = false;
  await writer;
  expect((await trafficOf(cluster)).map(({ unauthenticated }) => unauthenticated)).toEqual([0, 0, 0]);
  expect(await termsOf(cluster)).toEqual(terms);
});

test("graft cluster runs with --cluster-key-file without printing the key, and refuses an invalid key file", async () => {
  const keys = keyFile();
  keys.put(A);
  const flag = ["--cluster-key-file", keys.path, "--json"];
  const { code, lines, stderr } = await new Running([...flag, "--duration", "2s", "--log-level", "trace"]).finished();
  expect(code).toBe(0);
  expect(lines.map(({ type }) => type)).toContain("leaderChange");
  expect(JSON.stringify(lines) + stderr).not.toContain(A);
  keys.put("not-a-key-s3cret");
  const refused = await new Running(flag).finished();
  expect(refused.code).toBe(2);
  expect(refused.lines.at(-1)).toMatchObject({ type: "error", code: "INVALID_OPTION" });
  expect(refused.stderr).toContain(keys.path);
  expect(JSON.stringify(refused)).not.toContain("s3cret");
  expect(readFileSync(keys.path, "utf8")).toContain("s3cret");
});

const settledTerm = async (cluster: Cluster): Promise<number> =>
  (await cluster.node(await settledLeader(cluster)).report()).term;

test.each(["one", "the other"])(
  "two clusters with the same name on one NATS server do not disturb each other (%s closes first)",
  async (first) => {
    const url = await servers();
    const watched = new Watched();
    const others = new Watched();
    // A second cluster of this name cannot form on this server, so it forms on another one and then moves here.
    const dataDir = await testFolder();
    const [one] = await Promise.all([
      started({ ...watched.options, nats: [url] }),
      started({ dataDir }).then((elsewhere) => elsewhere.close()),
    ]);
    const termOfOne = await settledTerm(one);
    const other = await started({ ...others.options, dataDir, nats: [url] });
    const termOfOther = await settledTerm(other);
    const trafficOfAll = async () => [...(await trafficOf(one)), ...(await trafficOf(other))];
    let traffic = await trafficOfAll();
    // Wait until every node has received a frame of the other cluster.
    while (traffic.some(({ otherCluster }) => otherCluster === 0)) traffic = await trafficOfAll();
    expect(traffic.map(({ malformed, unauthenticated }) => malformed + unauthenticated)).toEqual([0, 0, 0, 0, 0, 0]);
    await (first === "one" ? one : other).close();
    const [left, term] = first === "one" ? [other, termOfOther] : [one, termOfOne];
    expect(await settledTerm(left), JSON.stringify([watched.whys, others.whys])).toBe(term);
    for (const { logs } of [watched, others])
      expect(logs.filter((line) => line.includes("another cluster of this name"))).toHaveLength(3);
  },
);
