import { expect, onTestFinished, test } from "vitest";
import { LabWorker } from "../../../src/lab/cluster/lab-worker.ts";
import { testFolder, workerOptions } from "../../support/live-cluster.ts";

const STOPPED = { code: "NODE_STOPPED", values: { node: "n1" } };

test("a frozen worker handles no call, not even one that was sent right after the freeze", async () => {
  const worker = new LabWorker(workerOptions(await testFolder()), () => undefined);
  onTestFinished(() => worker.terminate());
  const report = (): Promise<unknown> => worker.call((api) => api.report()).catch((error: unknown) => error);
  expect(await report()).toMatchObject(STOPPED);
  const fromMs = performance.now();
  const forMs = 1_000;
  const frozen = worker.freeze(forMs);
  const answer = report();
  await frozen;
  expect(await answer).toMatchObject(STOPPED);
  expect(performance.now() - fromMs).toBeGreaterThanOrEqual(forMs - 1);
  // For a freeze without an end, the promise resolves as soon as the freeze begins.
  await worker.freeze(null);
  worker.thaw();
});
