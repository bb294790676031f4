/**
 * The alarms and warnings that stand under the first line of `graft status`. An alarm makes the cluster unhealthy, and
 * a warning changes no state. A warning is left out if an alarm of the same node says the same.
 */
import { findingsTranslator } from "../../i18n/findings-messages.ts";
import { formatSize, formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { alarmText, handlerText, statusTranslator } from "../../i18n/status-messages.ts";
import type { ClusterStatus } from "../../lib/operations/operator/cluster-status.ts";
import type { Alarm, NodeStatus } from "../../lib/operations/operator/node-status.ts";
import { MEMORY_WARNING_PERCENT, type MemoryUsage } from "../../lib/service/ports/memory.ts";
import { expectedClusterTexts } from "./status-clusters.ts";
import { answersOfMembers, applicationWarnings, type Warning } from "./status-findings.ts";

const SHOWN_HASH_CHARACTERS = 12;

export interface BadNews {
  readonly alarms: readonly string[];
  readonly warnings: readonly string[];
  /** Such as "1 alarm and 2 warnings", or null if there are neither. */
  readonly counts: string | null;
}

export function badNewsOf(status: ClusterStatus, language: Language): BadNews {
  const translate = statusTranslator(language);
  const alarms = status.alarms.map((alarm) => translate("alarm", { text: alarmTextIn(status, alarm, language) }));
  const ofCluster = [expectedClusterTexts, memoryTexts, handlerTexts, cpuTexts, machineTexts, moduleTexts]
    .flatMap((textsOf) => textsOf(status, language))
    .map((text): Warning => ({ line: findingsTranslator(language)("warning", { text }), count: 1 }));
  const warnings = [...ofCluster, ...applicationWarnings(status, language)];
  const count = warnings.reduce((sum, warning) => sum + warning.count, 0);
  const counts = [
    ...(alarms.length > 0 ? [translate("count.alarms", { count: alarms.length })] : []),
    ...(count > 0 ? [translate("count.warnings", { count })] : []),
  ];
  return {
    alarms,
    warnings: warnings.map(({ line }) => line),
    counts: counts.length === 0 ? null : counts.join(translate("count.and")),
  };
}

/** Adds to an alarm what the note or warning that it replaces would have said. */
function alarmTextIn(status: ClusterStatus, alarm: Alarm, language: Language): string {
  const translate = statusTranslator(language);
  const { type, node, values } = alarm;
  if (type === "permissions" && values.subject !== undefined)
    return translate("namespacesRefused", { node: node ?? "", subject: values.subject });
  const text = alarmText(alarm, language);
  const memory = answersOfMembers(status).find(({ id }) => id === node)?.memory;
  if (type !== "memory" || memory === undefined) return text;
  return translate("memory.alarm", { text, use: memoryUse(node ?? "", memory, language) });
}

export const alarmsAbout = ({ alarms }: ClusterStatus, id: string): Alarm[] => alarms.filter(({ node }) => node === id);

/** Whether the node is near the memory alarm, or beyond it. */
export const isShortOfMemory = (memory: MemoryUsage | undefined): memory is MemoryUsage =>
  memory !== undefined && memory.budgetPercent >= MEMORY_WARNING_PERCENT;

const memoryTexts = (status: ClusterStatus, language: Language): string[] =>
  answersOfMembers(status).flatMap(({ id, memory }) =>
    isShortOfMemory(memory) && !alarmsAbout(status, id).some(({ type }) => type === "memory")
      ? statusTranslator(language)("memory.warning", { use: memoryUse(id, memory, language) })
      : [],
  );

const memoryUse = (node: string, memory: MemoryUsage, language: Language): string =>
  statusTranslator(language)("memory.use", {
    node,
    percent: memory.budgetPercent,
    heap: formatSize(memory.heapBytes),
    heapLimit: formatSize(memory.heapLimitBytes),
    resident: formatSize(memory.residentBytes),
    residentLimit: formatSize(memory.residentLimitBytes),
  });

const handlerTexts = (status: ClusterStatus, language: Language): string[] =>
  answersOfMembers(status).flatMap(({ id: node, slowHandler }) => {
    if (slowHandler === undefined) return [];
    const { kind, name, waitedPercent: percent, windowMs } = slowHandler;
    if (alarmsAbout(status, node).some(({ values }) => values.handler === name)) return [];
    const handler = handlerText(kind, name, language);
    return findingsTranslator(language)("slowHandler", { node, handler, percent, time: formatSpan(windowMs) });
  });

/** Nodes often share a host, so one line names all that are short of CPU and have no slow handler. */
function cpuTexts(status: ClusterStatus, language: Language): string[] {
  const translate = findingsTranslator(language);
  const short = answersOfMembers(status).filter(
    ({ id, cpuShortage }) => cpuShortage && !alarmsAbout(status, id).some(({ values }) => values.cause === "cpu"),
  );
  const textOf = (key: "cpu" | "cpu.besideHandler", nodes: readonly NodeStatus[]): string[] => {
    const shortages = nodes.flatMap(({ cpuShortage }) => cpuShortage ?? []);
    if (shortages[0] === undefined) return [];
    const text = translate(key, {
      count: nodes.length,
      nodes: nodes.map(({ id }) => id).join(translate("separator")),
      percents: shortages.map(({ waitedPercent }) => `${waitedPercent}%`).join(translate("separator")),
      time: formatSpan(shortages[0].windowMs),
    });
    return [text];
  };
  const withHandler = short.filter(({ slowHandler }) => slowHandler !== undefined);
  const others = short.filter(({ slowHandler }) => slowHandler === undefined);
  return [...textOf("cpu.besideHandler", withHandler), ...textOf("cpu", others)];
}

/** The cluster refuses typed commands until the state machine has started. */
function machineTexts(status: ClusterStatus, language: Language): string[] {
  const logs = answersOfMembers(status).flatMap(({ machine }) => machine?.logs ?? []);
  const isWaiting = logs.length > 0 && logs.every((logged) => logged === "nothing");
  return isWaiting ? [statusTranslator(language)("machine.waits")] : [];
}

/** Names the modules only while they differ. A node without a hash differs from none. */
function moduleTexts(status: ClusterStatus, language: Language): string[] {
  const translate = findingsTranslator(language);
  const nodesByHash = new Map<string, string[]>();
  for (const { id, moduleHash } of answersOfMembers(status)) {
    if (moduleHash === undefined) continue;
    const node = id === status.leader ? translate("modules.leader", { node: id }) : id;
    nodesByHash.set(moduleHash, [...(nodesByHash.get(moduleHash) ?? []), node]);
  }
  if (nodesByHash.size < 2) return [];
  const modules = [...nodesByHash].map(([hash, nodes]) =>
    translate("modules.one", { hash: hash.slice(0, SHOWN_HASH_CHARACTERS), nodes: nodes.join(translate("separator")) }),
  );
  return [translate("modules", { modules: modules.join(translate("modules.separator")) })];
}
