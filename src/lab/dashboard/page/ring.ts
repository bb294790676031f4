/** The main view: the nodes on a ring or in their sites, with their links and messages, a caption and a legend. */
import type { Context, View } from "./context.ts";
import { html, label, named, set, setText, svg } from "./dom.ts";
import { type Layout, layoutOf } from "./geometry.ts";
import { type MenuSubject, menuView } from "./menu.ts";
import type { Moment } from "./model.ts";
import { shownSitesOf } from "./reach.ts";
import { ringArcs } from "./ring-arcs.ts";
import { arcSample, legendItem } from "./ring-legend.ts";
import { ringLinks } from "./ring-links.ts";
import { type DrawnMessage, messageLabel, messageShape, ringMessages } from "./ring-messages.ts";
import { ringNodes } from "./ring-nodes.ts";
import { ringSites } from "./ring-sites.ts";
import type { MessageFlight } from "./schedule.ts";
import { layoutOfSites } from "./site-layout.ts";
import { exactSeconds, seconds, t } from "./text.ts";

const MENU_TARGETS = "[role=button], [data-site]";

function subjectOf({ dataset: { node, site, link = "" } }: SVGElement): MenuSubject {
  if (node !== undefined) return { type: "node", id: node };
  if (site !== undefined) return { type: "site", name: site };
  const [one = "", other = ""] = link.split(" ");
  return { type: "link", one, other };
}

function legend(): HTMLElement {
  return html(
    "ul",
    { class: "legend" },
    legendItem(arcSample("timer-arc"), label("node.timer")),
    legendItem(arcSample("lease-arc"), label("node.lease")),
    legendItem(messageShape({ kind: "heartbeat" }), label("legend.heartbeat")),
    legendItem(messageShape({ kind: "voteRequest" }), label("legend.vote")),
    legendItem(messageShape({ kind: "appendEntries" }), label("legend.append")),
    legendItem(messageShape({ kind: "installSnapshot" }), label("legend.snapshot")),
    legendItem(messageShape({ kind: "appendAck", ok: true }), label("legend.reply")),
  );
}

function drawnFlight(flight: MessageFlight & { readonly progress: number }, isLive: boolean): DrawnMessage {
  const { to, start, progress, isLost } = flight;
  const message = { ...flight.message, to };
  // Beside a node, a label would cover the node and the labels of other messages.
  const hasLabel = !isLive && !isLost && Math.abs(progress - 0.5) <= 0.35;
  return {
    key: `${message.kind} ${message.from} ${to} ${start}`,
    message,
    share: isLost ? Math.min(progress, 0.42) : progress,
    label: hasLabel ? messageLabel(message) : "",
    opacity: isLost ? Math.min(0.7, 1.4 * (1 - progress)) : 1,
    isHeld: false,
  };
}

export function ringView(context: Context): View & { animate(moment: Moment, isStill: boolean): void } {
  const { model, player } = context;
  const links = ringLinks();
  const nodes = ringNodes();
  const sites = ringSites();
  const messages = ringMessages(() => [...nodes.textBoxes(), ...sites.labelBoxes()]);
  const menu = menuView(context);
  const arcs = ringArcs(() => model.about?.electionTimeoutMaxMs);
  const drawing = named(
    svg("svg", { role: "group" }, sites.areas, links.element, sites.labels, nodes.element),
    "ring.label",
  );
  // The moving parts have a layer of their own, so that a frame does not paint the nodes and their text again.
  const motion = svg("svg", { class: "motion", "aria-hidden": "true" }, arcs.element, messages.element);
  const badge = html("p", { id: "replay-badge" });
  const caption = html("p", { id: "caption" });
  const stage = html("div", { id: "ring" }, drawing, motion, badge);
  let shown: Moment | null = null;
  let size = { width: 600, height: 600 };
  let layout = layoutOf([], size);
  let arrangedFor = "";
  let windowHeight = 0;
  new ResizeObserver(([entry]) => {
    if (!entry?.contentRect.height) return;
    size = entry.contentRect;
    windowHeight = innerHeight;
  }).observe(stage);

  /**
   * The sites are arranged anew only when their nodes or the window change. An alarm or a long caption also takes some
   * of the ring's height, and must not make the nodes change places.
   */
  function layoutFor({ nodes }: Moment): Layout {
    const allSites = shownSitesOf(model.about, nodes);
    const ids = nodes.map(({ id }) => id);
    if (allSites.length === 0) return layoutOf(ids, size);
    const key = JSON.stringify([allSites, size.width, windowHeight]);
    if (key === arrangedFor) return layout;
    arrangedFor = key;
    return layoutOfSites(allSites, size);
  }

  function openMenu(event: Event): void {
    const target = event.target instanceof Element ? event.target.closest<SVGElement>(MENU_TARGETS) : null;
    if (target === null || shown === null) return;
    event.preventDefault();
    menu.open(subjectOf(target), target, shown);
  }
  drawing.addEventListener("click", openMenu);
  drawing.addEventListener("keydown", (event) => (event.key === "Enter" || event.key === " ") && openMenu(event));

  return {
    element: html("div", { class: "ring" }, stage, caption, legend(), menu.element),
    show(moment) {
      shown = moment;
      const { isLive, atMs } = moment;
      layout = layoutFor(moment);
      for (const layer of [drawing, motion]) set(layer, { viewBox: layout.viewBox });
      stage.style.setProperty("--text-scale", String(layout.textScale));
      const takesCommands = model.about?.takesCommands === true;
      const isRecorded = isLive || model.isRecordedAt(atMs);
      const hasSites = layout.sites !== undefined;
      stage.toggleAttribute("data-sites", hasSites);
      // A new node may be traced a moment before its site is known.
      const placed = { ...moment, nodes: moment.nodes.filter(({ id }) => layout.places.has(id)) };
      if (layout.sites !== undefined) sites.show(placed, model.about, layout.sites);
      links.show(placed, layout, takesCommands);
      nodes.show(placed, layout, { active: player.step?.node ?? null, isAttached: model.about?.isAttached === true });
      menu.show(moment);
      set(stage, { class: isRecorded ? null : "unknown" });
      // Steps of two nodes can be microseconds apart, which the tooltip shows.
      set(badge, { hidden: isLive, title: isLive ? null : t("player.replay", { time: exactSeconds(atMs) }) });
      setText(badge, isLive ? "" : t("player.replay", { time: seconds(atMs) }));
      const replayText = isRecorded ? (player.step?.text ?? t("player.runsOn")) : t("ring.notRecorded");
      const hint = hasSites ? "ring.hintSites" : "ring.hint";
      setText(caption, isLive ? t(takesCommands ? hint : "ring.hintReadOnly") : replayText);
      set(caption, { class: isLive ? "hint" : null, "aria-live": player.mode === "paused" ? "polite" : "off" });
    },
    animate(moment, isStill) {
      arcs.animate(moment, layout, isStill);
      const flights = isStill && moment.isLive ? [] : player.flights();
      messages.draw(
        layout,
        flights.map((flight) => ({
          ...drawnFlight(flight, moment.isLive),
          via: layout.sites?.bendOf(flight.message.from, flight.to),
        })),
      );
    },
  };
}
