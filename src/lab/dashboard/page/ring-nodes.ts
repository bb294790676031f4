/** Draws the nodes of the ring: role, term, vote and faults. */
import type { NodeAt } from "../history.ts";
import type { FaultMark } from "../protocol.ts";
import { type Child, KeyedChildren, rebuild, set, setText, svg, termClass } from "./dom.ts";
import { ARC_RADIUS, type Box, type Layout, NODE_RADIUS, placedBox, translate } from "./geometry.ts";
import type { Moment } from "./model.ts";
import { votersOf } from "./reach.ts";
import { isLargeTerm, shortTerm } from "./short-numbers.ts";
import { t } from "./text.ts";

/** An id of this many characters fits the disc at the normal font size. */
const ID_LENGTH_FITTING = 5;
const ID_LENGTH_MAX = 11;
/** An id of this many characters fits the disc in the larger font of a small ring. */
const ID_LENGTH_SHORT = 3;
/** The distance between a node's role and its detail. */
const LINE = 21;
/** If a unit of a node has fewer pixels than this, "term 3" would be under 10 px high. It becomes a larger "t3". */
const COMPACT_BELOW_PX = 0.625;
/** A higher term does not fit the disc in the larger font. */
const COMPACT_TERM_MAX = 99;

export function roleName({ isDown, isStarting, isRemoved, view }: NodeAt, isAttached: boolean): string {
  if (isRemoved) return t("role.removed");
  if (isStarting) return t("role.starting");
  if (isDown || view === null) return t(isAttached ? "role.silent" : "role.stopped");
  return t(view.role === "follower" && !view.isVoter ? "role.learner" : `role.${view.role}`);
}

const shortRoleName = (node: NodeAt, isAttached: boolean): string =>
  stateClass(node) === "preCandidate" ? t("role.preCandidate.short") : roleName(node, isAttached);

export function stateClass({ isDown, isStarting, isRemoved, view }: NodeAt): string {
  if (isRemoved) return "removed";
  if (isStarting) return "starting";
  return isDown ? "down" : (view?.role ?? "");
}

/** Returns what is left at `atMs` of the node's lease if it leads, or else of its election timer. */
export function timeLeftMs({ view, viewAtMs, isDown, isRemoved }: NodeAt, atMs: number): number | null {
  const recordedMs = isDown || isRemoved ? null : view?.role === "leader" ? view.leaseMs : (view?.timerMs ?? null);
  return recordedMs === null ? null : Math.max(0, recordedMs - (atMs - viewAtMs));
}

function faultName({ id, view, isDown }: NodeAt, faults: readonly FaultMark[]): string | null {
  const kind = faults.find(({ nodes }) => nodes.includes(id))?.kind;
  if (isDown) return null;
  if (kind === "suspend") return t("fault.pause");
  if (kind === "pause" || kind === "isolate" || kind === "disk") return t(`fault.${kind}`);
  if (kind === "disconnect" || view?.connected === false) return t("fault.disconnect");
  return kind === undefined ? null : t("fault.other");
}

function detailOf(node: NodeAt, { nodes, atMs }: Moment): string {
  const { view, isDown, isRemoved } = node;
  if (view === null || isDown || isRemoved) return "";
  const size = votersOf(nodes).length;
  if (view.role === "leader")
    return view.fullLeaseMs > 0 ? t(timeLeftMs(node, atMs) ? "ring.lease" : "ring.noLease") : "";
  // A candidate has voted for itself, although it lists that vote only once the vote is on disk.
  if (view.role === "candidate") return t("ring.votes", { count: new Set([node.id, ...view.votes]).size, size });
  if (view.role === "preCandidate") return t("ring.preVotes", { count: view.votes.length, size });
  return view.votedFor === null ? "" : t("ring.votedFor", { node: view.votedFor });
}

