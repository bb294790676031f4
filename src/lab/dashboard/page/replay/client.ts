/** Draws the scenario's client in a corner of the ring, with its latest writes and their answers. */
import type { ClientWrite } from "../../replay/format.ts";
import { rebuild, set, svg } from "../dom.ts";
import { type Layout, type Point, translate } from "../geometry.ts";
import { t } from "../text.ts";

const WRITES_SHOWN = 2;
const WIDTH = 196;
const LINE = 24;
const MARGIN = 4;

/** Returns the centre of the client's box. */
export const clientPlace = ({ corner }: Layout): Point => ({
  x: corner.x + MARGIN + WIDTH / 2,
  y: corner.y + MARGIN + LINE,
});

export function clientBox() {
  const element = svg("g", { id: "client" });

  function show(writes: readonly ClientWrite[], atMs: number, layout: Layout): void {
    const lines = writes.slice(-WRITES_SHOWN).map(({ text, answer }) => ({
      text,
      state: answer === undefined || answer.atMs > atMs ? ("waiting" as const) : answer.type,
    }));
    set(element, { transform: translate(clientPlace(layout)), visibility: lines.length === 0 ? "hidden" : null });
    rebuild(element, lines, () => [
      svg("rect", { x: -WIDTH / 2, y: -LINE, width: WIDTH, height: (lines.length + 1.5) * LINE, rx: 10 }),
      svg("text", { class: "name" }, t("replay.client")),
      ...lines.map(({ text, state }, at) =>
        svg("text", { y: (at + 1) * LINE }, `${text} `, svg("tspan", { class: state }, t(`replay.write.${state}`))),
      ),
    ]);
  }

  return { element, show };
}
