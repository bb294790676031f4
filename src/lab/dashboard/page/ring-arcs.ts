/** Draws an arc around each node, for what is left of its election timer or, on the leader, of its lease. */
import { KeyedChildren, set, svg } from "./dom.ts";
import { ARC_RADIUS, type Layout, translate } from "./geometry.ts";
import type { Moment } from "./model.ts";
import { timeLeftMs } from "./ring-nodes.ts";

/**
 * In the live view an arc moves by this share of the way in each frame, because every heartbeat draws a new timeout.
 */
const EASING = 0.4;

export function ringArcs(timeoutMaxMs: () => number | undefined) {
  const element = svg("g");
  const children = new KeyedChildren(element, () => ({
    element: svg("circle", { r: ARC_RADIUS, pathLength: 100 }),
    share: 0,
  }));

  function animate({ nodes, atMs, isLive }: Moment, { places, scale }: Layout, isStill: boolean): void {
    children.update(
      nodes.map((node) => [node.id, node] as const),
      (drawn, node) => {
        const place = places.get(node.id);
        if (place === undefined) return;
        const isLease = node.view?.role === "leader";
        const fullMs = (isLease ? node.view.fullLeaseMs : timeoutMaxMs()) || 1;
        const share = Math.min(1, (timeLeftMs(node, atMs) ?? 0) / fullMs);
        drawn.share = isLive && !isStill && share > 0 ? drawn.share + (share - drawn.share) * EASING : share;
        set(drawn.element, {
          class: isLease ? "lease-arc" : "timer-arc",
          transform: `${translate(place)} scale(${scale}) rotate(-90)`,
          "stroke-dasharray": `${(100 * drawn.share).toFixed(1)} 100`,
        });
      },
    );
  }

  return { element, animate };
}
