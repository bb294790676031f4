/** Formats the results of `graft timing` for a terminal. */
import { formatSpan } from "../../../i18n/format.ts";
import { tableLines } from "../../../i18n/text-width.ts";
import type { TimingSetting } from "../../../lab/timing/conditions.ts";
import type { FailoverTimes, TimingResult } from "../../../lab/timing/measure.ts";
import { LEASE_TTL_MS } from "../../../lib/client/claims/lease-ttl.ts";
import { scaledToTimeout } from "../../../lib/client/session/cluster-timing.ts";
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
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
  "locks",
  "messages",
  "verdict",
] as const;

/** The results that the report points out. */
export type Highlights = Readonly<Record<"recommended" | "default" | "current", TimingResult | null>>;

/** Says that the setting is recommended or stable, or why it is rejected. */
export function settingVerdict(translate: TimingTranslate, result: TimingResult, highlights?: Highlights): string {
  if (result.isStable) return translate(result === highlights?.recommended ? "verdict.recommended" : "verdict.stable");
  return result.flaws.map((flaw) => translate(`flaw.${flaw}`)).join(translate("comma"));
}

/** Returns a prefix for the default and the current setting, and "" for any other. */
export const settingTags = (translate: TimingTranslate, result: TimingResult, highlights?: Highlights): string =>
  (["default", "current"] as const)
    .map((tag) => (highlights?.[tag] === result ? `[${translate(`tag.${tag}`)}] ` : ""))
    .join("");

export function timingFlagsOf({
  electionTimeoutMinMs: minMs,
  electionTimeoutMaxMs: maxMs,
  heartbeatMs,
  leaseMs,
}: TimingSetting): string {
  const lease = leaseMs === defaultLeaseMs(minMs) ? "" : ` --lease ${leaseMs}ms`;
  return `--election-timeout ${minMs}ms-${maxMs}ms --heartbeat ${heartbeatMs}ms${lease}`;
}

function timingOptionsOf({ leaseMs, ...timing }: TimingSetting): string {
  const fields = Object.entries(timing).map(([name, ms]) => `${name}: ${ms}`);
  return `{ timing: { ${fields.join(", ")} }, leaseMs: ${leaseMs} }`;
}

const whole = (value: number | null): string => (value === null ? "-" : value.toFixed(0));
const failoverCell = ({ n, p50, p99 }: FailoverTimes): string => `${whole(p50)}/${whole(p99)} (${n})`;

/** Rounds towards the worse figure, so that only a flawless run shows 0 and 100%. */
export function timingTable(
  translate: TimingTranslate,
  results: readonly TimingResult[],
  highlights?: Highlights,
): string {
  const heads = COLUMNS.map((column) => translate(`column.${column}`).split("\n"));
  const rows = results.map((result) => [
    `${result.setting.electionTimeoutMinMs}-${result.setting.electionTimeoutMaxMs}`,
    String(result.setting.heartbeatMs),
    String(result.setting.leaseMs),
    failoverCell(result.crash),
    failoverCell(result.pause),
    String(Math.ceil(result.falseElectionsPerHour * 10) / 10),
    `${Math.floor(result.leaseShare * 100_000) / 1000}%`,
    String(result.locksLost),
    whole(result.idleMessagesPerSecond),
    settingTags(translate, result, highlights) + settingVerdict(translate, result, highlights),
  ]);
  return tableLines([...[0, 1].map((line) => heads.map((head) => head[line] ?? "")), ...rows]).join("\n");
}

export const clientDefaultsOf = ({
  electionTimeoutMaxMs,
}: TimingSetting): Record<"ttlMs" | "callTimeoutMs", number> => ({
  ttlMs: scaledToTimeout(LEASE_TTL_MS, electionTimeoutMaxMs),
  callTimeoutMs: scaledToTimeout(CALL_TIMEOUT_MS, electionTimeoutMaxMs),
});

/** Returns the paragraphs that end the report. Its last line holds the flags. */
export function adviceLines(translate: TimingTranslate, { recommended, current }: Highlights): string[] {
  if (recommended === null) return [translate("none")];
  const { setting } = recommended;
  const { ttlMs, callTimeoutMs } = clientDefaultsOf(setting);
  const clients = translate("clients", { ttl: formatSpan(ttlMs), timeout: formatSpan(callTimeoutMs) });
  return [
    ...(current === null ? [] : [comparedWith(translate, current, recommended)]),
    ttlMs > LEASE_TTL_MS ? `${clients}\n${translate("clients.longer", { ttlMs })}` : clients,
    translate("recommended", { options: timingOptionsOf(setting), flags: timingFlagsOf(setting) }),
  ];
}

function comparedWith(translate: TimingTranslate, current: TimingResult, recommended: TimingResult): string {
  if (current === recommended) return translate("current.same");
  return translate("current.other", {
    flags: timingFlagsOf(current.setting),
    verdict: settingVerdict(translate, current),
    currentMs: whole(current.pause.p50),
    recommendedMs: whole(recommended.pause.p50),
  });
}

export function liveVerdictOf(simulated: TimingResult, live: TimingResult): "agrees" | "differs" | "unstable" {
  if (!live.isStable) return "unstable";
  const agrees = (["crash", "pause"] as const).every((failure) => {
    const predictedMs = simulated[failure].p50 ?? 0;
    return Math.abs((live[failure].p50 ?? 0) - predictedMs) <= Math.max(TOLERANCE.ms, TOLERANCE.share * predictedMs);
  });
  return agrees ? "agrees" : "differs";
}
