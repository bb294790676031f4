/** Decodes a command where it lies, and tells as what it came. */
export const createStateMachine = () => ({
  apply(command) {
    const text = String(command);
    command.fill(0);
    return Buffer.from(text);
  },
  query: (query) => Buffer.from(String(query)),
  snapshot: () => [],
  restore: async () => undefined,
});
