/**
 * The host's real clock.
 *
 * `afterInput` runs in the event loop's check phase, which follows the phase that reads sockets. A timer that fires
 * late after a pause can therefore wait until the frames that arrived during the pause have been read.
 */
import type { Clock, WallClock } from "./clock.ts";
import { SharedTimer } from "./shared-timer.ts";
import { clearTimeout, hostNowMs, hostWallMs, setImmediate, setTimeout } from "./timers.ts";

const timer = new SharedTimer(hostNowMs);

export const realClock: Clock & WallClock = {
  nowMs: hostNowMs,
  wallMs: hostWallMs,
  at: (atMs, callback) => timer.at(atMs, callback),
  atInBackground(atMs, callback) {
    const timeout = setTimeout(callback, Math.ceil(atMs - hostNowMs()) + 1).unref();
    return { cancel: () => clearTimeout(timeout) };
  },
  afterInput(callback) {
    setImmediate(callback);
  },
};
