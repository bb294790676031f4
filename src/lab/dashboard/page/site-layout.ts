/**
 * Places the nodes of a cluster with sites, in the units of the ring's SVG.
 *
 * The nodes of a site form a small ring inside its area, and the areas form a large ring. Each ring is as tight as its
 * parts allow. Several shapes are tried, and the one that can be drawn largest in the given space is taken.
 */
import {
  ARC_RADIUS,
  type Box,
  between,
  centreOf,
  distance,
  type Layout,
  overlaps,
  type Point,
  type SiteArea,
  type SiteRoute,
  type Size,
} from "./geometry.ts";
import type { ShownSite } from "./reach.ts";

/** The size of the labels, and the room that is left between two nodes for their messages. */
interface Style {
  readonly fontSize: number;
  readonly hasDetails: boolean;
  /** The width of a node's longest label in a wide font, as a multiple of the font's size. */
  readonly labelWidth: number;
  readonly nodeGap: Size;
}

/** The first style whose labels are legible is taken, or else the last. */
const ROOMY: Style = { fontSize: 17, hasDetails: true, labelWidth: 8, nodeGap: { width: 30, height: 56 } };
const LARGE_LABELS: Style = { fontSize: 21, hasDetails: true, labelWidth: 8, nodeGap: { width: 4, height: 44 } };
const CROWDED: Style = { fontSize: 28, hasDetails: false, labelWidth: 6.3, nodeGap: { width: 0, height: 16 } };
const LEGIBLE_PX = 10;
const UNIT_PX_MAX = 1.1;
/** The size of the labels' font at a `textScale` of 1. */
const PLAIN_FONT_SIZE = 19;

/** These sizes are multiples of the font's size. */
const LINE_HEIGHT = 1.1;
export const TAG_HEIGHT = 1.5;
const ROUTE_LABEL_WIDTH = 4.6;
/** A title has room for the site's name and for a word on its loss. */
const TITLE_CHARACTER_WIDTH = 0.6;
const TITLE_LOSS_WIDTH = 6;

/** A longer name is shortened in the title. The site's menu has all of it. */
export const TITLE_LENGTH_MAX = 16;
/** A node reaches this far from its centre on the side without labels, and its labels begin this far away. */
const NODE_REACH = ARC_RADIUS + 5;
const LABEL_DISTANCE = 62;
const AREA_PADDING = 10;
const ROUTE_LABEL_MARGIN = 8;
const VIEW_MARGIN = 4;
/** The areas move apart by at most this much to fill the space. */
const SPREAD_MAX = 170;
/** The ratios of width to height that are tried for a ring. */
const STRETCHES = [1, 1.2, 0.85, 1.4, 0.7, 1.7, 0.55, 2, 2.5, 3];
/** A route's label stands at the first of these shares of its way that is free. */
const LABEL_SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7];

/** A link bends by this share of its length if it would pass the centre of a third node at less than `GRAZE`. */
const BEND = 0.2;
const GRAZE = 25;

const NO_SIZE: Size = { width: 0, height: 0 };

const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

function boundsOf(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}

const pairsOf = <Item>(items: readonly Item[]): (readonly [Item, Item])[] =>
  items.flatMap((one, at) => items.slice(at + 1).map((other) => [one, other] as const));

/** Returns the item with the highest score, or the first of several. */
function bestOf<Item>(items: readonly Item[], scoreOf: (item: Item) => number): Item {
  const scored = items.map((item) => ({ item, score: scoreOf(item) }));
  return scored.reduce((best, next) => (next.score > best.score * 1.001 ? next : best)).item;
}

/** A ring's ratio of width to height, and the angle of its first part, clockwise from the top. */
interface RingShape {
  readonly stretch: number;
  readonly turn: number;
}

/** Puts the parts on the smallest ring on which any two are `gap` apart, either sideways or up and down. */
function ringOf<Part extends Size>(parts: readonly Part[], { stretch, turn }: RingShape, gap: Size): (Part & Box)[] {
  const directed = parts.map((part, at) => {
    const angle = turn + (2 * Math.PI * at) / parts.length;
    return { part, x: stretch * Math.sin(angle), y: -Math.cos(angle) };
  });
  const radii = pairsOf(directed).map(([a, b]) =>
    Math.min(
      ((a.part.width + b.part.width) / 2 + gap.width) / Math.abs(a.x - b.x),
      ((a.part.height + b.part.height) / 2 + gap.height) / Math.abs(a.y - b.y),
    ),
  );
  const radius = Math.max(0, ...radii);
  return directed.map(({ part, x, y }) => ({ ...part, ...boxAround({ x: x * radius, y: y * radius }, part) }));
}

