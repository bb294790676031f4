import type { Coordinator } from "../../../../src/lib/raft/ports/store.ts";

/** For drivers whose tests never use the built-in store. */
export const idleCoordinator = (): Coordinator => ({
  open: () => {
    throw new Error("this test has no coordinator");
  },
  poll: () => [],
  wakeAtMs: Number.POSITIVE_INFINITY,
});
