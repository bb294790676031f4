/** The first lines of `graft status`: the state of the cluster, what is wrong with its members, and the next step. */
import { findingsTranslator } from "../../i18n/findings-messages.ts";
import { formatSpan, formatTimeWithZone } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { statusTranslator } from "../../i18n/status-messages.ts";
import type { ClusterStatus, MemberStatus } from "../../lib/operations/operator/cluster-status.ts";
import {
  commandsHeldByDownMembers,
  cutOffMembers,
  hasWorkingQuorum,
  unreachedFollowers,
  unreachedLeader,
  votersOutAtLastQuorum,
} from "../../lib/operations/operator/findings.ts";
import { listText, quoted } from "./status-findings.ts";
import { badNewsOf } from "./status-warnings.ts";

/** A voter whose disk is full or hangs is named by its alarm. */
const LOSSES = ["down", "dataLost"] as const;

/** Returns the first line, which also counts the alarms and warnings, then those, and then what to do. */
export function verdictLines(status: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const { alarms, warnings, counts } = badNewsOf(status, language);
  const [verdict = "", ...advice] = verdictOf(status, language);
  if (counts === null) return [verdict, ...advice];
  const { cluster, state, leader, term } = status;
  const first =
    state === "healthy"
      ? translate("state.healthyWith", { cluster, counts, leader: leader ?? "", term: term ?? "" })
      : translate("state.withCounts", { verdict, counts });
  return [first, ...alarms, ...warnings, ...advice];
}

/** If nothing can be committed, the verdict also names the missing voters and the way out. */
function verdictOf(status: ClusterStatus, language: Language): string[] {
  const { cluster, state, leader, term, missingQuorum } = status;
  const translate = statusTranslator(language);
  const joiners = joinersAlone(status);
  if (joiners.length > 0) {
    const advice = status.nodes.some(hearsOtherKey) ? "joiners.keyAdvice" : "joiners.advice";
    return [translate("joiners.alone", { cluster, nodes: joiners.join(", ") }), translate(advice)];
  }
  const values = { cluster, leader: leader ?? "", term: term ?? "" };
  const unreached = unreachedLeader(status);
  if (unreached !== null) {
    const about = { ...values, leader: unreached.leader, nodes: unreached.followers.join(", ") };
    const lines = [translate("unreached.leader", about), translate("unreached.advice", about)];
    if (state !== "noQuorum") return lines;
    const silent = status.nodes.filter(({ problem }) => problem === "down").map(({ id }) => id);
    return [...lines, translate("unreached.noQuorum", { nodes: silent.join(", ") })];
  }
  if (missingQuorum === undefined) return [translate(`state.${state}`, values)];
  if (unreachedFollowers(status).length > 0 && hasWorkingQuorum(status)) return [translate("state.degraded", values)];
  const losses = LOSSES.filter((loss) => missingQuorum[loss].length > 0);
  const lines = losses.map((loss) => translate(`missing.${loss}`, { nodes: missingQuorum[loss].join(", ") }));
  if (missingQuorum.stalled.length > 0)
    return [translate("missing.stalled", { cluster, nodes: missingQuorum.stalled.join(", ") }), ...lines];
  const { isChangeStuck, dataLost, cannotStore } = missingQuorum;
  // A rescue can lose writes, and is never needed while every voter answers with its data.
  if (losses.length > 0) lines.push(translate(isChangeStuck ? "missing.stuckChangeAdvice" : "missing.majorityAdvice"));
  if (isChangeStuck) return [translate("missing.stuckChange", values), ...lines];
  const areAllDown = dataLost.length === 0 && cannotStore.length === 0;
  return [translate(areAllDown ? "state.noQuorum" : "missing.majority", values), ...lines];
}

/** Returns the ids of the nodes that answer if they all only join, so that no cluster will form. */
function joinersAlone({ state, nodes }: ClusterStatus): string[] {
  const answering = nodes.filter(({ detail }) => detail !== null);
  const areAllJoining = answering.every(({ detail }) => detail?.waitingFor?.type === "admission");
  return state === "forming" && areAllJoining ? answering.map(({ id }) => id) : [];
}

/** The sender of such messages may be a member that runs, so a restore would be the wrong advice. */
const hearsOtherKey = ({ detail }: MemberStatus): boolean =>
  detail?.waitingFor?.type === "admission" && detail.waitingFor.keyMismatch !== undefined;

/** Says since when each member that is down has been silent, and which typed commands it holds up. */
function downLines(status: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const lines: string[] = [];
  for (const { id: node, silence } of status.nodes) {
    if (silence === undefined) continue;
    const values = { node, since: formatTimeWithZone(silence.sinceMs), time: formatSpan(silence.forMs, language) };
    lines.push(translate(silence.mayBeLonger ? "down.sinceElection" : "down.since", values));
  }
  for (const { node, names, count } of commandsHeldByDownMembers(status))
    lines.push(
      translate("down.holds", { node, count, names: listText(names.map(quoted), count, findingsTranslator(language)) }),
    );
  return lines;
}

/** Names the members that are down, unreached, out or cut off, and the former members that still run. */
export function memberLines(status: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const lines = downLines(status, language);
  const unreached = unreachedFollowers(status);
  if (unreached.length > 0)
    lines.push(translate("unreached.followers", { count: unreached.length, nodes: unreached.join(", ") }));
  const out = votersOutAtLastQuorum(status);
  if (out.length > 0) lines.push(translate("lastQuorum", { count: out.length, nodes: out.join(", ") }));
  for (const { id, mayHaveOtherKey } of cutOffMembers(status))
    lines.push(translate(mayHaveOtherKey ? "cutOff.keyOrNats" : "cutOff.nats", { node: id }));
  // A leader that removes itself is no member either, and steps down by itself.
  const former = status.nodes.filter(({ problem, role }) => problem === "notMember" && role !== "leader");
  // Without a quorum it is not known which nodes are the former members.
  if (former.length > 0 && status.state !== "noQuorum")
    lines.push(translate("stranger.former", { nodes: former.map(({ id }) => id).join(", ") }));
  return lines;
}
