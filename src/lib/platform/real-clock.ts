/**
 * The machine's clock. Law: `afterInput` runs in the event loop's check phase, which follows the phase in which sockets are read; so a
 * timer that fires late, after a pause, looks again once the frames that waited meanwhile have been read.
 */
import { performance } from "node:perf_hooks";
import type { Clock, WallClock } from "../ports/clock.ts";
import { SharedTimer } from "./shared-timer.ts";

const nowMs = (): number => performance.now();
const timer = new SharedTimer(nowMs);

export const realClock: Clock & WallClock = {
  nowMs,
  wallMs: () => Date.now(),
  at: (atMs, callback) => timer.at(atMs, callback),
  afterInput(callback) {
    setImmediate(callback);
  },
};
