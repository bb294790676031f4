/** Locks, elections and `once`. Several tests reproduce bugs that other systems have shipped. */
import { expect, onTestFinished, test, vi } from "vitest";
import { ClientClaim } from "../../../../src/lib/client/claims/claim.ts";
import { aborted, deferred, hold, present, simulated, TTL_MS } from "../simulated.ts";

test(
  "a lock is granted in the order of the requests, with growing fencing tokens, and each waiter gets it without delay",
  simulated(async (sim) => {
    const clients = [sim.client(), sim.client(), sim.client(), sim.client()];
    const holders = [];
    for (const client of clients) {
      holders.push(hold(client, "job"));
      await sim.sleep(50);
    }
    expect(await sim.client().locks.query()).toEqual([
      {
        name: "job",
        limit: 1,
        holders: [{ client: "c1", mode: "exclusive", fencingToken: holders[0]?.grant?.fencingToken }],
        waiters: ["c2", "c3", "c4"].map((client) => ({ client, mode: "exclusive" })),
        holderCount: 1,
        waiterCount: 3,
      },
    ]);
    let token = 0;
    for (const [at, holder] of holders.entries()) {
      await sim.until(() => holder.grant, 30);
      expect(holders.filter(({ grant }) => grant !== null)).toHaveLength(at + 1);
      expect(holder.grant?.fencingToken).toBeGreaterThan(token);
      token = holder.grant?.fencingToken ?? 0;
      holder.release();
    }
    await holders.at(-1)?.outcome;
    expect(await sim.client().locks.query()).toEqual([]);
  }),
);

test(
  "a semaphore admits only as many holders as its limit, and its requests fail with LOCK_LOST or NO_LEADER in an outage",
  simulated(async (sim) => {
    const client = sim.client();
    const holders = [1, 2, 3].map(() => hold(client, "api", { limit: 2 }));
    await sim.sleep(100);
    expect(holders.map(({ grant }) => grant !== null)).toEqual([true, true, false]);
    expect(await client.locks.request("api", { limit: 2, ifAvailable: true }, (lock) => lock)).toBeNull();
    expect(await client.locks.request("free", { ifAvailable: true }, (lock) => lock?.name)).toBe("free");
    sim.stopAll();
    expect(await hold(sim.client(), "other").outcome).toBe("NO_LEADER");
    holders[0]?.release();
    expect(await holders[0]?.outcome).toBe("LOCK_LOST");
  }),
);

test(
  "a waiter whose lease ends while it waits is not granted the lock when the holder releases it",
  simulated(async (sim) => {
    const first = hold(sim.client(), "job");
    await sim.until(() => first.grant);
    const sleeper = sim.client();
    const second = hold(sleeper, "job");
    await sim.sleep(100);
    const third = hold(sim.client(), "job");
    sleeper.host.pause();
    await sim.sleep(2 * TTL_MS);
    first.release();
    await sim.until(() => third.grant);
    sleeper.host.resume();
    await sim.sleep(TTL_MS);
    expect(second.grant).toBeNull();
    third.release();
    await sim.until(() => second.grant);
  }),
);

test(
  "a paused waiter does not act on a grant that it reads after its lease has ended",
  simulated(async (sim) => {
    const first = hold(sim.client(), "job");
    await sim.until(() => first.grant);
    const sleeper = sim.client();
    const second = hold(sleeper, "job");
    await sim.sleep(100);
    const third = hold(sim.client(), "job");
    sleeper.host.pause();
    first.release();
    await sim.until(() => third.grant);
    sleeper.host.resume();
    await sim.sleep(TTL_MS);
    expect(second.grant).toBeNull();
  }),
);

test(
  "a former holder's write through the lock's kv fails with LOCK_LOST, whether it was sent before or after the lock was lost",
  simulated(async (sim) => {
    const client = sim.client({ callTimeoutMs: 60_000 });
    const first = hold(client, "job");
    await sim.until(() => first.grant);
    const { kv } = present(first.grant);
    const revision = await kv.put("state", "first");
    expect(await kv.compareAndSet("state", { type: "absent" }, "x")).toEqual({ done: false, revision });
    const second = hold(sim.client(), "job");
    // This write is made while the client holds the lock, but reaches the cluster only after the lock is lost.
    const heal = sim.isolate(client.name);
    const late = kv.put("state", "late").catch((error) => error.code);
    await sim.until(() => second.grant);
    await second.grant?.kv.put("state", "second");
    heal();
    expect(await late).toBe("LOCK_LOST");
    for (const write of [kv.put("state", "x"), kv.delete("state"), kv.transact({ write: [{ delete: "state" }] })])
      await expect(write).rejects.toMatchObject({ code: "LOCK_LOST" });
    expect((await kv.get("state"))?.string()).toBe("second");
  }),
);

