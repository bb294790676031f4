/** Draws the links between the nodes, marks the broken ones, and shades the sides of a partition. */
import { KeyedChildren, rebuild, set, svg } from "./dom.ts";
import { ARC_RADIUS, between, betweenVia, type Layout, type Point, translate } from "./geometry.ts";
import { type Moment, shownLeaderOf } from "./model.ts";
import { isCutBetween, sidesOf, stateBetween } from "./reach.ts";
import { t } from "./text.ts";

/** A larger cluster shows only the links of its leader. */
const MESH_NODES_MAX = 9;
/** The label of a round trip may cover the middle of a link between two sites, so the link's mark stands before it. */
const ACROSS_MARK_SHARE = 0.25;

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

  function show(moment: Moment, { places, scale, sites }: Layout, takesCommands: boolean): void {
    const ids = moment.nodes.map(({ id }) => id);
    const leader = shownLeaderOf(moment.nodes)?.id;
    const placeOf = (id: string) => places.get(id) ?? { x: 0, y: 0 };
    const areaOf = (id: string) => sites?.areas.find(({ nodes }) => nodes.includes(id));
    const rim = (ARC_RADIUS + 6) * scale;
    const pairs = ids
      .flatMap((one, at) => ids.slice(at + 1).map((other) => [one, other] as const))
      .filter((pair) => ids.length <= MESH_NODES_MAX || pair.some((id) => id === leader));
    children.update(
      pairs.map((pair) => [pair.join(" "), pair] as const),
      ({ element, wire, target, mark }, [one, other]) => {
        const state = stateBetween(moment, one, other);
        const bend = sites?.bendOf(one, other);
        const at = (share: number): Point =>
          bend === undefined
            ? between(placeOf(one), placeOf(other), share, rim)
            : betweenVia(placeOf(one), bend, placeOf(other), share, rim);
        const corners = bend === undefined ? [at(0), at(1)] : [at(0), bend, at(1)];
        const d = `M${corners.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;
        const name = t(state === "ok" ? "ring.link" : "ring.cutLink", { one, other });
        const [from, to] = [one, other].map(areaOf);
        const isAcross = from !== undefined && to !== undefined && from !== to;
        // If all links between two sites are cut, the route between the sites shows that once.
        const isOnCutRoute = isAcross && state === "cut" && isCutBetween(moment, from.nodes, to.nodes);
        const isLed = one === leader || other === leader;
        set(element, {
          class: ["link", state, isLed && "led", isOnCutRoute && "on-cut-route"].filter(Boolean).join(" "),
          role: takesCommands ? "button" : "img",
          tabindex: takesCommands && 0,
          "aria-label": name,
        });
        set(wire, { d });
        set(target, { d });
        set(mark, { transform: `${translate(at(isAcross ? ACROSS_MARK_SHARE : 0.5))} scale(${scale})` });
      },
    );
    const sides = sidesOf(moment);
    // A shade stays within the area of a site.
    const groups = sites?.areas.map(({ nodes }) => nodes) ?? [ids];
    const shaded = (sides.length > 1 ? sides : [])
      .flatMap((side) => groups.map((group) => ({ ...side, nodes: group.filter((id) => side.nodes.includes(id)) })))
      .filter(({ nodes }) => nodes.length > 0);
    rebuild(shades, [shaded, [...places.values()]], () =>
      shaded.map(({ nodes, isMajority }) =>
        svg("path", {
          class: isMajority ? "majority" : "minority",
          "stroke-width": 2 * (ARC_RADIUS + 14) * scale,
          d: `M${nodes.map((id) => `${placeOf(id).x} ${placeOf(id).y}`).join("L")}l0 0z`,
        }),
      ),
    );
  }

  return { element: svg("g", {}, shades, wires), show };
}
