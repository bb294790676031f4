import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import { type SimulateOptions, simulate } from "../../../../src/index.ts";
import { foldPolls } from "../../../../src/lab/simulator/application/polls.ts";
import type { StoryEvent } from "../../../../src/lab/simulator/application/story.ts";

/**
 * Simulates an application whose check always fails, and returns the failure message. `fake` becomes the service "db".
 */
function messageOf(fake, replica, options?: SimulateOptions): Promise<string> {
  const create = ({ service }) => {
    const db = fake && service("db", fake);
    return { replica: (context) => replica({ ...context, db }), check: () => false };
  };
  const failing = simulate(create, { seeds: 1, replicas: 1, ...(options ?? { forMs: 0, calmMs: 8000 }) });
  return failing.then(String, ({ message }) => message);
}

test("a simulation that passes never formats a service's results as text", async () => {
  let texts = 0;
  const create = ({ service }) => {
    const db = service("db", { all: () => ({ [inspect.custom]: () => `text ${++texts}` }) });
    return { replica: () => db.all().catch(() => {}) };
  };
  const { services } = await simulate(create, { seeds: 2 });
  expect(services[0].calls).toBeGreaterThan(0);
  expect(texts).toBe(0);
});

describe("the list of events in a failure report", () => {
  test("shows a fault beyond the limit of 200,000 events, and says how many events it omits", async () => {
    const create = () => {
      let starts = 0;
      return {
        replica({ log }) {
          if (++starts === 1) for (let row = 0; row < 200_099; row++) log("row");
        },
        check: () => starts === 1,
      };
    };
    const options = { seeds: 3, replicas: 1, faults: ["kill"], forMs: 2000, calmMs: 3000 } as const;
    const message = await simulate(create, options).then(String, (error) => error.message);
    expect(message).toMatch(/incomplete.* \(200000\).* omits 100 other events\n.*is killed\n.*replica-1 starts/);
  });

  test("gives the result or the error of each call of a service, as it was when the call ended", async () => {
    const fake = {
      lock: (name) => ({ name }),
      wait: () => sleep(2000),
      ping() {},
      dump: () => "x".repeat(500),
      fail: () => Promise.reject(new RangeError("too much")),
    };
    const message = await messageOf(fake, async ({ db }) => {
      (await db.lock("a")).name = "changed";
      await Promise.allSettled([db.wait(), db.ping(), db.dump(), db.fail()]);
    });
    expect(message).toContain("db.lock('a') arrives from replica-1, with the result { name: 'a' }\n");
    expect(message).toContain("db.wait() arrives from replica-1, with the result undefined after 2 s\n");
    expect(message).toContain("db.ping() arrives from replica-1\n");
    expect(message).toMatch(/with the result 'x{99}…\n/);
    expect(message).toContain("db.fail() arrives from replica-1, with the error RangeError: too much\n");
  });

  test("shows which replica's compareAndSet succeeded", async () => {
    const take = ({ graft }) => graft.kv.compareAndSet("a", { type: "absent" }, "");
    const message = await messageOf(null, take, { replicas: 2, forMs: 0, calmMs: 1000 });
    for (const done of [true, false]) expect(message).toContain(`kv.compareAndSet a, with the result { done: ${done}`);
  });

  test("shows the result of a put or a delete as a revision, and the result of an increment as a plain value", async () => {
    const message = await messageOf(null, async ({ graft: { kv } }) => {
      await kv.put("a", "");
      await kv.delete("a");
      await kv.delete("absent");
      await kv.increment("count", 7);
    });
    expect(message).toMatch(/kv\.put a, with the revision (\d+)\n.*kv\.delete a, which removes the revision \1\n/);
    expect(message).toContain("kv.delete absent, with the result null\n");
    expect(message).toContain("kv.increment count, with the result 7\n");
  });

  test("prefers the latest distinct calls to a repeated poll when it cannot show all calls", async () => {
    const message = await messageOf({ next: () => null, save() {} }, async ({ db }) => {
      for (let count = 0; count < 5; count++) await db.next();
      for (let count = 0; count < 30; count++) {
        await db.save(count);
        await db.next();
      }
      await db.save("twice");
      await db.save("twice");
    });
    expect(message.split("\n")).toHaveLength(25);
    expect(message).toMatch(/db\.save\(28\).*\n.*db\.save\(29\).*\n.*db\.save\('twice'\).*\(2 times/);
  });

  test("shows an error that a job has passed to onError, however much else has happened", async () => {
    let runs = 0;
    const message = await messageOf(null, ({ graft, signal }) => {
      runs = 0;
      const work = () => ++runs === 15 && Promise.reject(new Error("no template"));
      return graft.schedule("mail", { everyMs: 200 }).run(work, { signal, onError() {} });
    });
    expect(message).toContain("a job of replica-1 passes an error to onError: Error: no template\n");
  });

  test.each([
    ["deep inside", (count) => ({ a: { b: { c: { count } } } })],
    ["at the end of a long text", (count) => `${"x".repeat(300)}${count}`],
    ["in the last of many bytes", (count) => Buffer.alloc(1000).fill(count, 999)],
    ["at the end of a long array", (count) => [...Array(200).fill(0), count]],
  ])(
    "merges identical calls into one line, but not calls whose results or arguments differ %s",
    async (_, valueFor) => {
      let counts: number[] = [];
      const message = await messageOf({ get: () => valueFor(counts.shift()), put() {} }, async ({ db }) => {
        counts = [1, 2, 2];
        while (counts.length > 0) await db.get();
        for (const count of [1, 2, 2]) await db.put(valueFor(count));
      });
      const lines = message.match(/db\.(get|put).*/g) ?? [];
      expect(lines.map((line) => line.includes("(2 times"))).toEqual([false, true, false, true]);
    },
  );

  test("prints a fake service that is an argument or a result as [service NAME]", async () => {
    const message = await messageOf({ echo: (value) => value }, ({ db }) => db.echo(db));
    expect(message).toContain("db.echo([service db]) arrives from replica-1, with the result [service db]");
  });

  test("merges 30 identical calls in a row into one line that gives their number", async () => {
    const message = await messageOf({ next: () => null }, async ({ db }) => {
      for (let count = 0; count < 30; count++) await db.next();
    });
    expect(message.match(/db\.next.*/g)).toEqual([
      expect.stringMatching(/the result null \(30 times until [\d.]+ s\)$/),
    ]);
  });
});

describe("the story of a crash loop that begins with a failed call", () => {
  test.each([
    ["an uncaught error", (error) => Promise.reject(error), /exits with \w+ \(replicas crashed (\d+) times in all\)/],
    ["process.exit", () => process.exit(1), /calls process.exit \(replicas exited this way (\d+) times in all\)/],
  ])("shows the cause, and the last exit by %s with the number of exits", async (_, end, lastLine) => {
    let exits = 0;
    const create = ({ service }) => {
      const db = service("db", { save() {} });
      let isSaving = false;
      exits = 0;
      async function work(): Promise<void> {
        if (isSaving) await sleep(1000, null, { signal: AbortSignal.timeout(100) });
        isSaving = true;
        await db.save();
        isSaving = false;
      }
      async function replica(): Promise<void> {
        for (let round = 0; round < 20; round++) {
          await work().catch((error) => {
            exits += 1;
            return end(error);
          });
          await sleep(100);
        }
      }
      return { replica, check: () => !isSaving };
    };
    const options: SimulateOptions = { replicas: 1, faults: ["service"], forMs: 2000, calmMs: 40_000 };
    const { message } = await simulate(create, options).catch((error) => error);
    expect(exits).toBeGreaterThan(25);
    expect(message).toMatch(/gets an error from db\.save/);
    expect(Number(lastLine.exec(message)?.[1])).toBe(exits);
    expect(message.split("\n").length).toBeLessThanOrEqual(25);
  });
});

test("a story shows each of a few calls of process.exit, because any of them may be the cause", async () => {
  const create = ({ service }) => {
    const paid: number[] = [];
    const bank = service("bank", { pay: (invoice) => void paid.push(invoice) });
    const exitsBefore = new Set([1, 2, 3, 4, 15]);
    const exitsAfter = new Set([9]);
    async function replica({ graft }): Promise<void> {
      for (let invoice = 1; invoice <= 20; invoice++)
        await graft.locks.request(`invoice/${invoice}`, async ({ kv }) => {
          if (await kv.get(`invoice/${invoice}`)) return;
          if (exitsBefore.delete(invoice)) process.exit(1);
          await bank.pay(invoice);
          if (exitsAfter.delete(invoice)) process.exit(1);
          await kv.put(`invoice/${invoice}`, "paid");
        });
    }
    return { replica, check: () => new Set(paid).size === paid.length };
  };
  const { message } = await simulate(create, { seeds: 1 }).catch((error) => error);
  expect(message).toMatch(/bank\.pay\(9\).*calls process\.exit, holding invoice\/9.*bank\.pay\(9\)/s);
});

describe("merging repeated calls in a failure report", () => {
  /** "1a" is a call `a` of replica 1, "1a=x" one with the result x, and "2!" a kill of replica 2. */
  function eventOf(word: string, atMs: number): StoryEvent {
    const [who = "", text = "", , result = ""] = word;
    return {
      atMs,
      who,
      text,
      type: text === "!" ? "killed" : "arrives",
      outcome: { type: "returns", text: result, afterMs: 0 },
    };
  }

  test.each([
    ["the polls of two replicas alternate", "1a 2a 1a 2a 1a", "1a*3 2a*2"],
    ["a poll has two calls", "1a 1b 1a 1b 1a 1b", "1a 1b*3 1a*2"],
    ["the result changes and changes back", "1a=x 1a=x 1a=y 1a=x", "1a*2 1a 1a"],
    ["something new lies between two calls", "1a 1b 1a 1c 1a", "1a 1b 1a 1c 1a"],
    ["a fault hits another replica", "1a 1a 2! 1a 1a", "1a*2 2! 1a*2"],
  ])("keeps every change of state visible when %s", (_, given, expected) => {
    const folded = foldPolls(given.split(" ").map(eventOf));
    const words = folded.map(({ who, text, repeats }) => `${who}${text}${repeats ? `*${repeats.times}` : ""}`);
    expect(words.join(" ")).toBe(expected);
  });
});

describe("the message of a failed simulation", () => {
  const NOTE = "The methods of a service return promises";

  test("points out that a service's methods return promises, if the application throws a TypeError without any fault", async () => {
    const replica = ({ db }) => db.multi().hset("a");
    const fake = { multi: () => ({ hset() {} }) };
    expect(await messageOf(fake, replica, { forMs: 500, calmMs: 0 })).toContain(NOTE);
    expect(await messageOf(null, replica)).not.toContain(NOTE);
    expect(await messageOf(fake, () => {})).not.toContain(NOTE);
  });

  test("does not mention promises for a TypeError that occurs only after a fault", async () => {
    const create = ({ service }) => {
      const db = service("db", { get: () => ({}) });
      return { replica: async () => (await db.get().catch(() => null)).rows };
    };
    const error = await simulate(create, { forMs: 500, calmMs: 0, faults: ["service"] }).catch((error) => error);
    expect([error.cause.name, error.message.includes(NOTE)]).toEqual(["TypeError", false]);
  });

  test("says which default durations the simulator has raised for a slow application, and stays within 25 lines", async () => {
    async function replica({ graft, log }) {
      for (let count = 0; count < 30; count++) log(count);
      await sleep(25_000);
      await graft.kv.put("session", "", { ttlMs: 20_000 });
    }
    const message = await messageOf(null, replica, {});
    expect(message).toMatch(/forMs was raised from 20000 to 35\d{3}\..*\n.*calmMs was raised from 30000 to 40000\./);
    expect(message.split("\n").length).toBeLessThanOrEqual(25);
    expect(await messageOf(null, replica, { forMs: 30_000, calmMs: 0 })).not.toContain("was raised");
  });
});
