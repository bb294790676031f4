/** The histogram of the syncs holds the time of the disk, and not that of the handlers. */
import { expect, test } from "vitest";
import { NodeMetrics } from "../../../../src/lib/operations/diagnostics/metrics/node-metrics.ts";

/** Returns the histogram after one write, whose end the Raft thread notices after `waitMs`. */
function histogramAfter(waitMs: number, diskMs?: number) {
  let nowMs = 0;
  const metrics = new NodeMetrics({ nowMs: () => nowMs });
  const storage = metrics.timed({
    append(_, done) {
      nowMs += waitMs;
      done(null, diskMs);
    },
  });
  storage.append({} as never, () => undefined);
  return metrics.read().syncTime;
}

test("a sync counts with the time that the I/O thread has measured, and without one with the whole wait", () => {
  expect(histogramAfter(450, 2)).toEqual(histogramAfter(2));
  expect(histogramAfter(450)).not.toEqual(histogramAfter(2));
});
