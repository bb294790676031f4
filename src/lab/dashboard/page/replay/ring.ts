/** The ring of a replay: the dashboard's nodes, links and messages, with the client and the messages that are held. */
import { CLIENT_END, type TransitMessage } from "../../replay/format.ts";
import { html, named, rebuild, set, svg } from "../dom.ts";
import { layoutOf } from "../geometry.ts";
import { ringArcs } from "../ring-arcs.ts";
import { arcSample, legendItem } from "../ring-legend.ts";
import { ringLinks } from "../ring-links.ts";
import { type DrawnMessage, messageLabel, messageShape, ringMessages } from "../ring-messages.ts";
import { ringNodes } from "../ring-nodes.ts";
import { t } from "../text.ts";
import { bendOnWayTo, clientBox, clientPlace, clientWires } from "./client.ts";
import type { Inspector } from "./inspector.ts";
import { messageTitle } from "./message-card.ts";
import type { RecordedRun } from "./run.ts";
import type { PlacedMessage } from "./step-schedule.ts";
import type { ReplayView, Stepper } from "./stepper.ts";

/** The messages that wait on one link, oldest first. */
type Queue = [DrawnMessage, ...DrawnMessage[]];

const isWaiting = ({ state }: PlacedMessage): boolean => state === "held" || state === "resting";

/** Returns the node at the other end of a client's request or of its reply, or null for a message between nodes. */
const nodeAskedIn = ({ from, to }: TransitMessage): string | null =>
  from === CLIENT_END ? to : to === CLIENT_END ? from : null;

const labelOf = (message: TransitMessage): string =>
  message.to === CLIENT_END ? t("replay.replyOf", { node: message.from }) : messageLabel(message);

function drawnMessage(placed: PlacedMessage): DrawnMessage {
  const { id, message, share, state, progress } = placed;
  // Beside a node, a label would cover the node and the labels of other messages.
  const hasLabel = isWaiting(placed) || (state === "moving" && Math.abs(share - 0.5) < 0.35);
  return {
    key: String(id),
    message,
    share,
    label: hasLabel ? labelOf(message) : "",
    opacity: state === "lost" ? Math.min(0.7, 1.4 * (1 - progress)) : 1,
    isHeld: state === "held",
    name: messageTitle(message),
  };
}

/**
 * The messages that wait on one link would cover each other, so the oldest stands for all. It counts those that differ.
 */
function drawnQueue(queue: Queue): DrawnMessage {
  const first = queue.find(({ label }) => label !== "") ?? queue[0];
  const more = new Set(queue.map(({ label }) => label).filter(Boolean)).size - 1;
  if (first.message.kind === "heartbeat") return { ...first, label: t("message.heartbeat") };
  return more > 0 ? { ...first, label: `${first.label} +${more}` } : first;
}

function drawnMessages(messages: readonly PlacedMessage[]): DrawnMessage[] {
  const queues = new Map<string, Queue>();
  for (const waiting of messages.filter(isWaiting).map(drawnMessage)) {
    const link = `${waiting.message.from} ${waiting.message.to}`;
    const queue = queues.get(link);
    if (queue === undefined) queues.set(link, [waiting]);
    else queue.push(waiting);
  }
  const moving = messages.filter((placed) => !isWaiting(placed)).map(drawnMessage);
  return [...[...queues.values()].map(drawnQueue), ...moving];
}

/** Returns the ids for which a drawn message stands: its own, and if it waits, those of the others on its link. */
function idsBehind(id: number, messages: readonly PlacedMessage[]): number[] {
  const chosen = messages.find((placed) => placed.id === id);
  if (chosen === undefined || !isWaiting(chosen)) return [id];
  const { from, to } = chosen.message;
  return messages
    .filter((placed) => isWaiting(placed) && placed.message.from === from && placed.message.to === to)
    .map((placed) => placed.id);
}

const buttonOf = ({ target }: Event): SVGElement | null =>
  target instanceof Element ? target.closest<SVGElement>("[role=button]") : null;

