/**
 * Runs a whole cluster in one process, kills it repeatedly with SIGKILL under load, and restarts it on the same data.
 * Every write that any run has acknowledged must be there in the last run. GRAFT_KILLS sets the number of kills (3 by
 * default, and 30 under `npm run soak`).
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { type ClientConnection, connectKv } from "../../src/lib/client/session/connect.ts";
import type { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { Running } from "../e2e/run-cluster.ts";
import { random, Writer } from "../e2e/workload.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";

const KILLS = Number(process.env.GRAFT_KILLS ?? repeats(3, 30));
const WRITERS = 8;
const LOAD_MS_MIN = 100;
const LOAD_MS_MAX = 900;

/** Calls that are in flight when the process is killed fail after `callTimeoutMs`. */
async function connected(nats: string, callTimeoutMs = 10_000): Promise<ClientConnection<KvClient>> {
  const connection = await connectKv({ servers: [nats], name: "test", cluster: "graft", callTimeoutMs });
  onTestFinished(() => connection.close());
  return connection;
}

async function startedOn(data: string): Promise<{ running: Running; nats: string }> {
  const settings = ["--election-timeout", "150-300", "--heartbeat", "30", "--snapshot-every", "500"];
  const running = new Running(["--size", "3", "--data", data, "--json", ...settings]);
  const { nats } = await running.line(({ type }) => type === "clusterStarted");
  await running.line(({ type }) => type === "leaderChange");
  return { running, nats: String(nats) };
}

test(`seed ${SEED}: nothing acknowledged is lost in ${KILLS} kills of the whole process under load`, {
  timeout: 60_000 + KILLS * 10_000,
}, async () => {
  const chance = random(SEED);
  const data = mkdtempSync(join(tmpdir(), "graft-data-"));
  onTestFinished(() => rmSync(data, { recursive: true, force: true }));
  const past: Writer[] = [];
  for (let round = 1; round <= KILLS; round++) {
    const { running, nats } = await startedOn(data);
    const { client, close } = await connected(nats);
    // The keys of each run are checked in the next run, and again in the last one.
    const lost = await Promise.all(past.slice(-WRITERS).map((writer) => writer.violations(client)));
    expect(lost.flat(), `run ${round}, seed ${SEED}`).toEqual([]);
    await close();
    const connections = await Promise.all(Array.from({ length: WRITERS }, () => connected(nats, 800)));
    const writers = connections.map((one, i) => new Writer(one.client, `run-${round}-w${i}-`, 10));
    const writing = Promise.all(writers.map((writer) => writer.run()));
    // Wait for each writer's first writes before timing the load, because on a busy host they can take longer than the
    // load.
    await expect.poll(() => writers.every(({ acknowledged }) => acknowledged > 1)).toBe(true);
    await pause(LOAD_MS_MIN + chance() * (LOAD_MS_MAX - LOAD_MS_MIN));
    running.child.kill("SIGKILL");
    for (const writer of writers) writer.stop();
    await writing;
    await running.finished();
    await Promise.all(connections.map((one) => one.close()));
    past.push(...writers);
  }
  const { running, nats } = await startedOn(data);
  const { client } = await connected(nats);
  const lost = await Promise.all(past.map((writer) => writer.violations(client)));
  expect(lost.flat(), `seed ${SEED}`).toEqual([]);
  const acknowledged = past.reduce((sum, writer) => sum + writer.acknowledged, 0);
  const uncertain = past.reduce((sum, writer) => sum + writer.uncertain, 0);
  process.stdout.write(`${KILLS} kills, ${acknowledged} writes, ${uncertain} uncertain\n`);
  expect(acknowledged).toBeGreaterThan(KILLS * WRITERS);
  running.child.kill("SIGINT");
  expect((await running.finished()).code).toBe(0);
});
