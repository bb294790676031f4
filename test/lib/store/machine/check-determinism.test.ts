import { expect, test } from "vitest";
import { checkDeterminism } from "../../../../src/lib/store/machine/check-determinism.ts";
import { defineMachine } from "../../../../src/lib/store/machine/definition.ts";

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
