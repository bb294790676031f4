/** Formats the results of `graft timing` for a terminal. */
import { formatSpan } from "../../../i18n/format.ts";
import { tableLines } from "../../../i18n/text-width.ts";
import { wrapReport } from "../../../lab/console/wrap.ts";
import {
  type TimedCluster,
  type TimingConditions,
  type TimingSetting,
  usedHeartbeatMs,
} from "../../../lab/timing/conditions.ts";
import type { FailoverTimes, TimingResult } from "../../../lab/timing/measure.ts";
import { clientSiteOf, hardestStateOf, leaderSiteOf } from "../../../lab/timing/site-plan.ts";
import { LEASE_TTL_MS } from "../../../lib/client/lease/lease-ttl.ts";
import { scaledToTimeout } from "../../../lib/client/session/cluster-timing.ts";
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
import { defaultLeaseMs } from "../../../lib/node/options.ts";
import { criticalSiteLines, roundTripsText, sitesText } from "./sites.ts";
import type { TimingTranslate } from "./text.ts";

/** A live median agrees with the simulated one if it is within either of these. */
const TOLERANCE = { share: 0.25, ms: 30 };

const COLUMNS = [
  "timeout",
  "heartbeat",
  "lease",
  "crash",
  "pause",
  "siteLoss",
  "trials",
  "elections",
  "leased",
  "locks",
  "messages",
] as const;

/** The results that the report points out. */
export type Highlights = Readonly<
  Record<"recommended" | "recommendedForClients" | "default" | "current", TimingResult | null>
>;

