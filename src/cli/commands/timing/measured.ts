/** `graft timing --measure`: its flags, and the delays that it reads from a running cluster. */
import { formatSpan } from "../../../i18n/format.ts";
import { tableLines } from "../../../i18n/text-width.ts";
import { type ClusterDelays, type DelayName, readDelays } from "../../../lab/timing/cluster-delays.ts";
import type { TimingConditions } from "../../../lab/timing/conditions.ts";
import { openOperatorChannel } from "../../../lib/operations/operator/channel.ts";
import { chooseCluster } from "../../../lib/operations/operator/chosen-cluster.ts";
import { answersIn } from "../../../lib/operations/operator/cluster-status.ts";
import { requestStatus } from "../../../lib/operations/operator/status.ts";
import type { GivenValues } from "../../args/arguments.ts";
import { type ClusterTarget, clientFlags, connectionOptions, targetOf } from "../../args/client-flags.ts";
import { type Flag, switchFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { CommandRun, TypedCommand } from "../../framework/define-command.ts";
import { CONDITION_MS_MAX } from "./arguments.ts";
import { timingText, timingTranslator } from "./text.ts";

const CONNECTION_FLAGS = clientFlags("5s");
const DELAYS: readonly DelayName[] = ["rtt", "sync", "pause"];

export const MEASURE_FLAGS: readonly Flag[] = [
  switchFlag("measure", { help: timingText("help.measure"), variable: null }),
  ...CONNECTION_FLAGS,
];

/** Returns null without `--measure`. */
export function measuredTargetOf(typed: TypedCommand): ClusterTarget | null {
  if (typed.given.has("measure")) return targetOf(typed);
  const unused = CONNECTION_FLAGS.find(({ name }) => typed.given.typed.has(name));
  if (unused !== undefined) throw usageError(timingText("needsMeasure", { option: unused.name }));
  return null;
}

/** Prints what the nodes report. Returns null after reporting that none answers. */
export async function measureCluster(run: CommandRun, target: ClusterTarget): Promise<ClusterDelays | null> {
  const { name: cluster, timeoutMs } = target;
  const channel = await openOperatorChannel(connectionOptions(target));
  try {
    const status = await requestStatus(channel, timeoutMs);
    if (status.nodes.length === 0) {
      run.fail("NO_LEADER", timingText("noCluster", { cluster }), { cluster });
      return null;
    }
    chooseCluster(channel, answersIn(status));
    const delays = await readDelays(channel, status, timeoutMs);
    printDelays(run, cluster, delays);
    return delays;
  } finally {
    await channel.close();
  }
}

function printDelays(run: CommandRun, cluster: string, delays: ClusterDelays): void {
  const translate = timingTranslator(run.language);
  if (delays.silent.length > 0) run.printError(translate("silent", { nodes: delays.silent.join(", ") }));
  const rows = DELAYS.flatMap((name) => {
    if (delays[name] === null) return [];
    const { ms, node, coveredMs } = delays[name];
    return [
      [`  --${name} ${ms}ms`, translate(`measured.${name}`, { node, span: formatSpan(coveredMs, translate.language) })],
    ];
  });
  if (rows.length > 0) run.print(`${translate("measured", { cluster })}\n${tableLines(rows).join("\n")}\n`);
  if (delays.slowNode === undefined) return;
  const { node, measuredBy, ms, othersMs } = delays.slowNode;
  const finding = translate(`slowNode.${measuredBy}`, {
    node,
    time: formatSpan(ms, translate.language),
    others: formatSpan(othersMs, translate.language),
  });
  run.print(`${translate("slowNode", { finding, node })}\n`);
}

/**
 * Returns the measured values that no flag overrides. Returns null after reporting the flags that the user must pass.
 */
export function measuredConditions(
  run: CommandRun,
  delays: ClusterDelays,
  given: GivenValues,
): Partial<TimingConditions> | null {
  const wanted = DELAYS.filter((name) => !given.has(name));
  // In an outage, a delay may lack samples because it is so long.
  const mayAssume = delays.isHealthy && delays.silent.length === 0;
  const missing = wanted.filter((name) => (delays[name] === null ? !mayAssume : delays[name].ms > CONDITION_MS_MAX));
  if (missing.length === 0)
    return Object.fromEntries(
      wanted.flatMap((name) => (delays[name] === null ? [] : [[`${name}Ms`, delays[name].ms]])),
    );
  const options = missing.map((name) => `--${name}`).join(", ");
  const reasons =
    delays.setting === null
      ? [timingText("missing.all", { options })]
      : missing.map((name) =>
          delays[name] === null ? timingText(`missing.${name}`) : timingText("missing.tooLong", { option: name }),
        );
  run.fail("INVALID_OPTION", (language) => reasons.map((reason) => reason(language)).join(" "), { options });
  return null;
}

/** A cluster reports only its longest round trip, so every pair of sites gets that one. */
export function withMeasured(conditions: TimingConditions, found: Partial<TimingConditions>): TimingConditions {
  const { layout } = conditions;
  const { rttMs } = found;
  if (layout === undefined || rttMs === undefined) return { ...conditions, ...found };
  const pairs = Object.keys(layout.rttMs).map((pair) => [pair, rttMs] as const);
  return { ...conditions, ...found, layout: { ...layout, rttMs: Object.fromEntries(pairs) } };
}

/**
 * Prints and returns the delays that neither the cluster nor a flag has given. A new cluster has
 * too few samples of some.
 */
export function assumedDelays(
  run: CommandRun,
  delays: ClusterDelays,
  given: GivenValues,
  conditions: TimingConditions,
): DelayName[] {
  const translate = timingTranslator(run.language);
  const assumed = DELAYS.filter((name) => !given.has(name) && delays[name] === null);
  const rows = assumed.map((name) => [`  --${name} ${conditions[`${name}Ms`]}ms`, translate(`missing.${name}`)]);
  if (rows.length > 0) run.print(`${translate("assumed")}\n${tableLines(rows).join("\n")}\n`);
  return assumed;
}
