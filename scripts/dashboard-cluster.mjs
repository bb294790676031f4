// Runs `dist/cluster.js` with a dashboard, for the dashboard's tests, its picture and its measurement.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { ROOT } from "./project.mjs";

/** Resolves once a leader is elected. `events` collects the command's JSON lines, and `stop` ends the command. */
export async function startDashboardCluster(...args) {
  const command = [join(ROOT, "dist/cluster.js"), "--json", "--lang", "en", "--dashboard", "0", ...args];
  const child = spawn(process.execPath, command, { stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(child, "close");
  const kill = () => child.kill("SIGTERM");
  process.once("exit", kill);
  const events = [];
  await new Promise((resolve, reject) => {
    createInterface({ input: child.stdout }).on("line", (line) => {
      events.push(JSON.parse(line));
      if (events.at(-1).type === "leaderChange") resolve();
    });
    ended.then(([code]) => reject(new Error(`The cluster ended with exit code ${code}.`)));
  });
  const { url } = events.find(({ type }) => type === "dashboard");
  const { nats } = events.find(({ type }) => type === "clusterStarted");
  async function stop() {
    process.off("exit", kill);
    kill();
    await ended;
  }
  return { url, nats, events, pid: child.pid, stop };
}
