/** The main view: the nodes on a ring, with their links and messages, a caption and a legend. */
import type { Context, View } from "./context.ts";
import { html, label, named, set, setText, svg } from "./dom.ts";
import { layoutOf } from "./geometry.ts";
import { menuView } from "./menu.ts";
import type { Moment } from "./model.ts";
import { ringArcs } from "./ring-arcs.ts";
import { arcSample, legendItem } from "./ring-legend.ts";
import { ringLinks } from "./ring-links.ts";
import { type DrawnMessage, messageLabel, messageShape, ringMessages } from "./ring-messages.ts";
import { ringNodes } from "./ring-nodes.ts";
import type { MessageFlight } from "./schedule.ts";
import { exactSeconds, seconds, t } from "./text.ts";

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
  const messages = ringMessages(nodes.textBoxes);
  const menu = menuView(context);
  const arcs = ringArcs(() => model.about?.electionTimeoutMaxMs);
  const drawing = named(svg("svg", { role: "group" }, links.element, nodes.element), "ring.label");
  // The moving parts have a layer of their own, so that a frame does not paint the nodes and their text again.
  const motion = svg("svg", { class: "motion", "aria-hidden": "true" }, arcs.element, messages.element);
  const badge = html("p", { id: "replay-badge" });
  const caption = html("p", { id: "caption" });
  const stage = html("div", { id: "ring" }, drawing, motion, badge);
  let shown: Moment | null = null;
  let size = { width: 600, height: 600 };
  let layout = layoutOf([], size);
  new ResizeObserver(([entry]) => {
    if (entry?.contentRect.height) size = entry.contentRect;
  }).observe(stage);

  function openMenu(event: Event): void {
    const target = event.target instanceof Element ? event.target.closest<SVGElement>("[role=button]") : null;
    const ids = target?.dataset.node ?? target?.dataset.link;
    if (target === null || ids === undefined || shown === null) return;
    event.preventDefault();
    menu.open(ids.split(" "), target, shown);
  }
  drawing.addEventListener("click", openMenu);
  drawing.addEventListener("keydown", (event) => (event.key === "Enter" || event.key === " ") && openMenu(event));

  return {
    element: html("div", { class: "ring" }, stage, caption, legend(), menu.element),
    show(moment) {
      shown = moment;
      const { isLive, atMs } = moment;
      layout = layoutOf(
        moment.nodes.map(({ id }) => id),
        size,
      );
      for (const layer of [drawing, motion]) set(layer, { viewBox: layout.viewBox });
      stage.style.setProperty("--text-scale", String(layout.textScale));
      const takesCommands = model.about?.takesCommands === true;
      const isRecorded = isLive || model.isRecordedAt(atMs);
      links.show(moment, layout, takesCommands);
      const { isAttached = false, sites } = model.about ?? {};
      nodes.show(moment, layout, { active: player.step?.node ?? null, isAttached, sites });
      menu.show(moment);
      set(stage, { class: isRecorded ? null : "unknown" });
      // Steps of two nodes can be microseconds apart, which the tooltip shows.
      set(badge, { hidden: isLive, title: isLive ? null : t("player.replay", { time: exactSeconds(atMs) }) });
      setText(badge, isLive ? "" : t("player.replay", { time: seconds(atMs) }));
      const replayText = isRecorded ? (player.step?.text ?? t("player.runsOn")) : t("ring.notRecorded");
      setText(caption, isLive ? t(takesCommands ? "ring.hint" : "ring.hintReadOnly") : replayText);
      set(caption, { class: isLive ? "hint" : null, "aria-live": player.mode === "paused" ? "polite" : "off" });
    },
    animate(moment, isStill) {
      arcs.animate(moment, layout, isStill);
      const flights = isStill && moment.isLive ? [] : player.flights();
      messages.draw(
        layout,
        flights.map((flight) => drawnFlight(flight, moment.isLive)),
      );
    },
  };
}