/** Says that the setting is recommended or stable, or why it is rejected. */
export function settingVerdict(translate: TimingTranslate, result: TimingResult, highlights?: Highlights): string {
  if (result.isStable) return translate(result === highlights?.recommended ? "verdict.recommended" : "verdict.stable");
  if (result.isStableForClients)
    return translate(
      result === highlights?.recommendedForClients ? "verdict.recommendedForClients" : "verdict.stableForClients",
    );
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

export const isHeartbeatCapped = (setting: TimingSetting): boolean => usedHeartbeatMs(setting) < setting.heartbeatMs;

/** Like `timingFlagsOf`, but adds the real interval of a heartbeat that the lease caps. */
export function usedFlagsOf(translate: TimingTranslate, setting: TimingSetting): string {
  const flags = timingFlagsOf(setting);
  return isHeartbeatCapped(setting) ? translate("capped.flags", { flags, ms: usedHeartbeatMs(setting) }) : flags;
}

/**
 * Returns the interval at which heartbeats are sent. If the lease caps it, the interval before the
 * cap follows in brackets.
 */
export const heartbeatCell = (setting: TimingSetting): string =>
  isHeartbeatCapped(setting) ? `${usedHeartbeatMs(setting)} (${setting.heartbeatMs})` : String(setting.heartbeatMs);

/** Returns the sentence that explains the brackets of `heartbeatCell`, if any of the settings has them. */
export const cappedHeartbeatNote = (translate: TimingTranslate, settings: readonly TimingSetting[]): string[] =>
  settings.some(isHeartbeatCapped) ? [translate("capped.note")] : [];

/** Returns a text such as "1 in 2 m". A rate would suggest more than one short observation can show. */
export const whileWatched = (
  translate: TimingTranslate,
  { watchedMs }: TimingResult,
  amount: number | string,
): string =>
  translate("whileWatched", { amount, span: formatSpan(watchedMs, translate.language).replace(/ 00 [sm]$/, "") });

function timingOptionsOf({ leaseMs, ...timing }: TimingSetting): string {
  const fields = Object.entries(timing).map(([name, ms]) => `${name}: ${ms}`);
  return `{ timing: { ${fields.join(", ")} },\n    leaseMs: ${leaseMs} }`;
}

const whole = (value: number | null): string => (value === null ? "-" : value.toFixed(0));
/** Most rows have too few trials for a p99. */
const failoverCell = ({ p50, samplesMs }: FailoverTimes): string => `${whole(p50)}/${whole(samplesMs.at(-1) ?? null)}`;
/** The kinds of failover that were measured. */
const failoversOf = ({ crash, pause, siteLoss }: TimingResult): FailoverTimes[] =>
  siteLoss === undefined ? [crash, pause] : [crash, pause, siteLoss];
const leasePercent = ({ leaseShare }: TimingResult): string => `${Math.floor(leaseShare * 100_000) / 1000}%`;

/** Returns what the verdict of a stable setting has shown about its false elections, and "" for a rejected setting. */
const boundOf = (
  translate: TimingTranslate,
  { isStableForClients, falseElectionsPerDayMax: count }: TimingResult,
): string => (isStableForClients && count !== null ? translate("verdict.bound", { count }) : "");

/**
 * Rounds towards the worse figure, so that only a flawless run shows 100%. Each verdict has a line
 * of its own, below its row. The live check has no `highlights`, and is too short for a bound on its false elections.
 */
export function timingTable(
  translate: TimingTranslate,
  results: readonly TimingResult[],
  highlights?: Highlights,
): string {
  const columns = COLUMNS.filter((column) => column !== "siteLoss" || results.some(({ siteLoss }) => siteLoss));
  const heads = columns.map((column) => translate(`column.${column}`).split("\n"));
  const rows = results.map((result) => [
    `${result.setting.electionTimeoutMinMs}-${result.setting.electionTimeoutMaxMs}`,
    heartbeatCell(result.setting),
    String(result.setting.leaseMs),
    ...failoversOf(result).map(failoverCell),
    [...new Set(failoversOf(result).map(({ n }) => n))].join("/"),
    whileWatched(translate, result, result.falseElections),
    leasePercent(result),
    String(result.locksLost),
    whole(result.idleMessagesPerSecond),
  ]);
  const [top, bottom, ...lines] = tableLines([...[0, 1].map((line) => heads.map((head) => head[line] ?? "")), ...rows]);
  const verdictOf = (result: TimingResult): string =>
    settingTags(translate, result, highlights) +
    settingVerdict(translate, result, highlights) +
    (highlights === undefined ? "" : boundOf(translate, result));
  const writeLines = ({ siteLossWrite: times }: TimingResult): string[] =>
    times === undefined ? [] : [`  ├ ${translate("siteLossWrite", { times: failoverCell(times) })}`];
  const body = results.flatMap((result, row) => [lines[row], ...writeLines(result), `  └ ${verdictOf(result)}`]);
  const settings = results.map(({ setting }) => setting);
  return [top, bottom, ...body, ...cappedHeartbeatNote(translate, settings)].join("\n");
}

export const clientDefaultsOf = ({
  electionTimeoutMaxMs,
}: TimingSetting): Record<"ttlMs" | "callTimeoutMs", number> => ({
  ttlMs: scaledToTimeout(LEASE_TTL_MS, electionTimeoutMaxMs),
  callTimeoutMs: scaledToTimeout(CALL_TIMEOUT_MS, electionTimeoutMaxMs),
});

export const lossPercentOf = ({ loss }: TimingConditions): number => Number((loss * 100).toFixed(6));

type Network = Pick<TimedCluster, "nodes" | "conditions">;

/** A suggested command spells out the conditions, because they may have been measured. */
function networkFlagsOf({ nodes, conditions }: Network): string {
  const { layout, rttMs } = conditions;
  return [
    layout ? `--sites ${sitesText(layout)} --rtt ${roundTripsText(layout, "ms")}` : `--nodes ${nodes} --rtt ${rttMs}ms`,
    ...(["jitter", "sync", "pause"] as const).map((name) => `--${name} ${conditions[`${name}Ms`]}ms`),
    `--pause-every ${conditions.pauseEveryMs / 1000}s --loss ${lossPercentOf(conditions)}%`,
  ].join(" ");
}

/** Returns the command that checks `setting` on live nodes. */
const checkCommandOf = (network: Network, setting: TimingSetting): string =>
  `graft timing --clients-only ${networkFlagsOf(network)} ${timingFlagsOf(setting)}`;

/**
 * Returns the command that measures a crash without disconnect events, with the recommended setting, if any. It needs
 * a real nats-server, which has no sites, so all its nodes get the longest round trip.
 */
export function crashCommandOf(
  { nodes, conditions }: Network,
  { recommended, recommendedForClients }: Highlights,
): string {
  const result = recommended ?? recommendedForClients;
  const { layout: _, ...plain } = conditions;
  const command = `graft bench failover --case crash-503-idle ${networkFlagsOf({ nodes, conditions: plain })}`;
  return result === null ? command : `${command} ${timingFlagsOf(result.setting)}`;
}

/**
 * Returns the wrapped paragraphs that end the report. They give one recommendation, which ends with its flags. A
 * shorter setting for clients gets one line below it.
 */
export function adviceLines(translate: TimingTranslate, highlights: Highlights, network: Network): string[] {
  const { recommended, recommendedForClients: forClients, current } = highlights;
  if (forClients === null) return [wrapReport(translate("none"))];
  const now = current === null ? [] : [wrapReport(currentText(translate, current, highlights))];
  if (forClients === recommended)
    return [
      ...now,
      adviceOn(translate, translate(forClients.isStable ? "use.all" : "use.clients"), forClients, network),
    ];
  if (recommended !== null) {
    const shorter = translate("use.clientsToo", { flags: timingFlagsOf(forClients.setting) });
    return [...now, `${adviceOn(translate, translate("use.all"), recommended, network)}\n${shorter}`];
  }
  const check = `${wrapReport(translate("simulatedOnly"))}\n  ${checkCommandOf(network, forClients.setting)}`;
  return [
    ...now,
    wrapReport(translate("none.lease")),
    `${adviceOn(translate, translate("use.clients"), forClients, network)}\n${check}`,
  ];
}

function adviceOn(translate: TimingTranslate, heading: string, result: TimingResult, network: Network): string {
  const { setting, siteLoss, siteLossWrite, falseElectionsPerDayMax: count } = result;
  const { layout } = network.conditions;
  const { ttlMs, callTimeoutMs } = clientDefaultsOf(setting);
  const costs = [
    translate("cost.failover", { ms: whole(result.pause.p50) }),
    ...(layout && siteLoss
      ? [translate("cost.siteLoss", { site: leaderSiteOf(layout), ms: whole(siteLoss.p50) })]
      : []),
    ...(layout && siteLossWrite
      ? [translate("cost.siteLossWrite", { site: clientSiteOf(layout), ms: whole(siteLossWrite.p50) })]
      : []),
    ...(layout ? criticalSiteLines(translate, layout) : []),
    ...(count === null ? [] : [boundText(translate, count, result, network)]),
    translate("cost.clients", {
      ttl: formatSpan(ttlMs, translate.language),
      timeout: formatSpan(callTimeoutMs, translate.language),
    }),
    ...(isHeartbeatCapped(setting) ? [translate("capped.advice", { ms: result.usedHeartbeatMs })] : []),
    ...(result.isStable ? [] : [translate("cost.lease", { share: leasePercent(result) })]),
    ...(ttlMs > LEASE_TTL_MS ? [translate("clients.longer", { ttlMs })] : []),
  ];
  const how = translate("recommended", { options: timingOptionsOf(setting), flags: timingFlagsOf(setting) });
  return wrapReport([heading, ...costs.map((cost) => `  ${cost}`), how].join("\n"));
}

function boundText(translate: TimingTranslate, count: number, { watchedMs }: TimingResult, network: Network): string {
  const { layout } = network.conditions;
  return layout && hardestStateOf(layout)
    ? translate("cost.elections.sites", { count, span: formatSpan(watchedMs / 2, translate.language) })
    : translate("cost.elections", { count, span: formatSpan(watchedMs, translate.language) });
}

function currentText(translate: TimingTranslate, current: TimingResult, highlights: Highlights): string {
  if (current === highlights.recommended) return translate("current.same");
  if (current === highlights.recommendedForClients) return translate("current.forClients");
  const verdict = settingVerdict(translate, current);
  return translate("current.other", {
    flags: usedFlagsOf(translate, current.setting),
    verdict,
    ms: whole(current.pause.p50),
  });
}

export function liveVerdictOf(
  simulated: TimingResult,
  live: TimingResult,
  isForClients: boolean,
): "agrees" | "differs" | "unstable" {
  if (!(isForClients ? live.isStableForClients : live.isStable)) return "unstable";
  const agrees = (["crash", "pause", "siteLoss"] as const).every((failure) => {
    const predictedMs = simulated[failure]?.p50 ?? 0;
    return Math.abs((live[failure]?.p50 ?? 0) - predictedMs) <= Math.max(TOLERANCE.ms, TOLERANCE.share * predictedMs);
  });
  return agrees ? "agrees" : "differs";
}
