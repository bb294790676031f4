import { describe, expect, onTestFinished, test, vi } from "vitest";
import { checkDeterminism } from "../../../../src/lib/store/machine/check-determinism.ts";
import { defineMachine } from "../../../../src/lib/store/machine/definition.ts";
import { REPLAYED_AFTER_MS } from "../../../../src/lib/store/machine/later-date.ts";

let outside = 0;

const definition = defineMachine({
  initial: () => ({ sum: 0, ids: [] as number[], byName: {} as Record<string, number> }),
  commands: {
    add(state, n: number) {
      if (n < 0) throw new Error("negative");
      state.sum += n;
      return state.sum;
    },
    random: (state) => void state.ids.push(Math.random()),
    clock: (state) => (state.sum = Date.now()),
    count: () => ++outside,
    order(state) {
      for (const name of ++outside % 2 === 0 ? "ab" : "ba") state.byName[name] = 1;
    },
  },
});

test("for deterministic commands, checkDeterminism returns the final state and the outcome of each command", async () => {
  const log = [
    ["add", 2],
    ["add", -1],
    ["add", 3],
  ] as const;
  const { state, results } = await checkDeterminism(definition, log);
  expect(state).toStrictEqual({ sum: 5, ids: [], byName: {} });
  expect(results).toMatchObject([2, { code: "MACHINE_REJECTED", values: { reason: "negative" } }, 5]);
});

test.each([
  ["random", "state.ids[0]"],
  ["clock", "state.sum"],
  ["count", "result"],
  ["order", "state.byName"],
] as const)(
  "checkDeterminism detects the nondeterministic command %s, and reports the difference at %s",
  async (name, path) => {
    const values = { step: `log[1] (${name})`, path };
    await expect(checkDeterminism(definition, [["add", 1], [name]])).rejects.toMatchObject({
      code: "NOT_DETERMINISTIC",
      values,
    });
  },
);

test("checkDeterminism detects a random initial state", async () => {
  const random = defineMachine({ initial: () => ({ id: Math.random() }), commands: {} });
  await expect(checkDeterminism(random, [])).rejects.toMatchObject({ values: { step: "initial", path: "state.id" } });
});

describe.each(["real", "fake"])("under %s timers, checkDeterminism", (timers) => {
  function check(read: () => unknown, initial: () => object = () => ({})) {
    if (timers === "fake") vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    return checkDeterminism(defineMachine({ initial, commands: { read } }), [["read"]]);
  }
  const expiresAt = Date.now() + 86_400_000;

  test.each<[string, () => unknown]>([
    ["Unix seconds", () => Math.floor(Date.now() / 1000)],
    ["today's date", () => new Date().toISOString().slice(0, 10)],
    ["the year in Date()", () => Date().split(" ")[3]],
    ["a comparison with an expiry time", () => Date.now() < expiresAt],
  ])("detects a handler and an initial state that use %s", async (_, read) => {
    await expect(check(read)).rejects.toMatchObject({ code: "NOT_DETERMINISTIC", values: { path: "result" } });
    const initial = () => ({ at: read() });
    await expect(check(() => 1, initial)).rejects.toMatchObject({ values: { step: "initial", path: "state.at" } });
  });

  test("passes a handler that only logs the time, and computes with given dates", async () => {
    const logged: number[] = [];
    const { results } = await check(() => {
      logged.push(Date.now());
      class Day extends Date {}
      const dates = [new Date(5), new Date(2020, 1, 2), new Day("2020-01-02"), new Date(undefined as never)];
      const classes = [dates[0] instanceof Date, dates[2] instanceof Day];
      return [dates.map(Number).join(), Date.UTC(2020, 1), Date.parse("2020-01-02"), classes];
    });
    expect([results[0]?.[3], logged[1] - logged[0] >= REPLAYED_AFTER_MS]).toEqual([[true, true], true]);
  });

  test("shows the later date to no other code, even if a handler keeps it or initial throws", async () => {
    const seen: number[] = [];
    let kept = Date;
    const checked = check(() => {
      kept = Date;
      void Promise.resolve().then(() => seen.push(Date.now()));
    });
    const globals = () => [Date, Date.now, Date.prototype.constructor];
    const before = globals();
    await checked;
    let calls = 0;
    const initial = () => (++calls === 2 ? JSON.parse("") : {});
    await expect(checkDeterminism(defineMachine({ initial, commands: {} }), [])).rejects.toThrow(SyntaxError);
    expect(globals()).toEqual(before);
    expect(Math.max(...seen, new kept().getTime())).toBeLessThan(expiresAt);
  });
});

