/** Places the nodes on the ring, in the units of the ring's SVG. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box extends Point, Size {}

export interface Layout {
  readonly places: ReadonlyMap<string, Point>;
  /** Nodes are drawn smaller when there are many. */
  readonly scale: number;
  /** The labels are drawn larger in a space that is low and wide. */
  readonly textScale: number;
  /** The size on the screen of one unit. */
  readonly unitPx: number;
  readonly viewBox: string;
  /** The upper left corner of the space, which reaches beyond the view box if it is wider than the stretched ring. */
  readonly corner: Point;
  /** Present if the nodes stand in the areas of their sites, instead of on one ring. */
  readonly sites?: SiteMap;
}

export interface SiteArea {
  readonly name: string;
  readonly nodes: readonly string[];
  /** Includes the title, which stands on the upper edge of the area. */
  readonly box: Box;
}

/** The way between two areas, from the middle of one to the middle of the other. */
export interface SiteRoute {
  readonly one: SiteArea;
  readonly other: SiteArea;
  /** The label of the round trip. */
  readonly label: Box;
}

export interface SiteMap {
  readonly areas: readonly SiteArea[];
  readonly routes: readonly SiteRoute[];
  /** The nodes whose labels stand above them. */
  readonly labelledAbove: ReadonlySet<string>;
  /** Returns the point at which the link between two nodes bends, unless it is straight. */
  bendOf(one: string, other: string): Point | undefined;
  /** False if a node has room for only one line. That is its fault if it has one, and otherwise its role. */
  readonly hasDetails: boolean;
  readonly fontSize: number;
}

export const NODE_RADIUS = 40;
export const ARC_RADIUS = 49;
const RING_RADIUS = 190;
/** The room around the centres of the outermost nodes, for their arcs and labels. */
const MARGIN = { x: 84, y: 108 };
const STRETCH_MAX = 1.45;

/** If a unit has fewer pixels than this, a label would be under 10 px high. */
const LEGIBLE_UNIT_PX = 0.53;
const TEXT_SCALE_MAX = 1.6;
/** More nodes than this leave no room between them for larger labels. */
const ROOMY_NODES_MAX = 5;
/** The upper and the lower margin grow by this much if the labels double in size. */
const MARGIN_GROWTH = 30;

/** Larger labels need a wider ring, so they grow only as far as the space is wider than the stretched ring. */
function textScaleOf(halfHeight: number, { width, height }: Size): number {
  const unitPx = height / (2 * halfHeight);
  const room = width / unitPx / (2 * (RING_RADIUS * STRETCH_MAX + MARGIN.x));
  return Math.max(1, Math.min(TEXT_SCALE_MAX, LEGIBLE_UNIT_PX / unitPx, room));
}

/** `size` is that of the available space, in pixels. A wide space stretches the ring. */
export function layoutOf(ids: readonly string[], size: Size): Layout {
  const { length } = ids;
  const aspect = size.width / size.height;
  const radius = length === 1 ? 0 : length <= 4 ? 0.85 * RING_RADIUS : RING_RADIUS;
  // A ring with an odd number of nodes reaches further up than down.
  const shift = length % 2 === 1 && length > 1 ? (radius * (1 - Math.cos(Math.PI / length))) / 2 : 0;
  const plainHalfHeight = Math.max(radius - shift, RING_RADIUS / 2) + MARGIN.y;
  const textScale = length > ROOMY_NODES_MAX ? 1 : textScaleOf(plainHalfHeight, size);
  const halfHeight = plainHalfHeight + MARGIN_GROWTH * (textScale - 1);
  const marginX = MARGIN.x * textScale;
  const stretch = Math.max(1, Math.min(STRETCH_MAX * textScale, (aspect * halfHeight - marginX) / RING_RADIUS));
  const halfWidth = RING_RADIUS * stretch + marginX;
  const places = ids.map((id, at): [string, Point] => {
    const angle = (2 * Math.PI * at) / length - (length === 2 ? Math.PI : Math.PI / 2);
    const x = stretch * radius * Math.cos(angle);
    const y = radius * Math.sin(angle) + shift;
    return [id, { x: Math.round(x), y: Math.round(y) }];
  });
  const viewBox = [-halfWidth, -halfHeight, 2 * halfWidth, 2 * halfHeight].map(Math.round).join(" ");
  return {
    places: new Map(places),
    scale: Math.min(1, 8 / length),
    textScale,
    unitPx: Math.min(size.height / (2 * halfHeight), size.width / (2 * halfWidth)),
    viewBox,
    corner: { x: -Math.max(halfWidth, aspect * halfHeight), y: -halfHeight },
  };
}

export const distance = (from: Point, to: Point): number => Math.hypot(to.x - from.x, to.y - from.y);

/** Returns the point at `share` of the way between the rims of two nodes, moved `aside` to the right of the way. */
export function between(from: Point, to: Point, share: number, rim: number, aside = 0): Point {
  const length = distance(from, to) || 1;
  const dx = (to.x - from.x) / length;
  const dy = (to.y - from.y) / length;
  const along = rim + share * (length - 2 * rim);
  return { x: from.x + dx * along - dy * aside, y: from.y + dy * along + dx * aside };
}

/** Works like `between`, for a way that bends at `via`. */
export function betweenVia(from: Point, via: Point, to: Point, share: number, rim: number): Point {
  const first = distance(from, via);
  const second = distance(via, to);
  const along = rim + share * (first + second - 2 * rim);
  return along < first ? between(from, via, along / first, 0) : between(via, to, (along - first) / second, 0);
}

/** Returns where a box lies in the ring, if its group is moved to `place` and scaled. */
export const placedBox = ({ x, y, width, height }: Box, place: Point, scale: number): Box => ({
  x: place.x + x * scale,
  y: place.y + y * scale,
  width: width * scale,
  height: height * scale,
});

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const overlaps = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export const translate = ({ x, y }: Point): string => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
