/** Formats the results of `graft timing` for a terminal. */
import { tableLines } from "../../../i18n/text-width.ts";
import type { TimingSetting } from "../../../lab/timing/conditions.ts";
import type { FailoverTimes, TimingResult } from "../../../lab/timing/measure.ts";
import { defaultLeaseMs } from "../../../lib/node/options.ts";
import type { TimingTranslate } from "./text.ts";

/** A live median agrees with the simulated one if it is within either of these. */
const TOLERANCE = { share: 0.25, ms: 30 };

const COLUMNS = [
  "timeout",
  "heartbeat",
  "lease",
  "crash",
  "pause",
  "elections",
  "leased",
  "messages",
  "stable",
] as const;

export function timingFlagsOf({
  electionTimeoutMinMs: minMs,
  electionTimeoutMaxMs: maxMs,
  heartbeatMs,
  leaseMs,
}: TimingSetting): string {
  const lease = leaseMs === defaultLeaseMs(minMs) ? "" : ` --lease ${leaseMs}ms`;
  return `--election-timeout ${minMs}ms-${maxMs}ms --heartbeat ${heartbeatMs}ms${lease}`;
}

export function timingOptionsOf({ leaseMs, ...timing }: TimingSetting): string {
  const fields = Object.entries(timing).map(([name, ms]) => `${name}: ${ms}`);
  return `{ timing: { ${fields.join(", ")} }, leaseMs: ${leaseMs} }`;
}

const whole = (value: number | null): string => (value === null ? "-" : value.toFixed(0));
const failoverCell = ({ n, p50, p99 }: FailoverTimes): string => `${whole(p50)}/${whole(p99)} (${n})`;

/** Rounds towards the worse figure, so that only a flawless run shows 0 and 100%. */
export function timingTable(translate: TimingTranslate, results: readonly TimingResult[]): string {
  const heads = COLUMNS.map((column) => translate(`column.${column}`).split("\n"));
  const rows = results.map(({ setting, ...result }) => [
    `${setting.electionTimeoutMinMs}-${setting.electionTimeoutMaxMs}`,
    String(setting.heartbeatMs),
    String(setting.leaseMs),
    failoverCell(result.crash),
    failoverCell(result.pause),
    String(Math.ceil(result.falseElectionsPerHour * 10) / 10),
    `${Math.floor(result.leaseShare * 100_000) / 1000}%`,
    whole(result.idleMessagesPerSecond),
    translate(result.isStable ? "yes" : "no"),
  ]);
  return tableLines([...[0, 1].map((line) => heads.map((head) => head[line] ?? "")), ...rows]).join("\n");
}

export function liveVerdictOf(simulated: TimingResult, live: TimingResult): "agrees" | "differs" | "unstable" {
  if (!live.isStable) return "unstable";
  const agrees = (["crash", "pause"] as const).every((failure) => {
    const predictedMs = simulated[failure].p50 ?? 0;
    return Math.abs((live[failure].p50 ?? 0) - predictedMs) <= Math.max(TOLERANCE.ms, TOLERANCE.share * predictedMs);
  });
  return agrees ? "agrees" : "differs";
}
