/**
 * Builds the list of alarms and warnings from which `graft status` prints, with or without `--watch`. Findings that say
 * the same get the same subject, so the list keeps one of them (`finding-list.ts`).
 */
import { findingsTranslator } from "../../i18n/findings-messages.ts";
import { formatSize, formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { alarmText, handlerText, statusTranslator } from "../../i18n/status-messages.ts";
import type { ClusterStatus } from "../../lib/operations/operator/cluster-status.ts";
import type { Alarm, NodeStatus } from "../../lib/operations/operator/node-status.ts";
import { MEMORY_WARNING_PERCENT, type MemoryUsage } from "../../lib/service/ports/memory.ts";
import { DEFAULT_NAMESPACE } from "../../lib/service/ports/store.ts";
import { type StatusFinding, StatusFindings } from "./finding-list.ts";
import { expectedClusterFindings } from "./status-clusters.ts";
import { answersOfMembers, applicationFindings } from "./status-findings.ts";

const SHOWN_HASH_CHARACTERS = 12;

/** These alarms only say that something waits. On a node with a slow handler, it waits for that handler. */
const WAITING: readonly Alarm["type"][] = ["commandsQueued", "readsQueued", "leaseTooShort"];

export interface BadNews {
  readonly alarms: readonly string[];
  readonly warnings: readonly string[];
  readonly notes: readonly string[];
  /** Such as "1 alarm and 2 warnings", or null if there are neither. */
  readonly counts: string | null;
  /** It changes with the findings, but not with their ages and amounts. */
  readonly essence: readonly string[];
}

export function badNewsOf(status: ClusterStatus, language: Language): BadNews {
  const translate = statusTranslator(language);
  const { all, essence } = findingsOf(status, language);
  const linesOf = (level: StatusFinding["level"]): string[] =>
    all.filter((finding) => finding.level === level).map((finding) => lineOf(finding, language));
  const alarms = linesOf("alarm");
  const count = all.reduce((sum, { level, moreCount = 1 }) => sum + (level === "warning" ? moreCount : 0), 0);
  const counts = [
    ...(alarms.length > 0 ? [translate("count.alarms", { count: alarms.length })] : []),
    ...(count > 0 ? [translate("count.warnings", { count })] : []),
  ];
  return {
    alarms,
    warnings: linesOf("warning"),
    notes: linesOf("note"),
    counts: counts.length === 0 ? null : counts.join(translate("count.and")),
    essence,
  };
}

function lineOf({ level, text, namespace = DEFAULT_NAMESPACE, moreCount }: StatusFinding, language: Language): string {
  if (level === "alarm") return statusTranslator(language)("alarm", { text });
  if (level === "note" || moreCount !== undefined) return text;
  const translate = findingsTranslator(language);
  return namespace === DEFAULT_NAMESPACE ? translate("warning", { text }) : translate("warningIn", { namespace, text });
}

function findingsOf(status: ClusterStatus, language: Language): StatusFindings {
  const findings = new StatusFindings();
  const answers = answersOfMembers(status);
  const ofAlarm = (alarm: Alarm, subject = subjectOf(alarm)): StatusFinding => ({
    node: alarm.node,
    subject,
    level: "alarm",
    text: alarmTextIn(status, alarm, language),
  });
  const handlers = [
    ...status.alarms.filter(({ values }) => values.handler !== undefined).map((alarm) => ofAlarm(alarm)),
    ...answers.flatMap((answer) => handlerFindings(answer, language)),
  ];
  findings.add(...handlers);
  for (const alarm of status.alarms) {
    const cause = WAITING.includes(alarm.type) ? handlers.find(({ node }) => node === alarm.node) : undefined;
    findings.add(ofAlarm(alarm, cause?.subject));
  }
  findings.add(...expectedClusterFindings(status, language));
  findings.add(...answers.flatMap((answer) => memoryFindings(answer, language)));
  findings.add(...answers.flatMap((answer) => permissionFindings(answer, language)));
  findings.add(
    ...cpuFindings(
      answers.filter(({ id }) => !findings.has(id, "cpu")),
      language,
    ),
  );
  findings.add(...machineFindings(status, language), ...moduleFindings(status, language));
  findings.add(...applicationFindings(status, handlers.length > 0, language));
  return findings;
}

/** An alarm that has measured its cause is about that cause. */
function subjectOf({ type, values }: Alarm): string {
  if (values.handler !== undefined) return handlerSubject(values.handlerKind, values.handler);
  return String(values.cause ?? (values.namespace === undefined ? type : `${type} ${values.namespace}`));
}

const handlerSubject = (kind: unknown, name: string | number): string => `${kind ?? "command"} ${name}`;

const warning = (node: string | null, subject: string, text: string): StatusFinding => ({
  node,
  subject,
  level: "warning",
  text,
});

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

function memoryFindings({ id, memory }: NodeStatus, language: Language): StatusFinding[] {
  if (memory === undefined || memory.budgetPercent < MEMORY_WARNING_PERCENT) return [];
  return [
    warning(id, "memory", statusTranslator(language)("memory.warning", { use: memoryUse(id, memory, language) })),
  ];
}

const memoryUse = (node: string, memory: MemoryUsage, language: Language): string =>
  statusTranslator(language)("memory.use", {
    node,
    percent: memory.budgetPercent,
    heap: formatSize(memory.heapBytes),
    heapLimit: formatSize(memory.heapLimitBytes),
    resident: formatSize(memory.residentBytes),
    residentLimit: formatSize(memory.residentLimitBytes),
  });

function permissionFindings(
  { id: node, namespaces: { refusedSubject } }: NodeStatus,
  language: Language,
): StatusFinding[] {
  if (refusedSubject === null) return [];
  const text = statusTranslator(language)("namespacesRefused", { node, subject: refusedSubject });
  return [{ node, subject: "permissions", level: "note", text }];
}

function handlerFindings({ id: node, slowHandler }: NodeStatus, language: Language): StatusFinding[] {
  if (slowHandler === undefined) return [];
  const { kind, name, waitedPercent: percent, windowMs } = slowHandler;
  const values = { node, handler: handlerText(kind, name, language), percent, time: formatSpan(windowMs) };
  return [warning(node, handlerSubject(kind, name), findingsTranslator(language)("slowHandler", values))];
}

/** Nodes often share a host, so one line names all that are short of CPU and have no slow handler. */
function cpuFindings(answers: readonly NodeStatus[], language: Language): StatusFinding[] {
  const translate = findingsTranslator(language);
  const short = answers.filter(({ cpuShortage }) => cpuShortage !== undefined);
  const findingOf = (key: "cpu" | "cpu.besideHandler", nodes: readonly NodeStatus[]): StatusFinding[] => {
    const shortages = nodes.flatMap(({ cpuShortage }) => cpuShortage ?? []);
    if (shortages[0] === undefined) return [];
    const text = translate(key, {
      count: nodes.length,
      nodes: nodes.map(({ id }) => id).join(translate("separator")),
      percents: shortages.map(({ waitedPercent }) => `${waitedPercent}%`).join(translate("separator")),
      time: formatSpan(shortages[0].windowMs),
    });
    return [warning(null, `${key} ${nodes.map(({ id }) => id)}`, text)];
  };
  const withHandler = short.filter(({ slowHandler }) => slowHandler !== undefined);
  const others = short.filter(({ slowHandler }) => slowHandler === undefined);
  return [...findingOf("cpu.besideHandler", withHandler), ...findingOf("cpu", others)];
}

/** The cluster refuses typed commands until the state machine has started. */
function machineFindings(status: ClusterStatus, language: Language): StatusFinding[] {
  const logs = answersOfMembers(status).flatMap(({ machine }) => machine?.logs ?? []);
  const isWaiting = logs.length > 0 && logs.every((logged) => logged === "nothing");
  return isWaiting ? [warning(null, "machine", statusTranslator(language)("machine.waits"))] : [];
}

/** Names the modules only while they differ. A node without a hash differs from none. */
function moduleFindings(status: ClusterStatus, language: Language): StatusFinding[] {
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
  const text = translate("modules", { modules: modules.join(translate("modules.separator")) });
  return [warning(null, `modules ${modules}`, text)];
}
