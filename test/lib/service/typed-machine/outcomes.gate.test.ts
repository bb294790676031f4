/** A node that applies a logged outcome gets exactly the state that the leader's handler has left. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";
import { CHANGE_BYTES_MAX } from "../../../../src/lib/service/typed-machine/outcome-run.ts";
import { Containers } from "../../../../src/lib/service/typed-machine/state/containers.ts";
import { applyDelta } from "../../../../src/lib/service/typed-machine/state/delta.ts";
import { diff, jsonBytesOf } from "../../../../src/lib/service/typed-machine/state/diff.ts";
import { canonicalJson } from "../../../../src/lib/service/typed-machine/state/json.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { repeats } from "../../../support/repeats.ts";
import { entriesOf } from "./logged-outcomes.ts";
import { applyAll, copyOf, expectCanonical, pair, VALUES } from "./machine-pair.ts";

describe("the applied outcomes", () => {
  test("turn any value into any other", () => {
    const values = fc.oneof(
      VALUES,
      fc.jsonValue({ stringUnit: "binary" }),
      fc.constant(JSON.parse('{"__proto__":[1]}')),
    );
    const property = fc.property(values, values, fc.constantFrom(0, 2, 1024), (one, other, plainItemsMax) => {
      const containers = new Containers(plainItemsMax);
      const before = containers.copyOf(canonicalJson("state", one));
      const after = canonicalJson("state", other);
      const { delta, growthBytes } = diff(before, after);
      const applied = delta === null ? before : applyDelta(before, copyOf(delta), containers);
      expect(JSON.stringify(applied)).toBe(JSON.stringify(after));
      expect(growthBytes).toBe(jsonBytesOf(after) - jsonBytesOf(before));
    });
    fc.assert(property, { numRuns: repeats(500, 20_000) });
  });

  test("keep the state a tree if a handler stores a moved record twice", () => {
    const { follower, execute } = pair({ list: [{ tags: [1] }, { tags: [2] }, { tags: [3] }] });
    execute(({ list }) => list.unshift(list[2], list[2], { ...list[2] }));
    expect(follower.state).toEqual({ list: [3, 3, 3, 1, 2, 3].map((tag) => ({ tags: [tag] })) });
    expectCanonical(follower.state);
    execute((state) => (state.list = [state.list[4], state.list[4]]));
    expect(follower.state).toEqual({ list: [{ tags: [2] }, { tags: [2] }] });
    expectCanonical(follower.state);
  });

  test("give a value that is added deep inside the state the form of a restored one", () => {
    const { follower, execute } = pair({ users: { ann: {} } });
    // The first outcome holds the whole state, and only later ones are deltas.
    execute(({ users }) => (users.ann.name = "Ann"));
    execute(({ users }) => (users.ann.cart = { tea: [1] }));
    expect(follower.state).toEqual({ users: { ann: { name: "Ann", cart: { tea: [1] } } } });
    expectCanonical(follower.state);
  });

  test("leave a large object of the state before them as it was", () => {
    const { follower, execute } = pair({ map: { a: 1, b: 2, c: 3, d: 4 } }, { leader: 2, follower: 2 });
    execute(({ map }) => (map.a = 0));
    const { map: before } = follower.state;
    execute(({ map }) => (map.d = 0));
    expect([before.d, follower.state.map.d]).toEqual([4, 0]);
  });

  test("find a key that has moved within a large object", () => {
    const { follower, execute } = pair({ map: { a: 1, b: 2, c: 3, d: 4 } }, { leader: 2, follower: 2 });
    execute((state) => (state.map = Object.fromEntries(Object.entries(state.map).reverse())));
    execute(({ map }) => (map.b = 0));
    expect(JSON.stringify(follower.state.map)).toBe('{"d":4,"c":3,"b":0,"a":1}');
  });

  test("reject a handler that leaves holes in a long array, without visiting them", () => {
    const { execute } = pair({ list: [1] });
    expect(execute(({ list }) => (list[4_000_000_000] = 1))).toMatchObject({ ok: false, cause: "notJson" });
  });
});

describe.each([1000, 2000])("among %i items, the change that is logged", (size) => {
  const range = (length: number) => Array.from({ length }, (_, n) => n);
  const large = () => ({
    records: range(size).map((id) => ({ id, lines: range(20) })),
    numbers: range(size).map((n) => (n * 7919) % 13),
    users: Object.fromEntries(range(size).map((n) => [`user${n}`, { n }])),
    byId: Object.fromEntries(range(size).map((n) => [2 * n, n])),
    text: range(10_000).join("\n"),
  });

  test.each<[string, (state: ReturnType<typeof large>) => unknown]>([
    ["a shift of records", ({ records }) => records.push({ ...records.shift(), lines: [] })],
    ["a shift that changes the new head", ({ records }) => records.shift() && records[0].lines.push(1)],
    ["a move of one record", ({ records }) => records.splice(700, 0, ...records.splice(200, 1))],
    ["a filter", (state) => void Object.assign(state, { records: state.records.filter(({ id }) => id % 400 !== 7) })],
    ["a shift of numbers", ({ numbers }) => numbers.push(numbers.shift())],
    ["two changed numbers", ({ numbers }) => void Object.assign(numbers, { 10: 12, 900: 12 })],
    [
      "a key that moves to the front",
      (state) => void Object.assign(state, { users: { user500: { n: 0 }, ...state.users } }),
    ],
    [
      "a key that moves to the end",
      ({ users }) => delete users.user3 && void Object.assign(users, { user3: { n: 3 } }),
    ],
    ["a number as a new key", ({ byId }) => (byId[501] = 1)],
    ["an append to a string", (state) => (state.text += "more")],
    ["a string that loses its start", (state) => (state.text = `${state.text.slice(100)}more`)],
    ["an equal copy of everything", (state) => void Object.assign(state, copyOf(state))],
  ])("is small for %s", (_, handler) => {
    const { follower, log } = pair(large());
    const logged = log(handler);
    const plain = large();
    handler(plain);
    applyAll(follower, logged);
    expect(JSON.stringify(follower.state)).toBe(JSON.stringify(plain));
    expect(logged.changeBytes).toBeLessThan(150);
  });

  test("shares the records that have only moved with the previous state", () => {
    const { follower, execute } = pair(large());
    const before = follower.state.records;
    execute((state) => void Object.assign(state, { records: state.records.slice(1) }));
    expect(follower.state.records.filter((record, at) => record === before[at + 1])).toHaveLength(size - 1);
  });
});

describe("the change that is logged", () => {
  test("has a limit, beyond which the command is rejected", () => {
    const { follower, execute } = pair({ texts: [] as string[] });
    const text = "x".repeat(CHANGE_BYTES_MAX / 8);
    const result = execute(({ texts }) => texts.push(...Array(9).fill(text)));
    expect([result, follower.state]).toMatchObject([
      { cause: "tooLarge", reason: expect.stringContaining(`${CHANGE_BYTES_MAX}`) },
      { texts: [] },
    ]);
  });

  test("has exactly the bytes of feature level 4", () => {
    const { log } = pair({ list: [{ n: 1 }, 2], text: "x".repeat(40) });
    const { last } = log((state) => {
      state.list[0].n = 5;
      state.list.push(3);
      state.text += "y";
    });
    const header = Buffer.from(last.subarray(0, 48))
      .toString("hex")
      .match(/.{16}/g)
      ?.map((word) => Number.parseInt(word, 16));
    expect(header).toEqual([1, 2, 1, 1, 73, 11]);
    expect(Buffer.from(last.subarray(48)).toString()).toBe(
      '{"ok":true}["o",[["d",0,["a",[["d",0,["o",[["d",0,["=",5]]]]],["c",1,1],["n",[3]]]]],["d",1,["s",[["c",0,40],["n","y"]]]]]]',
    );
  });
});

describe("an outcome", () => {
  const add = (state: { n: number }) => ++state.n;

  test("does not fit once another one has been applied to its base, even a rejection", () => {
    const { leader, follower, log, execute } = pair({ n: 0 });
    const { last } = log(add, leader.beginRun());
    expect(follower.fits(last)).toBe(true);
    execute(() => new Date());
    expect(follower.fits(last)).toBe(false);
  });

  test("does not fit after an outcome that has its base's same serial in another term", () => {
    const old = pair({ n: 0 });
    const next = pair({ n: 0 });
    old.log(add);
    applyAll(old.follower, next.log(add, next.leader.beginRun(), 2));
    expect(old.follower.fits(old.log(add).last)).toBe(false);
  });
});

describe("a large outcome", () => {
  const fill = (state: { text: string }) => Object.assign(state, { text: "茶".repeat(200_000) }).text.length;

  test("takes effect with its last entry, also after a snapshot between its parts", async () => {
    const { follower, log } = pair({ text: "" });
    const { parts, last } = log(fill);
    expect(parts.length).toBeGreaterThan(3);
    for (const part of parts) {
      follower.applyPart(part);
      await follower.restore(follower.snapshot());
      expect(follower.state).toEqual({ text: "" });
    }
    expect(applyAll(follower, { parts: [], last })).toEqual({ ok: true, value: 200_000 });
    expect(follower.state).toEqual({ text: "茶".repeat(200_000) });
  });

  test.each([0, 2, 4])("does not fit if a part is missing (%i)", (missing) => {
    const { follower, log } = pair({ text: "" });
    const { parts, last } = log(fill);
    for (const part of parts.toSpliced(missing, 1)) follower.applyPart(part);
    expect(follower.fits(last)).toBe(false);
  });

  test("that was cut off leaves nothing behind once the next outcome is applied", () => {
    const { leader, follower, log, execute } = pair({ text: "" });
    follower.applyPart(log(fill, leader.beginRun()).parts[0]);
    execute((state) => (state.text = "short"));
    expect(Buffer.concat([...follower.snapshot()]).length).toBeLessThan(300);
  });

  test("may be the first one, and then gives a member the state of commands that it has missed", async () => {
    const definition = (text: string) => defineMachine({ initial: () => ({ text }), commands: { touch() {} } });
    const leader = new TypedMachine(definition("x".repeat(400_000)));
    leader.apply(encodeCall("command", "touch", undefined));
    const { parts, last } = entriesOf(leader.firstOutcome(1));
    const follower = new TypedMachine(definition("other"));
    for (const part of parts) {
      follower.applyPart(part);
      await follower.restore(follower.snapshot());
    }
    follower.applyOutcome(last, 42);
    expect([follower.state, follower.commandsEndIndex]).toEqual([{ text: "x".repeat(400_000) }, 42]);
  });
});
