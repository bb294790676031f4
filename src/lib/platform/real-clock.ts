/**
 * The host's real clock.
 *
 * `afterInput` runs in the event loop's check phase, which follows the phase that reads sockets. A timer that fires
 * late after a pause can therefore wait until the frames that arrived during the pause have been read.
 */
import type { Clock, WallClock } from "../raft/ports/clock.ts";
import { hostTime } from "./host-time.ts";
import { SharedTimer } from "./shared-timer.ts";

const nowMs = (): number => hostTime.nowMs();
const timer = new SharedTimer(nowMs);

export const realClock: Clock & WallClock = {
  nowMs,
  wallMs: () => Date.now(),
  at: (atMs, callback) => timer.at(atMs, callback),
  afterInput(callback) {
    setImmediate(callback);
  },
};
