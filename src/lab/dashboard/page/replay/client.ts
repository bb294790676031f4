/** Draws the scenario's client in a corner of the ring, with its latest requests, their nodes and their answers. */
import type { SentRequest } from "../../replay/format.ts";
import { rebuild, set, svg } from "../dom.ts";
import { ARC_RADIUS, between, distance, type Layout, type Point, translate } from "../geometry.ts";
import { requestText } from "../ring-messages.ts";
import { t } from "../text.ts";

const REQUESTS_SHOWN = 2;
const WIDTH_MAX = 290;
/** The box ends this far to the left of the ring's middle, beside the labels of the top node. */
const RIGHT_X = -72;
const LINE = 24;
const MARGIN = 4;
/** A way that comes closer than this to a node's centre seems to touch that node. */
const CLEARANCE = ARC_RADIUS + 40;

/** Returns the width of the box before it is scaled with its text. */
const widthIn = ({ corner, textScale }: Layout): number => Math.min(WIDTH_MAX, RIGHT_X - corner.x / textScale - MARGIN);

/** Returns the centre of the client's box. */
export const clientPlace = (layout: Layout): Point => ({
  x: (RIGHT_X - widthIn(layout) / 2) * layout.textScale,
  y: layout.corner.y + MARGIN + LINE * layout.textScale,
});

/**
 * Returns the point at which the way between the client and a node bends, or undefined if it is straight. The way goes
 * through the middle of the ring if it would otherwise pass another node, from which a reply would seem to come.
 */
export function bendOnWayTo(node: string, layout: Layout): Point | undefined {
  const client = clientPlace(layout);
  const place = layout.places.get(node) ?? client;
  const length = distance(client, place);
  const isBesideWay = (other: Point): boolean => {
    const product = (other.x - client.x) * (place.x - client.x) + (other.y - client.y) * (place.y - client.y);
    const nearest = between(client, place, Math.max(0, Math.min(1, product / length ** 2)), 0);
    return distance(nearest, other) < CLEARANCE * layout.scale;
  };
  const places = [...layout.places.values()];
  if (!places.some((other) => other !== place && isBesideWay(other))) return undefined;
  return { x: 0, y: places.reduce((sum, { y }) => sum + y, 0) / places.length };
}

/** Draws a line from the client's box to each node with which it is exchanging a message. */
export function clientWires() {
  const element = svg("g", { id: "client-wires" });

  function show(nodes: readonly string[], layout: Layout): void {
    const ways = nodes.map((node) => [clientPlace(layout), bendOnWayTo(node, layout), layout.places.get(node)]);
    const lines = ways.map((way) => way.flatMap((point) => (point ? [point.x, point.y] : [])).join(" "));
    rebuild(element, lines, () => lines.map((points) => svg("polyline", { points })));
  }

  return { element, show };
}

function lineOf(request: SentRequest, atMs: number): { text: string; state: string; outcome: string } {
  const { node, answer } = request;
  const text =
    node === null
      ? t("replay.toLeader", { request: requestText(request) })
      : t("replay.toNode", { node, request: requestText(request) });
  if (answer === undefined || answer.atMs > atMs)
    return { text, state: "waiting", outcome: t("replay.answer.waiting") };
  const { type: state, value } = answer;
  const outcome = value === undefined ? t(`replay.answer.${state}`) : `→ ${value ?? t("replay.answer.nothing")}`;
  return { text, state, outcome };
}

/** Scales a long line down, so that its answer stays in view. */
function fitIntoBox(line: SVGTextElement, width: number): void {
  line.style.scale = String(Math.min(1, (width - 4 * MARGIN) / line.getComputedTextLength()));
}

export function clientBox() {
  const element = svg("g", { id: "client" });

  function show(requests: readonly SentRequest[], atMs: number, layout: Layout): void {
    const lines = requests.slice(-REQUESTS_SHOWN).map((request) => lineOf(request, atMs));
    const transform = `${translate(clientPlace(layout))} scale(${layout.textScale})`;
    set(element, { transform, visibility: lines.length === 0 ? "hidden" : null });
    const width = widthIn(layout);
    rebuild(element, [lines, width], () => [
      svg("rect", { x: -width / 2, y: -LINE, width, height: (lines.length + 1.5) * LINE, rx: 10 }),
      svg("text", { class: "name" }, t("replay.client")),
      ...lines.map(({ text, state, outcome }, at) =>
        svg("text", { y: (at + 1) * LINE }, `${text} `, svg("tspan", { class: state }, outcome)),
      ),
    ]);
    for (const line of element.querySelectorAll("text")) fitIntoBox(line, width);
  }

  return { element, show };
}
