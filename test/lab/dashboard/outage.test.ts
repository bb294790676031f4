/** The time without writes that the card of a leader change shows. */
import { expect, test } from "vitest";
import { formatOutage, wholeOutage } from "../../../src/lab/dashboard/outage.ts";
import type { Leadership } from "../../../src/lab/dashboard/protocol.ts";

const leadership = (term: number, outageFromMs: number, fromMs: number, isDone: boolean): Leadership =>
  ({
    term,
    outageFromMs,
    fromMs,
    firstCommit: { atMs: fromMs + 100, isDone },
    why: { previous: term === 1 ? null : "n1" },
  }) as Leadership;

test.each([
  ["never committed", [leadership(1, 0, 0, true), leadership(2, 10_000, 11_000, false)], "2.6 s", true],
  ["committed", [leadership(1, 0, 0, true), leadership(2, 10_000, 11_000, true)], "1.1 s", true],
  ["was the first, and never committed", [leadership(1, 0, 11_000, false)], "1.1 s", false],
])(
  "the time without writes goes back to the last leader that worked, if the leader before %s",
  (_, all, time, isWhole) => {
    const last = leadership(3, 11_500, 12_500, true);
    const outage = wholeOutage(last, [...all, last]);
    expect([formatOutage(outage), outage.isWhole]).toEqual([time, isWhole]);
  },
);
