/**
 * A state machine that overwrites the command's buffer, and returns `String(command)`. That text shows whether the
 * command was a Buffer or a plain Uint8Array.
 */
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
