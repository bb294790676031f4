/** Explains one leader change: its cause, why the winner campaigned, who voted for it, and the evidence. */
import { formatSpan } from "../../../i18n/format.ts";
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import { touchesGap } from "../gaps.ts";
import { formatOutage, wholeOutage } from "../outage.ts";
import type { Leadership } from "../protocol.ts";
import { ballotsOf, type ShownBallot } from "./ballots.ts";
import type { Context, View } from "./context.ts";
import { button, type Child, html, icon, label, markHiddenRest, named, rebuild, set, setText } from "./dom.ts";
import type { Model } from "./model.ts";
import { lostSitesOf, shownSitesOf } from "./reach.ts";
import { shortIndexInText, shortTerm, tooltipFor } from "./short-numbers.ts";
import { language, t } from "./text.ts";

function causeOf({ why, cause, fromMs }: Leadership): string {
  if (why === null || cause === null) return t(fromMs === 0 ? "why.before" : "why.unexplained");
  if (why.cause === "firstElection") return t("why.first");
  // A node's id keeps its case.
  const text = cause[language].replace(/^the /, "The ");
  return t(why.final ? "why.causeIs" : "why.causeOpen", { cause: text });
}

function campaignOf({ why, leader }: Leadership): string | null {
  if (why === null) return null;
  const { campaign } = why.evidence;
  if (why.cause === "firstElection") return t("why.campaign.first", { leader });
  const isNamed = campaign === "electionTimeout" || campaign === "leaderGone" || campaign === "timeoutNow";
  return t(`why.campaign.${isNamed ? campaign : "other"}`, { leader });
}

/** Says how long no write could commit. Returns null if neither the dashboard nor the new leader has measured that. */
function outageOf(leadership: Leadership, { leaderships, gaps }: Model): string | null {
  const { why, fromMs, outageFromMs } = leadership;
  if (why === null || why.previous === null) return null;
  if (why.evidence.silenceMs === null && touchesGap(gaps, [outageFromMs, fromMs])) return null;
  const outage = wholeOutage(leadership, leaderships);
  return t(outage.isWhole ? "why.outage" : "why.outageAtLeast", { time: formatOutage(outage, language) });
}

const STOPPING_FAULTS: readonly string[] = ["crash", "stop", "wipe"];

/**
 * Names the sites that faults had taken away when the leader won. The record of a restart may be missing, if no page
 * was open or it was long ago. So a node counts as down only while the fault that stopped it is in force.
 */
function lostSitesText({ fromMs }: Leadership, model: Model): string[] {
  const { nodes: recorded, faults } = model.situationAt(fromMs);
  const stopped = faults.flatMap(({ kind, nodes }) => (STOPPING_FAULTS.includes(kind) ? nodes : []));
  const nodes = recorded.map((node) => ({ ...node, isDown: stopped.includes(node.id) }));
  const lost = lostSitesOf({ nodes, faults }, shownSitesOf(model.about, nodes));
  return [...lost].map(([site, loss]) => t(`why.site.${loss}`, { site }));
}

function evidenceOf({ why, steppedDown }: Leadership): string[] {
  if (why === null) return [];
  const { askedMs, silenceMs, stops, diskOwesMs, missedBy } = why.evidence;
  const timed = (key: `why.${"asked" | "silence" | "stall" | "disk"}`, ms: number | null) =>
    ms === null ? [] : [t(key, { time: formatSpan(ms, language) })];
  return [
    ...timed("why.asked", askedMs),
    ...timed("why.silence", silenceMs),
    ...(steppedDown === null ? [] : [t("why.steppedDown", { cause: steppedDown[language] })]),
    ...timed("why.stall", stops.length === 0 ? null : Math.max(...stops.map((stall) => stall.forMs))),
    ...timed("why.disk", why.cause === "diskStalled" ? diskOwesMs : null),
    ...(missedBy.length === 0 ? [] : [t("why.missedBy", { nodes: missedBy.join(", ") })]),
  ];
}

function logEndElement(index: number, term: number): HTMLElement {
  if (index === 0) return html("small", {}, t("why.emptyLog"));
  const text = t("why.logEnd", { index: shortIndexInText(index), term: shortTerm(term) });
  return html("small", { title: tooltipFor(text, t("why.logEnd", { index, term })) }, text);
}

