import fc from "fast-check";
import { expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/store/machine/definition.ts";
import { canonicalJson } from "../../../../src/lib/store/machine/json.ts";
import { readSnapshot, writeSnapshot } from "../../../../src/lib/store/machine/snapshot.ts";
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
  const { commands, queries, machine } = local(
    defineMachine({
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
    }),
  );
  await commands.change();
  const replayed = await queries.inspect();
  await machine.restore(machine.snapshot());
  expect(replayed).toEqual(await queries.inspect());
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
  ["lacks a key", FIXTURE.replace('"tea"', "null"), /malformed/],
  ["has two roots", FIXTURE.replace('1,"log"', "0,null"), /malformed/],
])("restoring a snapshot that %s fails, and leaves the state unchanged", async (_, text, reason) => {
  const { machine } = local(defineMachine({ initial: () => ({ n: 1 }), commands: {} }));
  const error = { code: "SNAPSHOT_UNREADABLE", values: { reason: expect.stringMatching(reason) } };
  await expect(machine.restore([Buffer.from(text)])).rejects.toMatchObject(error);
  expect(machine.state).toEqual({ n: 1 });
});