/** The reach of a message overlaps its neighbours in a small ring, so a press means the nearest shape under it. */
function buttonNearest({ clientX, clientY }: PointerEvent): SVGElement | null {
  const gapTo = (button: Element): number => {
    const { x, y, width, height } = (button.querySelector(".disc, .message") ?? button).getBoundingClientRect();
    return Math.hypot(x + width / 2 - clientX, y + height / 2 - clientY) - width / 2;
  };
  const buttons = document
    .elementsFromPoint(clientX, clientY)
    .flatMap((element) => element.closest<SVGElement>("#ring [role=button]") ?? []);
  return buttons.sort((a, b) => gapTo(a) - gapTo(b))[0] ?? null;
}

/** The legend lists only what the replay shows. */
function legendOf(run: RecordedRun): (HTMLElement | false)[] {
  const { transits, steps } = run.replay;
  const shown = transits.filter(({ sentMs }) => sentMs > (steps[0]?.fromMs ?? 0));
  const kindItem = (kind: TransitMessage["kind"], text: string): HTMLElement | false =>
    shown.some(({ message }) => message.kind === kind) && legendItem(messageShape({ kind }), text);
  return [
    legendItem(arcSample("timer-arc"), t("node.timer")),
    run.hasLeases && legendItem(arcSample("lease-arc"), t("node.lease")),
    kindItem("heartbeat", t("legend.heartbeat")),
    kindItem("voteRequest", t("legend.vote")),
    kindItem("appendEntries", t("legend.append")),
    kindItem("installSnapshot", t("legend.snapshot")),
    legendItem(messageShape({ kind: "appendAck", ok: true }), t("legend.reply")),
    shown.some(({ heldMs }) => heldMs !== undefined) &&
      legendItem(svg("circle", { class: "held-mark", r: 10 }), t("legend.held")),
  ];
}

export function replayRingView(stepper: Stepper, inspector: Inspector): ReplayView {
  const links = ringLinks();
  const nodes = ringNodes();
  const arcs = ringArcs(() => stepper.run.replay.electionTimeoutMaxMs);
  const messages = ringMessages(nodes.textBoxes);
  const client = clientBox();
  const wires = clientWires();
  const drawing = named(
    svg("svg", { role: "group" }, links.element, wires.element, nodes.element, client.element),
    "ring.label",
  );
  const motion = named(
    svg("svg", { class: "motion", role: "group" }, arcs.element, messages.element),
    "inspector.title",
  );
  const stage = html("div", { id: "ring" }, drawing, motion);
  const legend = html("ul", { class: "legend" });
  let shown: readonly PlacedMessage[] = [];
  let pressed: SVGElement | null = null;

  function inspect(event: MouseEvent): void {
    // A click by keyboard has no press.
    const { node, message } = (event.detail === 0 ? buttonOf(event) : pressed)?.dataset ?? {};
    if (node !== undefined) inspector.open({ type: "arrivals", node });
    if (message !== undefined) inspector.open({ type: "chosen", ids: idsBehind(Number(message), shown) });
  }
  stage.addEventListener("click", inspect);
  stage.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    buttonOf(event)?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  });
  // A message moves on between the press and the release, so it has to keep the pointer.
  stage.addEventListener("pointerdown", (event) => {
    pressed = buttonNearest(event);
    pressed?.setPointerCapture(event.pointerId);
  });

  return {
    element: html("section", { class: "ring card" }, stage, legend, inspector.opener, inspector.element),
    show({ moment, messages: placed }) {
      const { run } = stepper;
      shown = placed;
      rebuild(legend, run.replay.name, () => legendOf(run));
      const ids = moment.nodes.map(({ id }) => id);
      const layout = layoutOf(ids, { width: stage.clientWidth || 1, height: stage.clientHeight || 1 });
      for (const layer of [drawing, motion]) set(layer, { viewBox: layout.viewBox });
      stage.style.setProperty("--text-scale", String(layout.textScale));
      links.show(moment, layout, false);
      nodes.show(moment, layout, { active: null, isAttached: false });
      client.show(run.requestsUpTo(moment.atMs), moment.atMs, layout);
      arcs.animate(moment, layout, true);
      const places = new Map([...layout.places, [CLIENT_END, clientPlace(layout)]]);
      wires.show([...new Set(placed.flatMap(({ message }) => nodeAskedIn(message) ?? []))], layout);
      const routed = drawnMessages(placed).map((drawn) => {
        const node = nodeAskedIn(drawn.message);
        return node === null ? drawn : { ...drawn, via: bendOnWayTo(node, layout) };
      });
      messages.draw({ ...layout, places }, routed);
    },
  };
}
