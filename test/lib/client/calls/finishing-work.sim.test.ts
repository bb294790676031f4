/** Tests which ticks and which work of a `once` a `close` interrupts, and which it lets complete. */
import { describe, expect, test } from "vitest";
import type { Grant } from "../../../../src/client.ts";
import { recordingClient } from "../jobs/recording-client.ts";
import { onOneNode } from "../jobs/schedule-replicas.ts";
import { aborted, type Client, type Simulation } from "../simulated.ts";

const YEARLY = { cron: "0 3 1 7 *" };
const CLOSE_AFTER_MS = 500;
const ANY_VALUE = { "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } } as const;

type Form = (client: Client, sim: Simulation, grant: Grant) => Promise<unknown>;

const ignore = () => {};
const toTheEnd = async (iteration: AsyncIterable<unknown>) => {
  for await (const _ of iteration);
};
const untilClosing = (sim: Simulation) => sim.sleep(2 * CLOSE_AFTER_MS);

/** Runs `work` as a tick or a `once`, closes its client meanwhile, and returns what became of it. */
async function closeDuring(sim: Simulation, kind: string, work: Form, options = {}) {
  const client = recordingClient(sim);
  const other = sim.client();
  await other.locks.acquire("busy");
  const reported: unknown[] = [];
  let hasStarted = false;
  const perform = (grant: Grant) => {
    hasStarted = true;
    return work(client, sim, grant);
  };
  const onError = (error: unknown) => reported.push(error);
  const call =
    kind === "once"
      ? client.once("job", perform)
      : client.schedule("job", { ...YEARLY, ...options }).run(perform, { onError });
  const rejection = call.then(ignore, (error) => error);
  if (kind === "tick") await other.schedule("job", { ...YEARLY, ...options }).trigger();
  await sim.until(() => hasStarted);
  await sim.sleep(CLOSE_AFTER_MS);
  const closingMs = sim.now;
  await client.close();
  const closeMs = sim.now - closingMs;
  const lastRun = kind === "tick" ? (await other.schedule("job").status()).lastRun : null;
  const isComplete = kind === "once" ? !(await other.once("job", ignore)).ran : lastRun?.outcome === "succeeded";
  return { isComplete, closeMs, lastRun, reported, rejection: await rejection };
}

/** Each of these returns without an error, and without what it waited for. */
const ENDED: Record<string, Form> = {
  "a watch": (client) => toTheEnd(client.kv.watch({ key: "ready" })),
  "a watch with the work's signal": (client, _, { signal }) => toTheEnd(client.kv.watch({ key: "ready", signal })),
  "a typed watch": (client) => toTheEnd(client.kv.json("ready/", ANY_VALUE).watch()),
  "a watch whose consumer is busy at the close": async (client, sim) => {
    for await (const _ of client.kv.watch({ key: "ready" })) await untilClosing(sim);
  },
  "a watch that begins after the close": (client, sim) =>
    untilClosing(sim).then(() => toTheEnd(client.kv.watch({ key: "ready" }))),
  "a watch in a race with a timeout": (client, sim) =>
    Promise.race([toTheEnd(client.kv.watch({ key: "ready" })), sim.sleep(60_000)]),
  "a watch under a lock whose callback takes no signal": (client) =>
    client.locks.request("inner", () => toTheEnd(client.kv.watch({ key: "ready" }))),
  "an observer": (client) => toTheEnd(client.election("boss").observe()),
  "a lock whose callback returns at its signal": (client) =>
    client.locks.request("inner", ({ signal }) => aborted(signal)),
  "a lock whose callback first reads its signal after the close": (client, sim) =>
    client.locks.request("inner", (lock) => untilClosing(sim).then(() => lock.signal.aborted)),
  "a lock whose callback throws at its signal": (client) =>
    client.locks
      .request("inner", ({ signal }) => aborted(signal).then(() => Promise.reject(new Error("stopped"))))
      .catch(ignore),
  "the signal of an acquired lock": async (client) => {
    await using lock = await client.locks.acquire("inner");
    await aborted(lock.signal);
  },
  "the signal of an acquired lock, but not its release": async (client) => {
    const lock = await client.locks.acquire("inner");
    await aborted(lock.signal);
    void lock.release();
  },
  "a busy lock": (client) => client.locks.request("busy", ignore).catch(ignore),
  "a free lock after the close": (client, sim) =>
    untilClosing(sim).then(() => client.locks.acquire("free").catch(ignore)),
  "several locks with allSettled": async (client, sim) => {
    await untilClosing(sim);
    await Promise.allSettled(["a", "b"].map((name) => client.locks.request(name, ignore)));
  },
  "a once after the close": (client, sim) => untilClosing(sim).then(() => client.once("inner", ignore).catch(ignore)),
  "a once that awaits a watch": (client) =>
    client.once("inner", () => toTheEnd(client.kv.watch({ key: "ready" }))).catch(ignore),
  "a mirror after the close": (client, sim) => untilClosing(sim).then(() => client.kv.mirror().catch(ignore)),
  "a ping after the close": (client, sim) => untilClosing(sim).then(() => client.ping().catch(ignore)),
  "an election": (client) => client.election("inner").run(({ signal }) => aborted(signal)),
  "a schedule": (client) => client.schedule("inner", YEARLY).run(ignore),
  shards: (client) => client.shards("inner", 2).run(({ signal }) => aborted(signal)),
  "a triggered run": (client) => client.schedule("inner", YEARLY).trigger({ wait: true }).catch(ignore),
};

/** Each of these is unaffected by the close. */
const FINISHING: Record<string, Form> = {
  "awaits a lock whose callback takes no signal": (client, sim) =>
    client.locks.request("inner", ({ kv }) => untilClosing(sim).then(() => kv.put("paid", "yes"))),
  "awaits a lock whose callback reads only `lost`": (client, sim) =>
    client.locks.request("inner", ({ lost }) => untilClosing(sim).then(() => lost.throwIfAborted())),
  "holds a lock and never reads its signal": async (client, sim) => {
    await using _ = await client.locks.acquire("inner");
    await untilClosing(sim);
  },
  "has used the signal of a lock before the close": async (client, sim) => {
    await client.locks.request("inner", ({ signal }) => signal.aborted);
    await untilClosing(sim);
  },
  "has started a watch that it does not await": (client, sim) => {
    void toTheEnd(client.kv.watch());
    return untilClosing(sim);
  },
  "leaves a watch after the close": async (client, sim) => {
    for await (const _ of client.kv.watch()) return await untilClosing(sim);
  },
  "awaits a watch that its own signal has ended before the close": async (client, sim) => {
    const stop = new AbortController();
    for await (const _ of client.kv.watch({ signal: stop.signal })) {
      stop.abort();
      await untilClosing(sim);
    }
  },
  "catches the error of a call that the close has not refused": (client, sim) =>
    untilClosing(sim).then(() => client.kv.get("").catch(ignore)),
  "awaits a once that finishes": (client, sim) => client.once("inner", () => untilClosing(sim)),
};

describe.each(["tick", "once"])("close() during a %s", (kind) => {
  test.each(Object.entries(ENDED))("that awaits %s aborts its signal before it goes on, and it runs again", (_, form) =>
    onOneNode(async (sim) => {
      let reason: unknown;
      const { isComplete, closeMs, lastRun, rejection } = await closeDuring(sim, kind, async (client, _, grant) => {
        await form(client, sim, grant);
        reason = grant.signal.reason;
      });
      expect(reason).toMatchObject({ code: "CLIENT_CLOSED" });
      expect(isComplete).toBe(false);
      expect(closeMs).toBeLessThan(2000);
      if (kind === "once") expect(rejection).toMatchObject({ code: "CLIENT_CLOSED" });
      else expect(lastRun).toMatchObject({ interrupted: true, error: "the run was interrupted by a shutdown" });
    })(),
  );

  test.each(Object.entries(FINISHING))("that %s lets it complete", (_, form) =>
    onOneNode(async (sim) => {
      const outcome = await closeDuring(sim, kind, async (client, _, grant) => {
        await form(client, sim, grant);
        grant.signal.throwIfAborted();
      });
      expect(outcome).toMatchObject({ isComplete: true, rejection: undefined, reported: [] });
    })(),
  );

  test(
    "that never reads its signal does not record it as complete after its watch has ended",
    onOneNode(async (sim) => {
      expect(await closeDuring(sim, kind, ENDED["a watch"])).toMatchObject({ isComplete: false });
    }),
  );

  test(
    "does not interrupt it for the watch and the lock of other work",
    onOneNode(async (sim) => {
      const outcome = await closeDuring(sim, kind, (client) => {
        client.once("other", () => toTheEnd(client.kv.watch())).catch(ignore);
        void client.locks.request("other", ({ signal }) => aborted(signal));
        return untilClosing(sim);
      });
      expect(outcome.isComplete).toBe(true);
    }),
  );
});

const throwAfterWatch: Form = async (client) => {
  await toTheEnd(client.kv.watch());
  throw new Error("nothing came");
};

test(
  "the error of an interrupted tick is recorded with the run, and does not reach onError",
  onOneNode(async (sim) => {
    const { reported, lastRun } = await closeDuring(sim, "tick", throwAfterWatch);
    expect([reported, lastRun?.error]).toEqual([[], "the run was interrupted by a shutdown: nothing came"]);
  }),
);

test(
  "the error of an interrupted once is the cause of its CLIENT_CLOSED",
  onOneNode(async (sim) => {
    const { rejection } = await closeDuring(sim, "once", throwAfterWatch);
    expect(rejection).toMatchObject({ code: "CLIENT_CLOSED", cause: { message: "nothing came" } });
  }),
);

test(
  "an interrupted tick that then outlasts timeoutMs has not failed, and runs again",
  onOneNode(async (sim) => {
    const work: Form = (client) => toTheEnd(client.kv.watch()).then(() => sim.sleep(3000));
    const { reported, lastRun } = await closeDuring(sim, "tick", work, { timeoutMs: 2000 });
    expect([reported, lastRun?.interrupted]).toEqual([[], true]);
  }),
);

test(
  "a once that has outlasted its drain, while other work keeps the client open, is still interrupted by a refusal",
  onOneNode(async (sim) => {
    const client = sim.client();
    void client.once("long", () => sim.sleep(5000));
    const work = () => sim.sleep(2000).then(() => client.locks.request("free", ignore).catch(ignore));
    const outcome = client.once("short", work, { drainMs: 100 }).catch((error) => error.code);
    await sim.sleep(CLOSE_AFTER_MS);
    await client.close();
    expect([await outcome, await sim.client().once("short", ignore)]).toEqual(["CLIENT_CLOSED", { ran: true }]);
  }),
);

test(
  "a once that closes its client is complete, although a listener then releases another lock on its stack",
  onOneNode(async (sim) => {
    const client = sim.client();
    const lock = await client.locks.acquire("other");
    lock.signal.addEventListener("abort", () => void lock.release());
    expect(await client.once("job", () => void client.close())).toEqual({ ran: true });
  }),
);

test(
  "an interrupted tick that is then cancelled is recorded as cancelled, and does not run again",
  onOneNode(async (sim) => {
    const { lastRun } = await closeDuring(sim, "tick", async (client) => {
      await toTheEnd(client.kv.watch());
      await sim.client().schedule("job").cancel();
      await sim.sleep(3000);
    });
    expect(lastRun).toMatchObject({ interrupted: false, error: "the run was cancelled" });
  }),
);
