/** One seed for each kind of greedy client. test/long/seeds.test.ts runs more. */
import { expect, test } from "vitest";
import { GREEDY_KINDS } from "../../../src/lab/greedy/greedy-client.ts";
import { simulate } from "../../../src/lab/simulator/run.ts";

test.each(GREEDY_KINDS)("a client that is greedy with %s hurts neither the leader nor a bystander", async (kind) => {
  const verdict = await simulate({
    seed: GREEDY_KINDS.length + GREEDY_KINDS.indexOf(kind),
    nodes: 3,
    profile: "greedy",
  });
  expect(verdict).toMatchObject({ violations: [], faults: { [`greedy ${kind}`]: 1 } });
});