/** A ring has either a side or a part at its top. For two parts, that makes a row or a column. */
const turnsOf = (count: number): number[] => [-Math.PI / count, 0];

/** A site before it has its place. Each cell holds a node and its labels, and they lie around the origin. */
interface SiteShape extends ShownSite, Size {
  readonly cells: readonly (Box & { readonly id: string })[];
}

function siteShapeOf(
  site: ShownSite,
  { fontSize, hasDetails, labelWidth, nodeGap }: Style,
  isTurned: boolean,
): SiteShape {
  const cell = {
    width: labelWidth * fontSize,
    height: NODE_REACH + LABEL_DISTANCE + (hasDetails ? 2 : 1) * LINE_HEIGHT * fontSize,
  };
  const parts = site.nodes.map((id) => ({ id, ...cell }));
  const turn = isTurned ? 0 : -Math.PI / parts.length;
  const rings = STRETCHES.map((stretch) => ringOf(parts, { stretch, turn }, nodeGap));
  const extentOf = (cells: readonly Box[]): Box => boundsOf([...cells, boxAround({ x: 0, y: 0 }, NO_SIZE)]);
  const cells = bestOf(rings, (ring) => 1 / (extentOf(ring).width + extentOf(ring).height));
  const { width, height } = extentOf(cells);
  const titleWidth = Math.min(site.name.length, TITLE_LENGTH_MAX) * TITLE_CHARACTER_WIDTH + TITLE_LOSS_WIDTH;
  return {
    ...site,
    cells,
    width: Math.max(width, titleWidth * fontSize) + 2 * AREA_PADDING,
    height: Math.max(height, cell.height) + TAG_HEIGHT * fontSize + AREA_PADDING,
  };
}

const routeLabelOf = ({ fontSize }: Style): Size => ({
  width: ROUTE_LABEL_WIDTH * fontSize,
  height: TAG_HEIGHT * fontSize,
});

/** Returns the routes whose labels have room. With many sites, some have none. */
function routesOf(areas: readonly SiteArea[], style: Style): SiteRoute[] {
  const taken = areas.map(({ box }) => box);
  const routes: SiteRoute[] = [];
  for (const [one, other] of pairsOf(areas)) {
    const labels = LABEL_SHARES.map((share) => boxAround(gapPoint(one.box, other.box, share), routeLabelOf(style)));
    const label = labels.find((candidate) => !taken.some((box) => overlaps(box, candidate)));
    if (label === undefined) continue;
    taken.push(label);
    routes.push({ one, other, label });
  }
  return routes;
}

/** Returns a point on the line between the middles of two boxes, at `share` of the part that lies outside both. */
function gapPoint(one: Box, other: Box, share: number): Point {
  const from = centreOf(one);
  const to = centreOf(other);
  const inside = ({ width, height }: Box): number =>
    Math.min(width / Math.abs(to.x - from.x), height / Math.abs(to.y - from.y)) / 2;
  return between(from, to, inside(one) + share * (1 - inside(one) - inside(other)), 0);
}

type PlacedSite = SiteShape & Box;

const areaOf = ({ name, nodes, x, y, width, height }: PlacedSite): SiteArea => ({
  name,
  nodes,
  box: { x, y, width, height },
});

function unitPxOf(boxes: readonly Box[], space: Size): number {
  const { width, height } = boundsOf(boxes);
  return Math.min(space.width / (width + 2 * VIEW_MARGIN), space.height / (height + 2 * VIEW_MARGIN));
}

/** Returns the largest arrangement. One that lacks room for some of the round trips counts as smaller. */
function arranged(sites: readonly ShownSite[], style: Style, space: Size): PlacedSite[] {
  const label = routeLabelOf(style);
  const gap = { width: label.width + 2 * ROUTE_LABEL_MARGIN, height: label.height + 2 * ROUTE_LABEL_MARGIN };
  const candidates = [false, true].flatMap((isTurned) => {
    const shapes = sites.map((site) => siteShapeOf(site, style, isTurned));
    return turnsOf(sites.length).flatMap((turn) => STRETCHES.map((stretch) => ringOf(shapes, { stretch, turn }, gap)));
  });
  return bestOf(candidates, (placed) => {
    const labelled = routesOf(placed.map(areaOf), style).length;
    return Math.min(UNIT_PX_MAX, unitPxOf(placed, space)) * (1 + labelled);
  });
}

