/**
 * Describes the status of a cluster for people, with the bad news first: the verdict, the alarms and warnings, a table
 * of the nodes, the store and the last leader change. Counts of zero and empty namespaces are left out.
 */
import { findingsTranslator } from "../../i18n/findings-messages.ts";
import { formatBytes, formatSize, formatTimeWithZone } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { type NumberFormat, SHORT_NUMBERS, WHOLE_NUMBERS } from "../../i18n/large-numbers.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { statusTranslator } from "../../i18n/status-messages.ts";
import { printable, tableLines, textWidth } from "../../i18n/text-width.ts";
import { waitSentence } from "../../i18n/wait-sentence.ts";
import { whySentence } from "../../i18n/why-sentence.ts";
import {
  type ClusterStatus,
  isNonMember,
  judgeAlone,
  latestAnswer,
  type MemberStatus,
} from "../../lib/operations/operator/cluster-status.ts";
import type { Alarm, NodeStatus, StoreUsage } from "../../lib/operations/operator/node-status.ts";
import { clustersById, conflictLines, hasRival, otherClusterLines } from "./status-clusters.ts";
import { endedAlarmLines } from "./status-findings.ts";
import { memberLines, verdictLines } from "./status-verdict.ts";
import { badNewsOf } from "./status-warnings.ts";

const COLUMNS = ["node", "role", "term", "applied", "lag", "version", "log", "state"] as const;
const COUNTS = ["keys", "leases", "holders", "schedules", "shards"] as const;
/** `graft namespaces` shows the rest. */
const NAMESPACES_MAX = 5;

/** `columns` is the width of the terminal, if the lines go to one. */
export function statusLines(status: ClusterStatus, language: Language, columns = Number.POSITIVE_INFINITY): string[] {
  const sections = hasRival(status) ? rivalSections(status, language, columns) : sectionsOf(status, language, columns);
  // The notes quote text that came over the network.
  return sections
    .filter((lines) => lines.length > 0)
    .flatMap((lines, at) => (at === 0 ? lines : ["", ...lines]))
    .map(printable);
}

function sectionsOf(status: ClusterStatus, language: Language, columns: number): string[][] {
  const verdict = [verdictLines, otherClusterLines, memberLines].flatMap((linesOf) => linesOf(status, language));
  const { clusterId } = status;
  const id = clusterId === null ? [] : [statusTranslator(language)("clusterId", { clusterId })];
  return [verdict, nodeTable(status, language, columns), [...id, ...notesOf(status, language)]];
}

/** Describes all clusters alike, each with a table and notes of its own. */
function rivalSections(status: ClusterStatus, language: Language, columns: number): string[][] {
  const translate = statusTranslator(language);
  const clusterIds = [...clustersById(status).map(({ clusterId }) => clusterId), null];
  const sections = clusterIds.map((clusterId) => {
    const alone = judgeAlone(status, clusterId);
    if (alone.nodes.length === 0) return [];
    const heading = clusterId === null ? translate("clusters.none") : translate("clusters.heading", { clusterId });
    const { alarms, warnings } = badNewsOf(alone, language);
    const news = [...alarms, ...warnings, ...memberLines(alone, language)];
    return [heading, ...news, ...nodeTable(alone, language, columns), ...notesOf(alone, language)];
  });
  return [conflictLines(status, language), ...sections];
}

/** Shortens terms and indexes only if the table is otherwise too wide. */
function nodeTable(status: ClusterStatus, language: Language, columns: number): string[] {
  const { nodes } = status;
  if (nodes.length === 0) return [];
  const header = COLUMNS.map((column) => statusTranslator(language)(`column.${column}`));
  const linesWith = (numbers: NumberFormat): string[] =>
    tableLines([header, ...nodes.map((node) => cellsOf(status, node, language, numbers))]);
  const whole = linesWith(WHOLE_NUMBERS);
  return whole.every((line) => textWidth(line) < columns) ? whole : linesWith(SHORT_NUMBERS);
}

function cellsOf(status: ClusterStatus, node: MemberStatus, language: Language, numbers: NumberFormat): string[] {
  const { id, role, lag, version, detail } = node;
  const term = node.term === null ? null : numbers.term(node.term);
  const appliedIndex = node.appliedIndex === null ? null : numbers.index(node.appliedIndex);
  const roleName = role && translatorFor(language)(role === "learner" ? "members.learner" : `role.${role}`);
  const log = detail?.report ? formatBytes(detail.report.logBytes) : null;
  const alarms = status.alarms.filter((alarm) => alarm.node === id);
  const state = statusTranslator(language)(`node.${node.problem ?? stateOfReady(alarms)}`);
  return [id, roleName, term, appliedIndex, lag, version, log, state].map((cell) => printable(String(cell ?? "-")));
}

