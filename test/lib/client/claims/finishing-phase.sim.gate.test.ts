/** The two phases of `close`: ticks and `once` calls finish on a working client, and then all work is stopped. */
import { describe, expect, test } from "vitest";
import type { Grant } from "../../../../src/client.ts";
import { recordingClient } from "../jobs/recording-client.ts";
import { hang, onOneNode } from "../jobs/schedule-replicas.ts";
import { aborted, type Client, hold, type Simulation } from "../simulated.ts";

const YEARLY = { cron: "0 3 1 7 *" };
const DRAIN_MS = 5000;
/** The time that the requests around a wait may take. */
const SLACK_MS = 200;
/** How long `slowToStop` takes to obey its signal. */
const STOPS_MS = 4000;
const INTERRUPTED = expect.objectContaining({ message: "a run was interrupted, and its tick will run again" });

type Work = (grant: Grant) => unknown;

const ignore = (): void => {};
const untilStopped: Work = ({ signal }) => aborted(signal);
const slowToStop = (sim: Simulation, { signal }: Grant) => aborted(signal).then(() => sim.sleep(STOPS_MS));

async function untilKey(client: Client): Promise<boolean> {
  for await (const batch of client.kv.watch({ key: "ready" }))
    if (batch.type !== "reset" && batch.changes.length > 0) return true;
  return false;
}

/** Begins `work` as a tick or a `once`, and resolves when it runs. */
async function begin(sim: Simulation, client: Client, kind: string, work: Work, options: object = {}, name = "job") {
  const other = sim.client();
  const reported: unknown[] = [];
  let hasBegun = false;
  const perform: Work = (grant) => {
    hasBegun = true;
    return work(grant);
  };
  const given = { drainMs: DRAIN_MS, ...options };
  const call =
    kind === "once"
      ? client.once(name, perform, given)
      : client.schedule(name, YEARLY).run(perform, { ...given, onError: (error) => reported.push(error) });
  const rejection = call.then(ignore, (error: unknown) => error);
  if (kind === "tick") await other.schedule(name, YEARLY).trigger();
  await sim.until(() => hasBegun);
  await sim.sleep(100);
  const lastRun = async () => (await other.schedule(name).status()).lastRun;
  const isComplete = async (): Promise<boolean> =>
    kind === "once" ? !(await other.once(name, ignore)).ran : (await lastRun())?.outcome === "succeeded";
  return { rejection, reported, lastRun, isComplete };
}

/** Expects `wait` to take `expectedMs`. */
async function expectToTake(sim: Simulation, wait: Promise<unknown>, expectedMs: number): Promise<void> {
  const startMs = sim.now;
  await wait;
  expect(sim.now - startMs).toBeGreaterThan(expectedMs - SLACK_MS);
  expect(sim.now - startMs).toBeLessThan(expectedMs + SLACK_MS);
}

/** Each of these resolves with true if the client has worked as usual. The key "ready" is written after the close. */
const USUAL: Record<string, (client: Client, sim: Simulation) => Promise<boolean>> = {
  "a watch": untilKey,
  "a watch behind a promise of its own": (client) => new Promise((resolve) => void untilKey(client).then(resolve)),
  "an observer": async (client) => {
    for await (const leader of client.election("boss").observe()) if (leader !== null) return true;
    return false;
  },
  "a lock that it holds": (client) =>
    client.locks.request("inner", ({ signal }) => untilKey(client).then(() => !signal.aborted)),
  "a lock that is busy": (client) => client.locks.request("busy", () => true),
  "a new lock": (client) => untilKey(client).then(() => client.locks.request("free", ({ signal }) => !signal.aborted)),
  "a new once": async (client) => (await untilKey(client)) && (await client.once("inner", ignore)).ran,
  "a new mirror": async (client) => (await untilKey(client)) && (await client.kv.mirror()).has("ready"),
  "a ping": (client) => untilKey(client).then(() => client.ping().then(() => true)),
};

