/**
 * Blocks its thread, without using the CPU, until the file that the command names exists. It gives up after a minute.
 */
import { existsSync } from "node:fs";

export const createStateMachine = () => ({
  apply(command) {
    const cell = new Int32Array(new SharedArrayBuffer(4));
    for (let left = 3000; left > 0 && !existsSync(Buffer.from(command).toString()); left -= 1)
      Atomics.wait(cell, 0, 0, 20);
    return command;
  },
  query: (query) => query,
  snapshot: () => [],
  restore: async () => undefined,
});
