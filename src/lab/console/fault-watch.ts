/** Tracks the active faults, and the time that each has left, from the cluster's events. */

import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import { type Span, span } from "../cluster/text/span.ts";

export interface SeenFault {
  /** The fault in the scenario language. */
  readonly statement: string;
  /** Null if the fault lasts until it is healed. */
  readonly leftMs: number | null;
}

export class FaultWatch {
  readonly #endsAtMs = new Map<number, { readonly statement: string; readonly endsAtMs: number | null }>();

  observe(event: ClusterEvent, atMs: number): void {
    if (event.type === "faultEnded") this.#endsAtMs.delete(event.active.id);
    if (event.type !== "faultBegan") return;
    const { id, beganAtMs, endsAtMs } = event.active;
    const forMs = endsAtMs === null ? null : endsAtMs - (event.returnedAtMs ?? beganAtMs);
    this.#endsAtMs.set(id, { statement: event.statement, endsAtMs: forMs === null ? null : atMs + forMs });
  }

  seen(nowMs: number): SeenFault[] {
    return [...this.#endsAtMs.values()].map(({ statement, endsAtMs }) => ({
      statement,
      leftMs: endsAtMs === null ? null : Math.max(0, endsAtMs - nowMs),
    }));
  }
}

/**
 * Returns the line of faults below the table. Times are whole seconds, so that the line changes at most once a second.
 */
export function faultsLine(translate: Translate, faults: readonly SeenFault[]): Span[] {
  const texts = faults.map(({ statement, leftMs }) => `${statement} (${leftText(translate, leftMs)})`);
  return [span(`${translate("table.faults")}  `, "dim"), span(texts.join("  "), "yellow")];
}

const leftText = (translate: Translate, leftMs: number | null): string =>
  leftMs === null
    ? translate("table.untilHeal")
    : translate("table.left", { time: formatSpan(Math.ceil(leftMs / 1000) * 1000, translate.language) });
