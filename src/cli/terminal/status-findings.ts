/** What `graft status` says about the trouble of applications and their jobs, and about alarms that have ended. */
import { findingsTranslator } from "../../i18n/findings-messages.ts";
import { formatSpan, formatTimeWithZone } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { handlerText } from "../../i18n/status-messages.ts";
import type {
  ExpiredLease,
  FindingList,
  FutureRun,
  LongWait,
  PausedSchedule,
  ReachedLimit,
  ScheduleOverrun,
} from "../../lib/operations/application/findings.ts";
import { type ClusterStatus, isNonMember } from "../../lib/operations/operator/cluster-status.ts";
import type { EndedAlarm, NodeStatus } from "../../lib/operations/operator/node-status.ts";
import { DEFAULT_NAMESPACE } from "../../lib/service/ports/store.ts";
import type { EntryAge } from "../../lib/store/entry-age.ts";
import type { StatusFinding } from "./finding-list.ts";

type Translate = ReturnType<typeof findingsTranslator>;

export const answersOfMembers = ({ nodes }: ClusterStatus): NodeStatus[] =>
  nodes.flatMap((node) => (isNonMember(node) ? [] : (node.detail ?? [])));

/**
 * A slow handler causes waits, lost leases and late runs, which would bury it. But nothing shows whether one of them
 * has another cause. So while a handler is named, they are not listed, and one note counts them.
 */
export function applicationFindings(
  status: ClusterStatus,
  isHandlerNamed: boolean,
  language: Language,
): StatusFinding[] {
  const translate = findingsTranslator(language);
  const { application = {}, jobs } = status;
  const { limits, longWaits, expiredLeases, futureRuns, overruns, pausedSchedules } = application;
  const warning = (subject: unknown[], text: string): StatusFinding => ({
    node: null,
    subject: JSON.stringify(subject),
    level: "warning",
    text,
  });
  const findingsOf = <Item extends { readonly namespace: string }>(
    kind: "limits" | "longWaits" | "expiredLeases" | "futureRuns" | "overruns",
    list: FindingList<Item> | undefined,
    subjectOf: (item: Item) => unknown,
    describe: (item: Item, translate: Translate) => string,
  ): StatusFinding[] => {
    if (list === undefined) return [];
    const listed = list.items.map((item) => ({
      ...warning([kind, item.namespace, subjectOf(item)], describe(item, translate)),
      namespace: item.namespace,
    }));
    const count = list.count - listed.length;
    if (count === 0) return listed;
    return [...listed, { ...warning([kind], translate(`more.${kind}`, { count })), moreCount: count }];
  };
  const ofJobs = (kind: "failed" | "overdue" | "unserved" | "failing"): StatusFinding[] => {
    const count = jobs?.[kind] ?? 0;
    return count > 0 ? [warning([kind, count], translate(`jobs.${kind}`, { count }))] : [];
  };
  let unlisted = 0;
  const unlessHandler = (findings: StatusFinding[]): StatusFinding[] => {
    if (!isHandlerNamed) return findings;
    for (const { moreCount = 1 } of findings) unlisted += moreCount;
    return [];
  };
  const listed = [
    ...findingsOf("limits", limits, ({ limit }) => limit, limitText),
    ...unlessHandler(findingsOf("longWaits", longWaits, ({ kind, name }) => [kind, name], waitText)),
    ...unlessHandler(findingsOf("expiredLeases", expiredLeases, ({ client, names }) => [client, names], expiryText)),
    ...ofJobs("failed"),
    ...unlessHandler(ofJobs("overdue")),
    ...ofJobs("unserved"),
    ...ofJobs("failing"),
    ...findingsOf("futureRuns", futureRuns, ({ name }) => name, futureText),
    ...unlessHandler(findingsOf("overruns", overruns, ({ name }) => name, overrunText)),
    ...(pausedSchedules ? [warning(["paused", pausedSchedules], pausedText(pausedSchedules, translate))] : []),
  ];
  if (unlisted === 0) return listed;
  return [
    ...listed,
    { node: null, subject: "unlisted", level: "note", text: translate("unlisted", { count: unlisted }) },
  ];
}

