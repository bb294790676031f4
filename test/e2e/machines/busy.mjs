/** This timer keeps the thread that loads this module alive for ever, as a connection pool would. */
setInterval(() => undefined, 1_000);

export const createStateMachine = () => ({
  apply: (command) => command,
  query: (query) => query,
  snapshot: () => [],
  restore: async () => undefined,
});
