/**
 * Describes the status of a cluster for people: the verdict, a table of the nodes, the store, the last
 * leader change and the alarms.
 */
import { formatBytes, formatSize, formatTime } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { type NumberFormat, SHORT_NUMBERS, WHOLE_NUMBERS } from "../../i18n/large-numbers.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { alarmText, statusTranslator } from "../../i18n/status-messages.ts";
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
import type { NodeStatus, StoreUsage } from "../../lib/operations/operator/node-status.ts";
import { MEMORY_WARNING_PERCENT } from "../../lib/raft/ports/memory.ts";
import { clustersById, conflictLines, expectedClusterLines, hasRival, otherClusterLines } from "./status-clusters.ts";
import { endedAlarmLines, findingLines } from "./status-findings.ts";
import { memberLines, verdictOf } from "./status-verdict.ts";

const COLUMNS = ["node", "role", "term", "applied", "lag", "version", "disk", "state"] as const;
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
  const verdict = [verdictOf, otherClusterLines, memberLines].flatMap((linesOf) => linesOf(status, language));
  const { clusterId } = status;
  const id = clusterId === null ? [] : [statusTranslator(language)("clusterId", { clusterId })];
  return [verdict, nodeTable(status.nodes, language, columns), [...id, ...notesOf(status, language)]];
}

/** Describes all clusters alike, each with a table and notes of its own. */
function rivalSections(status: ClusterStatus, language: Language, columns: number): string[][] {
  const translate = statusTranslator(language);
  const clusterIds = [...clustersById(status).map(({ clusterId }) => clusterId), null];
  const sections = clusterIds.map((clusterId) => {
    const alone = judgeAlone(status, clusterId);
    if (alone.nodes.length === 0) return [];
    const heading = clusterId === null ? translate("clusters.none") : translate("clusters.heading", { clusterId });
    const table = nodeTable(alone.nodes, language, columns);
    return [heading, ...table, ...memberLines(alone, language), ...notesOf(alone, language)];
  });
  return [conflictLines(status, language), ...sections];
}

/** Shortens terms and indexes only if the table is otherwise too wide. */
function nodeTable(nodes: readonly MemberStatus[], language: Language, columns: number): string[] {
  if (nodes.length === 0) return [];
  const header = COLUMNS.map((column) => statusTranslator(language)(`column.${column}`));
  const linesWith = (numbers: NumberFormat): string[] =>
    tableLines([header, ...nodes.map((node) => cellsOf(node, language, numbers))]);
  const whole = linesWith(WHOLE_NUMBERS);
  return whole.every((line) => textWidth(line) < columns) ? whole : linesWith(SHORT_NUMBERS);
}

function cellsOf(node: MemberStatus, language: Language, numbers: NumberFormat): string[] {
  const { id, role, lag, version, problem, detail } = node;
  const term = node.term === null ? null : numbers.term(node.term);
  const appliedIndex = node.appliedIndex === null ? null : numbers.index(node.appliedIndex);
  const roleName = role && translatorFor(language)(role === "learner" ? "members.learner" : `role.${role}`);
  const disk = detail?.report ? formatBytes(detail.report.logBytes) : null;
  const state = statusTranslator(language)(`node.${problem ?? "ready"}`);
  return [id, roleName, term, appliedIndex, lag, version, disk, state].map((cell) => printable(String(cell ?? "-")));
}

function notesOf(status: ClusterStatus, language: Language): string[] {
  const { alarms, lastLeaderChange: why } = status;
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
  for (const { id, detail } of nodes) {
    const subject = detail?.namespaces.refusedSubject;
    if (subject) notes.push(translate("namespacesRefused", { node: id, subject }));
  }
  if (why !== null)
    notes.push(
      translate("lastChange", { time: formatTime(why.atMs), why: whySentence(translatorFor(language), why, false) }),
      ...endedAlarmLines(status, language),
    );
  const limited = nodes.filter(({ detail, problem }) => detail === null && problem !== "down");
  if (limited.length > 0) notes.push(translate("limited", { nodes: limited.map(({ id }) => id).join(", ") }));
  notes.push(...expectedClusterLines(status, language));
  notes.push(...nodes.flatMap((node) => memoryWarning(node, language) ?? []), ...findingLines(status, language));
  return [...notes, ...alarms.map((alarm) => translate("alarm", { text: alarmText(alarm, language) }))];
}

function waitNotes({ cluster, nodes }: ClusterStatus, language: Language): string[] {
  return nodes.flatMap(({ id, detail }) => {
    if (!detail?.waitingFor) return [];
    const wait = waitSentence(translatorFor(language), detail.waitingFor, cluster);
    return [statusTranslator(language)("waits", { node: id, wait })];
  });
}

function storeNotes({ store, namespaces }: NodeStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const usageText = (usage: StoreUsage): string => {
    const values = { ...usage, size: formatSize(usage.bytes), quota: formatSize(usage.quotaBytes) };
    return translate(usage.quotaBytes === 0 ? "usageWithoutQuota" : "usage", values);
  };
  if (namespaces.count === 1) return [translate("store", { usage: usageText(store) })];
  const shown = namespaces.fullest.slice(0, NAMESPACES_MAX);
  const count = namespaces.count - shown.length;
  return [
    ...shown.map((usage) => translate("namespace", { namespace: usage.name, usage: usageText(usage) })),
    ...(count > 0 ? [translate("moreNamespaces", { count })] : []),
  ];
}

/** Each node must have left its commands behind before the handlers may change, so all of them are asked. */
function machineNotes(latest: NodeStatus, nodes: readonly MemberStatus[], language: Language): string[] {
  const translate = statusTranslator(language);
  const logs = nodes.flatMap(({ detail }) => detail?.machine?.logs ?? []);
  const bytes = latest.machine?.bytes ?? null;
  const size = bytes === null ? [] : [translate("machine", { size: formatSize(bytes) })];
  if (logs.includes("commands")) return [...size, translate("machine.commands")];
  return logs.length > 0 && !logs.includes("outcomes") ? [translate("machine.waits")] : size;
}

function jobNotes({ jobs }: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  if (jobs === null) return [translate("jobsUnknown")];
  return jobs === undefined || jobs.schedules + jobs.shards === 0 ? [] : [translate("jobs", jobs)];
}

/** Whether the node is near the memory alarm, or beyond it. */
export const isShortOfMemory = ({ detail }: MemberStatus): boolean =>
  (detail?.memory?.budgetPercent ?? 0) >= MEMORY_WARNING_PERCENT;

function memoryWarning(member: MemberStatus, language: Language): string | null {
  const memory = member.detail?.memory;
  if (memory === undefined || !isShortOfMemory(member)) return null;
  const translate = statusTranslator(language);
  return translate("memory.warning", {
    node: member.id,
    percent: memory.budgetPercent,
    heap: formatSize(memory.heapBytes),
    heapLimit: formatSize(memory.heapLimitBytes),
    resident: formatSize(memory.residentBytes),
    residentLimit: formatSize(memory.residentLimitBytes),
  });
}
