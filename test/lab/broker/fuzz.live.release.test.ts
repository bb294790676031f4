/** TEST_SEED=<seed> replays a failure, and FUZZ_STREAMS sets the number of streams. test/long has a far longer run. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { CONNECT, RawClient } from "../../conformance/raw-client.ts";
import { randomOf } from "../../conformance/rng.ts";
import { repeats } from "../../support/repeats.ts";
import { SEED } from "../../support/seed.ts";
import { mangled, parseMangled } from "./mangled.ts";

const STREAMS = Number(process.env.FUZZ_STREAMS ?? repeats(4_000, 20_000));

test(`the broker's responses to ${STREAMS} malformed byte streams do not depend on packet boundaries, and the broker leaks nothing`, async () => {
  const fuzzed = await parseMangled(STREAMS, randomOf(SEED), turn).catch((error: unknown) => {
    throw new Error(`TEST_SEED=${SEED}`, { cause: error });
  });
  const nothing = { subscriptions: 0, pendingBytes: 0 };
  expect({ seed: SEED, left: fuzzed.leftovers }).toEqual({ seed: SEED, left: [nothing, nothing] });
  // The streams must be varied enough: many are refused, and many still deliver a message.
  expect(fuzzed.refused).toBeGreaterThan(STREAMS / 10);
  expect(fuzzed.delivered).toBeGreaterThan(STREAMS / 50);
});

test("the broker keeps serving another client while 500 connections send it malformed byte streams", async () => {
  const broker = await startBroker({ lingerMs: 50 });
  const random = randomOf(SEED);
  const observer = await RawClient.connect(broker.port);
  await observer.exchange(`${CONNECT}SUB observer 1\r\n`);
  for (let i = 0; i < 500; i++) {
    const client = await RawClient.connect(broker.port);
    client.socket.write(mangled(random));
    client.reset();
  }
  while (broker.stats().connections > 1) await turn();
  await observer.exchange("PUB observer 2\r\nhi\r\n");
  expect(observer.output).toContain("MSG observer 1 2\r\nhi\r\n");
  expect(broker.stats()).toMatchObject({ connections: 1, subscriptions: 1, heldBytes: 0, pendingBytes: 0 });
  await observer.end();
  await broker.close();
});
