import fc from "fast-check";
import { expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { readSnapshot, writeSnapshot } from "../../../../src/lib/service/typed-machine/snapshot.ts";
import { canonicalJson } from "../../../../src/lib/service/typed-machine/state/json.ts";
import { local } from "./local-machine.ts";

const FIXTURE = '{"typedMachine":1,"inUse":["take"]}\n[0,null,{},1,"left",{},2,"tea",3,1,"log",[],2,null,"é"]\nnull\n';

function* cut(bytes: Uint8Array, size: number): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

/**
 * Returns everything that a command or query can observe about a value: its entries, its prototype and whether it is
 * frozen.
 */
function described(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).map(([key, child]) => [key, described(child)]);
  return { isFrozen: Object.isFrozen(value), prototype: Object.getPrototypeOf(value)?.constructor.name, entries };
}

test("a state machine's snapshot is written and read in exactly the bytes of snapshot format 1", async () => {
  const snapshot = { state: { left: { tea: 3 }, log: ["é"] }, inUse: ["take"], chain: null };
  expect(Buffer.concat([...writeSnapshot(snapshot)]).toString()).toBe(FIXTURE);
  expect(await readSnapshot([Buffer.from(FIXTURE)])).toEqual(snapshot);
});

test("a snapshot with outcomes is written and read in exactly the bytes of snapshot format 2", async () => {
  const header = { head: { term: 3, serial: 7 }, stateBytes: 6, commandsEndIndex: 9, partsOf: { term: 3, serial: 8 } };
  const snapshot = { state: { n: 1 }, inUse: [], chain: { ...header, parts: [Buffer.from('["o"')] } };
  const text =
    '{"typedMachine":2,"inUse":[],"chain":{"head":{"term":3,"serial":7},"stateBytes":6,"commandsEndIndex":9,"partsOf":{"term":3,"serial":8}}}\n"WyJvIg=="\n[0,null,{},1,"n",1]\nnull\n';
  expect(Buffer.concat([...writeSnapshot(snapshot)]).toString()).toBe(text);
  expect(await readSnapshot([Buffer.from(text)])).toEqual(snapshot);
});

test("any state is restored as it was, however the chunks are cut", async () => {
  const values = fc.array(fc.oneof(fc.jsonValue({ stringUnit: "binary" }), fc.constantFrom(-0, "\ud800", "\n")));
  const property = fc.asyncProperty(values, fc.integer({ min: 1, max: 200 }), async (value, size) => {
    const state = canonicalJson("state", value);
    const restored = await readSnapshot(
      cut(Buffer.concat([...writeSnapshot({ state, inUse: [], chain: null })]), size),
    );
    expect(described(restored.state)).toEqual(described(state));
  });
  await fc.assert(property, { numRuns: 50 });
});

test("a handler cannot tell a state that was built from the log from one that was restored from a snapshot", async () => {
  const definition = defineMachine({
    initial: (): Record<string, unknown> => ({ a: { n: 1 } }),
    commands: { change: (state) => void Object.assign(state, { b: state.a, gone: undefined, zero: -0, fresh: {} }) },
    queries: {
      inspect: (state) => [
        state.a === state.b,
        "gone" in state,
        Object.is(state.zero, -0),
        "toString" in Object(state.fresh),
      ],
    },
  });
  const { commands, queries, machine } = local(definition);
  await commands.change();
  const restored = local(definition);
  await restored.machine.restore(machine.snapshot());
  expect(await queries.inspect()).toEqual(await restored.queries.inspect());
});

test("a snapshot gives the same state whatever the reader knows, and shares the parts that are equal", async () => {
  // The values are small, so that the two are often alike.
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom(0, "0", null),
      fc.array(tie("value"), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom("a", "__proto__", "0"), tie("value"), { maxKeys: 3 }),
    ),
  }));
  const property = fc.asyncProperty(fc.array(fc.tuple(value, value), { minLength: 1 }), async (pairs) => {
    const known = canonicalJson(
      "state",
      pairs.map(([one]) => one),
    );
    const state = canonicalJson(
      "state",
      pairs.map(([one, other], at) => (at % 3 === 2 ? one : other)),
    );
    const restored = (await readSnapshot(writeSnapshot({ state, inUse: [], chain: null }), known)).state;
    expect(described(restored)).toEqual(described(state));
    for (const at of pairs.keys())
      expect(restored[at] === known[at]).toBe(JSON.stringify(state[at]) === JSON.stringify(known[at]));
  });
  await fc.assert(property, { numRuns: 300 });
});

test("a node that restores a snapshot keeps the objects that it has already", async () => {
  const { machine } = local(defineMachine({ initial: () => ({ left: { tea: 3 }, log: [] }), commands: {} }));
  const { left } = machine.state;
  await machine.restore([Buffer.from(FIXTURE)]);
  expect(machine.state).toEqual({ left: { tea: 3 }, log: ["é"] });
  expect(machine.state.left).toBe(left);
});

test("the snapshot of a large state is split into chunks of bounded size, which later commands do not affect", async () => {
  const initial = () => ({ list: Array.from({ length: 20_000 }, (_, n) => `item ${n}`) });
  const { commands, machine } = local(defineMachine({ initial, commands: { clear: (state) => (state.list = []) } }));
  const snapshot = machine.snapshot();
  await commands.clear();
  const chunks = [...snapshot];
  expect(chunks.length).toBeGreaterThan(5);
  expect(Math.max(...chunks.map(({ length }) => length))).toBeLessThan(66_000);
  expect(await readSnapshot(chunks)).toEqual({ state: initial(), inUse: [], chain: null });
});

test.each([
  ["is empty", "", /another kind/],
  ["comes from a counter", "11300", /another kind/],
  ["comes from another JSON state machine", '{"left":{}}\n', /another kind/],
  ["has a later version", FIXTURE.replace(":1,", ":3,"), /version 3/],
  ["lacks the chain of its version", FIXTURE.replace(":1,", ":2,"), /malformed/],
  ["lacks its end", FIXTURE.replace("null\n", ""), /ends early/],
  ["goes on after its end", `${FIXTURE}[]`, /after its end/],
  ["skips a level", FIXTURE.replace('2,"tea"', '3,"tea"'), /malformed/],
  ["has a negative level", FIXTURE.replace('2,"tea"', '-1,"tea"'), /malformed/],
  ["lacks a key", FIXTURE.replace('"tea"', "null"), /malformed/],
  ["has two roots", FIXTURE.replace('1,"log"', "0,null"), /malformed/],
])("restoring a snapshot that %s fails, and leaves the state unchanged", async (_, text, reason) => {
  const { machine } = local(defineMachine({ initial: () => ({ n: 1 }), commands: {} }));
  const error = { code: "SNAPSHOT_UNREADABLE", values: { reason: expect.stringMatching(reason) } };
  await expect(machine.restore([Buffer.from(text)])).rejects.toMatchObject(error);
  expect(machine.state).toEqual({ n: 1 });
});
