/** Tracks the active faults, and the time that each has left, from the cluster's events. */

import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import { type ClusterEvent, endOfFault } from "../cluster/events.ts";
import { type Span, span } from "../cluster/text/span.ts";
import type { ActiveFault } from "../faults/active-fault.ts";

export interface SeenFault extends Pick<ActiveFault, "id" | "hits"> {
  /** The fault in the scenario language. */
  readonly statement: string;
  /** Null if the fault lasts until it is healed. */
  readonly leftMs: number | null;
}

interface WatchedFault {
  readonly active: ActiveFault;
  readonly statement: string;
  /** On the clock of the view, unlike `active.endsAtMs`. */
  readonly endsAtMs: number | null;
}

export class FaultWatch {
  readonly #faults = new Map<number, WatchedFault>();

  observe(event: ClusterEvent, atMs: number): void {
    if (event.type === "faultEnded") this.#faults.delete(event.active.id);
    if (event.type !== "faultBegan") return;
    const { active, statement } = event;
    this.#faults.set(active.id, { active, statement, endsAtMs: endOfFault(event, atMs) });
  }

  seen(nowMs: number): SeenFault[] {
    const faults = [...this.#faults.values()].map(({ active: { id, hits }, statement, endsAtMs }) => ({
      id,
      hits,
      statement,
      leftMs: endsAtMs === null ? null : Math.max(0, endsAtMs - nowMs),
    }));
    return faults.sort((a, b) => a.id - b.id);
  }
}

/** Returns the line of `status` for a fault, such as "#2 cut n1 > n2: 14 hits so far; heals in 42.2 s". */
export function faultStatusLine(translate: Translate, { id, statement, hits, leftMs }: SeenFault): string {
  const values = { id, fault: statement, hits: hits === null ? "" : translate("prompt.faultHits", { count: hits }) };
  if (leftMs === null) return translate("prompt.faultStays", values);
  return translate("prompt.faultLeft", { ...values, time: formatSpan(leftMs, translate.language) });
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