test.each([5000, 30_000, 180_000])(
  "after all nodes were down for %i ms, exactly one of an election's three candidates runs its work",
  (awayMs) =>
    simulated(async (sim) => {
      let running = 0;
      let most = 0;
      for (const client of [sim.client(), sim.client(), sim.client()])
        void client.election("job").run(async ({ signal }) => {
          most = Math.max(most, ++running);
          await aborted(signal);
          await sim.sleep(10);
          running -= 1;
        });
      await sim.until(() => running === 1);
      const start = sim.stopAll();
      await sim.sleep(awayMs);
      expect(running).toBe(0);
      start();
      await sim.until(() => running === 1, 5000);
      await sim.sleep(3 * TTL_MS);
      expect([running, most]).toEqual([1, 1]);
    })(),
);

test(
  "a client that aborts a lock request and requests the lock again gets and keeps it, although its connection drops twice",
  simulated(async (sim) => {
    const client = sim.client();
    await client.locks.request("warm", () => {});
    const giveUp = new AbortController();
    const first = hold(client, "job", { signal: giveUp.signal });
    await sim.sleep(1);
    client.link.lose(1, 30);
    giveUp.abort();
    const second = hold(client, "job");
    await sim.sleep(40);
    client.link.lose(1, 30);
    await sim.until(() => second.grant);
    await sim.sleep(3 * TTL_MS);
    expect([await first.outcome, second.grant?.lost.aborted]).toEqual(["AbortError", false]);
    expect(await client.locks.query()).toMatchObject([
      { holders: [{ fencingToken: second.grant?.fencingToken }], waiterCount: 0 },
    ]);
  }),
);

test(
  "a client that is killed at any point of acquiring a lock leaves no claim behind",
  simulated(async (sim) => {
    for (let messages = 1; messages <= 6; messages++) {
      const blocker = hold(sim.client(), "job");
      await sim.until(() => blocker.grant);
      const client = sim.client({ ttlMs: 400 });
      const { publish } = client.link;
      let sent = 0;
      client.link.publish = (...message) => {
        if (++sent === messages) queueMicrotask(client.kill);
        return publish.apply(client.link, message);
      };
      hold(client, "job");
      await sim.sleep(50);
      blocker.release();
      await sim.sleep(1200);
      expect([sent >= messages, await sim.client().locks.query()]).toEqual([true, []]);
    }
  }),
);

test(
  "when the answer that grants a lock is lost, the client holds the lock once after a retry, or frees it after a timeout",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000 });
    await client.locks.request("warm", () => {});
    let heal = sim.cut(null, client.name);
    const holder = hold(client, "job");
    await sim.sleep(100);
    heal();
    await sim.until(() => holder.grant);
    expect(await client.locks.query()).toMatchObject([{ holderCount: 1, waiterCount: 0 }]);
    holder.release();
    await holder.outcome;

    heal = sim.cut(null, client.name);
    expect(await hold(client, "job").outcome).toBe("TIMED_OUT");
    heal();
    await sim.sleep(5000);
    expect(await client.locks.query()).toEqual([]);
  }),
);

test(
  "if a lock request is aborted just as the lock is granted, the lock ends up free whether or not the callback ran",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    const outcomes = new Set<string>();
    for (let delayMs = 0; delayMs < 12; delayMs += 0.5) {
      const blocker = hold(other, "job");
      await sim.until(() => blocker.grant);
      const giveUp = new AbortController();
      const waiter = hold(client, "job", { signal: giveUp.signal });
      await sim.sleep(30);
      blocker.release();
      await sim.sleep(delayMs);
      giveUp.abort();
      waiter.release();
      outcomes.add(`${await waiter.outcome} ${waiter.grant !== null}`);
      await sim.sleep(60);
      expect(await other.locks.query()).toEqual([]);
    }
    expect(outcomes).toEqual(new Set(["AbortError false", "released true"]));
  }),
);

