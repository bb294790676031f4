/** Draws the scenario's client in a corner of the ring, with its latest requests and their answers. */
import type { SentRequest } from "../../replay/format.ts";
import { rebuild, set, svg } from "../dom.ts";
import { type Layout, type Point, translate } from "../geometry.ts";
import { requestText } from "../ring-messages.ts";
import { t } from "../text.ts";

const REQUESTS_SHOWN = 2;
const WIDTH = 196;
const LINE = 24;
const MARGIN = 4;

/** Returns the centre of the client's box. */
export const clientPlace = ({ corner }: Layout): Point => ({
  x: corner.x + MARGIN + WIDTH / 2,
  y: corner.y + MARGIN + LINE,
});

function lineOf(request: SentRequest, atMs: number): { text: string; state: string; outcome: string } {
  const { answer } = request;
  const text = requestText(request);
  if (answer === undefined || answer.atMs > atMs)
    return { text, state: "waiting", outcome: t("replay.answer.waiting") };
  const { type: state, value } = answer;
  const outcome = value === undefined ? t(`replay.answer.${state}`) : `→ ${value ?? t("replay.answer.nothing")}`;
  return { text, state, outcome };
}

/** Scales a long line down, so that its answer stays in view. */
function fitIntoBox(line: SVGTextElement): void {
  line.style.scale = String(Math.min(1, (WIDTH - 2 * MARGIN) / line.getComputedTextLength()));
}

export function clientBox() {
  const element = svg("g", { id: "client" });

  function show(requests: readonly SentRequest[], atMs: number, layout: Layout): void {
    const lines = requests.slice(-REQUESTS_SHOWN).map((request) => lineOf(request, atMs));
    set(element, { transform: translate(clientPlace(layout)), visibility: lines.length === 0 ? "hidden" : null });
    rebuild(element, lines, () => [
      svg("rect", { x: -WIDTH / 2, y: -LINE, width: WIDTH, height: (lines.length + 1.5) * LINE, rx: 10 }),
      svg("text", { class: "name" }, t("replay.client")),
      ...lines.map(({ text, state, outcome }, at) =>
        svg("text", { y: (at + 1) * LINE }, `${text} `, svg("tspan", { class: state }, outcome)),
      ),
    ]);
    for (const line of element.querySelectorAll("text")) fitIntoBox(line);
  }

  return { element, show };
}
