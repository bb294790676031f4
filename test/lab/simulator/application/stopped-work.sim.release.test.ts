/** Tests that a replica which `simulate` stops treats its ticks and its `once` as a real `close` does. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { type Graft, type Grant, simulate } from "../../../../src/index.ts";
import type { ScriptedApplication } from "../../../../src/lab/simulator/application/workload.ts";

type Work = (grant: Grant) => Promise<void>;

const OPTIONS = { seeds: 1, replicas: 2, forMs: 0, calmMs: 20_000, startAt: "2030-01-01T02:59:59Z" };

const CALLS: [string, (graft: Graft, work: Work) => Promise<unknown>][] = [
  ["a tick", (graft, work) => graft.schedule("billing", { cron: "0 3 * * *" }).run(work)],
  ["a once", (graft, work) => graft.once("billing", work)],
];

/** The replica that first runs the work is stopped 2 s later. */
const stoppedDuring = (
  call: (graft: Graft, work: Work) => Promise<unknown>,
  work: (graft: Graft) => Promise<void>,
): ScriptedApplication => ({
  replica: ({ graft }) => call(graft, () => work(graft)),
  async script({ replicas }) {
    await sleep(3000);
    replicas.alive.find(({ runningWork }) => runningWork.length > 0)?.stop();
  },
});

describe.each(CALLS)("when simulate stops a replica during %s", (_, call) => {
  test.each([
    ["needs less than drainMs, that replica finishes the loop", 10, 1],
    ["outlasts drainMs and returns at the lock's signal, another replica does the rest", 20, 2],
  ])("whose loop under a lock %s", async (_, invoices, expectedCalls) => {
    let calls = 0;
    let sent = 0;
    const send = (graft: Graft) =>
      graft.locks.request("invoices", async ({ signal }) => {
        for (calls += 1; !signal.aborted && sent < invoices; sent++) await sleep(1000);
      });
    await simulate(() => {
      calls = 0;
      sent = 0;
      return stoppedDuring(call, send);
    }, OPTIONS);
    expect({ calls, sent }).toEqual({ calls: expectedCalls, sent: invoices });
  });

  test("that throws a TypeError after its watch has ended, the seed fails with that error", async () => {
    const mistake = new TypeError("undefined has no value");
    const work = async (graft: Graft) => {
      for await (const _ of graft.kv.watch({ key: "ready" }));
      throw mistake;
    };
    await expect(simulate(() => stoppedDuring(call, work), OPTIONS)).rejects.toMatchObject({ cause: mistake });
  });
});