/** A node with an alarm may pass its probe, but the table must not suggest that all is well with it. */
function stateOfReady(alarms: readonly Alarm[]): "ready" | "diskFull" | "alarm" {
  if (alarms.some(({ type }) => type === "diskFull")) return "diskFull";
  return alarms.length > 0 ? "alarm" : "ready";
}

function notesOf(status: ClusterStatus, language: Language): string[] {
  const { lastLeaderChange: why } = status;
  const nodes = status.nodes.filter((node) => node.detail === null || !isNonMember(node));
  const translate = statusTranslator(language);
  const notes = waitNotes(status, language);
  const latest = latestAnswer(status);
  if (latest)
    notes.push(
      ...storeNotes(latest, language),
      ...machineNotes(latest, nodes, language),
      ...jobNotes(status, language),
    );
  notes.push(...badNewsOf(status, language).notes);
  if (why !== null)
    notes.push(
      translate("lastChange", {
        time: formatTimeWithZone(why.atMs),
        why: whySentence(translatorFor(language), why, false),
      }),
      ...endedAlarmLines(status, language),
    );
  const limited = nodes.filter(({ detail, problem }) => detail === null && problem !== "down");
  if (limited.length > 0) notes.push(translate("limited", { nodes: limited.map(({ id }) => id).join(", ") }));
  if (status.application?.areClientsUnknown) notes.push(findingsTranslator(language)("clientsUnknown"));
  return notes;
}

function waitNotes({ cluster, nodes }: ClusterStatus, language: Language): string[] {
  return nodes.flatMap(({ id, detail }) => {
    if (!detail?.waitingFor) return [];
    const wait = waitSentence(translatorFor(language), detail.waitingFor, cluster);
    return [statusTranslator(language)("waits", { node: id, wait })];
  });
}

const isUsed = ({ keys, leases, holders }: StoreUsage): boolean => keys + leases + holders > 0;

function storeNotes({ store, namespaces }: NodeStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const usageText = (usage: StoreUsage): string => {
    const sizes = { size: formatSize(usage.bytes), quota: formatSize(usage.quotaBytes) };
    const size = translate(usage.quotaBytes === 0 ? "usage.size" : "usage.sizeOfQuota", sizes);
    return [size, ...countTexts(usage, language)].join(translate("count.separator"));
  };
  const { count, fullest } = namespaces;
  if (count === 1) return [isUsed(store) ? translate("store", { usage: usageText(store) }) : translate("storeEmpty")];
  const used = fullest.filter(isUsed);
  const shown = used.slice(0, NAMESPACES_MAX);
  const lines = shown.map((usage) => translate("namespace", { namespace: usage.name, usage: usageText(usage) }));
  // A node reports only its fullest namespaces, so nothing is known of the others.
  if (shown.length < used.length || fullest.length < count)
    return [...lines, translate("moreNamespaces", { count: count - shown.length })];
  return lines.length > 0 ? lines : [translate("storeEmpty")];
}

/** Returns a text such as "keys 3" for each of the counts that is not zero. */
function countTexts(counts: Partial<Record<(typeof COUNTS)[number], number>>, language: Language): string[] {
  return COUNTS.flatMap((kind) => {
    const count = counts[kind] ?? 0;
    return count > 0 ? statusTranslator(language)(`count.${kind}`, { count }) : [];
  });
}

/** Each node must have left its commands behind before the handlers may change, so all of them are asked. */
function machineNotes(latest: NodeStatus, nodes: readonly MemberStatus[], language: Language): string[] {
  const translate = statusTranslator(language);
  const logs = nodes.flatMap(({ detail }) => detail?.machine?.logs ?? []);
  const bytes = latest.machine?.bytes ?? null;
  const size = bytes === null ? [] : [translate("machine", { size: formatSize(bytes) })];
  return logs.includes("commands") ? [...size, translate("machine.commands")] : size;
}

function jobNotes({ jobs }: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  if (jobs === null) return [translate("jobsUnknown")];
  const counts = countTexts(jobs ?? {}, language);
  return counts.length === 0 ? [] : [translate("jobs", { counts: counts.join(translate("count.separator")) })];
}
