/**
 * Shows a state machine's handler the wall clock of its node, which a fault has moved.
 *
 * Invariant: `Date` is replaced only during one synchronous call, and only if the clock has moved. So no other code of
 * the thread sees the replacement, and a test without a clock fault runs its handlers as production does.
 */
import { replaceProperty } from "../../lib/platform/replace-property.ts";

const RealDate = globalThis.Date;
const realNow = RealDate.now;

/** A handler may keep a reference to a replacement, which must tell the time of each later call too. */
let aheadMs = 0;

const movedNow = (): number => realNow() + aheadMs;

const MovedDate = new Proxy(RealDate, {
  apply: () => new RealDate(movedNow()).toString(),
  construct: (target, args, type) => Reflect.construct(target, args.length === 0 ? [movedNow()] : args, type),
});

/** Calls `work` while `Date.now()`, and `Date` without arguments, are ahead by the whole number `byMs`. */
export function withMovedDate<T>(byMs: number, work: () => T): T {
  if (byMs === 0) return work();
  const restorers = [
    replaceProperty(RealDate, "now", movedNow),
    replaceProperty(globalThis, "Date", MovedDate),
    // A test such as `value.constructor === Date` must give the same answer as outside.
    replaceProperty(RealDate.prototype, "constructor", MovedDate),
  ];
  aheadMs = byMs;
  try {
    return work();
  } finally {
    aheadMs = 0;
    for (const restore of restorers) restore();
  }
}
