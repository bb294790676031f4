/** Draws the links between the nodes, marks the broken ones, and shades the sides of a partition. */
import { KeyedChildren, rebuild, set, svg } from "./dom.ts";
import { ARC_RADIUS, between, type Layout, translate } from "./geometry.ts";
import { type LinkState, linkState, type Moment, shownLeaderOf } from "./model.ts";
import { t } from "./text.ts";

/** A larger cluster shows only the links of its leader. */
const MESH_NODES_MAX = 9;

function stateBetween({ faults }: Moment, one: string, other: string): LinkState {
  const there = linkState(faults, one, other);
  const back = linkState(faults, other, one);
  return there === back ? there : "faulty";
}

/** Returns the groups of nodes that can reach each other, directly or through other nodes. */
function sidesOf(moment: Moment): string[][] {
  const ids = moment.nodes.map(({ id }) => id);
  const left = new Set(ids);
  const sides: string[][] = [];
  for (const first of left) {
    const side = new Set([first]);
    for (const one of side) {
      left.delete(one);
      for (const other of left) if (stateBetween(moment, one, other) !== "cut") side.add(other);
    }
    sides.push(ids.filter((id) => side.has(id)));
  }
  return sides;
}

function createLink(key: string) {
  const wire = svg("path", { class: "wire" });
  const target = svg("path", { class: "target" });
  const mark = svg("g", { class: "mark" }, svg("circle", { r: 10 }), svg("path", { d: "M-4-4l8 8m0-8l-8 8" }));
  return { element: svg("g", { "data-link": key }, target, wire, mark), wire, target, mark };
}

export function ringLinks() {
  const shades = svg("g", { class: "sides" });
  const wires = svg("g");
  const children = new KeyedChildren(wires, createLink);

  function show(moment: Moment, { places, scale }: Layout, takesCommands: boolean): void {
    const ids = moment.nodes.map(({ id }) => id);
    const leader = shownLeaderOf(moment.nodes)?.id;
    const placeOf = (id: string) => places.get(id) ?? { x: 0, y: 0 };
    const pairs = ids
      .flatMap((one, at) => ids.slice(at + 1).map((other) => [one, other] as const))
      .filter((pair) => ids.length <= MESH_NODES_MAX || pair.some((id) => id === leader));
    children.update(
      pairs.map((pair) => [pair.join(" "), pair] as const),
      ({ element, wire, target, mark }, [one, other]) => {
        const state = stateBetween(moment, one, other);
        const at = (share: number) => between(placeOf(one), placeOf(other), share, (ARC_RADIUS + 6) * scale);
        const d = `M${[at(0), at(1)].map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;
        const name = t(state === "ok" ? "ring.link" : "ring.cutLink", { one, other });
        set(element, {
          class: `link ${state}${one === leader || other === leader ? " led" : ""}`,
          role: takesCommands ? "button" : "img",
          tabindex: takesCommands && 0,
          "aria-label": name,
        });
        set(wire, { d });
        set(target, { d });
        set(mark, { transform: `${translate(at(0.5))} scale(${scale})` });
      },
    );
    const sides = moment.faults.length === 0 ? [] : sidesOf(moment);
    rebuild(shades, [sides, [...places.values()]], () =>
      (sides.length > 1 ? sides : []).map((side) =>
        svg("path", {
          class: side.length > ids.length / 2 ? "majority" : "minority",
          "stroke-width": 2 * (ARC_RADIUS + 14) * scale,
          d: `M${side.map((id) => `${placeOf(id).x} ${placeOf(id).y}`).join("L")}l0 0z`,
        }),
      ),
    );
  }

  return { element: svg("g", {}, shades, wires), show };
}