/** Each of these waits for something that never happens, and returns when the second phase ends that wait. */
const ENDLESS: Record<string, (client: Client, grant: Grant) => unknown> = {
  "its signal": (_, grant) => untilStopped(grant),
  "a watch": untilKey,
  "the signal of a lock": (client) => client.locks.request("inner", untilStopped),
  "an election": (client) => client.election("inner").run(untilStopped),
  "a schedule": (client) => client.schedule("inner", YEARLY).run(ignore),
  shards: (client) => client.shards("inner", 2).run(untilStopped),
  "a triggered run": (client) => client.schedule("inner", YEARLY).trigger({ wait: true }).catch(ignore),
};

/** Each of these runs `work` around or beside other work. */
const HOLDERS: Record<string, (client: Client, work: Work) => Promise<unknown>> = {
  "a lock": (client, work) => client.locks.request("outer", work),
  "an election": (client, work) => client.election("outer").run(work),
  "a shard": (client, work) => client.shards("outer", 1).run(work),
};

describe.each(["tick", "once"])("close() during a %s", (kind) => {
  test.each(Object.entries(USUAL))("lets it complete with %s", (_, form) =>
    onOneNode(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      const busy = await other.locks.acquire("busy");
      let wasUsual = false;
      const job = await begin(sim, client, kind, async ({ signal }) => {
        wasUsual = (await form(client, sim)) && !signal.aborted;
      });
      void sim.sleep(1000).then(() => {
        void Promise.all([other.kv.put("ready", "yes"), busy.release(), other.election("boss").run(hang)]);
      });
      await expectToTake(sim, client.close(), 1000);
      expect([wasUsual, await job.isComplete(), await job.rejection]).toEqual([true, true, undefined]);
    })(),
  );

  test.each(Object.entries(ENDLESS))("that awaits %s aborts it after drainMs, and it runs again", (_, form) =>
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      let reason: unknown;
      const job = await begin(sim, client, kind, async (grant) => {
        await form(client, grant);
        reason = grant.signal.reason;
      });
      await expectToTake(sim, client.close(), DRAIN_MS);
      await sim.until(() => reason, SLACK_MS);
      expect(reason).toMatchObject({ code: "CLIENT_CLOSED" });
      expect(await job.isComplete()).toBe(false);
      if (kind === "once") expect(await job.rejection).toMatchObject({ code: "CLIENT_CLOSED" });
      else expect(await job.lastRun()).toMatchObject({ interrupted: true });
    })(),
  );

  test.each(Object.entries(HOLDERS))("stops the work of %s only afterwards, and gives it a whole drain", (_, call) =>
    onOneNode(async (sim) => {
      const client = sim.client();
      const events: string[] = [];
      void call(client, async ({ signal, lost }) => {
        events.push("holds");
        await aborted(signal);
        events.push("is stopped");
        await sim.sleep(9000);
        events.push(lost.aborted ? "has lost" : "returns");
      });
      await sim.until(() => events.length > 0);
      await begin(sim, client, kind, () => sim.sleep(4100).then(() => events.push("the job returns")));
      await expectToTake(sim, client.close(), 4000 + 9000);
      expect(events).toEqual(["holds", "the job returns", "is stopped", "returns"]);
    })(),
  );

  test(
    "gives up work that ignores its signal after twice its drainMs",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      await begin(sim, client, kind, hang);
      await expectToTake(sim, client.close(), 2 * DRAIN_MS);
    }),
  );

  test(
    "with drainMs: 0 does not wait for it, nor for a once that has begun since an earlier call",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      await begin(sim, client, kind, hang);
      void client.close();
      await begin(sim, client, "once", hang, {}, "late");
      await expectToTake(sim, client.close({ drainMs: 0 }), 0);
    }),
  );

  test(
    "that outlasts its drainMs keeps its claim until it has stopped, so that no other replica runs it meanwhile",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      const events: string[] = [];
      const next = () => void events.push("the next begins");
      await begin(sim, client, kind, (grant) => slowToStop(sim, grant).then(() => events.push("it has stopped")));
      void (kind === "once" ? sim.client().once("job", next) : sim.client().schedule("job", YEARLY).run(next));
      await expectToTake(sim, client.close(), DRAIN_MS + STOPS_MS);
      await sim.until(() => events.length === 2);
      expect([events, client.logged]).toEqual([
        ["it has stopped", "the next begins"],
        kind === "once" ? [] : [INTERRUPTED],
      ]);
    }),
  );

  test(
    "that outlasts its drainMs lets a once that awaits close() go on, and a lock's callback when it has stopped",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      await begin(sim, client, kind, (grant) => slowToStop(sim, grant));
      const closeSoon = async (): Promise<void> => {
        await sim.sleep(50);
        await client.close();
      };
      await Promise.all([
        expectToTake(sim, client.once("caller", closeSoon), DRAIN_MS),
        expectToTake(sim, client.locks.request("caller", closeSoon), DRAIN_MS + STOPS_MS),
      ]);
    }),
  );

  test(
    "takes three times drainMs if a once that begins meanwhile hangs too",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      await begin(sim, client, kind, hang);
      void sim.sleep(1000).then(() => client.once("late", hang, { drainMs: DRAIN_MS }));
      await expectToTake(sim, client.close(), 3 * DRAIN_MS);
    }),
  );

  test(
    "does not abort it after its drainMs while other work, which uses its signal, still has time",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      let wasAborted = true;
      const inner = async (outer: AbortSignal): Promise<void> => {
        await Promise.race([aborted(outer), sim.sleep(3100)]);
        wasAborted = outer.aborted;
      };
      await begin(sim, client, kind, ({ signal }) => client.once("inner", () => inner(signal)), { drainMs: 100 });
      await expectToTake(sim, client.close(), 3000);
      expect(wasAborted).toBe(false);
    }),
  );

  test(
    "applies its option drainMs to each phase, and a later call can shorten the first",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      void client.locks.request("outer", hang);
      await begin(sim, client, kind, hang, { drainMs: 100 });
      void client.close({ drainMs: 60_000 });
      await sim.sleep(20_000);
      await expectToTake(sim, client.close({ drainMs: 1000 }), 2000);
    }),
  );

  test(
    "that awaits close() itself lets it go on after the other jobs, and completes it",
    onOneNode(async (sim) => {
      const client = sim.client();
      const events: string[] = [];
      void client.election("outer").run(({ signal }) => aborted(signal).then(() => events.push("the leader stops")));
      void client.once("other", () => sim.sleep(2000).then(() => events.push("the other job returns")));
      const job = await begin(sim, client, kind, async () => {
        await sim.sleep(1000);
        await client.close();
        events.push(await client.locks.request("free", () => "the caller goes on"));
      });
      await sim.sleep(2500);
      expect(events).toEqual(["the other job returns", "the caller goes on", "the leader stops"]);
      expect(await job.isComplete()).toBe(true);
    }),
  );

  test(
    "whose first phase is cut short aborts it at once, and does not record it as complete",
    onOneNode(async (sim) => {
      const client = sim.client();
      const job = await begin(sim, client, kind, () => untilKey(client));
      client.interruptWork();
      await expectToTake(sim, client.close(), 0);
      expect(await job.isComplete()).toBe(false);
    }),
  );
});

