import type { Coordinator } from "../../../../src/lib/service/ports/store.ts";

/** Returns a stub of the store's coordinator, for driver tests that never use the built-in store. */
export const idleCoordinator = (): Coordinator => ({
  open: () => {
    throw new Error("this test has no coordinator");
  },
  poll: () => [],
  wakeAtMs: Number.POSITIVE_INFINITY,
});
