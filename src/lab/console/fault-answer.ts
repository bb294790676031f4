/**
 * Describes an injected fault in a sentence, with its duration. Affected nodes are named by id, even if the user typed
 * `leader`.
 */

import { joinClauses } from "../../i18n/clauses.ts";
import { formatSpan } from "../../i18n/format.ts";
import type { MessageKey, Translate } from "../../i18n/messages.ts";
import { printable } from "../../i18n/text-width.ts";
import type { DiskFault, Fault, FaultLink, Filter, LinkCondition } from "../faults/fault.ts";
import { isDoneOnce } from "../faults/kinds-of-fault.ts";

/** `lastsMs` is null for a fault that lasts until it is healed. */
export function faultAnswer(
  translate: Translate,
  fault: Fault<string>,
  lastsMs: number | null,
  isOnPage: boolean,
): string {
  const what = joinClauses(translate.language, clauses(translate, fault));
  if (isDoneOnce(fault)) return what;
  return lastsMs === null
    ? translate(isOnPage ? "prompt.untilHeal.page" : "prompt.untilHeal", { what })
    : translate("prompt.for", { what, time: formatSpan(lastsMs, translate.language) });
}

function clauses(translate: Translate, fault: Fault<string>): string[] {
  switch (fault.type) {
    case "crash":
    case "stop":
    case "restart":
    case "wipe":
    case "resume":
    case "pause":
    case "clog":
    case "disconnect":
    case "tornWrite":
    case "isolate": {
      const { type, nodes } = fault;
      return nodes.map((node) => translate(`prompt.did.${type}`, { node }));
    }
    case "slowLoop": {
      const times = {
        busy: formatSpan(fault.busyMs, translate.language),
        every: formatSpan(fault.everyMs, translate.language),
      };
      return fault.nodes.map((node) => translate("prompt.did.slowLoop", { node, ...times }));
    }
    case "disk":
      return fault.nodes.map((node) => diskClause(translate, node, fault.how));
    case "corrupt":
      return fault.nodes.map((node) => translate("prompt.did.flip", { node, file: fault.file }));
    case "partition":
      return [
        translate(fault.holds ? "prompt.did.holds" : "prompt.did.partition", {
          sides: sidesText(translate, fault.sides),
        }),
      ];
    case "cut":
      return [translate("prompt.did.cut", { links: linksText(translate, fault.links) })];
    case "link":
      return [linkConditionClause(translate, linksText(translate, fault.links), fault.weather)];
    case "block":
    case "hold":
      return [filterClause(translate, fault.type, fault.filter)];
    case "release":
      return [translate("prompt.did.release")];
    case "drift":
      return [translate("prompt.did.drift", { node: fault.node, drift: percent(fault.rate - 1) })];
    case "jump":
      return [translate("prompt.did.jump", { node: fault.node, time: signedSpan(translate, fault.ms) })];
    case "broker":
      return [translate("prompt.did.broker", { time: formatSpan(fault.downMs, translate.language) })];
    case "brokerStop":
    case "brokerPause":
      return [translate(`prompt.did.${fault.type}`)];
    // The prompt answers `heal` itself, and has no command for the faults of a client.
    case "heal":
    case "ofClient":
      return [fault.type];
  }
}

const DISK = {
  stuck: "prompt.did.diskStuck",
  full: "prompt.did.diskFull",
  failsFsync: "prompt.did.diskFailsFsync",
  well: "prompt.did.diskWell",
} as const satisfies Record<string, MessageKey>;

const diskClause = (translate: Translate, node: string, how: DiskFault): string =>
  how.type === "slow"
    ? translate("prompt.did.diskSlow", { node, time: formatSpan(how.ms, translate.language) })
    : translate(DISK[how.type], { node });

function linkConditionClause(translate: Translate, links: string, condition: LinkCondition): string {
  if ("chance" in condition)
    return translate(`prompt.did.${condition.type}`, { links, chance: percent(condition.chance) });
  const min = formatSpan(condition.minMs, translate.language);
  const max = formatSpan(condition.maxMs, translate.language);
  const time = min === max ? min : translate("prompt.timeRange", { min, max });
  return translate(`prompt.did.${condition.type}`, { links, time });
}

const filterClause = (translate: Translate, type: "block" | "hold", { kind, from, to }: Filter<string>): string =>
  translate(`prompt.did.${type}`, {
    kind: kind ?? translate("prompt.anyMessage"),
    links: linksText(translate, [{ from, to }]),
  });

const sidesText = (translate: Translate, sides: readonly (readonly string[])[]): string =>
  sides.map((side) => `[${printable(side.join(", "))}]`).join(translate("prompt.sides"));

/** The scenario language allows one link, in one direction or in both. */
function linksText(translate: Translate, [link, back]: readonly FaultLink<string>[]): string {
  const from = link?.from ?? translate("prompt.anyNode");
  const to = link?.to ?? translate("prompt.anyNode");
  return translate(back === undefined ? "prompt.link" : "prompt.links", { from, to });
}

const percent = (part: number): string => `${Number((part * 100).toFixed(4))}%`;
const signedSpan = (translate: Translate, ms: number): string =>
  `${ms < 0 ? "-" : "+"}${formatSpan(Math.abs(ms), translate.language)}`;
