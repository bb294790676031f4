/** `graft bench`: the benchmarks of elections and heartbeats, which need nothing but the installed package. */
import { defineCommand } from "../src/cli/framework/define-command.ts";
import { stopSignal, thisProcess } from "../src/cli/framework/this-process.ts";
import { electionBench } from "./elections/election.ts";
import { failover } from "./elections/failover.ts";
import { figure16 } from "./elections/figure16.ts";
import { heartbeat } from "./elections/heartbeat.ts";
import { quickBench } from "./elections/quick.ts";
import { transferBench } from "./elections/transfer.ts";
import { benchSyntax, measureAndReport } from "./harness/command.ts";
import { INSTALLED_BENCH_FLAGS } from "./harness/flags.ts";
import { benchText } from "./harness/messages.ts";

const BENCHES = { quick: quickBench, failover, election: electionBench, heartbeat, transfer: transferBench, figure16 };

export const BENCH_COMMAND = defineCommand({
  ...benchSyntax(BENCHES),
  name: "graft bench",
  intro: benchText("intro"),
  operands: "[NAME]",
  defaultSubcommand: "quick",
  flags: INSTALLED_BENCH_FLAGS,
  examples: [
    ["failover --case crash,pause --trials 100", benchText("example.trials")],
    ["failover --case pause --nodes 3,5,7 --simulated", benchText("example.sweep")],
    ["--rtt 80ms --election-timeout 1s-2s", benchText("example.network")],
  ],
  exit: benchText("exit"),
  async perform(run, task) {
    const signal = stopSignal();
    const exitCode = await measureAndReport(run, task, signal, (summary) => run.emitJson("bench", summary));
    return exitCode === 0 && signal.aborted ? 130 : exitCode;
  },
  processEnvironment: () => thisProcess,
});
