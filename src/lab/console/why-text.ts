/** The answer to `why`: what is known about one leader change, a line for each fact, in the order of events. */

import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import { tableLines } from "../../i18n/text-width.ts";
import { whyCause } from "../../i18n/why-sentence.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";

export function whyLines(translate: Translate, why: Why): string[] {
  const { leader, term, cause, final, evidence } = why;
  const groups: [label: string, facts: string[]][] = [
    [translate("explain.cause"), [cause === "firstElection" ? translate("explain.first") : whyCause(translate, why)]],
    [translate("explain.oldLeader"), oldLeaderFacts(translate, why)],
    [translate("explain.signs"), signs(translate, why)],
    [translate("explain.campaign"), campaignFacts(translate, why)],
    [
      translate("explain.result"),
      [translate("explain.won", { leader, time: formatSpan(evidence.askedMs, translate.language) })],
    ],
  ];
  return [
    translate("explain.head", { leader, term }),
    ...tableLines(groups.flatMap(([label, facts]) => facts.map((fact, at) => [at === 0 ? label : "", fact]))),
    ...(final ? [] : [translate("why.notFinal")]),
  ];
}

/** Returns what the old leader has reported about itself. */
function oldLeaderFacts(translate: Translate, { previous: node, evidence }: Why): string[] {
  if (node === null) return [];
  const { steppedDown, errorCode } = evidence;
  const facts: string[] = [];
  if (steppedDown !== null)
    facts.push(translate("explain.steppedDown", { node, cause: translate(`cause.${steppedDown}`) }));
  if (errorCode !== null) facts.push(translate("explain.error", { node, code: errorCode }));
  return facts;
}

/** Returns how the other nodes noticed that the old leader was gone. */
function signs(translate: Translate, { leader, previous, evidence }: Why): string[] {
  if (previous === null) return [];
  const { silenceMs, hint, missedBy } = evidence;
  const facts: string[] = [];
  if (silenceMs !== null)
    facts.push(translate("explain.silence", { leader, previous, time: formatSpan(silenceMs, translate.language) }));
  if (hint !== null) facts.push(translate(`why.hint.${hint}`));
  if (missedBy.length > 0) facts.push(translate("explain.missedBy", { nodes: missedBy.join(", "), previous }));
  return facts;
}

/** Returns what made the new leader campaign, if that is known. */
function campaignFacts(translate: Translate, { leader, cause, evidence: { campaign } }: Why): string[] {
  if (cause === "firstElection") return [translate("explain.campaign.first", { leader })];
  const isNamed = campaign === "electionTimeout" || campaign === "leaderGone" || campaign === "timeoutNow";
  return isNamed ? [translate(`explain.campaign.${campaign}`, { leader })] : [];
}