describe("a tick that the signal of its run stops", () => {
  const stopped = async (sim: Simulation, work: Work) => {
    const client = recordingClient(sim);
    const stop = new AbortController();
    const job = await begin(sim, client, "tick", work, { signal: stop.signal });
    stop.abort("stop");
    return { client, ...job };
  };

  test(
    "is complete if it returns within drainMs",
    onOneNode(async (sim) => {
      const { rejection, isComplete } = await stopped(sim, () => sim.sleep(4100));
      await expectToTake(sim, rejection, 4000);
      expect(await isComplete()).toBe(true);
    }),
  );

  test(
    "is interrupted after drainMs, and keeps its claim while it stops",
    onOneNode(async (sim) => {
      let seen: unknown[] = [];
      const { rejection, lastRun } = await stopped(sim, async (grant) => {
        await slowToStop(sim, grant);
        seen = [grant.signal.reason, grant.lost.aborted];
      });
      await expectToTake(sim, rejection, DRAIN_MS + STOPS_MS);
      expect(seen).toEqual(["stop", false]);
      await sim.sleep(SLACK_MS);
      expect(await lastRun()).toMatchObject({ interrupted: true });
    }),
  );

  test(
    "is given up after twice drainMs",
    onOneNode(async (sim) => {
      await expectToTake(sim, (await stopped(sim, hang)).rejection, 2 * DRAIN_MS);
    }),
  );

  test.each<[string, (client: Client) => unknown]>([
    ["a cancellation", (client) => client.schedule("job").cancel()],
    ["the second phase of close", (client) => client.interruptWork()],
  ])("has a whole drainMs to stop if %s aborts it sooner", (_, abort) =>
    onOneNode(async (sim) => {
      const { client, rejection } = await stopped(sim, hang);
      await sim.sleep(3000);
      await abort(client);
      await expectToTake(sim, rejection, DRAIN_MS);
    })(),
  );
});

