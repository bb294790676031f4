// Measures the commands of a typed state machine on three nodes: the nodes' CPU time, the latency, and a restart.
//   node bench/throughput/typed-machine.mjs counter|map|queue|slow [DIST]
// DIST is the `dist` folder of the release to measure. It needs Linux and nats-server, and prints one line of JSON.
import { once } from "node:events";
import { join } from "node:path";
import { machineSite } from "./machine-site.mjs";
import { clearClusterVariables, cpuMsOf } from "./processes.mjs";

const CASES = {
  counter: { count: 40_000, initial: "{ n: 0 }", handler: "state.n += 1" },
  map: {
    count: 1000,
    initial: '{ users: Object.fromEntries(Array.from({ length: 5000 }, (_, n) => ["user" + n, { visits: 0 }])) }',
    handler: 'state.users["user" + (n % 5000)].visits += 1',
  },
  queue: {
    count: 1000,
    initial: "{ orders: Array.from({ length: 500 }, (_, id) => ({ id, lines: [{ item: 'tea', count: 1 }] })) }",
    handler: "state.orders.push({ id: n, lines: [{ item: 'tea', count: 1 }] }); state.orders.shift()",
  },
  // The handler waits for its process's CPU time, so other load on the host does not make it cheaper.
  slow: {
    count: 3000,
    initial: "{ n: 0 }",
    handler:
      "const from = process.cpuUsage(); while (Object.values(process.cpuUsage(from)).reduce((a, b) => a + b) < 1000); state.n += 1",
  },
};
const IDS = ["n1", "n2", "n3"];
const CONCURRENT = 16;

const [name, dist = join(import.meta.dirname, "../../dist")] = process.argv.slice(2);
if (!Object.hasOwn(CASES, name)) {
  process.stderr.write(`usage: node bench/throughput/typed-machine.mjs ${Object.keys(CASES).join("|")} [DIST]\n`);
  process.exit(2);
}
const { count, initial, handler } = CASES[name];

clearClusterVariables();
const { servers, entry, startNode } = await machineSite(
  dist,
  `{ initial: () => (${initial}), commands: { run(state, n) { ${handler}; } } }`,
);

/** Sends `total` commands, and returns their latencies in ascending order. */
async function send(commands, total) {
  const latencies = [];
  let sent = 0;
  async function sendUntilDone() {
    while (sent < total) {
      const startMs = performance.now();
      await commands.run(sent++);
      latencies.push(performance.now() - startMs);
    }
  }
  await Promise.all(Array.from({ length: CONCURRENT }, sendUntilDone));
  return latencies.sort((a, b) => a - b);
}

const nodes = await Promise.all(IDS.map(startNode));
const { connect } = await import(entry);
const { commands } = (await connect({ cluster: "graft", servers, callTimeoutMs: 60_000 })).machine();
const cpuMs = () => nodes.reduce((sum, node) => sum + cpuMsOf(node), 0);
await send(commands, count / 4);
const cpuBeforeMs = cpuMs();
const latencies = await send(commands, count);
const cpuPerCommandMs = (cpuMs() - cpuBeforeMs) / count;

// A node reports that it has started once it has applied its log.
nodes[0].kill("SIGKILL");
await once(nodes[0], "exit");
const restartCpuMs = cpuMsOf(await startNode(IDS[0]));

const percentile = (share) => Number(latencies[Math.ceil(share * count) - 1].toFixed(1));
const figures = { n: count, p50Ms: percentile(0.5), p99Ms: percentile(0.99), cpuPerCommandMs, restartCpuMs };
process.stdout.write(`${JSON.stringify({ case: name, ...figures })}\n`, () => process.exit(0));
