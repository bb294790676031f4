// Runs each built program once, so that what V8 has compiled for it is kept (`src/cli/bin/program.ts`) and the next start need not.
// Where they cannot run, they start as ever, only later.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

/** For all that is done here. */
const PATIENCE_MS = 60_000;

const asked = {
  env: { ...process.env, GRAFT_KEEP_COMPILED: "1" },
  stdio: ["ignore", "pipe", "ignore"],
  timeout: PATIENCE_MS,
};

/** `folder`: where they are. What is there of former builds goes. */
export async function compilePrograms(folder) {
  for (const file of readdirSync(folder, { recursive: true }))
    if (file.endsWith(".compiled")) rmSync(join(folder, file));
  const data = mkdtempSync(join(tmpdir(), "graft-build-"));
  const cluster = spawn(process.execPath, [join(folder, "cluster.js"), "--size", "3", "--json"], asked);
  const exited = once(cluster, "exit");
  try {
    await runOthers(folder, data, await addressOf(cluster));
    cluster.kill("SIGINT");
    const [exitCode] = await exited;
    // Windows has no SIGINT to send: the process is terminated, and its programs start without compiled code.
    if (exitCode !== 0 && process.platform !== "win32") throw new Error(`the cluster ended with ${exitCode}`);
  } catch (error) {
    cluster.kill();
    process.stderr.write(`The programs will start slowly, since they could not be run once: ${error.message}\n`);
  } finally {
    rmSync(data, { recursive: true, force: true });
  }
}

/** Of its broker, once somebody leads. */
async function addressOf(cluster) {
  let address = "";
  for await (const line of createInterface({ input: cluster.stdout })) {
    const { type, nats } = JSON.parse(line);
    if (type === "clusterStarted") address = nats;
    if (type === "leaderChange") return address;
  }
  throw new Error("no cluster came up");
}

/** Over the broker of a cluster, which meanwhile rehearses its failovers. */
function runOthers(folder, data, nats) {
  const run = (name, ...args) => execFileSync(process.execPath, [join(folder, name), ...args, "--nats", nats], asked);
  run("kv.js", "put", "key", "value");
  run("members.js", "list");
  run("node.js", "--data", join(data, "n1"), "--name", "alone", "--size", "1", "--duration", "1s");
}
