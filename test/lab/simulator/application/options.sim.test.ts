/** The effect of each option of `simulate`, on small applications. */
import { once } from "node:events";
import { expect, test } from "vitest";
import {
  type CreateApplication,
  defineMachine,
  type SimulatedFault,
  type SimulateOptions,
  simulate,
} from "../../../../src/index.ts";

const SHORT: SimulateOptions = { seeds: 1, forMs: 1000, calmMs: 1000, faults: false };

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Each replica takes a lock in turns, and calls a service while it holds the lock. */
const busy: CreateApplication = ({ service }) => {
  const db = service("db", { insert: () => undefined });
  const work = () => Promise.all([db.insert(), sleep(1000)]);
  return {
    async replica({ graft, signal }) {
      while (!signal.aborted) await graft.locks.request("job", work).catch(() => sleep(500));
    },
  };
};

test("the given number of replicas start at startAt, and check() runs after forMs and calmMs", async () => {
  const startAt = new Date("2031-02-03T04:05:06Z");
  const sinceStartS = (): number => Math.round((Date.now() - startAt.getTime()) / 1000);
  const seen = new Set<string>();
  const create: CreateApplication = () => ({
    async replica({ name, signal }) {
      seen.add(`${name} at ${sinceStartS()} s`);
      await once(signal, "abort");
    },
    check: () => void seen.add(`check at ${sinceStartS()} s`),
  });
  const report = await simulate(create, { ...SHORT, replicas: 2, startAt, forMs: 3000, calmMs: 4000 });
  expect([...seen].sort()).toEqual(["check at 7 s", "replica-1 at 0 s", "replica-2 at 0 s"]);
  expect(report).toMatchObject({ seeds: 1, faults: 0, crashes: 0 });
});

test("a failing check() rejects with its error as the cause, and with the first seed", async () => {
  const cause = new Error("paid twice");
  const create: CreateApplication = () => ({ replica: () => undefined, check: () => Promise.reject(cause) });
  await expect(simulate(create, { ...SHORT, seed: 41, seeds: 3 })).rejects.toMatchObject({
    code: "SIMULATION_FAILED",
    message: expect.stringContaining("paid twice"),
    values: { seed: 41 },
    cause,
  });
});

test.each<{ faults: SimulatedFault[]; losesClaims?: boolean }>([
  { faults: ["kill"], losesClaims: true },
  { faults: ["freeze"], losesClaims: true },
  { faults: ["deploy", "service"], losesClaims: false },
  { faults: ["cut", "nodes", "nats"] },
])("with faults: $faults, the report counts the faults and what they have hit", async ({ faults, losesClaims }) => {
  const report = await simulate(busy, { seeds: 2, replicas: 2, forMs: 10_000, calmMs: 2000, faults });
  expect(report).toMatchObject({ seeds: 2, work: [{ kind: "locks" }], services: [{ name: "db" }] });
  expect([report.faults > 0, report.work[0].runs > 0]).toEqual([true, true]);
  expect(report.services[0].struck > 0).toBe(faults.includes("service"));
  if (losesClaims !== undefined) expect(report.lostClaims > 0).toBe(losesClaims);
});

test("the replicas' clients get the option client, and their commands reach stateMachine", async () => {
  const stateMachine = defineMachine({
    initial: () => ({ sum: 0 }),
    commands: { add: (state, amount: number) => (state.sum += amount) },
    queries: {},
  });
  const sums = new Set<number>();
  const errors = new Set<string>();
  const create: CreateApplication = () => ({
    async replica({ graft, signal }) {
      sums.add(await graft.machine<typeof stateMachine>().commands.add(5));
      await once(signal, "abort");
    },
  });
  await simulate(create, { ...SHORT, stateMachine });
  expect([...sums].sort((a, b) => a - b)).toEqual([5, 10, 15]);

  const impatient: CreateApplication = () => ({
    replica: ({ graft }) => graft.kv.put("key", "1").catch(({ code }) => errors.add(code)),
  });
  await simulate(impatient, { ...SHORT, client: { callTimeoutMs: 1 } });
  expect(errors.size).toBeGreaterThan(0);
});

test("the story shows the input of a typed command or query, and joins only calls with equal inputs", async () => {
  const refuse = () => {
    throw new Error("no");
  };
  const stateMachine = defineMachine({
    initial: () => ({}),
    commands: { place: () => undefined, refuse },
    queries: { refuse },
  });
  const deep = (id: number) => ({ order: { item: { id } } });
  const create = () => ({
    async replica({ graft }) {
      const { commands, queries } = graft.machine();
      for (const input of ["a", "b", "b", deep(1), deep(2), undefined]) await commands.place(input);
      await commands.refuse("x".repeat(500)).catch(() => undefined);
      await queries.refuse(7).catch(() => undefined);
    },
    check: () => false,
  });
  const options = { seeds: 1, replicas: 1, forMs: 0, calmMs: 2000, stateMachine };
  const message = await simulate(create, options).then(String, (error) => error.message);
  expect(message.match(/place\(.*/g)).toEqual([
    "place('a')",
    expect.stringMatching(/^place\('b'\).*2 times/),
    "place({ order: { item: [Object] } })",
    "place({ order: { item: [Object] } })",
    "place()",
  ]);
  expect(message).toMatch(/machine\.command refuse\('x+…\): MACHINE_REJECTED/);
  expect(message).toContain("machine.query refuse(7): MACHINE_REJECTED");
});

test("a search that its signal ends rejects with the signal's reason", async () => {
  const ending = new AbortController();
  const create: CreateApplication = () => ({ replica: () => undefined, check: () => ending.abort("enough") });
  await expect(simulate(create, { ...SHORT, seeds: 1000, signal: ending.signal })).rejects.toBe("enough");
});