function votesOf(leader: string, ballots: readonly ShownBallot[] | null): Child[] {
  if (ballots === null) return [t("why.notRecorded")];
  const count = ballots.filter(({ outcome }) => outcome === "voted").length;
  const items = ballots.map(({ id, outcome, candidate, index, term }) =>
    html(
      "li",
      { class: outcome },
      html("span", {}, html("b", {}, id), ` ${t(`why.${outcome}`, { candidate: candidate ?? "" })}`),
      logEndElement(index, term),
    ),
  );
  return [t("why.majority", { leader, count, size: ballots.length }), html("ul", { class: "ballots" }, ...items)];
}

export function whyView({ model, player, choice }: Context): View {
  const chosen = (offset = 0): Leadership | undefined => {
    const all = model.leaderships;
    const at = all.findIndex(({ term }) => term === choice.term);
    return all[(at < 0 ? all.length - 1 : at) + offset];
  };
  const move = (offset: number) => (): void => {
    const next = chosen(offset);
    // Without a choice the card follows the latest election, but during a story it is hidden.
    const followsLatest = next === model.leaderships.at(-1) && !model.story?.name;
    if (next !== undefined) choice.term = followsLatest ? null : next.term;
  };
  function startReplay(): void {
    const leadership = chosen();
    const moments = leadership === undefined ? null : model.history.election(leadership);
    if (leadership === undefined || moments === null) return;
    choice.term = leadership.term;
    player.play(moments.startMs, moments.endMs);
    document.querySelector(".ring")?.scrollIntoView({ block: "nearest" });
  }
  const title = html("h2", { id: "why-title" });
  // These facts stand first, because the rest of a long card has to be scrolled to.
  const headline = html("ul", { id: "why-headline", class: "chips" });
  const body = html("dl");
  const earlier = named(button({}, move(-1), icon("left")), "why.earlier", "title");
  const later = named(button({}, move(1), icon("right")), "why.later", "title");
  const replay = button({ class: "primary" }, startReplay, icon("play"), label("why.replay"));
  const head = html("div", { class: "card-head" }, title, html("div", { class: "buttons" }, earlier, later, replay));
  const element = html(
    "section",
    { id: "why", class: "card", tabindex: 0, "aria-labelledby": "why-title" },
    head,
    headline,
    body,
  );
  markHiddenRest(element, body);
  const row = (key: PlainPageKey, ...content: Child[]) => [html("dt", {}, t(key)), html("dd", {}, ...content)];

  return {
    element,
    show() {
      const leadership = chosen();
      const moments = leadership === undefined ? null : model.history.election(leadership);
      set(element, { hidden: Boolean(model.story?.name) && choice.term === null });
      set(earlier, { disabled: chosen(-1) === undefined });
      set(later, { disabled: chosen(1) === undefined });
      set(replay, { disabled: moments === null });
      setText(
        title,
        leadership === undefined ? t("why.none") : t("why.title", { leader: leadership.leader, term: leadership.term }),
      );
      const ballots = leadership && moments && ballotsOf(model.history, leadership, moments);
      const outage = leadership === undefined ? null : outageOf(leadership, model);
      const lostSites = leadership === undefined ? [] : lostSitesText(leadership, model);
      rebuild(headline, [lostSites, outage], () => [
        ...lostSites.map((text) => html("li", { class: "lost" }, text)),
        outage !== null && html("li", {}, outage),
      ]);
      rebuild(body, [leadership, ballots], () => {
        if (leadership === undefined) return [];
        const campaign = campaignOf(leadership);
        const evidence = evidenceOf(leadership).map((text) => html("li", {}, text));
        return [
          ...row("why.cause", causeOf(leadership)),
          ...(campaign === null ? [] : row("why.campaign", campaign)),
          ...row("why.votes", ...votesOf(leadership.leader, ballots ?? null)),
          ...(evidence.length === 0 ? [] : row("why.evidence", html("ul", { class: "chips" }, ...evidence))),
        ];
      });
    },
  };
}
