// Starts and measures the processes of the benchmarks that are scripts of their own. It needs Linux.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/**
 * Keeps the settings of the user's own cluster from every child process, as `harness/command.ts` does
 * for the built benchmarks.
 */
export function clearClusterVariables() {
  for (const name of Object.keys(process.env)) if (/^(GRAFT|NATS)_/i.test(name)) delete process.env[name];
}

/** Returns a folder and a list for processes. Both are removed when this process exits. */
export function scratch(prefix) {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  const children = [];
  process.on("exit", () => {
    for (const child of children) child.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(130));
  return { folder, children };
}

export async function startNatsServer(children) {
  const server = spawn("nats-server", ["-a", "127.0.0.1", "-p", "-1"], { stdio: ["ignore", "ignore", "pipe"] });
  children.push(server);
  let log = "";
  while (!log.includes("Server is ready")) log += await once(server.stderr, "data");
  return `nats://${/client connections on (\S+)/.exec(log)[1]}`;
}

/** Starts one Redis that syncs each write. It loads what an earlier one has left in `folder`. */
export async function startRedis(folder, children) {
  const socket = join(folder, "redis.sock");
  const flags = ["--port", "0", "--unixsocket", socket, "--dir", folder, "--save", ""];
  const server = spawn("redis-server", [...flags, "--appendonly", "yes", "--appendfsync", "always"]);
  children.push(server);
  for (let log = ""; !/ready to accept/i.test(log); ) log += await once(server.stdout, "data");
  return { socket, server };
}

export function mibOf({ pid }, field) {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return Math.round(new RegExp(`${field}:\\s+(\\d+)`).exec(status)[1] / 1024);
}

/** The CPU time that a process has used. Linux counts it in hundredths of a second. */
export function cpuMsOf({ pid }) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1].split(" ").slice(11);
  return 10 * (Number(user) + Number(system));
}
