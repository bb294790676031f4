/** The build substitutes this module for `node:timers/promises`, which fake timers replace too. */
import { hostTime } from "./host-time.ts";

export { sleep as setTimeout } from "./timers.ts";

export const setImmediate = <T>(value?: T): Promise<T | undefined> =>
  new Promise((resolve) => hostTime.setImmediate(() => resolve(value)));
