// Measures how large the store grows under a memory limit before a write is refused. It needs Linux, and nats-server on PATH.
//   node bench/memory.mjs LIMIT_MIB VALUE_BYTES
// One node is filled with keys of 32 bytes. It runs as in a container of that limit: its heap is limited to half of it, and
// `process.constrainedMemory()` reports it. The limit is not enforced, so the peak shows whether the node would have been killed.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "../dist/index.js";

const MIB = 2 ** 20;
const KEY_BYTES = 32;
const TRANSACTIONS_IN_FLIGHT = 16;

const [limitMib, valueBytes] = process.argv.slice(2).map(Number);
if (!(limitMib >= 256 && valueBytes >= 1 && valueBytes <= 200_000)) {
  process.stderr.write(
    "usage: node bench/memory.mjs LIMIT_MIB VALUE_BYTES, with at least 256 MiB and 1 to 200000 bytes\n",
  );
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), "graft-memory-"));
const children = [];
process.on("exit", () => {
  for (const child of children) child.kill("SIGKILL");
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(130));

async function startServer() {
  const server = spawn("nats-server", ["-a", "127.0.0.1", "-p", "-1"], { stdio: ["ignore", "ignore", "pipe"] });
  children.push(server);
  let log = "";
  while (!log.includes("Server is ready")) log += await once(server.stderr, "data");
  return `nats://${/client connections on (\S+)/.exec(log)[1]}`;
}

function startNode(servers) {
  const container = [
    `--max-old-space-size=${limitMib / 2}`,
    `--import=data:text/javascript,process.constrainedMemory=()=>${limitMib * MIB}`,
  ];
  const args = [join(import.meta.dirname, "../dist/node.js"), "--data", folder, "--size", "1", "--nats", servers];
  const node = spawn(process.execPath, [...container, ...args], { stdio: "ignore" });
  children.push(node);
  return node;
}

/** Writes new keys until the store refuses, and returns the name of the limit. */
async function fill(graft) {
  const value = Buffer.alloc(valueBytes, 1);
  const length = Math.min(128, Math.floor(200_000 / valueBytes));
  let keys = 0;
  const put = () => ({ put: String(keys++).padStart(KEY_BYTES, "0"), value });
  const write = async () => {
    for (;;) await graft.kv.transact({ write: Array.from({ length }, put) });
  };
  const error = await Promise.all(Array.from({ length: TRANSACTIONS_IN_FLIGHT }, write)).catch((reason) => reason);
  if (error.code !== "LIMIT_EXCEEDED") throw error;
  return error.values.limit;
}

const servers = await startServer();
const node = startNode(servers);
const graft = await connect({ servers, cluster: "graft", callTimeoutMs: 60_000 });
await graft.limits.get();
const refusedBy = await fill(graft);
const storeMib = Math.round((await graft.limits.get()).usedBytes / MIB);
const peakMib = Math.round(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${node.pid}/status`, "utf8"))[1] / 1024);
process.stdout.write(`${JSON.stringify({ limitMib, valueBytes, refusedBy, storeMib, peakMib })}\n`);
process.exit(0);
