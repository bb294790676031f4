/** A client runs each schedule and each group of shards at most once at a time. */
import { describe, expect, test } from "vitest";
import { aborted } from "../simulated.ts";
import { onOneNode } from "./schedule-replicas.ts";

const JOBS = {
  "a schedule": (client) => client.schedule("job", { everyMs: 1000 }),
  "a group of shards": (client) => client.shards("job", ["a", "b"]),
};

describe.each(Object.entries(JOBS))("%s", (_, jobOf) => {
  /** Calls `run` with work that lasts until the call is stopped, and then for `drainsMs`. */
  function start(sim, client, drainsMs = 0) {
    const stop = new AbortController();
    const run = { calls: 0, hasEnded: false, stop: () => stop.abort() };
    const work = () => ++run.calls && aborted(stop.signal).then(() => sim.sleep(drainsMs));
    void jobOf(client)
      .run(work, { signal: stop.signal })
      .then(() => (run.hasEnded = true));
    return run;
  }

  test(
    "refuses a second run on the same client, and the first one goes on",
    onOneNode(async (sim) => {
      const client = sim.client();
      const first = start(sim, client);
      for (const _ of ["at once", "later"]) {
        await expect(jobOf(client).run(() => {})).rejects.toMatchObject({
          code: "INVALID_OPTION",
          values: { option: "name", value: "job" },
        });
        await sim.until(() => first.calls > 0);
      }
      await jobOf(client).run(() => {}, { signal: AbortSignal.abort() });
      await expect(jobOf(client).run(() => {})).rejects.toMatchObject({ code: "INVALID_OPTION" });
      expect(first.hasEnded).toBe(false);
    }),
  );

  test(
    "accepts a run after the signal of the first has aborted, and begins it when the first is drained",
    onOneNode(async (sim) => {
      const client = sim.client();
      const stop = new AbortController();
      let calls = 0;
      const slow = () => (++calls === 1 ? sim.sleep(6000) : null);
      const first = jobOf(client).run(slow, { signal: stop.signal });
      await sim.until(() => calls > 0);
      stop.abort();
      const second = start(sim, client);
      await expect(jobOf(client).run(() => {})).rejects.toMatchObject({ code: "INVALID_OPTION" });
      await first;
      expect(second.calls).toBe(0);
      await sim.until(() => second.calls > 0, 2000);
    }),
  );

  test(
    "ends a run at once that is stopped while it waits for a drain, and the next run still waits",
    onOneNode(async (sim) => {
      const client = sim.client();
      const first = start(sim, client, 5000);
      await sim.until(() => first.calls > 0);
      first.stop();
      const second = start(sim, client);
      second.stop();
      await sim.until(() => second.hasEnded, 10);
      const third = start(sim, client);
      await sim.sleep(4000);
      expect([first.hasEnded, client.stats().claims, third.calls]).toEqual([false, first.calls, 0]);
      await sim.until(() => third.calls > 0);
      expect(second.calls).toBe(0);
    }),
  );
});

test(
  "a schedule and a group of shards may have the same name on one client",
  onOneNode(async (sim) => {
    const client = sim.client();
    const ran = new Set();
    for (const [kind, jobOf] of Object.entries(JOBS)) void jobOf(client).run(() => ran.add(kind));
    await sim.until(() => ran.size === 2);
  }),
);
