/** Lets a test await calls that run on a virtual clock. */
import { onTestFinished } from "vitest";
import { VirtualClock } from "../../../support/virtual-clock.ts";

/**
 * Returns a clock that runs by itself until the current test ends. It jumps to its next timer only when no promise
 * callback and no message is pending, so a stall of the host changes nothing.
 */
export function runningClock(): VirtualClock {
  const clock = new VirtualClock();
  const turn = (): void => {
    if (clock.waiting > 0) clock.settle();
    else if (Number.isFinite(clock.nextAlarmMs)) {
      clock.freeze(Math.max(0, clock.nextAlarmMs - clock.now));
      clock.fireDue();
    }
    next = setImmediate(turn);
  };
  let next = setImmediate(turn);
  onTestFinished(() => clearImmediate(next));
  return clock;
}

export const pauseOn = (clock: VirtualClock, ms: number): Promise<void> =>
  new Promise((resolve) => clock.at(clock.now + ms, resolve));