test.each(["signal", "close"])(
  "when an election's winner is stopped by %s and needs 2 s to finish its work, the next winner starts only after that work",
  (how) =>
    simulated(async (sim) => {
      const client = sim.client({ ttlMs: 1000 });
      const stop = new AbortController();
      const events: string[] = [];
      const run = client.election("job").run(
        async ({ signal, lost, kv }) => {
          events.push("first starts");
          await aborted(signal);
          await sim.sleep(2000);
          await kv.put("last", "step");
          events.push(`first ends, lost: ${lost.aborted}`);
        },
        { signal: stop.signal },
      );
      await sim.until(() => events.length === 1);
      void sim
        .client()
        .election("job")
        .run(({ signal }) => events.push("second starts") && aborted(signal));
      await sim.sleep(100);
      if (how === "signal") stop.abort();
      await Promise.all([run, how === "close" && client.close()]);
      await sim.until(() => events.length === 3, 30);
      expect(events).toEqual(["first starts", "first ends, lost: false", "second starts"]);
    })(),
);

test(
  "when a lock's callback throws and the release fails too, the request rejects with the callback's error, and the release is retried",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000 });
    const failure = new Error("the work failed");
    let heal = () => {};
    const request = client.locks.request("job", () => {
      heal = sim.cut(client.name, null);
      throw failure;
    });
    await expect(request).rejects.toBe(failure);
    heal();
    const next = hold(sim.client(), "job");
    await sim.until(() => next.grant, 6000);
    await expect(client.election("e").run(() => Promise.reject(failure))).rejects.toBe(failure);
  }),
);

test(
  "lock releases that time out on a slow cluster do not flood the log with retries",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000, callTimeoutMs: 200 });
    await client.locks.request("job", () => {});
    for (const { disk } of sim.nodes) disk.slowMs = 250;
    const requests = Array.from({ length: 20 }, (_, at) => hold(client, `job ${at}`).outcome);
    expect(new Set(await Promise.all(requests))).toEqual(new Set(["TIMED_OUT"]));
    await sim.sleep(1000);
    const before = sim.committed;
    await sim.sleep(3000);
    expect(sim.committed - before).toBeLessThan(20);
    for (const { disk } of sim.nodes) disk.slowMs = 0;
    await sim.sleep(1000);
    expect(await client.locks.query()).toEqual([]);
  }),
);

test(
  "a stopped election winner whose work is still running after drainMs is told that it has lost before the next winner starts",
  simulated(async (sim) => {
    const stop = new AbortController();
    let lost: AbortSignal | undefined;
    const run = sim
      .client()
      .election("job")
      .run(
        (grant) => {
          lost = grant.lost;
          return deferred().promise;
        },
        { signal: stop.signal, drainMs: 500 },
      );
    await sim.until(() => lost);
    const successor = sim.client();
    const second = successor.election("job").run(async () => {
      expect(lost?.aborted).toBe(true);
      await successor.close();
    });
    stop.abort();
    const stoppedMs = sim.now;
    await Promise.all([run, second]);
    expect(sim.now - stoppedMs).toBeGreaterThan(500);
    expect(sim.now - stoppedMs).toBeLessThan(700);
    await expect(successor.kv.get("a")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  }),
);

test(
  "an election's observer sees each winner with its value, and null while there is no winner",
  simulated(async (sim) => {
    const seen: unknown[] = [];
    const observer = sim.client();
    const observing = (async () => {
      for await (const leader of observer.election("job").observe())
        seen.push(leader && `${leader.client} ${leader.value}`);
    })();
    const clients = [sim.client(), sim.client()];
    for (const client of clients) {
      await sim.sleep(100);
      void client.election("job").run(({ signal }) => aborted(signal), { value: `地址 ${client.name}` });
    }
    await sim.replaceLeader();
    for (const client of clients) {
      await sim.sleep(4000);
      await client.close();
    }
    await sim.until(() => seen.length === 4, 50);
    await observer.close();
    await observing;
    expect(seen).toEqual([null, "c2 地址 c2", "c3 地址 c3", null]);
  }),
);

test(
  "callers of once() wait until one of them completes the job, and the next caller takes over if the running one throws or dies",
  simulated(async (sim) => {
    const throws = sim.client();
    const dies = sim.client();
    const completes = sim.client();
    const waits = sim.client();
    const events: string[] = [];
    const call = async (client: typeof dies, work: () => unknown) => {
      const outcome = client
        .once("report", () => events.push(client.name) && work(), { keepMs: 3000 })
        .catch(() => "threw");
      await sim.sleep(50);
      return { outcome };
    };
    const calls = [
      await call(throws, () => sim.sleep(500).then(() => Promise.reject(new Error()))),
      await call(dies, () => new Promise(dies.kill)),
      await call(completes, () => sim.sleep(4000).then(() => events.push("complete"))),
      await call(waits, () => {}),
    ];
    expect(await calls[3]?.outcome).toEqual({ ran: false });
    expect(events).toEqual(["c1", "c2", "c3", "complete"]);
    expect([await calls[0]?.outcome, await calls[2]?.outcome]).toEqual(["threw", { ran: true }]);
    await sim.sleep(2900);
    expect(await waits.once("report", () => {})).toEqual({ ran: false });
    await sim.sleep(300);
    expect(await waits.once("report", () => {})).toEqual({ ran: true });
  }),
);

test(
  "close() lets a running once() job complete, rejects waiting lock requests, and waits for pending writes",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    const blocker = hold(other, "job");
    await sim.until(() => blocker.grant);
    const waiter = hold(client, "job");
    const once = client.once("report", () => sim.sleep(1000));
    await sim.sleep(100);
    const put = client.kv.put("unawaited", "x");
    await client.close();
    expect([await waiter.outcome, await once, await put]).toEqual(["CLIENT_CLOSED", { ran: true }, expect.any(Number)]);
    expect(await other.once("report", () => {})).toEqual({ ran: false });
    expect(await other.locks.query()).toMatchObject([{ waiterCount: 0 }]);
  }),
);

