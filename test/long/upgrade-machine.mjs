/**
 * A state machine that counts its commands. It trusts all input to be JSON, so a key-value command would stop its node.
 */
const parse = (bytes) => JSON.parse(Buffer.from(bytes).toString());

export function createStateMachine() {
  let count = 0;
  return {
    apply(command) {
      parse(command);
      return Buffer.from(String(++count));
    },
    query(query) {
      parse(query);
      return Buffer.from(String(count));
    },
    snapshot: () => [Buffer.from(String(count))],
    async restore(chunks) {
      count = 0;
      for await (const chunk of chunks) count = parse(chunk);
    },
  };
}
