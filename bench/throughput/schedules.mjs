// Measures one tick of many minutely schedules on three replicas: lateness, memory, and the CPU time between two ticks.
//   node bench/throughput/schedules.mjs graft|bullmq COUNT
// It needs Linux, and nats-server or redis-server on PATH. A run takes up to three minutes, because it
// waits for a full minute.
import { fork, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { clearClusterVariables, cpuMsOf, mibOf, scratch, startNatsServer, startRedis } from "./processes.mjs";

clearClusterVariables();

const MINUTE_MS = 60_000;
const SETTLE_MS = 15_000;
const IDLE_MS = 5000;
const THREE = [0, 1, 2];

const SYSTEMS = {
  graft: {
    sync: "three nodes, fdatasync on a majority",
    async deploy(folder, children) {
      const servers = await startNatsServer(children);
      for (const at of THREE) {
        const flags = ["--id", `n${at}`, "--data", join(folder, `n${at}`), "--size", "3", "--nats", servers];
        children.push(
          spawn(process.execPath, [join(import.meta.dirname, "../../dist/node.js"), ...flags], { stdio: "ignore" }),
        );
      }
      return servers;
    },
  },
  bullmq: {
    sync: "one Redis, appendfsync always",
    deploy: async (folder, children) => (await startRedis(folder, children)).socket,
  },
};

const system = process.argv[2];
const count = Number(process.argv[3]);
if (!Object.hasOwn(SYSTEMS, system) || !Number.isInteger(count) || count < 1 || count > 20_000) {
  process.stderr.write("usage: node bench/throughput/schedules.mjs graft|bullmq COUNT, with 1 to 20000 schedules\n");
  process.exit(2);
}

const progress = (text) => process.stderr.isTTY && process.stderr.write(`${text}\n`);
const sum = (processes, of) => processes.reduce((total, each) => total + of(each), 0);

const { folder, children } = scratch("graft-schedules-");
const address = await SYSTEMS[system].deploy(folder, children);
const servers = [...children];
const replicas = THREE.map((at) =>
  fork(join(import.meta.dirname, "schedules-replica.mjs"), [system, address, count, at]),
);
children.push(...replicas);
for (const child of children) child.on("exit", () => process.exit(1));
const answers = () => Promise.all(replicas.map(async (replica) => (await once(replica, "message"))[0]));
progress(`creating ${count} schedules`);
await answers();

const dueMs = Math.ceil((Date.now() + SETTLE_MS) / MINUTE_MS) * MINUTE_MS;
progress(`waiting for ${new Date(dueMs).toISOString()}`);
await sleep(Math.max(0, dueMs - 500 - Date.now()));
const beforeTickMs = sum(children, cpuMsOf);
let lateMs = [];
while (lateMs.length < count && Date.now() < dueMs + MINUTE_MS) {
  await sleep(1000);
  for (const replica of replicas) replica.send(dueMs);
  lateMs = (await answers()).flat().sort((a, b) => a - b);
}
// The records of the runs and the queues for the next tick follow the starts, so the idle time is taken
// at the end of the minute.
await sleep(Math.max(0, dueMs + MINUTE_MS - IDLE_MS - 2000 - Date.now()));
const afterTickMs = sum(children, cpuMsOf);
await sleep(IDLE_MS);

const percentile = (share) => lateMs[Math.ceil(share * lateMs.length) - 1];
const result = {
  system,
  sync: SYSTEMS[system].sync,
  schedules: count,
  lateMs: { n: lateMs.length, p50: percentile(0.5), p99: percentile(0.99), max: percentile(1) },
  tickCpuMs: afterTickMs - beforeTickMs,
  // A tick that lasts until the next one leaves no idle time.
  idleCpuPercent: Date.now() < dueMs + MINUTE_MS ? (100 * (sum(children, cpuMsOf) - afterTickMs)) / IDLE_MS : null,
  replicaMib: Math.max(...replicas.map((replica) => mibOf(replica, "VmRSS"))),
  serversMib: sum(servers, (server) => mibOf(server, "VmRSS")),
};
process.stdout.write(`${JSON.stringify(result)}\n`);
process.exit(lateMs.length === count ? 0 : 1);
