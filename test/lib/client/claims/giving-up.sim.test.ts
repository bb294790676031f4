/** A waiter that gives up, in a process that exits as soon as the call has ended. */
import { expect, test } from "vitest";
import { aborted, type Client, simulated } from "../simulated.ts";

type Call = (client: Client, signal: AbortSignal) => Promise<unknown>;

const work = ({ signal }: { readonly signal: AbortSignal }) => aborted(signal);
const request: Call = (client, signal) => client.locks.request("job", { signal }, work);

const WAITERS: [string, "lock" | "once" | "election", Call][] = [
  ["locks.request", "lock", request],
  ["locks.acquire", "lock", (client, signal) => client.locks.acquire("job", { signal })],
  ["once", "once", (client, signal) => client.once("job", work, { signal })],
  ["election.run", "election", (client, signal) => client.election("job").run(work, { signal })],
];

test.each(WAITERS)(
  "a process that exits when its waiting %s is aborted leaves no claim in the queue",
  (_, kind, call) =>
    simulated(async (sim) => {
      const holder = sim.client();
      const waiter = sim.client();
      const stop = new AbortController();
      void call(holder, new AbortController().signal);
      await sim.sleep(200);
      const exited = call(waiter, stop.signal).then(waiter.kill, waiter.kill);
      await sim.sleep(200);
      expect(await holder.locks.queues(kind, "")).toMatchObject([{ waiterCount: 1 }]);
      stop.abort();
      await exited;
      await sim.sleep(200);
      expect(await holder.locks.queues(kind, "")).toMatchObject([{ waiterCount: 0 }]);
    }, "cluster of 1")(),
);

test(
  "a process that exits when close rejects its waiting request leaves no claim in the queue",
  simulated(async (sim) => {
    const holder = sim.client();
    const waiter = sim.client();
    await holder.locks.acquire("job");
    const exited = waiter.locks.acquire("job").catch(waiter.kill);
    await sim.sleep(200);
    void waiter.close();
    await exited;
    await sim.sleep(200);
    expect(await holder.locks.query()).toMatchObject([{ waiterCount: 0 }]);
  }, "cluster of 1"),
);

test(
  "a thousand waiters that are aborted during an outage reject in order, and without delay",
  simulated(async (sim) => {
    const waiter = sim.client();
    const stop = new AbortController();
    await sim.client().locks.acquire("job");
    const places = Array.from({ length: 1000 }, (_, place) => place);
    const rejected: number[] = [];
    const calls = places.map((place) => request(waiter, stop.signal).catch(() => rejected.push(place)));
    await sim.sleep(1000);
    sim.isolate(waiter.name);
    const abortedAtMs = sim.now;
    stop.abort();
    await Promise.all(calls);
    expect([rejected, sim.now]).toEqual([places, abortedAtMs]);
  }, "cluster of 1"),
);
