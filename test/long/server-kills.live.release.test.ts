/**
 * Runs five node processes on three nats-servers that are joined by routes. Servers and nodes are killed at random with
 * SIGKILL while clients write, swap, delete and read. No acknowledged write may be lost, all state machines must be
 * equal, and the history must be linearizable. GRAFT_KILL_SECONDS sets the duration (25 by default, and 600 in the
 * nightly soak run). TEST_SEED repeats the choices of a run, but not its timing.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { type Call, KvHistory, type KvOperation, operationText } from "../../src/lab/checkers/history.ts";
import { linearizabilityViolation } from "../../src/lab/checkers/linearizability.ts";
import { callKv } from "../../src/lab/workload/client-call.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import type { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { isGraftError } from "../../src/lib/errors.ts";
import { REAL_SERVERS } from "../conformance/servers.ts";
import { random } from "../e2e/workload.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";
import { OwnNodes } from "./own-nodes.ts";
import { ServerCluster } from "./server-routes.ts";

const SECONDS = Number(process.env.GRAFT_KILL_SECONDS ?? repeats(25, 600));
const NODES = ["n1", "n2", "n3", "n4", "n5"];
const KEYS = Array.from({ length: 20 }, (_, i) => `k${i}`);
const CLIENTS = 6;
const THINK_MS = 300;
const ROUND = { downMsMax: 2_500, upMsMax: 2_500 };
/** The current nats-server is preferred to Debian's, if it is installed. */
const SERVER = REAL_SERVERS.findLast(({ missing }) => !missing)?.executable ?? null;

type Chance = () => number;
const pick = <T>(chance: Chance, from: readonly T[]): T | undefined => from[Math.floor(chance() * from.length)];

const KINDS = ["node", "leader", "two nodes", "server", "two servers", "leader and server", "all servers"] as const;

/** Chooses what one round kills. It takes at most two nodes, so that a majority remains. */
function victims(kind: (typeof KINDS)[number], leader: string, chance: Chance): { nodes: string[]; servers: number[] } {
  const other = pick(chance, NODES) ?? "n1";
  const first = Math.floor(chance() * 3);
  const table = {
    node: { nodes: [other], servers: [] },
    leader: { nodes: [leader], servers: [] },
    "two nodes": { nodes: [...new Set([leader, other])], servers: [] },
    server: { nodes: [], servers: [first] },
    "two servers": { nodes: [], servers: [first, (first + 1) % 3] },
    "leader and server": { nodes: [leader], servers: [first] },
    "all servers": { nodes: [], servers: [0, 1, 2] },
  };
  return table[kind];
}

/** Repeats rounds of killing, waiting and restarting until `untilMs`. */
async function killAtRandom(nats: ServerCluster, nodes: OwnNodes, untilMs: number): Promise<Map<string, number>> {
  const chance = random(SEED);
  const kills = new Map<string, number>();
  while (performance.now() < untilMs) {
    const kind = pick(chance, KINDS) ?? "node";
    const hit = victims(kind, nodes.leader ?? "n1", chance);
    const servers = nats.servers.filter((_, i) => hit.servers.includes(i));
    await Promise.all([...hit.nodes.map((id) => nodes.kill(id)), ...servers.map((server) => server.kill())]);
    kills.set(kind, (kills.get(kind) ?? 0) + 1);
    await pause(200 + chance() * ROUND.downMsMax);
    for (const id of hit.nodes) nodes.start(id);
    await Promise.all(servers.map((server) => server.start()));
    await pause(chance() * ROUND.upMsMax);
  }
  return kills;
}

class Client {
  readonly #name: string;
  readonly #kv: KvClient;
  readonly #history: KvHistory;
  readonly #chance: Chance;
  readonly #seen = new Map<string, string | null>();
  #count = 0;
  #isStopped = false;
  /** The keys that are written only once, and whose write was acknowledged. */
  readonly kept: string[] = [];

  constructor(name: string, kv: KvClient, history: KvHistory, chance: Chance) {
    this.#name = name;
    this.#kv = kv;
    this.#history = history;
    this.#chance = chance;
  }