test(
  "close() does not abort a running once() job, and a job's completion is recorded even if answers are lost for a while",
  simulated(async (sim) => {
    const closing = sim.client();
    const patient = sim.client({ ttlMs: 30_000 });
    const other = sim.client();
    let wasAborted: boolean | undefined;
    const first = closing.once("a", async ({ signal }) => {
      await sim.sleep(1000);
      wasAborted = signal.aborted;
    });
    await sim.sleep(100);
    await closing.close();
    expect([await first, wasAborted]).toEqual([{ ran: true }, false]);
    const second = await patient.once("b", () => void sim.sleep(8000).then(sim.cut(null, patient.name)));
    expect([second, await other.once("b", () => {})]).toEqual([{ ran: true }, { ran: false }]);
  }),
);

test(
  "the Raft log is not flooded by election work that returns at once, or by lock requests that failed in an outage",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000 });
    const stop = new AbortController();
    let runs = 0;
    const run = client.election("job").run(() => runs++, { signal: stop.signal });
    await sim.sleep(1000);
    stop.abort();
    await run;
    expect(runs).toBeLessThanOrEqual(10);
    const start = sim.stopAll();
    await sim.sleep(100);
    await Promise.all(Array.from({ length: 50 }, () => hold(client, "job").outcome));
    const before = sim.committed;
    start();
    await sim.sleep(5000);
    expect(sim.committed - before).toBeLessThan(5);
  }),
);

test(
  "a once() job that outlasts drainMs after close() is aborted before the next caller runs the job",
  simulated(async (sim) => {
    const client = sim.client();
    let first: AbortSignal | undefined;
    const outcome = client.once("report", ({ signal }) => {
      first = signal;
      return aborted(signal);
    });
    const code = outcome.catch((error) => error.code);
    await sim.until(() => first);
    void client.close();
    expect(await sim.client().once("report", () => expect(first?.aborted).toBe(true))).toEqual({ ran: true });
    expect(await code).toBe("CLIENT_CLOSED");
  }, "cluster of 1"),
);

test(
  "a lock, an election and a once() job with the same name do not block each other",
  simulated(async (sim) => {
    const client = sim.client();
    const election = client.election("job");
    const grants = [];
    const work = (grant) => grants.push(grant) && aborted(grant.signal);
    void client.locks.request("job", work);
    await sim.until(() => grants.length === 1, 500);
    void election.run(work);
    await sim.until(() => grants.length === 2, 500);
    void client.once("job", work);
    await sim.until(() => grants.length === 3, 500);
    expect([election, ...grants].map(({ name }) => name)).toEqual(Array(4).fill("job"));
    const { value: leader } = await election.observe().next();
    expect(leader).toEqual({ value: "", client: "c1", fencingToken: grants[1].fencingToken });
    expect(await client.locks.query()).toMatchObject([{ holders: [{ fencingToken: grants[0].fencingToken }] }]);
  }, "cluster of 1"),
);

test(
  "once() remembers a completed job for one day by default",
  simulated(async (sim) => {
    const complete = vi.spyOn(ClientClaim.prototype, "complete");
    onTestFinished(() => complete.mockRestore());
    await sim.client().once("report", () => {});
    expect(complete.mock.calls).toEqual([[24 * 3_600_000]]);
  }, "cluster of 1"),
);

test(
  "the end of an await using block closes the client and frees its lock",
  simulated(async (sim) => {
    const client = sim.client();
    {
      await using used = client;
      await used.locks.acquire("job", { drainMs: 0 });
    }
    expect([client.state, await sim.client().locks.query()]).toEqual(["closed", []]);
  }, "cluster of 1"),
);
