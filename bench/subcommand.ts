/** `graft bench`: the benchmarks of elections and heartbeats, which need nothing but the installed package. */
import { type Flag, valueFlag } from "../src/cli/args/flags.ts";
import { usageError } from "../src/cli/args/usage.ts";
import { defineCommand } from "../src/cli/define-command.ts";
import { stopSignal, thisProcess } from "../src/cli/this-process.ts";
import { tuneGarbageCollection } from "../src/lab/cluster/memory.ts";
import { electionBench } from "./elections/election.ts";
import { failover } from "./elections/failover.ts";
import { figure16 } from "./elections/figure16.ts";
import { heartbeat } from "./elections/heartbeat.ts";
import { quickBench } from "./elections/quick.ts";
import { transferBench } from "./elections/transfer.ts";
import { BenchUsageError, benchRequestOf, OWNERS } from "./harness/arguments.ts";
import { measureAndReport } from "./harness/command.ts";
import { benchText, benchTranslatorFor } from "./harness/messages.ts";
import { SETTING_FLAGS } from "./harness/setting.ts";

const BENCHES = { quick: quickBench, failover, election: electionBench, heartbeat, transfer: transferBench, figure16 };
type Name = keyof typeof BENCHES;
const NAMES = Object.keys(BENCHES) as Name[];

const ownFlag = (name: "trials" | "nodes" | "case" | "broker" | "out" | "against", value: string): Flag =>
  valueFlag(name, value, null, { help: benchText(`help.${name}`), allowed: benchText(`allowed.${name}`) });

/** No flag has a variable, because GRAFT_HEARTBEAT and its like configure real nodes. */
const FLAGS: readonly Flag[] = [
  ownFlag("trials", "N"),
  ownFlag("nodes", "N"),
  ownFlag("case", "NAME,..."),
  ownFlag("broker", "embedded|nats-server"),
  ...SETTING_FLAGS,
  ownFlag("out", "DIR"),
  ownFlag("against", "FILE"),
].map((flag) => ({ ...flag, variable: null }));

export const BENCH_COMMAND = defineCommand({
  name: "graft bench",
  summary: benchText("summary"),
  intro: benchText("intro"),
  operands: "[NAME]",
  subcommands: NAMES.map((name) => ({ name, synopsis: name, help: benchText(`about.${name}`) })),
  defaultSubcommand: "quick",
  flags: FLAGS,
  flagHelp: {
    "election-timeout": benchText("help.election-timeout"),
    heartbeat: benchText("help.heartbeat"),
    lang: benchText("help.lang"),
    lease: benchText("help.lease"),
    pause: benchText("help.pause"),
    rtt: benchText("help.rtt"),
  },
  takenBy: { ...OWNERS, case: NAMES.filter((name) => BENCHES[name].cases.length > 0) },
  examples: [
    ["failover --case crash,pause --trials 100", benchText("example.trials")],
    ["--rtt 80ms --election-timeout 1s-2s", benchText("example.network")],
  ],
  exit: benchText("exit"),
  settingsOf({ command, operands, given, badArguments }) {
    if (operands.length > 0) throw badArguments();
    const bench = BENCHES[command as Name];
    try {
      return { bench, request: benchRequestOf(command, bench, Object.fromEntries(given.typed)) };
    } catch (error) {
      if (!(error instanceof BenchUsageError)) throw error;
      throw (
        error.cause ??
        usageError((language) =>
          benchText("usage.sentence", { problem: error.describe(benchTranslatorFor(language)) })(language),
        )
      );
    }
  },
  async perform(run, { bench, request }) {
    const { stdout, stderr, language, json } = run;
    const signal = stopSignal();
    tuneGarbageCollection(Math.max(...request.options.nodes));
    const exitCode = await measureAndReport(
      { stdout, stderr, signal },
      { ...request, language, json },
      bench,
      (summary) => run.emitJson("bench", summary),
    );
    return exitCode === 0 && signal.aborted ? 130 : exitCode;
  },
  processEnvironment: () => thisProcess,
});
