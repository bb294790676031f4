// Runs `graft kv put` under `graft lock`, from the installed package. This shows that the package contains the script
// of the lock's watchdog, and the subcommands that are loaded lazily.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { startCluster } from "graft-ts/lab";

const graft = "node_modules/.bin/graft";
const cluster = await startCluster({ size: 1, logLevel: "silent" });
try {
  const { nats } = await cluster.access();
  const env = { ...process.env, NATS_URL: nats.servers[0], GRAFT_TIMEOUT: "30s" };
  const { stdout } = await promisify(execFile)(graft, ["lock", "a", "--", graft, "kv", "put", "a", "1", "--json"], {
    env,
  });
  assert.equal(JSON.parse(stdout).type, "put");
} finally {
  await cluster.close();
}
