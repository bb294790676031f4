/** Formats each cluster event as one line: the time, the node, what happened, and the cause. */

import { operatingErrorMessage } from "../../../i18n/error-message.ts";
import { formatMoment, formatSpan } from "../../../i18n/format.ts";
import type { Language } from "../../../i18n/language.ts";
import { type Translate, translatorFor } from "../../../i18n/messages.ts";
import { printable } from "../../../i18n/text-width.ts";
import { whySentence } from "../../../i18n/why-sentence.ts";
import type { ClusterEvent } from "../events.ts";
import { type Span, type Style, span } from "./span.ts";
import { type RunTally, runDurationMs } from "./tally.ts";

export const momentSpan = (atMs: number): Span => span(`${formatMoment(atMs)}  `, "dim");

export function eventLine(
  language: Language,
  event: Exclude<ClusterEvent, { type: "clusterStopped" }>,
  atMs: number,
): Span[] {
  return [momentSpan(atMs), span(sentence(language, event), styleOf(event))];
}

/** Says how a program reaches the cluster that has started, and each of its sites. */
export function connectLines(
  translate: Translate,
  { name, nats, sites = {} }: Extract<ClusterEvent, { type: "clusterStarted" }>,
  atMs: number,
): Span[][] {
  const callAt = (address: string): string => {
    const servers = JSON.stringify(address.includes(",") ? address.split(",") : address);
    return `connect({ cluster: "${name}", servers: ${servers} })`;
  };
  return [
    translate("line.connect", { call: callAt(nats) }),
    ...Object.entries(sites).map(([site, address]) => translate("line.connectInSite", { site, call: callAt(address) })),
  ].map((text) => noteLine(text, atMs));
}

function sentence(language: Language, event: Exclude<ClusterEvent, { type: "clusterStopped" }>): string {
  const translate = translatorFor(language);
  switch (event.type) {
    case "clusterStarted":
      return translate("line.clusterStarted", {
        name: event.name,
        size: event.size,
        nats: event.nats,
      });
    case "nodeStarted":
      if (event.site !== undefined) return translate("line.nodeStartedInSite", { node: event.node, site: event.site });
      return translate("line.nodeStarted", { node: event.node });
    case "stateChange":
      return stateChangeSentence(translate, event);
    case "leaderChange":
      return translate("line.leaderChange", { node: event.node, term: event.term });
    case "why":
      return whySentence(translate, event.why, event.refined);
    case "nodeHung":
      return translate("line.nodeHung", { node: event.node, time: formatSpan(event.silentMs, translate.language) });
    case "nodeAnswers":
      return translate("line.nodeAnswers", { node: event.node, time: formatSpan(event.hungMs, translate.language) });
    case "nodeGivenUp":
      return translate("line.nodeGivenUp", { node: event.node, error: operatingErrorMessage(language, event.error) });
    case "brokerDied":
      return translate("line.brokerDied", { reason: printable(event.reason) });
    case "lineBroke": {
      if ("client" in event) return translate("line.clientLineBroke", { client: printable(event.client) });
      const [one = "", other = ""] = event.between.map((side) => printable(side.join(" ")));
      return translate("line.lineBroke", { one, other });
    }
    case "nodeRemoved":
      return translate("line.nodeRemoved", { node: event.node });
    case "nodeReadmitted":
      return event.error === null
        ? translate("line.nodeReadmitted", { node: event.node })
        : translate("line.nodeNotReadmitted", {
            node: event.node,
            error: operatingErrorMessage(language, event.error),
          });
    case "faultBegan":
    case "faultEnded":
      return faultSentence(translate, event);
    case "nodeStopped":
      return event.error === null
        ? translate("line.nodeStopped", { node: event.node })
        : translate("line.nodeFailed", {
            node: event.node,
            error: operatingErrorMessage(language, event.error),
          });
  }
}

function faultSentence(
  translate: Translate,
  {
    type,
    statement: fault,
    active,
    isHidden,
    returnedAtMs,
    dropped,
  }: Extract<ClusterEvent, { type: "faultBegan" | "faultEnded" }>,
): string {
  if (isHidden) return translate("line.faultHidden", { fault });
  if (type === "faultEnded") {
    const { hits } = active;
    if (hits === null) return translate("line.faultEnded", { fault });
    if (dropped === undefined) return translate("line.faultEndedHits", { fault, hits });
    return translate("line.faultEndedDropped", { fault, hits, dropped });
  }
  if (returnedAtMs !== undefined) return translate("line.faultReturned", { fault });
  const statesDuration = "forMs" in active.fault || "downMs" in active.fault;
  if (active.endsAtMs === null || statesDuration) return translate("line.faultBegan", { fault });
  return translate("line.faultBeganFor", {
    fault,
    duration: formatSpan(active.endsAtMs - active.beganAtMs, translate.language),
  });
}

const stateChangeSentence = (translate: Translate, event: Extract<ClusterEvent, { type: "stateChange" }>): string =>
  translate("line.stateChange", {
    node: event.node,
    from: translate(`role.${event.from}`),
    to: translate(`role.${event.to}`),
    term: event.term,
    cause: translate(event.isFirstPreVote ? "line.firstPreVote" : `cause.${event.cause}`),
  });

function styleOf(event: ClusterEvent): Style {
  if (event.type === "leaderChange") return "green";
  if (event.type === "nodeHung" || event.type === "nodeGivenUp" || event.type === "brokerDied") return "red";
  if (event.type === "faultBegan" || event.type === "lineBroke") return "yellow";
  if ((event.type === "nodeStopped" || event.type === "nodeReadmitted") && event.error !== null) return "red";
  return "plain";
}

export function summaryLine(translate: Translate, tally: RunTally, atMs: number, killed: boolean): Span[] {
  const values = {
    duration: formatSpan(runDurationMs(tally, atMs), translate.language),
    leaderChanges: tally.leaderChanges,
    term: tally.term,
  };
  const text = killed ? translate("line.clusterKilled", values) : translate("line.clusterStopped", values);
  return [momentSpan(atMs), span(text, "bold")];
}

export const noteLine = (text: string, atMs: number): Span[] => [momentSpan(atMs), span(text, "yellow")];
