/**
 * Formats a fault in the scenario language. `parse-fault.ts` reads the text back as the same fault, so a line from a
 * log or a timeline can be pasted into a scenario. Only the faults of an application's clients have no statement.
 *
 * The text is safe to print: the control characters in a client's name are escaped.
 */
import { printable, printableJsonText } from "../../i18n/text-width.ts";
import type { DiskFault, FaultLink, Filter, LinkCondition, ScenarioFault } from "./fault.ts";

const lasting = (forMs: number | null): string => (forMs === null ? "" : ` for ${forMs}ms`);
const list = (nodes: readonly string[]): string => nodes.join(" ");
/** The name of a client may be any text. */
const quoted = (name: string): string =>
  /^[A-Za-z_][\w-]*$/.test(name) ? name : printableJsonText(JSON.stringify(name));
const end = (node: string | null): string => node ?? "all";
const percent = (part: number): string => `${Number((part * 100).toFixed(6))}%`;

const filterText = ({ kind, from, to }: Filter<string>): string =>
  `${kind ?? "any"}${from === null ? "" : ` from ${from}`}${to === null ? "" : ` to ${to}`}`;

/**
 * Writes `<>` if the first two links are opposites. Otherwise writes only the first link, because a line can name no
 * more.
 */
function linksText([one, other]: readonly FaultLink<string>[]): string {
  if (one === undefined) return "all > all";
  const isBoth = other !== undefined && other.from === one.to && other.to === one.from;
  return `${end(one.from)} ${isBoth ? "<>" : ">"} ${end(one.to)}`;
}

const conditionText = (how: LinkCondition): string =>
  how.type === "delay" || how.type === "reorder"
    ? `${how.type} ${how.minMs}ms..${how.maxMs}ms`
    : `${how.type} ${percent(how.chance)}`;

function diskText(how: DiskFault): string {
  if (how.type === "slow") return `slow ${how.ms}ms`;
  return how.type === "failsFsync" ? "fails fsync" : how.type;
}

const signed = (rate: number): string => `${rate < 1 ? "" : "+"}${percent(rate - 1)}`;

export function faultText(fault: ScenarioFault<string>): string {
  switch (fault.type) {
    case "crash":
    case "restart":
    case "stop":
    case "wipe":
    case "resume":
    case "isolate":
      return `${fault.type} ${list(fault.nodes)}`;
    case "pause":
    case "suspend":
    case "clog":
    case "disconnect":
      return `${fault.type} ${list(fault.nodes)}${lasting(fault.forMs)}`;
    case "slowLoop":
      return `slow ${list(fault.nodes)} ${fault.busyMs}ms every ${fault.everyMs}ms${lasting(fault.forMs)}`;
    case "tornWrite":
      return `tear ${list(fault.nodes)}`;
    case "powerLoss":
      return `power loss ${list(fault.nodes)}`;
    case "copy":
      return `copy ${fault.node} as ${fault.as}`;
    case "cut":
      return `cut ${linksText(fault.links)}`;
    case "partition":
      return `partition ${fault.sides.map((side) => list(side.map(quoted))).join(" | ")}`;
    case "heal":
    case "release":
      return fault.type;
    case "link":
      return `link ${linksText(fault.links)} ${conditionText(fault.weather)}`;
    case "block":
    case "hold":
      return `${fault.type} ${filterText(fault.filter)}`;
    case "deliver":
    case "drop":
    case "duplicate":
      return `${fault.type} held ${filterText(fault.filter)}`;
    case "rival":
      return `rival cluster ${fault.as.join(" ")}`;
    case "drift":
      return `clock ${fault.node} drift ${signed(fault.rate)}`;
    case "jump":
      return `clock ${fault.node} jump ${fault.ms}ms`;
    case "disk":
      return `disk ${list(fault.nodes)} ${diskText(fault.how)}`;
    case "corrupt":
      return `corrupt ${list(fault.nodes)} ${fault.file}`;
    case "broker":
      return `broker restart for ${fault.downMs}ms`;
    case "brokerStop":
      return `broker stop${lasting(fault.forMs)}`;
    case "brokerPause":
      return `broker pause${lasting(fault.forMs)}`;
    case "ofClient":
      return `${fault.how.type} client ${printable(fault.client)}${fault.how.type === "delay" ? ` ${fault.how.ms}ms` : ""}`;
    case "clients":
      return fault.count === 0 ? "clients stop" : `clients ${fault.count}`;
  }
}
