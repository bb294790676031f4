/**
 * Shows a state machine's handlers a later date, as on a node that replays their commands.
 *
 * Invariant: the clock is moved only during one synchronous call, so no other code of the test sees it move.
 */
import { replaceProperty } from "../../platform/replace-property.ts";

/**
 * A year, four and a half months, and some hours. From any date, this changes the year, the quarter, the month, the
 * day, the weekday and each field of the time, even across a leap day or a change to daylight saving time.
 */
export const REPLAYED_AFTER_MS = Date.UTC(1971, 4, 18, 7, 23, 29, 443);

/** A handler may keep a reference to a replacement, which must tell the true time once the call has returned. */
let aheadMs = 0;

/**
 * Calls `work` while `Date.now()`, and `Date` without arguments, are ahead by `byMs`. It builds on the `Date` that is
 * installed, which may be the fake of a test runner.
 */
export function atLaterDate<T>(work: () => T, byMs: number = REPLAYED_AFTER_MS): T {
  const installed = globalThis.Date;
  // Under `--frozen-intrinsics`, the clock cannot be replaced.
  if (Object.isFrozen(installed)) return work();
  const { now } = installed;
  const laterMs = (): number => new installed().getTime() + aheadMs;
  const later = new Proxy(installed, {
    apply: () => new installed(laterMs()).toString(),
    construct: (target, args, type) => Reflect.construct(target, args.length === 0 ? [laterMs()] : args, type),
  });
  const restorers = [
    replaceProperty(installed, "now", () => now.call(installed) + aheadMs),
    replaceProperty(globalThis, "Date", later),
  ];
  // A test such as `value.constructor === Date` must give the same answer as outside.
  if (installed.prototype.constructor === installed)
    restorers.push(replaceProperty(installed.prototype, "constructor", later));
  aheadMs = byMs;
  try {
    return work();
  } finally {
    aheadMs = 0;
    for (const restore of restorers) restore();
  }
}
