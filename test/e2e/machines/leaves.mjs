/** A state machine module that throws after its node has stopped, like a connection pool that finds its server gone. */
import { workerData } from "node:worker_threads";

workerData.events.once("close", () =>
  setImmediate(() => {
    throw new Error("left open");
  }),
);

export const createStateMachine = () => ({
  apply: (command) => command,
  query: (query) => query,
  snapshot: () => [],
  restore: async () => undefined,
});
