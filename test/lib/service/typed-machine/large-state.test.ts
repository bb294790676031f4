/** What a large state costs, counted in items that are touched, and what handlers can tell of its form. */
import assert from "node:assert";
import { format, inspect } from "node:util";
import { deserialize, serialize, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { current, isDraft, produce } from "immer";
import { afterEach, describe, expect, test, vi } from "vitest";
import { z } from "zod";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";
import { jsonBytesOf } from "../../../../src/lib/service/typed-machine/state/diff.ts";
import { RopeBuilder, RopeReader } from "../../../../src/lib/service/typed-machine/state/rope.ts";
import { Table } from "../../../../src/lib/service/typed-machine/state/table.ts";
import { isView } from "../../../../src/lib/service/typed-machine/state/views.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { Tree } from "../../../../src/lib/store/keys/tree.ts";
import { copyOf, pair } from "./machine-pair.ts";

afterEach(() => vi.restoreAllMocks());

const range = (length: number) => Array.from({ length }, (_, n) => n);

const stateOf = (size: number) => ({
  list: range(size).map((id) => ({ id })),
  map: Object.fromEntries(range(size).map((id) => [`k${id}`, { id }])),
  byId: Object.fromEntries(range(size).map((id) => [2 * id, id])),
});

/** Returns a function that says how many items were read from a tree or put into one since its last call. */
function countItems(): () => number {
  let count = 0;
  const methods = [
    [RopeBuilder, "add"],
    [RopeReader, "at"],
    [Tree, "set"],
    [Tree, "delete"],
  ];
  for (const [{ prototype }, name] of methods) {
    const method = prototype[name];
    vi.spyOn(prototype, name).mockImplementation(function (...given) {
      count += 1;
      return method.apply(this, given);
    });
  }
  vi.spyOn(Table.prototype, "keys").mockImplementation(() => expect.unreachable("all keys were listed"));
  return () => {
    const counted = count;
    count = 0;
    return counted;
  };
}

test("a container is a view from 1,025 items on", () => {
  const viewsAt = (size) => Object.values(pair(stateOf(size)).follower.state).map(isView);
  expect([viewsAt(1024), viewsAt(1025)]).toEqual([Array(3).fill(false), Array(3).fill(true)]);
});

describe("among 30,000 items", () => {
  const { execute, query } = pair(stateOf(30_000));

  test.each([
    ["changes a record of a map", ({ map }) => (map.k777.id += 1)],
    ["adds a key and deletes one", ({ map }) => delete map.k5 && Object.assign(map, { new: { id: 1 } }).new],
    ["moves a key to the end", ({ map }) => delete map.k9 && Object.assign(map, { k9: { id: 9 } }).k9],
    ["adds a number as a key", ({ byId }) => (byId[20_001] = 1)],
    ["changes a record of a list", ({ list }) => (list[20_000].id += 1)],
    ["uses a list as a queue", ({ list }) => list.push(list.shift())],
    ["moves the last element to the front", ({ list }) => list.unshift(list.pop())],
    ["removes from the middle of a list", ({ list }) => list.splice(15_000, 2)],
  ])("a command that %s touches only a few leaves, on the leader and on a follower", (_, handler) => {
    const counted = countItems();
    expect(execute(handler)).toMatchObject({ ok: true });
    expect(counted()).toBeLessThan(400);
  });

  test("a query that reads one record and a page touches only those", () => {
    const counted = countItems();
    const result = query(({ map, list }) => [map.k20000.id, "k1" in map, list.slice(-2).length]);
    expect([result.value, counted() < 20]).toEqual([[20_000, true, 2], true]);
  });
});

describe("with 6,000 long keys in one map, no step touches more than a chunk's worth of them", () => {
  const state = { map: Object.fromEntries(range(6000).map((id) => [`${id}`.padStart(300, "k"), id])) };
  const machineWith = (initial) => new TypedMachine(defineMachine({ initial: () => initial, commands: {} }));

  test("in the first outcome, which still gives the right size", () => {
    const leader = machineWith(state);
    const follower = machineWith({});
    const counted = countItems();
    const counts = [];
    const entries = leader.firstOutcome(1);
    for (let isDone = false; !isDone; counts.push(counted())) {
      const { value, done } = entries.next();
      if (done) follower.applyOutcome(value, 1);
      else follower.applyPart(value);
      isDone = done;
    }
    // One step turns the first 1,024 properties into a tree.
    expect(Math.max(...counts)).toBeLessThan(3500);
    expect(follower.stateBytes).toBe(jsonBytesOf(state));
  });

  test("in a snapshot and its restore", async () => {
    const from = machineWith(state);
    const to = machineWith({});
    const counted = countItems();
    const counts = [];
    await to.restore(
      (function* () {
        for (const chunk of from.snapshot()) {
          yield chunk;
          counts.push(counted());
        }
      })(),
    );
    expect(Math.max(...counts, counted())).toBeLessThan(3500);
    vi.restoreAllMocks();
    expect(JSON.stringify(to.state)).toBe(JSON.stringify(state));
  });
});

test("a node keeps a large container that a snapshot repeats", async () => {
  const { follower } = pair(stateOf(2000));
  const before = follower.state;
  await follower.restore(follower.snapshot());
  expect(follower.state).toBe(before);
});

describe("a query gets the same from a view as from a plain frozen container", () => {
  test.each([
    ["structuredClone", (state) => structuredClone(state.list).reverse()],
    ["structuredClone of the state", (state) => [structuredClone(state), Object.is(state.map, state.map)]],
    ["v8.serialize", (state) => deserialize(serialize({ inner: state.map }))],
    ["Object.freeze", (state) => [Object.freeze(state.list), Object.freeze(state.map), state.list.slice(1)]],
    ["Object.isFrozen", (state) => [state.list, state.map].map(Object.isFrozen)],
    ["Zod's readonly", (state) => z.object({ list: z.any().readonly(), map: z.any().readonly() }).parse(state)],
    ["Immer", (state) => produce(state, (draft) => void draft.list.push(delete draft.map.k1))],
    ["deepStrictEqual", (state) => assert.deepStrictEqual(state.list, [...state.list])],
    ["inspect", (state) => inspect(state)],
    ["prototypes", (state) => [Reflect.get(state.list, "__proto__") === Array.prototype, state.map instanceof Object]],
    ["a method on another array", (state) => state.list.map.call([1, 2], (n) => n + 1)],
    ["a callback that is missing", (state) => state.list.filter()],
    ["an assignment", (state) => (state.map.k1 = 1)],
    ["a new key", (state) => (state.map.other = 1)],
    ["a deletion", (state) => delete state.map.k1],
    ["a push", (state) => state.list.push(1)],
    ["a sort in place", (state) => state.list.sort()],
  ])("for %s", (_, handler) => {
    const viewed = pair(stateOf(4), { follower: 3 });
    expect(viewed.query(handler)).toEqual(pair(stateOf(4)).query(handler));
    expect(viewed.follower.state).toEqual(stateOf(4));
  });
});

test("a query that clones one large container does not copy the others", () => {
  const { query } = pair({ small: range(2000), inner: stateOf(30_000) });
  const freeze = vi.spyOn(Object, "freeze");
  expect(query((state) => structuredClone(state.small).length)).toEqual({ ok: true, value: 2000 });
  expect(Math.max(...freeze.mock.calls.map(([frozen]) => Object.keys(frozen).length))).toBe(2000);
});

test.each([
  ["an array", ({ list }, n) => list[n].id],
  ["an object", ({ map }, n) => map[`k${n}`].id],
])("a query that reads %s again and again gets a plain copy, even if it catches errors", (_, idAt) => {
  const { query } = pair(stateOf(1100));
  const counted = countItems();
  function sumOfIds(state) {
    let sum = 0;
    try {
      for (let read = 0; read < 100 * 1100; read += 1) sum += idAt(state, read % 1100);
    } catch {
      return -1;
    }
    return sum;
  }
  expect(query(sumOfIds)).toEqual({ ok: true, value: 100 * 550 * 1099 });
  expect(counted()).toBeLessThan(10 * 1100);
});

test("many queries that each scan once run once", () => {
  const { query } = pair(stateOf(1100));
  const handler = vi.fn(({ map }) => Object.values(map).length);
  for (let run = 0; run < 10; run += 1) query(handler);
  expect(handler).toHaveBeenCalledTimes(10);
});

test("the format %o prints a draft and a view without overflowing the stack", () => {
  const { execute, query } = pair(stateOf(1100));
  const prints = ({ map }) => format("%o", map).length > 0;
  expect([execute(prints), query(prints)]).toEqual(Array(2).fill({ ok: true, value: true }));
});

test("small objects with numbers as keys reserve no room for the numbers between them", () => {
  const { execute } = pair({ counters: range(2000).map(() => ({ total: 0 })) });
  setFlagsFromString("--expose-gc");
  const heapBytes = () => runInNewContext("gc")() ?? process.memoryUsage().heapUsed;
  const before = heapBytes();
  execute(({ counters }) => counters.map((counter) => Object.assign(counter, { 200: 1, 900: 1 })).length);
  expect((heapBytes() - before) / 2000).toBeLessThan(3000);
  expect(execute(({ counters }) => counters[5][900])).toMatchObject({ value: 1 });
});

test("a query that throws its own error runs once", () => {
  const handler = vi.fn(() => assert.fail("not found"));
  expect(pair(stateOf(2000)).query(handler)).toMatchObject({ reason: "not found" });
  expect(handler).toHaveBeenCalledOnce();
});

describe("a command", () => {
  test.each([
    ["freezes", (state) => Object.freeze(state.map)],
    ["defines a property of", (state) => Object.defineProperty(state.map, "x", { value: 1 })],
    ["sets the prototype of", (state) => Object.setPrototypeOf(state.map, {})],
    ["names an element of", (state) => (state.list.name = 1)],
    ["leaves a hole in", (state) => delete state.list[1]],
    ["puts a symbol into", (state) => (state.map[Symbol("key")] = 1)],
  ])("that %s the state is rejected at every size", (_, handler) => {
    for (const size of [3, 1100]) {
      const { execute, follower } = pair(stateOf(size));
      expect(execute(handler)).toMatchObject({ ok: false });
      expect(follower.state).toEqual(stateOf(size));
    }
  });

  test("cannot change the state through a getter that runs after it has returned", () => {
    const { execute } = pair({ count: 0, value: null });
    const sneaky = (state) => ({
      get late() {
        return ++state.count;
      },
    });
    expect(execute((state) => void Object.assign(state, { value: sneaky(state) }))).toMatchObject({ ok: false });
  });

  test("cannot read a draft that it has kept from an earlier command", () => {
    const { execute } = pair({ cart: { tea: 1 } });
    const kept = [];
    execute((state) => kept.push(state.cart));
    expect(execute(() => kept[0].tea)).toMatchObject({ reason: expect.stringContaining("revoked") });
  });

  test("may store a proxy of its own, which is read through its traps", () => {
    const { execute, follower } = pair({ map: { 1: "a", 2: "b" }, other: { n: 1 } }, { leader: 0, follower: 0 });
    execute((state) => {
      state.map = new Proxy({ 1: "a", 2: "b", 3: "c" }, { ownKeys: () => ["3", "2", "1"] });
      state.other = new Proxy(state.other, { get: (draft, key) => (key === "n" ? 5 : draft[key]) });
    });
    expect(follower.state).toEqual({ map: { 1: "a", 2: "b", 3: "c" }, other: { n: 5 } });
  });

  test("prints its changes with console.log", () => {
    const printed = pair({ list: [1] }).execute((state) => state.list.push(2) && inspect(state));
    expect(printed.value).toBe("[Object: null prototype] { list: [ 1, 2 ] }");
  });
});

describe("the application's own Immer", () => {
  const more = (cart) => void cart.lines[0].count++;
  const initial = () => ({ cart: { lines: [{ count: 1 }, { count: 1 }] } });

  function orNull(call) {
    try {
      return call();
    } catch {
      return null;
    }
  }

  test.each([
    ["produce", (cart) => produce(cart, more)],
    ["produce around the draft", (cart) => produce({ cart }, (draft) => more(draft.cart)).cart],
    ["produce whose error is caught", (cart) => orNull(() => produce(cart, more))],
    ["current", (cart) => (isDraft(cart) ? current(cart) : cart)],
  ])("makes a command fail that passes a draft to %s", (_, use) => {
    const { execute, follower } = pair(initial());
    const result = execute((state) => void Object.assign(state, { cart: use(state.cart) }));
    expect([result, follower.state]).toMatchObject([{ reason: expect.stringContaining("Immer") }, initial()]);
  });

  test("works on a copy", () => {
    const { execute, follower } = pair(initial());
    execute((state) => void Object.assign(state, { cart: produce(copyOf(state.cart), more) }));
    expect(follower.state.cart.lines[0]).toEqual({ count: 2 });
  });

  test("stops a node at a command in an old log, which may have succeeded when it was logged", () => {
    const machine = new TypedMachine(defineMachine({ initial, commands: { keep: (state) => current(state.cart) } }));
    expect(() => machine.apply(encodeCall("command", "keep", undefined))).toThrow(/"keep".*Immer.*Run 0\.18 until/);
  });
});
