/**
 * Sends malformed byte streams to the embedded broker, which must neither crash nor leak memory. `npm run soak` sends a
 * million streams, and TEST_SEED=<seed> replays a run.
 */
import { setImmediate as turn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { randomOf } from "../conformance/rng.ts";
import { parseMangled } from "../lab/broker/mangled.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";

const STREAMS = Number(process.env.FUZZ_STREAMS ?? repeats(4_000, 1_000_000));
const ROUNDS = 20;
const MIB = 1024 * 1024;

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");

function usedBytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/**
 * Returns the lowest of several memory readings, because a buffer is freed only in an event-loop turn after its garbage
 * collection.
 */
async function settledBytes(): Promise<number> {
  let least = usedBytes();
  for (let check = 0; check < 4; check++) {
    await new Promise((resolve) => setImmediate(resolve));
    least = Math.min(least, usedBytes());
  }
  return least;
}

test(`${STREAMS} mangled streams leave nothing behind in the broker, and its memory does not grow`, {
  timeout: 1_800_000,
}, async () => {
  const random = randomOf(SEED);
  const used: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const { leftovers } = await parseMangled(STREAMS / ROUNDS, random, turn).catch((error: unknown) => {
      throw new Error(`TEST_SEED=${SEED}, round ${round}`, { cause: error });
    });
    const nothing = { subscriptions: 0, pendingBytes: 0 };
    expect({ seed: SEED, leftovers }).toEqual({ seed: SEED, leftovers: [nothing, nothing] });
    used.push(await settledBytes());
  }
  const shown = used.map((bytes) => (bytes / MIB).toFixed(1)).join(" ");
  process.stdout.write(`seed ${SEED}: memory after each round, MiB: ${shown}\n`);
  // Buffers that are freed late inflate single rounds. A real leak also raises the minimum over five rounds.
  const least = (from: number, to: number): number => Math.min(...used.slice(from, to));
  expect(least(-5, ROUNDS)).toBeLessThan(least(0, 5) + 4 * MIB);
});