  async run(): Promise<void> {
    while (!this.#isStopped) {
      await pause(this.#chance() * THINK_MS);
      if (this.#chance() < 0.2) await this.#keep();
      else await this.call(pick(this.#chance, KEYS) ?? "k0");
    }
  }

  stop(): void {
    this.#isStopped = true;
  }

  async call(key: string, call: Call = this.#anyCall(key)): Promise<boolean> {
    const id = this.#history.begin(this.#name, key, call, performance.now());
    try {
      const outcome = await callKv(this.#kv, key, call);
      this.#history.end(id, outcome, performance.now());
      this.#seen.delete(key);
      if (outcome.type === "read") this.#seen.set(key, outcome.value);
      return true;
    } catch (error) {
      if (!isGraftError(error)) throw error;
      const outcome = error.code === "UNCERTAIN" ? { type: "unknown" as const } : refusal(error.code);
      this.#history.end(id, outcome, performance.now());
      return false;
    }
  }

  async #keep(): Promise<void> {
    const value = this.#newValue();
    const key = `kept-${value}`;
    if (await this.call(key, { type: "put", value })) this.kept.push(key);
  }

  #anyCall(key: string): Call {
    const kind = this.#chance();
    if (kind < 0.4) return { type: "put", value: this.#newValue() };
    if (kind < 0.6) return { type: "cas", expected: this.#seen.get(key) ?? null, value: this.#newValue() };
    return { type: kind < 0.67 ? "delete" : "get" };
  }

  #newValue(): string {
    return `${this.#name}-${this.#count++}`;
  }
}

const refusal = (code: string) => ({ type: "refused", code }) as const;

/** Whether every node has applied the longest log, and all have the same state hash. */
async function allEqual(nodes: OwnNodes): Promise<boolean> {
  const states = await Promise.all(nodes.ids.map((id) => nodes.state(id)));
  const end = Math.max(...states.map((state) => state?.lastIndex ?? 0));
  const same = new Set(states.map((state) => state?.hash)).size === 1;
  return same && states.every((state) => state?.appliedIndex === end);
}

function tally(operations: readonly KvOperation[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { outcome } of operations) {
    const name = outcome.type === "refused" ? `refused ${outcome.code}` : outcome.type;
    counts[name] = (counts[name] ?? 0) + 1;
  }
  return counts;
}

function longestOutageMs(operations: readonly KvOperation[]): number {
  const doneMs = operations.flatMap(({ outcome, endMs }) => (outcome.type === "done" ? [endMs] : []));
  doneMs.sort((a, b) => a - b);
  return doneMs.reduce((longest, atMs, i) => Math.max(longest, atMs - (doneMs[i - 1] ?? atMs)), 0);
}

/** Returns the first violation of linearizability with the whole history of its key, or null. */
function firstViolation(operations: readonly KvOperation[]): string | null {
  for (const key of new Set(operations.map((operation) => operation.key))) {
    const ofKey = operations.filter((operation) => operation.key === key);
    const violation = linearizabilityViolation(ofKey);
    if (violation !== null) return [`seed ${SEED}`, violation, ...ofKey.map(operationText)].join("\n");
  }
  return null;
}

test.skipIf(SERVER === null)(
  `seed ${SEED}: ${SECONDS} s of killing servers and nodes lose nothing, and the history is linearizable${SERVER === null ? " (skipped: no nats-server)" : ""}`,
  { timeout: (SECONDS + 240) * 1000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "graft-kills-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));
    const nats = await ServerCluster.start(SERVER ?? "", 3);
    onTestFinished(() => nats.close());
    const nodes = new OwnNodes(NODES, folder, nats.urls);
    onTestFinished(() => nodes.close());
    await expect.poll(() => allEqual(nodes)).toBe(true);
    const history = new KvHistory();
    const client = async (name: string, number: number): Promise<Client> => {
      const options = { servers: nats.urls, name, cluster: "kills", callTimeoutMs: 1_500 };
      const { client: kv, close } = await connectKv(options);
      onTestFinished(close);
      return new Client(name, kv, history, random(SEED + number));
    };
    const clients = await Promise.all(Array.from({ length: CLIENTS }, (_, i) => client(`c${i}`, i + 1)));
    const running = Promise.all(clients.map((one) => one.run()));
    const kills = await killAtRandom(nats, nodes, performance.now() + SECONDS * 1000);
    for (const one of clients) one.stop();
    await running;
    const reader = await client("reader", 0);
    await expect.poll(() => allEqual(nodes)).toBe(true);
    const kept = clients.flatMap((one) => one.kept);
    for (const key of [...KEYS, ...kept]) await expect.poll(() => reader.call(key, { type: "get" })).toBe(true);
    const operations = history.operations();
    const counts = { ...Object.fromEntries(kills), terms: new Set(nodes.leads.map(({ term }) => term)).size };
    const outage = Math.round(longestOutageMs(operations));
    process.stdout.write(`${JSON.stringify({ seed: SEED, counts, operations: tally(operations), outage })}\n`);
    expect(firstViolation(operations)).toBeNull();
    expect(nodes.violations, `seed ${SEED}`).toEqual([]);
    expect(kept.length).toBeGreaterThan(SECONDS / 5);
  },
);
