/**
 * Ends a sweep over election timeouts with the `graft timing` commands for the networks that it has measured. The sweep
 * counts no false elections, so its own figures always favour the shortest timeout.
 */
import { TIMING_LIST_MAX, TIMING_NODES } from "../../src/cli/commands/timing/arguments.ts";
import { REPORT_COLUMNS, wrapReport } from "../../src/lab/console/wrap.ts";
import { type BenchOptions, isGiven, valuesOfRun } from "./arguments.ts";
import type { BenchTranslate } from "./messages.ts";
import { flagTextsOf, type SettingValues, withDefaults } from "./setting.ts";

/** These flags are passed on only if they were typed, so that `graft timing` keeps its assumption that hosts pause. */
const PASSED_ON = ["jitter", "loss", "sync", "pause", "pause-every", "lease"] as const;

/** Returns null unless the run has varied the election timeout. */
export function timingAdvice(translate: BenchTranslate, options: BenchOptions): string | null {
  if (!options.sweep?.varied.includes("election-timeout")) return null;
  const settings = valuesOfRun(options);
  const networkOf = (setting: SettingValues): string => networkFlagsOf(options, setting);
  const commands = distinct(settings.map(networkOf)).flatMap((network) =>
    commandsFor(
      options,
      network,
      settings.filter((setting) => networkOf(setting) === network),
    ),
  );
  const hasOtherSize = settings.some(({ nodes }) => timingSizeFor(nodes) !== nodes);
  const sentences = [...(hasOtherSize ? [translate("timing.sizes", TIMING_NODES)] : []), translate("timing.advice")];
  return [wrapReport(sentences.join("\n")), ...commands].join("\n");
}

const distinct = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

const timingSizeFor = (nodes: number): number => Math.min(Math.max(nodes, TIMING_NODES.min), TIMING_NODES.max);

/** The round trip is always given, because its default differs between the two commands. */
function networkFlagsOf(options: BenchOptions, setting: SettingValues): string {
  const nodes = timingSizeFor(setting.nodes);
  // Sites cannot be scaled to another size, so their longest round trip then stands in for them.
  const { layout, ...plain } = setting;
  const hasSites = layout !== undefined && nodes === setting.nodes;
  const texts = flagTextsOf(hasSites ? setting : plain);
  const size = nodes === TIMING_NODES.byDefault ? [] : [`--nodes ${nodes}`];
  return [
    ...(hasSites ? [`--sites ${texts.sites}`] : size),
    `--rtt ${texts.rtt}`,
    ...PASSED_ON.filter((flag) => isGiven(options, flag)).map((flag) => `--${flag} ${texts[flag]}`),
  ].join(" ");
}

/** `settings` share one network. They take several commands only if a list would be too long for `graft timing`. */
function commandsFor(options: BenchOptions, network: string, settings: readonly SettingValues[]): string[] {
  const timeouts = distinct(settings.map((setting) => flagTextsOf(setting)["election-timeout"]));
  const heartbeats = isGiven(options, "heartbeat")
    ? distinct(settings.map((setting) => withDefaults(setting).heartbeatMs))
    : [];
  if (Math.max(timeouts.length, heartbeats.length) > TIMING_LIST_MAX) {
    const middle = Math.ceil(settings.length / 2);
    return [settings.slice(0, middle), settings.slice(middle)].flatMap((half) => commandsFor(options, network, half));
  }
  const heartbeatFlag = heartbeats.length === 0 ? "" : ` --heartbeat ${heartbeats.join(",")}`;
  const start = `  graft timing --election-timeout ${timeouts.join(",")}${heartbeatFlag}`;
  const line = `${start} ${network}`;
  return [line.length <= REPORT_COLUMNS ? line : `${start} \\\n    ${network}`];
}
