/**
 * One system's turn in the deployed benchmark. This process deploys a fresh cluster, is its client, and
 * measures the chosen rows.
 */
import { randomBytes } from "node:crypto";
import { dirname, join } from "node:path";
import { idleCorePercent } from "../../clusters/idle-cpu.ts";
import { serveJob } from "../../clusters/job-process.ts";
import { ProcessCluster } from "../../clusters/process-cluster.ts";
import { cpuUsOfOther, residentMibOf, Scratch } from "../../clusters/scratch.ts";
import { pause } from "../../clusters/waits.ts";
import { summarise } from "../../harness/summary.ts";
import { KEYS, keyName } from "../peers/peer.ts";
import { type CountedCalls, type LoadCall, measureDeployedCalls, warmUpMs } from "./calls.ts";
import { etcdSystem } from "./etcd.ts";
import { measureFanOut } from "./fan-out.ts";
import { longestWait } from "./faults.ts";
import type { FigureName, Measurement } from "./figures.ts";
import { floorSystem } from "./floor.ts";
import { graftSystem } from "./graft.ts";
import { jetStreamSystem } from "./jetstream.ts";
import { redlockSystem } from "./redlock.ts";
import { type Deployment, MEMBERS, type StoreClient } from "./system.ts";
import { openWebServer } from "./web-server.ts";

export const DEPLOYED_TURN = "deployed-turn";
export const SYSTEMS = {
  "graft-ts": graftSystem("nats-server"),
  floor: floorSystem("nats-server"),
  etcd: etcdSystem,
  jetstream: jetStreamSystem(true),
  redlock: redlockSystem,
} as const;
export type SystemName = keyof typeof SYSTEMS;

export interface TurnJob {
  readonly system: SystemName;
  /** The entry file of another release of graft-ts, which is then measured instead of this one. */
  readonly released: string | null;
  readonly rows: readonly string[];
  /** How long each rate is measured. */
  readonly seconds: number;
  /** How often each fault is injected. */
  readonly trials: number;
}

interface Turn extends TurnJob {
  readonly deployment: Deployment;
  /** A client of the leader, which saves etcd and JetStream a hop. */
  readonly client: StoreClient;
  report(figure: FigureName, value: number, details?: Pick<Measurement, "samplesMs" | "cpuUs" | "messages">): void;
}

const CONCURRENT = 256;
const LARGE_CONCURRENT = 32;
const LARGE_KEYS = 256;
const LOCK_CLIENTS = 16;
/** So many connections, each with one call at a time, stand for as many processes. */
const FLEET = 64;
/** With the default of `--seconds`, an idle cluster is left alone for a minute, and then measured for 15 s. */
const IDLE_FACTORS = { wait: 20, measure: 5 };
const HAND_OVERS_PER_TRIAL = 4;
/** The values are random, because JetStream compresses large messages. */
const SMALL = randomBytes(256);
const LARGE = randomBytes(64 * 1024);

const smallPuts =
  ({ client }: Turn): LoadCall =>
  (number) =>
    client.put(keyName(number % KEYS), SMALL);

/** The values of `--case`, in the order in which they run. */
export const ROWS: Readonly<Record<string, (turn: Turn) => Promise<void>>> = {
  idle: measureIdle,
  async puts(turn) {
    const measure = (ms: number) => measureDeployedCalls(turn.deployment, { callers: CONCURRENT, ms }, smallPuts(turn));
    // The first half of the warm-up is a figure of its own.
    reportRate(turn, "firstPuts", await measure(warmUpMs(turn.seconds) / 2));
    await measure(warmUpMs(turn.seconds) / 2);
    reportRate(turn, "puts", await measure(1000 * turn.seconds));
  },
  async "web-puts"(turn) {
    const server = await openWebServer(CONCURRENT, (number) => smallPuts(turn)(number, 0));
    reportRate(turn, "webPuts", await afterWarmUp(turn, CONCURRENT, server.request));
    server.close();
  },
  async gets(turn) {
    await measureDeployedCalls(turn.deployment, { callers: CONCURRENT, count: KEYS }, smallPuts(turn));
    const calls = await afterWarmUp(turn, CONCURRENT, async (number) => {
      if ((await turn.client.get(keyName(number % KEYS))) === null)
        throw new Error("a key that was written is missing");
    });
    reportRate(turn, "gets", calls);
  },
  memory: async ({ deployment, report }) => report("memory", Math.max(...deployment.members.pids.map(residentMibOf))),
  async latency(turn) {
    const calls = await afterWarmUp(turn, 1, smallPuts(turn));
    reportTime(turn, "putP50", calls);
    turn.report("putP99", summarise("", "ms", calls.tookMs).p99);
  },
  "fleet-puts": (turn) =>
    measureClients(turn, "fleetPuts", FLEET, (client, number) => client.put(keyName(number % KEYS), SMALL)),
  async "fleet-locks"(turn) {
    if (turn.client.withLock === undefined) return;
    await measureClients(turn, "fleetLocks", FLEET, async (client, _, caller) =>
      client.withLock?.(`lock-${caller}`, async () => {}),
    );
  },
  async "lock-latency"(turn) {
    if (turn.client.withLock === undefined) return;
    // The lease of the turn's own client would last into the faults, after which etcd's client may fail to revoke it.
    const client = await turn.deployment.connect(await turn.deployment.leader());
    reportTime(turn, "lockP50", await afterWarmUp(turn, 1, async () => client.withLock?.("free", async () => {})));
    await client.close();
  },
  async large(turn) {
    const put: LoadCall = (number) => turn.client.put(`large-${number % LARGE_KEYS}`, LARGE);
    reportRate(turn, "largePuts", await afterWarmUp(turn, LARGE_CONCURRENT, put));
  },
  lock: measureLock,
  "fan-out": async (turn) => reportTime(turn, "fanOut", await measureFanOut(turn.deployment, turn.seconds)),
  kill: (turn) => measureFault(turn, "kill", "SIGKILL"),
  stop: (turn) => measureFault(turn, "stop", "SIGSTOP"),
  term: (turn) => measureFault(turn, "term", "SIGTERM"),
  "hand-over": measureHandOver,
};