describe("while a once finishes at a close", () => {
  const finishing = async (sim: Simulation, client: Client): Promise<{ closed: Promise<void> }> => {
    await begin(sim, client, "once", () => sim.sleep(4100));
    return { closed: client.close() };
  };

  test(
    "no tick begins, and the run of a schedule resolves only afterwards, unless its own signal aborts",
    onOneNode(async (sim) => {
      const client = sim.client();
      const stop = new AbortController();
      let ticks = 0;
      const ended = client.schedule("often", { everyMs: 200 }).run(() => ticks++);
      const stopped = client.schedule("stopped", YEARLY).run(ignore, { signal: stop.signal });
      await sim.until(() => ticks > 0);
      await finishing(sim, client);
      const ticksAtClose = ticks;
      const late = client.schedule("late", { everyMs: 200 }).run(() => ticks++);
      void sim.sleep(1000).then(() => stop.abort());
      await Promise.all([expectToTake(sim, stopped, 1000), expectToTake(sim, Promise.race([ended, late]), 4000)]);
      expect(ticks).toBe(ticksAtClose);
    }),
  );

  test(
    "a candidate is not elected, and its run resolves only afterwards",
    onOneNode(async (sim) => {
      const client = sim.client();
      const leader = sim.client();
      let terms = 0;
      void leader.election("boss").run(untilStopped);
      await sim.sleep(100);
      const waiting = client.election("boss").run(() => terms++);
      await finishing(sim, client);
      const late = client.election("free").run(() => terms++);
      await leader.close();
      await expectToTake(sim, Promise.race([waiting, late]), 4000);
      expect(terms).toBe(0);
    }),
  );

  test(
    "the client keeps its shards, and those of a replica that leaves go to a third one",
    onOneNode(async (sim) => {
      const clients = [sim.client(), sim.client(), sim.client()] as const;
      const [client, leaving, third] = clients;
      const counts = async (): Promise<number[]> => {
        const owners = [...(await third.shards("users", 6).owners()).values()];
        return clients.map(({ name }) => owners.filter((owner) => owner?.client === name).length);
      };
      for (const each of clients) void each.shards("users", 6).run(untilStopped);
      await sim.sleep(5000);
      const { closed } = await finishing(sim, client);
      await leaving.close();
      await sim.sleep(2000);
      expect(await counts()).toEqual([2, 0, 4]);
      await closed;
      await sim.sleep(SLACK_MS);
      expect(await counts()).toEqual([0, 0, 6]);
    }),
  );

  test(
    "a once that begins has all of its drainMs, although the close is older",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      await sim.sleep(3900);
      const late = client.once("late", () => sim.sleep(4900), { drainMs: DRAIN_MS });
      await expectToTake(sim, closed, 4900);
      expect(await late).toEqual({ ran: true });
    }),
  );

  test(
    "a once that begins has until drainMs after the earlier work, and is not complete if it returns later",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      await sim.sleep(3000);
      const work = () => untilKey(client).then(() => sim.sleep(500));
      const late = client.once("late", work, { drainMs: 6000 }).catch(({ code }) => code);
      await expectToTake(sim, closed, 7500);
      expect([await late, await sim.client().once("late", ignore)]).toEqual(["CLIENT_CLOSED", { ran: true }]);
    }),
  );

  test.each([false, true])("busy loops of once end soon, and no task runs twice (nested: %s)", (isNested) =>
    onOneNode(async (sim) => {
      const client = sim.client();
      const done: number[] = [];
      let count = 0;
      const handle = async (by: Client, id: number) =>
        await by.once(`mail/${id}`, async () => {
          await sim.sleep(100 + ((id * 137) % 400));
          done.push(id);
          if (isNested) await by.once(`receipt/${id}`, () => sim.sleep(50));
        });
      const loops = Array.from({ length: 8 }, async () => {
        for (;;) {
          const id = count++;
          const error = await handle(client, id).then(ignore, ({ code }) => code);
          if (error !== undefined) return { id, error };
        }
      });
      await sim.sleep(1000);
      const startMs = sim.now;
      await client.close();
      expect(sim.now - startMs).toBeLessThan(1500);
      for (const { id, error } of await Promise.all(loops)) {
        expect(error).toBe("CLIENT_CLOSED");
        await handle(sim.client(), id);
      }
      expect(done.toSorted((a, b) => a - b)).toEqual([...Array(count).keys()]);
    })(),
  );

  test(
    "a once under a lock does not keep that lock from a late once, and loops of such calls still end",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const work = () => sim.sleep(5000).then(() => client.locks.request("a", ignore));
      const late = client.once("late", work);
      const tasks = { begun: 0, complete: 0 };
      const loops = ["a", "b", "c"].map(async (lock, at) => {
        const task = (): Promise<void> => {
          tasks.begun += 1;
          return sim.sleep(300 + at * 70);
        };
        for (let id = 0; ; id++) {
          await client.locks.request(lock, async () => await client.once(`${lock}/${id}`, task));
          tasks.complete += 1;
        }
      });
      const ended = Promise.allSettled(loops);
      const startMs = sim.now;
      await Promise.all([closed, ended]);
      expect(sim.now - startMs).toBeLessThan(6500);
      expect([await late, tasks.complete]).toEqual([{ ran: true }, tasks.begun]);
    }),
  );

  const NESTED: Record<string, (inner: () => Promise<unknown>, client: Client, sim: Simulation) => Promise<unknown>> = {
    later: async (inner, _, sim) => {
      const started = inner();
      await sim.sleep(100);
      await started;
    },
    "through a callback": (inner) => new Promise((resolve, reject) => void inner().then((ran) => resolve(ran), reject)),
    "later, inside a third one": (inner, client, sim) =>
      client.once("middle", async () => {
        const started = inner();
        await sim.sleep(100);
        await started;
      }),
    "later, under a lock": (inner, client, sim) =>
      client.locks.request("a", async () => {
        const started = inner();
        await sim.sleep(100);
        await started;
      }),
  };

  test.each(Object.entries(NESTED))("a late once completes with a further one that it awaits %s", (_, nest) =>
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const inner = () => client.once("inner", () => sim.sleep(100));
      const late = client.once("late", () => sim.sleep(5000).then(() => nest(inner, client, sim)));
      await expectToTake(sim, closed, 5150);
      expect([await late, await sim.client().once("inner", ignore)]).toEqual([{ ran: true }, { ran: false }]);
    })(),
  );

  test(
    "a late once completes with a further one that other code has called, if it awaits that code directly",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const prepare = async () => {
        await sim.sleep(5000);
        await client.once("inner", ignore);
      };
      const prepared = prepare();
      const late = client.once("late", async () => await prepared);
      await expectToTake(sim, closed, 5000);
      expect(await late).toEqual({ ran: true });
    }),
  );

  test(
    "a chain in which each once starts the next ends soon, and all that have begun are complete",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const calls: Promise<{ ran: boolean }>[] = [];
      let begun = 0;
      const page = (number: number): void => {
        const call = client.once(`page/${number}`, async () => {
          begun += 1;
          await sim.sleep(400);
          page(number + 1);
          await sim.sleep(300);
        });
        calls.push(call.catch(() => ({ ran: false })));
      };
      page(0);
      const startMs = sim.now;
      await closed;
      expect(sim.now - startMs).toBeLessThan(5500);
      expect((await Promise.all(calls)).filter(({ ran }) => ran)).toHaveLength(begun);
    }),
  );

  test(
    "a worker begins no further once while a late one runs, because the limit of the close would cut it short",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const begun: string[] = [];
      const job = (name: string, ms: number) =>
        client.once(name, () => {
          begun.push(name);
          return sim.sleep(ms);
        });
      const worker = job("second", 5000)
        .then(() => job("third", 6000))
        .catch(({ code }) => code);
      void job("slow", 7000);
      await expectToTake(sim, closed, 7000);
      expect([await worker, begun]).toEqual(["CLIENT_CLOSED", ["second", "slow"]]);
    }),
  );

  test(
    "a late once that catches the refusal of a further one, which other code has called for it, is not complete",
    onOneNode(async (sim) => {
      const client = sim.client();
      const { closed } = await finishing(sim, client);
      const inner = () => new Promise((resolve) => void client.once("inner", ignore).catch(() => resolve("refused")));
      const shared = sim.sleep(5000).then(inner);
      const late = client.once("late", () => shared).catch(({ code }) => code);
      await expectToTake(sim, closed, 14_000);
      expect([await late, await sim.client().once("late", ignore)]).toEqual(["CLIENT_CLOSED", { ran: true }]);
    }),
  );

  test(
    "a lock's callback that awaits close() also waits for the work that begins meanwhile",
    onOneNode(async (sim) => {
      const client = sim.client();
      await begin(sim, client, "once", () => sim.sleep(1100));
      const caller = client.locks.request("caller", async () => await client.close());
      await sim.sleep(500);
      void client.locks.request("late", ({ signal }) => aborted(signal).then(() => sim.sleep(1000)));
      await expectToTake(sim, caller, 1500);
    }),
  );

  test(
    "giving up the connection ends the first phase, so that a watch ends without an error",
    onOneNode(async (sim) => {
      const client = recordingClient(sim);
      const watched = untilKey(client);
      await finishing(sim, client);
      client.abandonCalls();
      await expectToTake(sim, watched, 0);
    }),
  );
});

