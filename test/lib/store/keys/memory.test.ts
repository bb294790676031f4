/** The memory that the state machine retains. This file runs in its own process, so no other test affects the count. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { KvMachine } from "../../../../src/lib/store/keys/state-machine.ts";

setFlagsFromString("--expose-gc");
const collect: () => void = runInNewContext("gc");

/** All that ArrayBuffers hold, once those that nobody refers to are gone. */
function bufferBytes(): number {
  collect();
  collect();
  return process.memoryUsage().arrayBuffers;
}

test("taking a snapshot frees the pages that a few long-lived values kept alive", () => {
  const machine = new KvMachine();
  const before = bufferBytes();
  for (let index = 1; index <= 200 * 100; index += 1) {
    const key = index % 100 === 0 ? `stays ${index}` : "changes";
    machine.apply(encodeCommand({ type: "put", key, value: new Uint8Array(100 + (index % 7)) }), index);
  }
  const scattered = bufferBytes() - before;
  for (const chunk of machine.snapshot()) expect(chunk.length).toBeGreaterThan(0);
  expect(bufferBytes() - before).toBeLessThan(scattered / 5);
  expect(machine.size).toBe(201);
});