test("checkDeterminism detects a copy of Date.now that is read to the millisecond", async () => {
  const { now } = Date;
  const copied = defineMachine({ initial: () => ({}), commands: { read: () => now() } });
  await expect(checkDeterminism(copied, [["read"]])).rejects.toMatchObject({ code: "NOT_DETERMINISTIC" });
});

test("checkDeterminism passes a handler that recognizes a date by its constructor", async () => {
  const cloning = defineMachine({ initial: () => ({}), commands: { read: () => new Date(5).constructor === Date } });
  expect((await checkDeterminism(cloning, [["read"]])).results).toEqual([true]);
});

describe("a handler that recognizes a date by a copy of Date, as libraries for cloning do,", () => {
  const KINDS = new Map<unknown, string>([[Date, "date"]]);
  const kindOf = (value: object) => KINDS.get(value.constructor) ?? "object";
  const checkWith = (read: () => unknown) =>
    checkDeterminism(defineMachine({ initial: () => ({}), commands: { read: () => [kindOf(new Date(5)), read()] } }), [
      ["read"],
    ]);

  test("passes, with the results that a node would give", async () => {
    expect((await checkWith(() => 1)).results).toEqual([["date", 1]]);
  });

  test("is rejected if it also reads the year", async () => {
    await expect(checkWith(() => new Date().getFullYear())).rejects.toMatchObject({ code: "NOT_DETERMINISTIC" });
  });

  test("is rejected if it also reads a variable that only its first call changes", async () => {
    let calls = 0;
    await expect(checkWith(() => ++calls === 1)).rejects.toMatchObject({ code: "NOT_DETERMINISTIC" });
  });
});

test.each([
  ["with the real Date and with its replacement", "HT HH"],
  ["as if the replaced Date were the cause, but only once", "HT HTTT T"],
])("a handler that has flipped a coin differently is rejected although its next flips agree %s", async (_, sides) => {
  const flips = [...sides.replaceAll(" ", "")];
  const coin = defineMachine({ initial: () => ({}), commands: { flip: () => flips.shift() ?? "H" } });
  await expect(checkDeterminism(coin, [["flip"]])).rejects.toMatchObject({ code: "NOT_DETERMINISTIC" });
});

test("the date of the second run differs in every field, at any hour of a cycle of leap years", () => {
  const fieldsOf = (date: Date) => [...date.toISOString().split(/\D/, 7), date.getUTCDay()];
  const alike: string[] = [];
  for (let ms = Date.UTC(2026, 0); ms < Date.UTC(2030, 0); ms += 3_599_999) {
    const later = fieldsOf(new Date(ms + REPLAYED_AFTER_MS));
    if (fieldsOf(new Date(ms)).some((field, at) => field === later[at])) alike.push(new Date(ms).toISOString());
  }
  expect(alike).toEqual([]);
});

test.each<[unknown, unknown, string]>([
  [{}, [], "definition"],
  [definition, "add", "log"],
  [definition, ["add"], "log[0]"],
  [definition, [["toString"]], "log[0]"],
  [definition, [["add", Number.NaN]], "log[0] input"],
])(
  "checkDeterminism refuses a wrong argument with an error that names the argument (%#)",
  async (given, log, option) => {
    const checked = checkDeterminism(given as typeof definition, log as []);
    await expect(checked).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option } });
  },
);