/** Moves the sites apart into the room that the space has left. */
function spread(placed: readonly PlacedSite[], space: Size): PlacedSite[] {
  const unitPx = Math.min(UNIT_PX_MAX, unitPxOf(placed, space));
  const bounds = boundsOf(placed);
  const middles = boundsOf(placed.map((box) => boxAround(centreOf(box), NO_SIZE)));
  const factorOf = (side: keyof Size): number => {
    const spare = Math.min(SPREAD_MAX, space[side] / unitPx - bounds[side] - 2 * VIEW_MARGIN);
    return middles[side] < 1 ? 1 : 1 + spare / middles[side];
  };
  return placed.map((site) => {
    const { x, y } = centreOf(site);
    return { ...site, ...boxAround({ x: x * factorOf("width"), y: y * factorOf("height") }, site) };
  });
}

/** The labels of a node point away from the other nodes of its site. If those stand in a row, they point outwards. */
function nodesOf(site: PlacedSite, { fontSize }: Style): { id: string; place: Point; isAbove: boolean }[] {
  const own = centreOf(boundsOf(site.cells));
  const middle = centreOf(site);
  const titleShift = (TAG_HEIGHT * fontSize - AREA_PADDING) / 2;
  return site.cells.map((cell) => {
    const { x, y } = centreOf(cell);
    const isAbove = (Math.abs(y - own.y) < 1 ? middle.y : y - own.y) < -1;
    const inwards = (cell.height / 2 - NODE_REACH) * (isAbove ? 1 : -1);
    const place = { x: Math.round(middle.x + x - own.x), y: Math.round(middle.y + y - own.y + inwards + titleShift) };
    return { id: cell.id, place, isAbove };
  });
}

/** Returns the point at which a link bends towards `centre`, if a straight one would hide behind a third node. */
function bendOf(from: Point, to: Point, places: readonly Point[], centre: Point): Point | undefined {
  const length = distance(from, to);
  const isInTheWay = (place: Point): boolean => {
    const share = distance(from, place) / length;
    return share > 0 && share < 1 && distance(place, between(from, to, share, 0)) < GRAZE;
  };
  if (!places.some(isInTheWay)) return undefined;
  const bends = [1, -1].map((side) => between(from, to, 0.5, 0, side * BEND * length));
  return bestOf(bends, (bend) => 1 / (1 + distance(bend, centre)));
}

/** `space` is the available space, in pixels. */
export function layoutOfSites(sites: readonly ShownSite[], space: Size): Layout {
  const isLegible = (style: Style): boolean =>
    style.fontSize * unitPxOf(arranged(sites, style, space), space) >= LEGIBLE_PX;
  const style = [ROOMY, LARGE_LABELS].find(isLegible) ?? CROWDED;
  const placed = spread(arranged(sites, style, space), space);
  const areas = placed.map(areaOf);
  const nodes = placed.flatMap((site) => nodesOf(site, style));
  const unitPx = Math.min(UNIT_PX_MAX, unitPxOf(placed, space));
  const view = boxAround(centreOf(boundsOf(placed)), { width: space.width / unitPx, height: space.height / unitPx });
  const places = new Map(nodes.map(({ id, place }) => [id, place]));
  return {
    places,
    scale: 1,
    textScale: style.fontSize / PLAIN_FONT_SIZE,
    unitPx,
    viewBox: [view.x, view.y, view.width, view.height].map(Math.round).join(" "),
    corner: { x: view.x, y: view.y },
    sites: {
      areas,
      routes: routesOf(areas, style),
      labelledAbove: new Set(nodes.filter(({ isAbove }) => isAbove).map(({ id }) => id)),
      bendOf(one, other) {
        // Both directions must bend to the same side.
        const [from, to] = [one, other].sort().map((id) => places.get(id));
        return from && to && bendOf(from, to, [...places.values()], centreOf(view));
      },
      hasDetails: style.hasDetails,
      fontSize: style.fontSize,
    },
  };
}
