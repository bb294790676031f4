/** A state machine without state, which throws on the command "boom". */
export const createStateMachine = () => ({
  apply(command) {
    if (Buffer.from(command).toString() === "boom") throw new Error("no such thing");
    return command;
  },
  query: (query) => query,
  snapshot: () => [],
  restore: async () => undefined,
});
