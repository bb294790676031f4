/** The messages of `graft status`. The dashboard describes alarms with the same sentences. */
import type { Alarm } from "../lib/operations/operator/node-status.ts";
import { STATUS_EN } from "./en/status.ts";
import { formatSize, formatSpan } from "./format.ts";
import type { Language } from "./language.ts";
import { createTranslator } from "./translator.ts";
import { STATUS_ZH } from "./zh/status.ts";

export const statusTranslator = createTranslator({ en: STATUS_EN, zh: STATUS_ZH });

/** Names a handler of the typed state machine, as in `the command "earn"`. */
export const handlerText = (kind: unknown, name: string | number, language: Language): string =>
  statusTranslator(language)(kind === "query" ? "handler.query" : "handler.command", { name: JSON.stringify(name) });

/** `graft cluster` has no `--lease`. Its lease is 60% of the shortest timeout, so twice the advised lease is enough. */
function clusterFlagsOf({ advisedLeaseMs, advisedTimeoutMinMs, advisedTimeoutMaxMs }: Alarm["values"]): string {
  const minMs = Math.max(Number(advisedTimeoutMinMs), 2 * Number(advisedLeaseMs));
  return `--election-timeout ${minMs}-${Math.max(Number(advisedTimeoutMaxMs), 2 * minMs)}`;
}

export function alarmText({ type, node, values, message }: Alarm, language: Language): string {
  const translate = statusTranslator(language);
  if (type === "diskFull") return translate("alarm.diskFull", { node: node ?? "" });
  if (type === "quota") return translate("alarm.quota", { namespace: values.namespace ?? "default" });
  if (type === "permissions") return translate("alarm.permissions");
  if (type === "memory" && Number(values.machineBytes) > Number(values.storeBytes))
    return translate("alarm.memory.machine", {
      node: node ?? "",
      machine: formatSize(Number(values.machineBytes)),
      store: formatSize(Number(values.storeBytes)),
    });
  if (type === "memory") return translate("alarm.memory", { node: node ?? "" });
  if ((type === "diskSlow" || type === "leaseTooShort") && values.handler !== undefined)
    return translate(`alarm.${type}.handler`, {
      node: node ?? "",
      time: formatSpan(Number(values.syncMs ?? values.roundTripMs), language),
      percent: values.waitedPercent ?? "",
      handler: handlerText(values.handlerKind, values.handler, language),
    });
  if (type === "diverged")
    return translate("alarm.diverged", {
      node: node ?? "",
      others: values.differsFrom ?? "",
      index: values.index ?? "",
    });
  if (type === "diskSlow" && (values.cause === "disk" || values.cause === "cpu"))
    return translate(`alarm.diskSlow.${values.cause}`, {
      node: node ?? "",
      time: formatSpan(Number(values.syncMs), language),
      percent: values.waitedPercent ?? "",
    });
  if (type === "diskSlow" || type === "diskHung" || type === "commandsQueued" || type === "readsQueued")
    return translate(`alarm.${type}`, {
      node: node ?? "",
      time: formatSpan(Number(values.syncMs ?? values.waitMs), language),
    });
  if (type === "leaseTooShort")
    return translate("alarm.leaseTooShort", {
      node: node ?? "",
      lease: formatSpan(Number(values.leaseMs), language),
      time: formatSpan(Number(values.roundTripMs), language),
      flags: `--lease ${values.advisedLeaseMs} --election-timeout ${values.advisedTimeoutMinMs}-${values.advisedTimeoutMaxMs}`,
      clusterFlags: clusterFlagsOf(values),
    });
  // A node of a later version may raise other alarms.
  return message;
}
