/** Keeps its thread busy for ever, as a pool of connections does. */
setInterval(() => undefined, 1_000);

export const createStateMachine = () => ({
  apply: (command) => command,
  query: (query) => query,
  snapshot: () => [],
  restore: async () => undefined,
});