/** A term is written as in the logs if the disc has no room for it beside the word. */
function termLabel(term: number, isCompact: boolean): Child[] {
  if (isCompact) return [`t${term}`];
  const whole = t("ring.term", { term });
  return isLargeTerm(term) ? [svg("title", {}, whole), `t${shortTerm(term)}`] : [whole];
}

function createNode(id: string) {
  const shownId = id.length > ID_LENGTH_MAX ? `…${id.slice(1 - ID_LENGTH_MAX)}` : id;
  const idClass = id.length > ID_LENGTH_FITTING ? "id long" : id.length > ID_LENGTH_SHORT ? "id" : "id short";
  const term = svg("text", { class: "term", y: 24 });
  const role = svg("text", { class: "role" });
  const detail = svg("text");
  const element = svg(
    "g",
    { "data-node": id, role: "button", tabindex: 0, "aria-haspopup": "dialog" },
    svg("circle", { class: "halo", r: ARC_RADIUS + 9 }),
    svg("circle", { class: "track", r: ARC_RADIUS }),
    svg("circle", { class: "disc", r: NODE_RADIUS }),
    svg("path", { class: "crown", d: "M-10-20l-2-11 7 5 5-8 5 8 7-5-2 11z" }),
    svg("path", { class: "cross", d: "M-5-31l10 10m0-10l-10 10" }),
    svg("text", { class: idClass, y: 6 }, shownId),
    // The spaces separate the parts of the accessible name.
    ...[term, role, detail].flatMap((text) => [" ", text]),
  );
  return { element, term, role, detail };
}

interface NodeOptions {
  /** The node that the current message or event concerns. */
  readonly active: string | null;
  readonly isAttached: boolean;
}

export function ringNodes() {
  const element = svg("g");
  const children = new KeyedChildren(element, createNode);
  let measurers: (() => Box)[] = [];
  let boxes: readonly Box[] | null = null;

  function show(moment: Moment, layout: Layout, { active, isAttached }: NodeOptions): void {
    const { places, scale, textScale, unitPx, sites } = layout;
    const line = LINE * textScale;
    // The labels of a site's node may be much larger, and must still clear its arc.
    const belowY = 77 + (sites === undefined ? 0 : line - LINE);
    const hasDetails = sites?.hasDetails ?? true;
    measurers = [];
    boxes = null;
    children.update(
      moment.nodes.map((node) => [node.id, node] as const),
      (drawn, node) => {
        const { id, view } = node;
        const place = places.get(id) ?? { x: 0, y: 0 };
        const fault = faultName(node, moment.faults);
        const role = hasDetails ? roleName(node, isAttached) : fault === null ? shortRoleName(node, isAttached) : "";
        const detail = fault ?? (hasDetails ? detailOf(node, moment) : "");
        const isCompact = unitPx * scale < COMPACT_BELOW_PX && (view?.term ?? 0) <= COMPACT_TERM_MAX;
        const states = [stateClass(node), termClass(view?.term ?? 0), fault && "faulty", id === active && "active"];
        set(drawn.element, {
          class: ["node", ...states, isCompact && "compact"].filter(Boolean).join(" "),
          transform: `${translate(place)} scale(${scale})`,
        });
        const isAbove = sites?.labelledAbove.has(id) ?? place.y < 0;
        rebuild(drawn.term, [view?.term, isCompact], () => (view === null ? [] : termLabel(view.term, isCompact)));
        setText(set(drawn.role, { y: isAbove ? (detail === "" ? -64 : -64 - line) : belowY }), role);
        setText(
          set(drawn.detail, { class: "detail", y: isAbove ? -64 : role === "" ? belowY : belowY + line }),
          detail,
        );
        for (const text of drawn.element.querySelectorAll("text"))
          if (text.textContent !== "") measurers.push(() => placedBox(text.getBBox(), place, scale));
      },
    );
  }

  /** Returns where the nodes' texts lie. They are measured only on demand, because that forces a layout. */
  function textBoxes(): readonly Box[] {
    boxes ??= measurers.map((measure) => measure());
    return boxes;
  }

  return { element, show, textBoxes };
}
