/** Draws the messages on their way. Each family has a shape of its own, so colour is never the only difference. */
import type { MessageKind, MessageView } from "../../../lib/raft/ports/trace.ts";
import { KeyedChildren, rebuild, set, svg } from "./dom.ts";
import { ARC_RADIUS, between, type Layout, translate } from "./geometry.ts";
import type { Player } from "./player.ts";
import { entriesOf } from "./steps.ts";
import { t } from "./text.ts";

type Family = "heartbeat" | "vote" | "append" | "snapshot";

const FAMILIES: Readonly<Record<MessageKind, Family>> = {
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
};

const SHAPES: Readonly<Record<Family, string>> = {
  heartbeat: "M-5 0a5 5 0 1010 0 5 5 0 10-10 0",
  vote: "M0-11l11 11-11 11-11-11z",
  append: "M-8-8h16v16h-16z",
  snapshot: "M-6-11h12l6 11-6 11h-12l-6-11z",
};

export function messageShape({ kind, ok }: Pick<MessageView, "kind" | "ok">): SVGGElement {
  const family = FAMILIES[kind];
  const isHollow = ok !== undefined || kind === "preVoteRequest" || kind === "heartbeatAck";
  const shape = svg("g", { class: `message ${family}${isHollow ? " hollow" : ""}` });
  if (ok === undefined) shape.append(svg("path", { d: SHAPES[family] }));
  else shape.append(svg("circle", { r: 9 }), svg("path", { d: ok ? "M-4.5 0l3 3.5 6-7" : "M-4-4l8 8m0-8l-8 8" }));
  return shape;
}

function labelOf(message: MessageView): string {
  const { kind, ok, index, count } = message;
  if (kind === "preVoteRequest") return t("message.preVote");
  if (kind === "voteRequest") return t("message.vote");
  if (kind === "installSnapshot") return t("message.snapshot");
  if (kind === "timeoutNow") return t("message.timeoutNow");
  if (kind === "appendAck" || kind === "snapshotAck") return t("message.stored", { index });
  if (kind === "appendEntries") return count === 0 ? t("message.check", { index }) : entriesOf(message);
  return ok === undefined ? "" : t(ok ? "message.yes" : "message.no");
}

/** Messages keep to the right of their link, so that a request and a reply do not overlap. */
const ASIDE = 9;

export function ringMessages(player: Player) {
  const element = svg("g", { class: "flights" });
  const children = new KeyedChildren(element, () => ({ element: svg("g") }));

  function animate({ places, scale }: Layout, isLive: boolean, isHidden: boolean): void {
    const flights = isHidden ? [] : player.flights();
    children.update(
      flights.map(
        (flight) => [`${flight.message.kind} ${flight.message.from} ${flight.to} ${flight.start}`, flight] as const,
      ),
      (drawn, { message, to, progress, isLost }) => {
        const [start, end] = [places.get(message.from), places.get(to)];
        if (start === undefined || end === undefined) return;
        const share = isLost ? Math.min(progress, 0.42) : progress;
        const place = between(start, end, share, (ARC_RADIUS + 14) * scale, ASIDE * scale);
        // Beside a node, a label would cover the node and the labels of other messages.
        const text = isLive || isLost || Math.abs(progress - 0.5) > 0.35 ? "" : labelOf(message);
        rebuild(drawn.element, text, () => [messageShape(message), text !== "" && svg("text", { y: -16 }, text)]);
        set(drawn.element, {
          "data-kind": message.kind,
          transform: `${translate(place)} scale(${Math.max(scale, 0.5)})`,
          opacity: isLost ? Math.min(0.7, 1.4 * (1 - progress)).toFixed(1) : null,
        });
      },
    );
  }

  return { element, animate };
}
