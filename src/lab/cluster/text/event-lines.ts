/** Chooses the lines that a reader sees of a cluster's events. Explanations and campaigns that repeat are left out. */
import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { WhyLineFilter, whyFollowUp } from "../../../i18n/why-sentence.ts";
import type { ClusterEvent } from "../events.ts";
import { CampaignFilter } from "./campaign-filter.ts";
import { eventLine, momentSpan, noteLine } from "./event-line.ts";
import { type Span, span } from "./span.ts";

/** A line whose language is not chosen yet. */
type UntranslatedLine = (language: Language) => Span[];

/** After these events a campaign may end differently, so its steps are of interest again. */
const TURNING_POINTS: readonly ClusterEvent["type"][] = [
  "leaderChange",
  "faultBegan",
  "faultEnded",
  "nodeStarted",
  "nodeStopped",
];

export class EventLines {
  readonly #whys = new WhyLineFilter(translatorFor("en"));
  readonly #campaigns = new CampaignFilter();

  /** Must be called for every event, in order. Returns null if the event would tell a reader nothing new. */
  lineFor(event: Exclude<ClusterEvent, { type: "clusterStopped" }>, atMs: number): UntranslatedLine | null {
    if (TURNING_POINTS.includes(event.type)) this.#campaigns.reset();
    if (event.type === "why") {
      if (!this.#whys.shouldPrint(event)) return null;
      // The event `leaderChange` has its own line, which already names the leader and the term.
      return (language) => [momentSpan(atMs), span(whyFollowUp(translatorFor(language), event))];
    }
    if (event.type === "stateChange") {
      const verdict = this.#campaigns.verdictOn(event, atMs);
      if (verdict === "hide") return null;
      if (verdict === "announce")
        return (language) => noteLine(translatorFor(language)("line.keepsCampaigning", { node: event.node }), atMs);
    }
    return (language) => eventLine(language, event, atMs);
  }
}
