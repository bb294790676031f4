/** The flags of the benchmarks, with their limits, and the benchmarks that accept each flag. */
import { type Flag, switchFlag, valueFlag } from "../../src/cli/args/flags.ts";
import type { BENCH_EN } from "../../src/i18n/en/bench.ts";
import { benchText } from "./messages.ts";
import { isSweptFlag, SETTING_FLAGS } from "./setting.ts";

export const BENCH_BROKERS = ["embedded", "nats-server"] as const;
export const PEERS = ["graft", "etcd", "jetstream", "redlock", "floor"] as const;
/** "released" is graft-ts with the greedy client of an earlier release. */
export const NEIGHBOUR_SYSTEMS = ["graft-ts", "released", "etcd", "jetstream"] as const;
export const LINES = ["loopback", "100mbit"] as const;

export const NUMBER_LIMITS = {
  trials: { min: 1, max: 1_000_000 },
  nodes: { min: 1, max: 99 },
  outstanding: { min: 1, max: 16_384 },
  connections: { min: 1, max: 256 },
  "value-bytes": { min: 1, max: 250 * 1024 },
  /** This many keys fit the default quota. */
  keys: { min: 1, max: 2_000_000 },
  /** A longer load of large values could fill the 2 GiB that etcd allows by default. */
  seconds: { min: 1, max: 20 },
  runs: { min: 1, max: 99 },
} as const;
export type NumberFlag = keyof typeof NUMBER_LIMITS;

type HelpedFlag<Key = keyof typeof BENCH_EN> = Key extends `help.${infer Name}` ? Name : never;

const benchFlag = (name: HelpedFlag, value: string, allowed: NonNullable<Flag["allowed"]>, byDefault?: string): Flag =>
  valueFlag(name, value, byDefault, { help: benchText(`help.${name}`), allowed, variable: null });

const numberFlag = (name: NumberFlag, byDefault?: string): Flag =>
  benchFlag(name, "N", benchText("allowed.number", NUMBER_LIMITS[name]), byDefault);

const numbersFlag = (name: NumberFlag, byDefault?: string): Flag =>
  benchFlag(name, "N,...", benchText("allowed.numbers", NUMBER_LIMITS[name]), byDefault);

const namesFlag = (name: HelpedFlag, names: readonly string[]): Flag =>
  benchFlag(name, "NAME,...", benchText("allowed.names", { names: names.join(", ") }));

/** The flags of `graft bench`. None has a variable, because GRAFT_HEARTBEAT and its like configure real nodes. */
export const INSTALLED_BENCH_FLAGS: readonly Flag[] = [
  numberFlag("trials"),
  { ...numbersFlag("nodes"), synonyms: ["size"] },
  benchFlag("case", "NAME,...", benchText("allowed.case")),
  benchFlag("broker", BENCH_BROKERS.join("|"), benchText("allowed.broker"), BENCH_BROKERS[0]),
  ...SETTING_FLAGS.map((flag) => ({
    ...flag,
    value: isSweptFlag(flag.name) ? `${flag.value},...` : flag.value,
    variable: null,
  })),
  switchFlag("simulated", { help: benchText("help.simulated"), variable: null }),
  benchFlag("out", "DIR", benchText("allowed.folder")),
  benchFlag("against", "FILE", benchText("allowed.against")),
  benchFlag("fail-if-worse", "ROW", benchText("allowed.fail-if-worse")),
  benchFlag("tolerance", "PERCENT", benchText("allowed.tolerance")),
];

/** The flags of `npm run bench`. */
export const ALL_BENCH_FLAGS: readonly Flag[] = [
  ...INSTALLED_BENCH_FLAGS,
  benchFlag("cpu-prof", "DIR", benchText("allowed.folder")),
  namesFlag("peers", PEERS),
  numberFlag("seconds"),
  numberFlag("runs", "1"),
  numbersFlag("keys", "100000,1000000"),
  namesFlag("systems", NEIGHBOUR_SYSTEMS),
  namesFlag("lines", LINES),
  benchFlag("released", "DIR", benchText("allowed.folder")),
  numbersFlag("outstanding", "1,16,128,256,1024"),
  numbersFlag("connections", "1,8"),
  numbersFlag("value-bytes", "256"),
];

const ON_ANY_BROKER = ["election", "failover", "transfer", "heartbeat", "quick", "commit", "coordination"];

/** The benchmarks that accept each flag. A flag that is not listed applies to all. */
export const OWNERS: Readonly<Record<string, readonly string[]>> = {
  trials: [...ON_ANY_BROKER, "figure16", "scale", "deployed"],
  nodes: [...ON_ANY_BROKER, "figure16", "scale"],
  broker: ON_ANY_BROKER,
  ...Object.fromEntries(SETTING_FLAGS.map(({ name }) => [name, ["election", "failover", "heartbeat", "quick"]])),
  simulated: ["failover"],
  outstanding: ["commit"],
  connections: ["commit"],
  "value-bytes": ["commit"],
  peers: ["failover", "commit", "deployed", "scale"],
  systems: ["neighbours"],
  lines: ["neighbours"],
  released: ["deployed", "neighbours"],
  seconds: ["deployed", "neighbours", "degraded"],
  runs: ["deployed", "neighbours", "degraded", "scale"],
  keys: ["scale"],
};