export const serveTurn = (job: TurnJob): Promise<never> =>
  serveJob<Measurement>(async (send) => {
    const system = job.released === null ? SYSTEMS[job.system] : graftSystem("nats-server", job.released);
    const deployment = await system.deploy(new Scratch().path);
    const client = await deployment.connect(await deployment.leader());
    const report: Turn["report"] = (figure, value, details) =>
      send({ figure, title: deployment.title, value, ...details });
    for (const row of job.rows)
      if (system.rows?.includes(row) ?? true) await ROWS[row]?.({ ...job, deployment, client, report });
    await client.close();
    await deployment.close();
  });

async function afterWarmUp({ deployment, seconds }: Turn, callers: number, call: LoadCall): Promise<CountedCalls> {
  await measureDeployedCalls(deployment, { callers, ms: warmUpMs(seconds) }, call);
  return measureDeployedCalls(deployment, { callers, ms: 1000 * seconds }, call);
}

const reportRate = (turn: Turn, figure: FigureName, { perSecond, tookMs, ...costs }: CountedCalls): void =>
  turn.report(figure, perSecond, { samplesMs: tookMs.kept, ...costs });

const reportTime = (turn: Turn, figure: FigureName, { perSecond: _, tookMs, ...costs }: CountedCalls): void =>
  turn.report(figure, summarise("", "ms", tookMs).p50, { samplesMs: tookMs.kept, ...costs });

const reportMedian = (turn: Turn, figure: FigureName, samplesMs: readonly number[]): void =>
  turn.report(figure, summarise("", "ms", samplesMs).p50, { samplesMs });

async function measureIdle({ deployment, seconds, report }: Turn): Promise<void> {
  const { pids } = deployment.members;
  const usedUs = (): number => pids.reduce((sum, pid) => sum + cpuUsOfOther(pid), 0);
  await pause(1000 * seconds * IDLE_FACTORS.wait);
  report("idleCpu", await idleCorePercent(1000 * seconds * IDLE_FACTORS.measure, usedUs));
  report("idleMemory", Math.max(...pids.map(residentMibOf)));
}

/** Each of `count` clients has its own connection, and makes one call at a time. */
async function measureClients(
  turn: Turn,
  figure: FigureName,
  count: number,
  call: (client: StoreClient, number: number, caller: number) => Promise<unknown>,
): Promise<void> {
  const leader = await turn.deployment.leader();
  const clients = await Promise.all(Array.from({ length: count }, () => turn.deployment.connect(leader)));
  const calls = await afterWarmUp(turn, count, (number, caller) =>
    call(clients[caller] ?? turn.client, number, caller),
  );
  reportRate(turn, figure, calls);
  await Promise.all(clients.map((client) => client.close()));
}

/** Each client holds the lock for one turn of the event loop. */
async function measureLock(turn: Turn): Promise<void> {
  if (turn.client.withLock === undefined) return;
  let holders = 0;
  async function hold(): Promise<void> {
    if (++holders > 1) throw new Error("two clients hold the lock");
    await new Promise(setImmediate);
    holders -= 1;
  }
  await measureClients(turn, "lock", LOCK_CLIENTS, async (client) => client.withLock?.("lock", hold));
}

async function measureFault(turn: Turn, figure: FigureName, signal: NodeJS.Signals): Promise<void> {
  const waitsMs: number[] = [];
  while (waitsMs.length < turn.trials) waitsMs.push(await longestWait(turn.deployment, signal, SMALL));
  reportMedian(turn, figure, waitsMs);
}

/** `graft node` runs no `lead()` work, so this row has its own cluster of processes that call `startNode`. */
async function measureHandOver(turn: Turn): Promise<void> {
  if (turn.system !== "graft-ts") return;
  const program = turn.released === null ? undefined : join(dirname(turn.released), "bench.js");
  const cluster = await ProcessCluster.open(MEMBERS, "nats-server", program);
  const gapsMs: number[] = [];
  while (gapsMs.length < turn.trials * HAND_OVERS_PER_TRIAL) {
    await pause(cluster.trials.heartbeatMs * (3 + Math.random()));
    gapsMs.push(await cluster.handOver(await cluster.healthy()));
  }
  await cluster.close();
  reportMedian(turn, "handOver", gapsMs);
}
