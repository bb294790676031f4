/**
 * The summary of a simulation campaign, which can be stored as one line of JSON, printed, or added to other summaries.
 * The sum of several summaries equals the summary of all their seeds, except that its trace hash is a hash of their
 * hashes in seed order. No seed may count twice.
 */
import { createHash } from "node:crypto";
import { addedUp } from "../../../lab/simulator/faults/fault-counts.ts";
import type { Campaign } from "../../../lab/simulator/search/campaign.ts";
import { jsonOrUndefined } from "../../../lib/platform/json.ts";

export interface Summary {
  readonly seeds: number;
  readonly violations: number;
  readonly simulatedHours: number;
  /** The number of injected faults of each kind. */
  readonly faults: Readonly<Record<string, number>>;
  readonly traceHash: string;
  readonly events: number;
  readonly operations: number;
  /** The longest wait, after the faults had ended, until a cluster served again. */
  readonly longestOutageMs: number;
  /** The elapsed real time. */
  readonly seconds: number;
  /** The CPU time of all threads. */
  readonly cpuSeconds: number;
  /** Simulated seconds for each second of CPU time. */
  readonly timesRealTimePerCore: number;
  readonly firstSeed: number;
  /** The first seed that was not run. */
  readonly nextSeed: number;
}

/** The speed is computed from the hours, and one seed may simulate only a few seconds. */
const HOURS_DIGITS = 6;

/** `usedMs` is the CPU time. */
export function summaryOf(campaign: Campaign, tookMs: number, usedMs: number): Summary {
  const { seeds, violations, simulatedMs, faults, traceHash, events, operations, recoveryMsMax } = campaign;
  return {
    seeds,
    violations,
    simulatedHours: rounded(simulatedMs / 3_600_000, HOURS_DIGITS),
    faults,
    traceHash,
    events,
    operations,
    longestOutageMs: Math.round(recoveryMsMax),
    seconds: rounded(tookMs / 1000, 1),
    cpuSeconds: rounded(usedMs / 1000, 1),
    timesRealTimePerCore: times(simulatedMs, usedMs),
    firstSeed: campaign.firstSeed,
    nextSeed: campaign.nextSeed,
  };
}

/** @throws RangeError if the list is empty or two summaries share a seed */
export function summed(unordered: readonly Summary[]): Summary {
  const summaries = [...unordered].sort((a, b) => a.firstSeed - b.firstSeed);
  const [first] = summaries;
  if (first === undefined) throw new RangeError("there is nothing to sum");
  refuseTwice(summaries);
  const sum = (of: (summary: Summary) => number): number => summaries.reduce((total, one) => total + of(one), 0);
  const max = (of: (summary: Summary) => number): number => summaries.reduce((most, one) => Math.max(most, of(one)), 0);
  const simulatedHours = rounded(
    sum((one) => one.simulatedHours),
    HOURS_DIGITS,
  );
  const cpuSeconds = rounded(
    sum((one) => one.cpuSeconds),
    1,
  );
  const hash = createHash("sha256");
  for (const { firstSeed, traceHash } of summaries) hash.update(`${firstSeed} ${traceHash}\n`);
  return {
    seeds: sum(({ seeds }) => seeds),
    violations: sum(({ violations }) => violations),
    simulatedHours,
    faults: addedUp(summaries.map(({ faults }) => faults)),
    traceHash: summaries.length === 1 ? first.traceHash : hash.digest("hex").slice(0, 32),
    events: sum(({ events }) => events),
    operations: sum(({ operations }) => operations),
    longestOutageMs: max(({ longestOutageMs }) => longestOutageMs),
    seconds: rounded(
      sum(({ seconds }) => seconds),
      1,
    ),
    cpuSeconds,
    timesRealTimePerCore: times(simulatedHours * 3600, cpuSeconds),
    firstSeed: first.firstSeed,
    nextSeed: max(({ nextSeed }) => nextSeed),
  };
}

function refuseTwice(summaries: readonly Summary[]): void {
  for (const [at, { firstSeed }] of summaries.entries()) {
    const before = summaries[at - 1];
    if (before !== undefined && firstSeed < before.nextSeed)
      throw new RangeError(`seeds from ${firstSeed} to ${before.nextSeed - 1} would count twice`);
  }
}

export function summaryText(summary: Summary): string {
  const { seeds, violations, simulatedHours, seconds, cpuSeconds, events, operations, faults } = summary;
  const simulatedSeconds = simulatedHours * 3600;
  const times = `${(simulatedSeconds / seconds).toFixed(0)} times real time, ${summary.timesRealTimePerCore.toFixed(0)} times on each core`;
  const rate = (seeds / seconds).toFixed(1);
  const outage = (summary.longestOutageMs / 1000).toFixed(1);
  return [
    `${seeds} ${seeds === 1 ? "seed" : "seeds"}, ${violations} ${violations === 1 ? "violation" : "violations"}`,
    `${simulatedHours.toFixed(3)} h simulated in ${seconds.toFixed(1)} s (${cpuSeconds.toFixed(1)} s of the processor), ${rate} seeds a second: ${times}`,
    `${events} events, ${operations} operations; longest outage in a calm phase: ${outage} s`,
    `faults: ${Object.entries(faults)
      .map(([kind, count]) => `${kind} ${count}`)
      .join(", ")}`,
    `trace ${summary.traceHash}`,
    "",
  ].join("\n");
}

/** Returns null if `text` is not a summary. */
export function parseSummary(text: string): Summary | null {
  const value = jsonOrUndefined(text);
  return isSummary(value) ? value : null;
}

const NUMBERS = [
  "seeds",
  "violations",
  "simulatedHours",
  "events",
  "operations",
  "longestOutageMs",
  "seconds",
  "cpuSeconds",
  "timesRealTimePerCore",
  "firstSeed",
  "nextSeed",
];

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

function isSummary(value: unknown): value is Summary {
  if (!isRecord(value) || typeof value.traceHash !== "string" || !isRecord(value.faults)) return false;
  const counts = [...NUMBERS.map((name) => value[name]), ...Object.values(value.faults)];
  return counts.every((count) => typeof count === "number" && Number.isFinite(count) && count >= 0);
}

const times = (simulated: number, used: number): number => (used > 0 ? rounded(simulated / used, 1) : 0);

const rounded = (value: number, digits: number): number => Number(value.toFixed(digits));
