/** The workload must not record a client as holding a lock once the client knows that it has lost the lock. */
import { expect, test } from "vitest";
import { Rng } from "../../../src/lab/rng.ts";
import type { ActivityDeps } from "../../../src/lab/workload/activity.ts";
import { work } from "../../../src/lab/workload/claim-activities.ts";
import type { Grant } from "../../../src/lib/client/claims/work.ts";

test("a workload records the end of a lock at once if the lock is already lost when its callback starts", () => {
  const events: string[] = [];
  const process = { rng: new Rng("work"), working: 0, busyUntilMs: 0, sleep: () => new Promise(() => {}) };
  const deps = {
    process,
    calm: AbortSignal.abort(),
    nowMs: () => 0,
    record: ({ type }: { type: string }) => events.push(type),
  };
  const grant = { fencingToken: 1, lost: AbortSignal.abort() } as Grant;
  void work(deps as unknown as ActivityDeps, "claim", grant, { lastStepMs: () => 1000 });
  expect([process.working, events]).toEqual([1, ["granted", "ended"]]);
});
