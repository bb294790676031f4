/** Runs the part of the `scale` benchmark that measures a growing store, at small sizes. */
import { expect, test } from "vitest";
import { runJob } from "../../../bench/clusters/job-process.ts";
import { GROWTH, type GrowthJob, type GrowthResult } from "../../../bench/throughput/growth.ts";
import { findNatsServer } from "../../../src/lab/broker/nats-server.ts";

test("the growth benchmark, at a small size, measures a rate above zero and the restart of a follower", {
  timeout: 120_000,
}, async ({ skip, signal }) => {
  skip((await findNatsServer()) === null, "there is no nats-server on PATH");
  const results: GrowthResult[] = [];
  const job: GrowthJob = { type: "clients", size: 5, operations: 50, restarts: 1 };
  await runJob<GrowthResult>(GROWTH, job, signal, (result) => results.push(result));
  expect(results.map(({ restartMs }) => restartMs.length)).toEqual([1]);
  expect(results[0]?.perSecond).toBeGreaterThan(0);
});
