// Measures the commands of a typed state machine on three nodes: the latency, the CPU time, the heap and a restart.
//   node bench/throughput/typed-machine.mjs counter|map|queue|slow|redis [ENTRIES] [DIST]
// ENTRIES is the size of the map or the queue, and DIST the `dist` folder of the release to measure. `redis` does the
// work of `map` with a Lua script on one Redis. It needs Linux and the server, and prints one line of JSON.
import { once } from "node:events";
import { join } from "node:path";
import { machineSite } from "./machine-site.mjs";
import { clearClusterVariables, cpuMsOf, scratch, startRedis } from "./processes.mjs";

/** The nodes take one snapshot in so many commands, so its cost is counted. */
const COMMANDS = 100_000;
/** Slow commands end the measurement earlier. */
const DURATION_MS_MAX = 30_000;
const WARM_UP_SHARE = 0.1;
const CONCURRENT = 16;
const BATCH = 1000;
const ENTRIES_MAX = 2_000_000;
const IDS = ["n1", "n2", "n3"];

/** `add` puts the entry `n` into the state, and `run` is the measured command. Its `n` names any of the entries. */
const HANDLERS = {
  counter: { add: "", run: "state.n += 1" },
  map: { add: 'state.users["user" + n] = { visits: 0 }', run: 'state.users["user" + n].visits += 1' },
  queue: {
    add: "state.orders.push({ id: n, lines: [{ item: 'tea', count: 1 }] })",
    run: "state.orders.push({ id: n, lines: [{ item: 'tea', count: 1 }] }); state.orders.shift()",
  },
  // The handler waits for its process's CPU time, so other load on the host does not make it cheaper.
  slow: {
    add: "",
    run: "const from = process.cpuUsage(); while (Object.values(process.cpuUsage(from)).reduce((a, b) => a + b) < 1000); state.n += 1",
  },
};

const LUA = `local user = cjson.decode(redis.call("HGET", KEYS[1], ARGV[1]))
user.visits = user.visits + 1
redis.call("HSET", KEYS[1], ARGV[1], cjson.encode(user))`;

const [name, entriesText = "1000", dist = join(import.meta.dirname, "../../dist")] = process.argv.slice(2);
const entries = Number(entriesText);
const names = [...Object.keys(HANDLERS), "redis"];
if (!names.includes(name) || !Number.isInteger(entries) || entries < 1 || entries > ENTRIES_MAX) {
  const usage = `node bench/throughput/typed-machine.mjs ${names.join("|")} [ENTRIES] [DIST]`;
  process.stderr.write(`usage: ${usage}, with 1 to ${ENTRIES_MAX} entries\n`);
  process.exit(2);
}

async function killed(child) {
  child.kill("SIGKILL");
  await once(child, "exit");
}

async function deployGraft({ add, run }) {
  const { servers, entry, startNode } = await machineSite(
    dist,
    `{
      initial: () => ({ n: 0, users: {}, orders: [] }),
      commands: { load(state, all) { for (const n of all) { ${add}; } }, run(state, n) { ${run}; } },
      queries: {
        heapBytes() {
          v8.setFlagsFromString("--expose-gc");
          vm.runInNewContext("gc")();
          return process.memoryUsage().heapUsed;
        },
      },
    }`,
    'import v8 from "node:v8"; import vm from "node:vm";',
  );
  const nodes = await Promise.all(IDS.map(startNode));
  const { connect } = await import(entry);
  const { commands, queries } = (await connect({ cluster: "graft", servers, callTimeoutMs: 60_000 })).machine();
  return {
    processes: nodes,
    load: commands.load,
    run: commands.run,
    heapBytes: queries.heapBytes,
    // A node reports that it has started once it has applied its log.
    restart: () => killed(nodes[0]).then(() => startNode(IDS[0])),
  };
}

async function deployRedis() {
  const { folder, children } = scratch("graft-typed-");
  const { socket, server } = await startRedis(folder, children);
  const { Redis } = await import("ioredis");
  const client = new Redis(socket);
  client.defineCommand("visit", { numberOfKeys: 1, lua: LUA });
  return {
    processes: [server],
    load: (all) => client.hset("users", Object.fromEntries(all.map((n) => [`user${n}`, '{"visits":0}']))),
    run: (n) => client.visit("users", `user${n}`),
    heapBytes: async () => Number(/used_memory:(\d+)/.exec(await client.info("memory"))[1]),
    async restart() {
      client.disconnect();
      await killed(server);
      return (await startRedis(folder, children)).server;
    },
  };
}

/** Sends a share of the commands, and returns their latencies in ascending order. */
async function send(system, share) {
  const endMs = performance.now() + share * DURATION_MS_MAX;
  const latencies = [];
  let sent = 0;
  async function sendUntilDone() {
    while (sent < share * COMMANDS && performance.now() < endMs) {
      const startMs = performance.now();
      await system.run((sent++ * 7919) % entries);
      latencies.push(performance.now() - startMs);
    }
  }
  await Promise.all(Array.from({ length: CONCURRENT }, sendUntilDone));
  return latencies.sort((a, b) => a - b);
}

clearClusterVariables();
const system = await (name === "redis" ? deployRedis() : deployGraft(HANDLERS[name]));
for (let from = 0; from < entries; from += BATCH)
  await system.load(Array.from({ length: Math.min(BATCH, entries - from) }, (_, at) => from + at));

const cpuMs = () => system.processes.reduce((sum, child) => sum + cpuMsOf(child), 0);
await send(system, WARM_UP_SHARE);
const cpuBeforeMs = cpuMs();
const latencies = await send(system, 1);
const n = latencies.length;
const cpuPerCommandMs = (cpuMs() - cpuBeforeMs) / n;
const heapMib = (await system.heapBytes()) / 2 ** 20;
const restartCpuMs = cpuMsOf(await system.restart());

const percentile = (share) => Number(latencies[Math.ceil(share * n) - 1].toFixed(2));
const figures = { n, p50Ms: percentile(0.5), p99Ms: percentile(0.99), cpuPerCommandMs, heapMib, restartCpuMs };
process.stdout.write(`${JSON.stringify({ case: name, entries, ...figures })}\n`, () => process.exit(0));