/** Names the alarms that the previous leader or a blamed node had during the last leader change, and has no more. */
export function endedAlarmLines(status: ClusterStatus, language: Language): string[] {
  const translate = findingsTranslator(language);
  const why = status.lastLeaderChange;
  if (why === null) return [];
  return answersOfMembers(status)
    .filter(
      ({ id, lastLeaderChange }) => lastLeaderChange?.term === why.term && [why.previous, ...why.blamed].includes(id),
    )
    .flatMap(({ endedAlarms = [] }) => endedAlarms)
    .map((alarm) =>
      translate("ended", { text: endedText(alarm, language), time: formatSpan(alarm.endedAgoMs, translate.language) }),
    );
}

function endedText({ type, node, values, message }: EndedAlarm, language: Language): string {
  const translate = findingsTranslator(language);
  const { cause, syncMs, waitMs, roundTripMs } = values;
  const about = { node: node ?? "", time: formatSpan(Number(syncMs ?? waitMs ?? roundTripMs), translate.language) };
  if (values.handler !== undefined)
    return translate("ended.handler", { ...about, handler: handlerText(values.handlerKind, values.handler, language) });
  if (type === "diskSlow" && (cause === "disk" || cause === "cpu")) return translate(`ended.${cause}`, about);
  switch (type) {
    case "diskSlow":
    case "diskHung":
    case "leaseTooShort":
    case "commandsQueued":
    case "readsQueued":
      return translate(`ended.${type}`, about);
    default:
      // A node of a later version may report other alarms.
      return message;
  }
}

/** Quotes a name that a client has chosen, which may be empty or contain spaces and commas. */
export const quoted = (name: string): string => JSON.stringify(name);

function ageText({ ageMs, mayBeOlder }: EntryAge, translate: Translate): string {
  const time = formatSpan(ageMs, translate.language);
  return mayBeOlder ? translate("atLeast", { time }) : time;
}

function limitText(reached: ReachedLimit, translate: Translate): string {
  const { namespace, limit, used, allowed, usedByClient, watched } = reached;
  const values = { namespace, limit, used, allowed, usedByClient, client: quoted(reached.client) };
  const state = translate(used >= allowed ? "limit.reached" : "limit.near", values);
  const user =
    watched === undefined
      ? translate("limit.client", values)
      : translate("limit.watcher", { ...values, watched: quoted(watched) });
  return translate("limit", { ...values, state, user });
}

function waitText({ name, kind, waiters, wait, holders, holder }: LongWait, translate: Translate): string {
  const values = { name: quoted(name), count: waiters, time: ageText(wait, translate) };
  const waiting = translate(kind === "once" ? "wait.once" : "wait.lock", values);
  if (holder === null) return translate("wait.restored", { waiting });
  const about = { waiting, holders, client: quoted(holder.client), time: ageText(holder, translate) };
  return translate(holders === 1 ? "wait.holder" : "wait.holders", about);
}

function expiryText({ client, ttlMs, agoMs, held, names, ephemeralKeys }: ExpiredLease, translate: Translate): string {
  const claims = listText(names.map(quoted), held, translate);
  const keys = translate("expired.keys", { count: ephemeralKeys });
  const parts = [...(held > 0 ? [claims] : []), ...(ephemeralKeys > 0 ? [keys] : [])];
  const lost = parts.join(translate("separator"));
  return translate("expired", {
    client: quoted(client),
    ttl: formatSpan(ttlMs, translate.language),
    time: formatSpan(agoMs, translate.language),
    lost,
  });
}

const futureText = ({ name, runner, dueMs, aheadMs }: FutureRun, translate: Translate): string =>
  translate("future", {
    name: quoted(name),
    runner: quoted(runner),
    due: formatTimeWithZone(dueMs),
    time: formatSpan(aheadMs, translate.language),
  });

const overrunText = ({ name, runMs, skipped }: ScheduleOverrun, translate: Translate): string =>
  translate("overrun", { name: quoted(name), time: formatSpan(runMs, translate.language), count: skipped });

function pausedText({ count, items }: FindingList<PausedSchedule>, translate: Translate): string {
  const names = items.map(({ namespace, name }) =>
    namespace === DEFAULT_NAMESPACE ? quoted(name) : translate("nameIn", { name: quoted(name), namespace }),
  );
  return translate("paused", { count, names: listText(names, count, translate) });
}

export function listText(shown: readonly string[], total: number, translate: Translate): string {
  const names = shown.join(translate("separator"));
  return total > shown.length ? translate("andMore", { names, count: total - shown.length }) : names;
}
