/** Draws the messages on their way. Each family has a shape of its own, so colour is never the only difference. */
import type { ShownRequest, TransitMessage } from "../replay/format.ts";
import { KeyedChildren, rebuild, set, setText, svg } from "./dom.ts";
import {
  ARC_RADIUS,
  type Box,
  between,
  betweenVia,
  type Layout,
  overlaps,
  type Point,
  placedBox,
  translate,
} from "./geometry.ts";
import { shortIndex } from "./short-numbers.ts";
import { entriesOf } from "./steps.ts";
import { t } from "./text.ts";

type Family = "heartbeat" | "vote" | "append" | "snapshot" | "client";

const FAMILIES: Readonly<Record<TransitMessage["kind"], Family>> = {
  preVoteRequest: "vote",
  preVoteResponse: "vote",
  voteRequest: "vote",
  voteResponse: "vote",
  timeoutNow: "vote",
  heartbeat: "heartbeat",
  heartbeatAck: "heartbeat",
  readIndexRequest: "heartbeat",
  readIndexResponse: "heartbeat",
  appendEntries: "append",
  appendAck: "append",
  appendRefusal: "append",
  installSnapshot: "snapshot",
  snapshotAck: "snapshot",
  client: "client",
};

const SHAPES: Readonly<Record<Family, string>> = {
  heartbeat: "M-5 0a5 5 0 1010 0 5 5 0 10-10 0",
  vote: "M0-11l11 11-11 11-11-11z",
  append: "M-8-8h16v16h-16z",
  snapshot: "M-6-11h12l6 11-6 11h-12l-6-11z",
  client: "M0-10l10 18h-20z",
};

export function messageShape({ kind, ok }: Pick<TransitMessage, "kind" | "ok">): SVGGElement {
  const family = FAMILIES[kind];
  const isHollow = ok !== undefined || kind === "preVoteRequest" || kind === "heartbeatAck";
  const shape = svg("g", { class: `message ${family}${isHollow ? " hollow" : ""}` });
  if (ok === undefined) shape.append(svg("path", { d: SHAPES[family] }));
  else shape.append(svg("circle", { r: 9 }), svg("path", { d: ok ? "M-4.5 0l3 3.5 6-7" : "M-4-4l8 8m0-8l-8 8" }));
  return shape;
}

export const requestText = ({ type, text }: ShownRequest): string =>
  type === "write" ? text : t(`replay.request.${type}`, { text });

export function messageLabel(message: TransitMessage): string {
  const { kind, ok, index, count, request } = message;
  if (request !== undefined) return requestText(request);
  if (kind === "preVoteRequest") return t("message.preVote");
  if (kind === "voteRequest") return t("message.vote");
  if (kind === "installSnapshot") return t("message.snapshot");
  if (kind === "timeoutNow") return t("message.timeoutNow");
  if (kind === "appendAck" || kind === "snapshotAck") return t("message.stored", { index: shortIndex(index) });
  if (kind === "appendEntries")
    return count === 0 ? t("message.check", { index: shortIndex(index) }) : entriesOf(message, shortIndex);
  return ok === undefined ? "" : t(ok ? "message.yes" : "message.no");
}

/** Messages keep to the right of their link, so that a request and a reply do not overlap. */
const ASIDE = 9;
const LABEL_HEIGHT = 11;
/** The radius within which a click or a tap hits a message. */
const REACH = 26;
/** However small the ring is, that radius has this many pixels. A finger needs more than a mouse. */
const reachPxMin = (): number => (matchMedia("(any-pointer: coarse)").matches ? 22 : 12);

export interface DrawnMessage {
  readonly key: string;
  readonly message: TransitMessage;
  /** The part of its way that the message has gone. */
  readonly share: number;
  /** The point at which the way bends, if it is not straight. */
  readonly via?: Point | undefined;
  readonly label: string;
  readonly opacity: number;
  readonly isHeld: boolean;
  /** A message with an accessible name is a button. */
  readonly name?: string;
}

/**
 * Returns the offsets from a message at which its label may stand, the best first. That is the side away from the
 * sender, which the label would cover otherwise.
 */
function labelOffsets({ width }: Box, isHeld: boolean, isGoingDown: boolean, textScale: number): Point[] {
  const height = LABEL_HEIGHT * textScale;
  const gap = isHeld ? 23 : 16;
  const below = { x: 0, y: gap + height };
  const above = { x: 0, y: -gap };
  const beside = [-1, 1].map((side) => ({ x: side * (gap + width / 2), y: height / 2 }));
  return isGoingDown ? [below, above, ...beside] : [above, below, ...beside];
}

interface MessageParts {
  readonly element: SVGGElement;
  readonly text: SVGTextElement;
  /** The box of the label before it is moved, or null until it has been measured. */
  box: Box | null;
}

/** A label covers none of the `nodeTexts`. It is hidden while no side of its message is free. */
export function ringMessages(nodeTexts: () => readonly Box[]) {
  const element = svg("g", { class: "flights" });
  const children = new KeyedChildren(
    element,
    (): MessageParts => ({ element: svg("g"), text: svg("text"), box: null }),
  );

  function freeOffset(offsets: readonly Point[], box: Box, place: Point, scale: number): Point | undefined {
    return offsets.find((offset) => {
      const covered = placedBox(placedBox(box, offset, 1), place, scale);
      return !nodeTexts().some((text) => overlaps(text, covered));
    });
  }

  function draw({ places, scale, textScale, unitPx, viewBox }: Layout, messages: readonly DrawnMessage[]): void {
    const messageScale = Math.max(scale, 0.5);
    const reach = Math.max(REACH, Math.ceil(reachPxMin() / (unitPx * messageScale)));
    children.update(
      messages.map((one) => [one.key, one] as const),
      (drawn, { key, message, share, via, label, opacity, isHeld, name }) => {
        const start = places.get(message.from);
        const end = places.get(message.to);
        if (start === undefined || end === undefined) return;
        const rim = (ARC_RADIUS + 14) * scale;
        const place =
          via === undefined ? between(start, end, share, rim, ASIDE * scale) : betweenVia(start, via, end, share, rim);
        // The size of the font depends on the size of the ring.
        rebuild(drawn.element, [message.kind, message.ok, label, isHeld, viewBox, reach], () => {
          setText(drawn.text, label);
          drawn.box = null;
          return [
            name !== undefined && svg("circle", { class: "reach", r: reach }),
            isHeld && svg("circle", { class: "held-mark", r: 17 }),
            messageShape(message),
            label !== "" && drawn.text,
          ];
        });
        set(drawn.element, {
          "data-kind": message.kind,
          ...(name !== undefined && {
            role: "button",
            tabindex: 0,
            "aria-label": `${name} ${label}`.trim(),
            "data-message": key,
          }),
          transform: `${translate(place)} scale(${messageScale})`,
          opacity: opacity < 1 ? opacity.toFixed(1) : null,
        });
        if (label === "") return;
        drawn.box ??= drawn.text.getBBox();
        const offsets = labelOffsets(drawn.box, isHeld, end.y > start.y, textScale);
        const offset = freeOffset(offsets, drawn.box, place, messageScale);
        set(drawn.text, offset ? { transform: translate(offset), visibility: null } : { visibility: "hidden" });
      },
    );
  }

  return { element, draw };
}
