import { expect, test } from "vitest";
import { isCopyable, remember } from "../../../../src/lab/simulator/application/copies.ts";

test("a value that has changed is remembered as it was, with its classes, holes, cycles and the same signal", () => {
  const { signal } = new AbortController();
  const create = () => {
    const value = {
      bytes: [Buffer.from("a"), Uint8Array.of(1)],
      at: new Date(5),
      byId: new Map([[{ id: 1 }, new Set([{ signal }])]]),
      sparse: Object.assign(new Array(3), { 1: "b" }),
      bare: Object.assign(Object.create(null), { a: 1 }),
      parsed: JSON.parse('{ "__proto__": 1 }'),
      self: {},
    };
    value.self = value;
    return value;
  };
  const value = create();
  const asSent = remember(value);
  expect([isCopyable(value), asSent() === value]).toEqual([true, true]);
  for (const bytes of value.bytes) bytes.fill(0);
  value.at.setTime(6);
  for (const members of value.byId.values()) members.clear();
  value.sparse.pop();
  const copy = asSent() as typeof value;
  expect(copy).toStrictEqual(create());
  expect(copy.self).toBe(copy);
  expect([...[...copy.byId.values()][0]][0].signal).toBe(signal);
});

test("options whose signal was replaced for a retry are remembered with the first signal", () => {
  const { signal } = new AbortController();
  const options = { signal };
  const asSent = remember(options);
  options.signal = new AbortController().signal;
  expect((asSent() as typeof options).signal).toBe(signal);
});

test("with a budget, only that many members are examined", () => {
  const rows = [...Array.from({ length: 500 }, (_, id) => id), new URL("db://a")];
  const budget = { members: 100 };
  expect([isCopyable(rows, budget), budget.members, isCopyable(rows)]).toEqual([true, 0, false]);
});
