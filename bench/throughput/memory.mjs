// Fills one node until it refuses a write, overwrites keys, restarts it, and reports its memory. It needs Linux,
// and nats-server on PATH.
//   node bench/throughput/memory.mjs LIMIT_MIB VALUE_BYTES [--keys COUNT] [--overwrites COUNT]
// The keys have 32 bytes, and --keys ends the filling early. The node runs as in a container of that limit: its heap
// is limited to half of it, and `--memory-limit` names it. The limit is not enforced, so the peak shows whether the
// node would have been killed.
import { spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { connect } from "../../dist/index.js";
import { clearClusterVariables, cpuMsOf, mibOf, scratch, startNatsServer } from "./processes.mjs";

clearClusterVariables();

const MIB = 2 ** 20;
const KEY_BYTES = 32;
const TRANSACTIONS_IN_FLIGHT = 16;
const PUTS_IN_FLIGHT_MAX = 256;
const PUT_BYTES_IN_FLIGHT_MAX = 4 * MIB;

function refuseArguments() {
  process.stderr.write(
    "usage: node bench/throughput/memory.mjs LIMIT_MIB VALUE_BYTES [--keys COUNT] [--overwrites COUNT], with at least 256 MiB and 1 to 204800 bytes\n",
  );
  process.exit(2);
}

function readArguments() {
  try {
    const options = { keys: { type: "string", default: "Infinity" }, overwrites: { type: "string", default: "0" } };
    const { positionals, values } = parseArgs({ options, allowPositionals: true });
    return [positionals[0], positionals[1], values.keys, values.overwrites].map(Number);
  } catch {
    return refuseArguments();
  }
}

const [limitMib, valueBytes, keysMax, overwrites] = readArguments();
if (!(limitMib >= 256 && valueBytes >= 1 && valueBytes <= 204_800 && keysMax >= 1 && overwrites >= 0))
  refuseArguments();
const value = Buffer.alloc(valueBytes, 1);

const { folder, children } = scratch("graft-memory-");

function startNode(servers) {
  const args = [join(import.meta.dirname, "../../dist/node.js"), "--data", folder, "--size", "1", "--nats", servers];
  const node = spawn(
    process.execPath,
    [`--max-old-space-size=${limitMib / 2}`, ...args, `--memory-limit=${limitMib * MIB}`],
    { stdio: "ignore" },
  );
  children.push(node);
  return node;
}

const keyOf = (number) => String(number).padStart(KEY_BYTES, "0");

/** Writes new keys until the store refuses. Returns the name of the limit, and a count below which all keys exist. */
async function fill(graft) {
  const lengthMax = Math.min(128, Math.floor(204_800 / valueBytes));
  let next = 0;
  const result = { refusedBy: null, keys: keysMax };
  async function write() {
    while (next < result.keys) {
      const first = next;
      const write = Array.from({ length: Math.min(lengthMax, keysMax - next) }, () => ({ put: keyOf(next++), value }));
      await graft.kv.transact({ write }).catch((error) => {
        if (error.code !== "LIMIT_EXCEEDED") throw error;
        Object.assign(result, { refusedBy: error.values.limit, keys: Math.min(result.keys, first) });
      });
    }
  }
  await Promise.all(Array.from({ length: TRANSACTIONS_IN_FLIGHT }, write));
  return result;
}

/** Puts random ones of the keys, each with an entry of its own. */
async function overwrite(graft, keys) {
  let left = overwrites;
  async function write() {
    while (left-- > 0) await graft.kv.put(keyOf(randomInt(keys)), value);
  }
  await Promise.all(Array.from({ length: Math.min(PUTS_IN_FLIGHT_MAX, PUT_BYTES_IN_FLIGHT_MAX / valueBytes) }, write));
}

/** Starts the node, and resolves once it has answered a read. */
async function serving(servers) {
  const node = startNode(servers);
  const graft = await connect({ servers, cluster: "graft", callTimeoutMs: 120_000 });
  await graft.limits.get();
  return { node, graft };
}

const servers = await startNatsServer(children);
const { node, graft } = await serving(servers);
const idleMib = mibOf(node, "VmRSS");
const { refusedBy, keys } = await fill(graft);
const filledPeakMib = mibOf(node, "VmHWM");
const filledCpuMs = cpuMsOf(node);
await overwrite(graft, keys);
const storeMib = Math.round((await graft.limits.get()).usedBytes / MIB);
const memory = { idleMib, filledPeakMib, peakMib: mibOf(node, "VmHWM"), endMib: mibOf(node, "VmRSS") };
const overwriteCpuUs = overwrites === 0 ? null : Math.round((1000 * (cpuMsOf(node) - filledCpuMs)) / overwrites);
await graft.close();
node.kill("SIGKILL");
await once(node, "exit");
const restarted = (await serving(servers)).node;
const restart = { restartCpuMs: cpuMsOf(restarted), restartPeakMib: mibOf(restarted, "VmHWM") };
const result = { limitMib, valueBytes, refusedBy, keys, storeMib, ...memory, overwriteCpuUs, ...restart };
process.stdout.write(`${JSON.stringify(result)}\n`);
process.exit(0);
