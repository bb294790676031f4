// Runs cron.mjs, the unchanged copy of the installed package's examples/cron.js, until it has done a job.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { startCluster } from "graft-ts";

const cluster = await startCluster({ size: 1, logLevel: "error" });
const { nats } = await cluster.access();
const env = { ...process.env, NATS_URL: nats.servers[0], EVERY_MS: "200" };
const replica = spawn(process.execPath, ["cron.mjs"], { env, stdio: ["ignore", "pipe", "inherit"] });
try {
  const signal = AbortSignal.timeout(60_000);
  const [output] = await Promise.race([once(replica.stdout, "data", { signal }), once(replica, "close")]);
  assert.match(String(output), /^report\/\S+ is done by process \d+\n/);
} finally {
  replica.kill();
  await cluster.close();
}
