/** Draws the sites: an area with a title for each, and the routes between the areas with their round trips. */
import { formatSpan } from "../../../i18n/format.ts";
import type { About } from "../protocol.ts";
import { KeyedChildren, rebuild, set, setText, svg } from "./dom.ts";
import { type Box, centreOf, type SiteMap, translate } from "./geometry.ts";
import type { Moment } from "./model.ts";
import { isCutBetween, lostSitesOf, roundTripMs, sidesOf } from "./reach.ts";
import { TAG_HEIGHT, TITLE_LENGTH_MAX } from "./site-layout.ts";
import { t } from "./text.ts";

const AREA_RADIUS = 22;
/** The room on each side of a title's text, as a multiple of the font's size. */
const TITLE_PADDING = 0.6;

const shortName = (name: string): string =>
  name.length > TITLE_LENGTH_MAX ? `${name.slice(0, TITLE_LENGTH_MAX - 1)}…` : name;

/** A round trip within a region can be a fraction of a millisecond. */
export const formatRoundTrip = (ms: number): string => (ms < 10 ? `${Number(ms.toFixed(2))} ms` : formatSpan(ms));

const createArea = (name: string) => ({ element: svg("rect", { "data-site": name, rx: AREA_RADIUS }) });

function createTitle(name: string) {
  const tag = svg("rect");
  const text = svg("text");
  const element = svg("g", { "data-site": name, role: "button", tabindex: 0, "aria-haspopup": "dialog" }, tag, text);
  return { element, tag, text };
}

/** `areas` belongs below the links, and `labels` above them. */
export function ringSites() {
  const routeLayer = svg("g");
  const areaLayer = svg("g");
  const titleLayer = svg("g");
  const roundTripLayer = svg("g");
  const areas = new KeyedChildren(areaLayer, createArea);
  const titles = new KeyedChildren(titleLayer, createTitle);
  let labelBoxes: readonly Box[] = [];

  function showAreas(moment: Moment, map: SiteMap): void {
    const lost = lostSitesOf(moment, map.areas);
    const sides = sidesOf(moment);
    const majority = sides.length > 1 ? sides.find(({ isMajority }) => isMajority) : undefined;
    const tagHeight = TAG_HEIGHT * map.fontSize;
    const byName = map.areas.map((area) => [area.name, area] as const);
    areas.update(byName, ({ element }, { name, nodes, box }) => {
      const isInMajority = nodes.length > 0 && nodes.every((id) => majority?.nodes.includes(id));
      const state = lost.has(name) ? " lost" : isInMajority ? " majority" : "";
      set(element, { class: `area${state}`, ...box, y: box.y + tagHeight / 2, height: box.height - tagHeight / 2 });
    });
    titles.update(byName, ({ element, tag, text }, { name, box }) => {
      const loss = lost.get(name);
      const title = loss === undefined ? shortName(name) : t(`site.${loss}`, { site: shortName(name) });
      const place = { x: centreOf(box).x, y: box.y + tagHeight / 2 };
      set(element, { class: loss === undefined ? "site" : "site lost", transform: translate(place) });
      setText(text, title);
      const width = Math.round(text.getComputedTextLength() + 2 * TITLE_PADDING * map.fontSize);
      set(tag, { x: -width / 2, y: -tagHeight / 2, width, height: tagHeight, rx: tagHeight / 2 });
    });
  }

  function showRoutes(moment: Moment, map: SiteMap, about: About | null): void {
    const routes = map.routes.map((route) => ({
      ...route,
      time: formatRoundTrip(roundTripMs(about, route.one.name, route.other.name)),
      isCut: isCutBetween(moment, route.one.nodes, route.other.nodes),
    }));
    rebuild(routeLayer, routes, () =>
      routes.map(({ one, other, isCut }) => {
        const ends = [one.box, other.box].map(centreOf).map(({ x, y }) => `${x} ${y}`);
        return svg("path", { class: isCut ? "route cut" : "route", d: `M${ends.join("L")}` });
      }),
    );
    rebuild(roundTripLayer, routes, () =>
      routes.map(({ one, other, label, time, isCut }) => {
        const name = t(isCut ? "site.cutRoute" : "site.route", { one: one.name, other: other.name, time });
        return svg(
          "g",
          { class: isCut ? "round-trip cut" : "round-trip", role: "img", "aria-label": name },
          svg("rect", { ...label, rx: label.height / 2 }),
          svg("text", { ...centreOf(label) }, time),
        );
      }),
    );
  }

  return {
    areas: svg("g", {}, routeLayer, areaLayer),
    labels: svg("g", {}, roundTripLayer, titleLayer),
    /** Returns where the round trips are written. */
    labelBoxes: (): readonly Box[] => labelBoxes,
    show(moment: Moment, about: About | null, map: SiteMap): void {
      labelBoxes = map.routes.map(({ label }) => label);
      showAreas(moment, map);
      showRoutes(moment, map, about);
    },
  };
}