test(
  "close() without a tick or a once stops other work within the call",
  onOneNode(async (sim) => {
    const client = sim.client();
    const holder = hold(client, "lock");
    await sim.until(() => holder.grant);
    void client.close();
    expect(holder.grant?.signal.aborted).toBe(true);
  }),
);

test(
  "the error of a tick that close has aborted does not reach onError, and that of a once is the cause of CLIENT_CLOSED",
  onOneNode(async (sim) => {
    const client = recordingClient(sim);
    const work: Work = ({ signal }) => aborted(signal).then(() => Promise.reject(new Error("nothing came")));
    const tick = await begin(sim, client, "tick", work);
    const once = await begin(sim, client, "once", work);
    await client.close();
    expect(tick.reported).toEqual([]);
    expect(await once.rejection).toMatchObject({ code: "CLIENT_CLOSED", cause: { message: "nothing came" } });
  }),
);

test(
  "a tick that is cancelled during a close keeps its claim for its drainMs, although other work has longer",
  onOneNode(async (sim) => {
    const client = recordingClient(sim);
    await begin(sim, client, "once", () => sim.sleep(30_000), { drainMs: 60_000 });
    const tick = await begin(sim, client, "tick", hang);
    void client.close();
    await sim.client().schedule("job").cancel();
    await sim.sleep(2 * DRAIN_MS);
    expect(await tick.lastRun()).toMatchObject({ interrupted: false, error: "the run was cancelled" });
  }),
);
