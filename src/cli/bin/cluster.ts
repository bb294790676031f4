/**
 * `graft-cluster`: a cluster in one process. Law: this file only connects `cli/` to the process it runs in; it decides
 * nothing. What a plain start does without is loaded when it is asked for: the workers wait for this thread.
 */
import { writeFile } from "node:fs/promises";
import type { ChaosOptions } from "../../lab/chaos/run-chaos.ts";
import { startCluster } from "../../lab/cluster/cluster.ts";
import { tuneGarbageCollection } from "../../lab/cluster/memory.ts";
import { SIZE_DEFAULT } from "../../lab/cluster/options.ts";
import { readTextFile } from "../../lib/input/text-file.ts";
import { plainArguments } from "../args/arguments.ts";
import { hasOption } from "../args/command-line.ts";
import { FLAGS } from "../args/flags.ts";
import { runClusterCommand } from "../commands/cluster.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { exitWith, thisProcess } from "../this-process.ts";

/**
 * What a terminal does at Ctrl-Z: all that run in the foreground stop, npm and its shell among them, and the user's shell comes back.
 * Where there is none to come back to, the kernel lets the signal pass.
 */
function suspendGroup(): void {
  const listeners = process.listeners("SIGTSTP");
  process.removeAllListeners("SIGTSTP");
  process.kill(0, "SIGTSTP");
  for (const listener of listeners) process.on("SIGTSTP", listener);
}

const runCluster = (): Promise<number> =>
  runClusterCommand({
    ...thisProcess,
    stdin: process.stdin,
    suspend: suspendGroup,
    onExit: (callback) => process.on("exit", callback),
    async openPage(options) {
      const { openDashboard } = await import("../../lab/dashboard/server.ts");
      return openDashboard(options);
    },
    async startCluster(options) {
      tuneGarbageCollection(options.size ?? SIZE_DEFAULT);
      const cluster = await startCluster(options);
      return Object.assign(cluster, {
        async chaos(chaosOptions: ChaosOptions) {
          const { runChaos } = await import("../../lab/chaos/run-chaos.ts");
          return runChaos(cluster, chaosOptions);
        },
        async keyValue(callTimeoutMs: number) {
          const { connectKv } = await import("../../lib/client/connect.ts");
          const { nats } = await cluster.access();
          return connectKv({ ...nats, name: "graft-prompt", cluster: cluster.name, callTimeoutMs });
        },
      });
    },
  });

/** What a story has begun ends with the process: the broker and the folder see to that themselves. */
async function playScenarios(): Promise<number> {
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) thisProcess.onSignal(signal, () => void exitWith(130));
  const { runScenarioCommand } = await import("../commands/scenario.ts");
  const { playLive } = await import("../../lab/scenario/live/backend.ts");
  return runScenarioCommand({
    ...thisProcess,
    stdout: new GuardedOutput(process.stdout),
    stderr: new GuardedOutput(process.stderr),
    backend: "live",
    readFile: async (path) => readTextFile("--scenario", path),
    writeFile: (path, text) => writeFile(path, text),
    play: playLive,
  });
}

async function watchCluster(): Promise<number> {
  const { runSentinelCommand } = await import("../commands/sentinel.ts");
  return runSentinelCommand(thisProcess);
}

function wanted(args: readonly string[]): () => Promise<number> {
  if (args.includes("--sentinel")) return watchCluster;
  return hasOption(args, "scenario") ? playScenarios : runCluster;
}

void wanted(plainArguments(thisProcess.args, FLAGS))().then(exitWith);
