import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { defineMachine, type InputSchema } from "../../../../src/lib/service/typed-machine/definition.ts";
import { RESULT_BYTES_MAX } from "../../../../src/lib/service/typed-machine/format.ts";
import { DEPTH_MAX, STRING_CHARACTERS_MAX } from "../../../../src/lib/service/typed-machine/state/json.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { local, nested, rejected } from "./local-machine.ts";
import { encodeInUse, PLACEHOLDER } from "./old-entries.ts";

// biome-ignore lint/suspicious/noExplicitAny: the tests put anything into the state
type Loose = Record<string, any>;

/** Returns a machine whose command and query both call `handler`. */
const running = (handler: (state: Loose, input: string) => unknown, initial: Loose = { count: 0 }) =>
  local(
    defineMachine({
      initial: () => initial,
      commands: { run: (state, input?: string) => handler(state, input ?? "") as Loose },
      queries: { run: (state, input?: string) => handler(state, input ?? "") as Loose },
    }),
  );

const jsonOf = (bytes: Uint8Array): unknown => JSON.parse(Buffer.from(bytes).toString());

describe("a command", () => {
  test("changes the state, and may return a part of it", async () => {
    const { commands, machine } = running((state, item) => {
      state.order = { items: [item] };
      state.count += 1;
      return state;
    });
    expect(await commands.run("tea")).toEqual({ count: 1, order: { items: ["tea"] } });
    expect(machine.state).toEqual({ count: 1, order: { items: ["tea"] } });
  });

  test("that throws changes nothing, and the next one runs", async () => {
    const { commands } = running((state, input) => {
      state.count += 1;
      if (input === "fail") throw Object.assign(new Error("sold out"), { code: "SOLD_OUT" });
      return state.count;
    });
    await expect(commands.run("fail")).rejects.toMatchObject({
      code: "MACHINE_REJECTED",
      values: { handler: "run", cause: "threw", reason: "sold out", errorCode: "SOLD_OUT" },
    });
    expect(await commands.run()).toBe(1);
  });

  test.each<[string, (state: Loose) => unknown]>([
    ["null", () => null],
    ["its draft", (state) => state],
    ["an object without a prototype", () => Object.create(null)],
    ["an error with a huge message", () => new Error("x".repeat(1_000_000))],
  ])("that throws %s is rejected with a short reason", async (_, thrown) => {
    const { commands } = running((state) => {
      throw thrown(state);
    });
    await expect(commands.run()).rejects.toMatchObject(rejected("threw", expect.stringMatching(/^.{1,1024}$/)));
  });

  test("that returns a promise changes nothing, not even later", async () => {
    let late: Promise<unknown> = Promise.resolve();
    const { commands, machine } = running((state) => {
      state.count = 1;
      late = Promise.resolve().then(() => Object.assign(state, { count: 2 }));
      return late;
    });
    await expect(commands.run()).rejects.toMatchObject(rejected("async"));
    await expect(late).rejects.toThrow(/revoked/);
    expect(machine.state).toEqual({ count: 0 });
  });

  test("whose result is too large changes nothing", async () => {
    const { commands, machine } = running((state) => {
      state.count = 1;
      return "x".repeat(RESULT_BYTES_MAX);
    });
    await expect(commands.run()).rejects.toMatchObject(rejected("tooLarge"));
    expect(machine.state).toEqual({ count: 0 });
  });

  test("that this node does not know stops the node", () => {
    const { machine } = running(() => 1);
    expect(() => machine.apply(Buffer.from('{"command":"refund"}'))).toThrow(/no command "refund"/);
  });
});

describe("a value that JSON would change", () => {
  const cycle: Loose = {};
  cycle.self = cycle;

  test.each<[string, unknown]>([
    [" is a Map", new Map()],
    [" is a Date", new Date(0)],
    [" is a Buffer", Buffer.of(1)],
    [" is an Order", new (class Order {})()],
    [" is NaN", Number.NaN],
    [" is -Infinity", Number.NEGATIVE_INFINITY],
    [" is a bigint", 1n],
    [".toJSON is a function", { toJSON: () => 1 }],
    ["[1] is undefined", [1, undefined]],
    ['["a b"][0] is undefined', { "a b": new Array(1) }],
    [" is an object with a symbol as a key", { [Symbol("hidden")]: 1 }],
    [" is an object with a prototype of its own", Object.create({ inherited: 1 })],
    [`${".self".repeat(7)}... is nested too deeply, or contains itself`, cycle],
    [` is a string of ${STRING_CHARACTERS_MAX + 1} characters`, "x".repeat(STRING_CHARACTERS_MAX + 1)],
  ])("is refused in the state, in a result and in an input, with an error that says: value%s", async (found, value) => {
    const stored = running((state) => void Object.assign(state, { count: 1, value }));
    const inState = rejected("notJson", expect.stringContaining(`state.value${found}`));
    await expect(stored.commands.run()).rejects.toMatchObject(inState);
    expect(stored.machine.state).toEqual({ count: 0 });

    const returned = running(() => ({ value }));
    const inResult = rejected("notJson", expect.stringContaining(`result.value${found}`));
    await expect(returned.commands.run()).rejects.toMatchObject(inResult);
    await expect(returned.queries.run()).rejects.toMatchObject(inResult);

    const [path, kind] = `input.value${found}`.split(/ is (.*)/);
    const inInput = { code: "INVALID_OPTION", values: { option: path, value: kind } };
    await expect(returned.commands.run({ value } as never)).rejects.toMatchObject(inInput);
  });

  test("is refused in the initial state", () => {
    expect(() => running(() => 1, { since: new Date(0) })).toThrow("state.since is a Date");
  });

  test("a plain object from another vm context is not such a value, and is accepted", async () => {
    expect(await running(() => runInNewContext("({ list: [1] })")).commands.run()).toEqual({ list: [1] });
  });

  test("is refused when a command nests existing state too deeply", async () => {
    const { commands } = running((state) => void Object.assign(state, { a: [state.a] }), { a: nested(DEPTH_MAX - 2) });
    await commands.run();
    await expect(commands.run()).rejects.toMatchObject(rejected("notJson"));
  });
});

describe("bytes that are not a command", () => {
  test.each<[string, Uint8Array | string]>([
    ["nothing", ""],
    ["a put of the key-value store", Uint8Array.of(1, 0, 1, 97, 0xff)],
    ["cut JSON", '{"command":"run"'],
    ["null", "null"],
    ["an array", '["run"]'],
    ["a name that is no string", '{"command":1}'],
    ["a query", '{"query":"run"}'],
    ["an unknown field", '{"command":"run","inptu":1}'],
    ["invalid UTF-8", Buffer.from('{"command":"run","input":"\xff"}', "latin1")],
    ["a number that overflows", '{"command":"run","input":1e999}'],
    ["a very deep input", `{"command":"run","input":${"[".repeat(100_000)}${"]".repeat(100_000)}}`],
  ])("are refused and change nothing: %s", (_, bytes) => {
    const { machine } = running((state) => ++state.count);
    expect(machine.nameOf(Buffer.from(bytes))).toEqual({ problem: expect.any(String) });
    expect(jsonOf(machine.apply(Buffer.from(bytes)))).toMatchObject({ ok: false, cause: "malformed" });
    expect(machine.state).toEqual({ count: 0 });
  });
});

describe.each(["__proto__", "toString", "constructor", "hasOwnProperty"])("the name %s", (name) => {
  test("works as an ordinary key in the state, before and after a snapshot", async () => {
    const { commands, machine } = running(
      (state, key) => {
        state.users[key] ??= { visits: 0 };
        return ++state.users[key].visits;
      },
      { users: {} },
    );
    expect([await commands.run(name), await commands.run(name)]).toEqual([1, 2]);
    await machine.restore(machine.snapshot());
    expect(await commands.run(name)).toBe(3);
    expect(JSON.stringify(machine.state)).toBe(`{"users":{"${name}":{"visits":3}}}`);
    expect("visits" in {}).toBe(false);
  });

  test("can be called as a command or query only if the state machine defines it", async () => {
    const handlers = Object.fromEntries([[name, () => "called"]]);
    const defined = local(defineMachine({ initial: () => ({}), commands: handlers, queries: handlers }));
    expect([await defined.commands[name]?.(), await defined.queries[name]?.()]).toEqual(["called", "called"]);
    const { machine } = running(() => 1);
    expect(() => machine.query(Buffer.from(JSON.stringify({ query: name })))).toThrow(/no query/);
  });
});

test("a query cannot change the state", async () => {
  const { queries, machine } = running((state) => state.list.push(1), { list: [] });
  await expect(queries.run()).rejects.toMatchObject(rejected("threw"));
  expect(machine.state).toEqual({ list: [] });
});

test("the application's own objects are neither shared with the state nor frozen", async () => {
  const own = { list: [1] };
  const { commands, machine } = running((state) => void Object.assign(state, { copy: own }), own);
  await commands.run();
  own.list.push(2);
  expect(machine.state).toEqual({ list: [1], copy: { list: [1] } });
});

describe("a schema", () => {
  const validating = (validate: InputSchema<string, number>["~standard"]["validate"]) => {
    const schema: InputSchema<string, number> = { "~standard": { validate } };
    const initial = () => ({ sum: 0 });
    return local(
      defineMachine({ initial, schemas: { add: schema }, commands: { add: (state, n) => (state.sum += n) } }),
    );
  };

  test("passes its output to the handler", async () => {
    expect(await validating((text) => ({ value: Number(text) })).commands.add("2")).toBe(2);
  });

  test("refuses an invalid input with an error that lists the schema's issues, and the handler does not run", async () => {
    const issues = [{ message: "too small", path: ["items", { key: 0 }] }, { message: "odd" }];
    const { commands, machine } = validating(() => ({ issues }));
    await expect(commands.add("2")).rejects.toMatchObject(
      rejected("invalidInput", "input.items.0: too small; input: odd"),
    );
    expect(machine.state).toEqual({ sum: 0 });
  });

  test("that validates asynchronously makes the command fail", async () => {
    const { commands } = validating(() => Promise.reject(new Error("late")));
    await expect(commands.add("2")).rejects.toMatchObject(rejected("async", expect.stringContaining("validator")));
  });
});

test("the state machine remembers which command names the cluster has used, also after a restore from a snapshot", async () => {
  const definition = defineMachine({ initial: () => ({}), commands: { a() {}, b() {}, c() {} } });
  const { commands, machine } = local(definition);
  await commands.a();
  machine.apply(encodeInUse(["b", "retired"]));
  const restored = new TypedMachine(definition);
  await restored.restore(machine.snapshot());
  for (const each of [machine, restored]) expect(String([...each.snapshot()][0])).toContain('["a","b","retired"]');
});

test("the placeholder in an old log changes nothing, and gives the same result as in earlier releases", () => {
  const { machine } = local(defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } }));
  const form = '{"command": NAME, "input": VALUE}, with a name of 1 to 128 characters';
  const reason = `the cluster runs a typed state machine, and a command must be the JSON ${form}`;
  const result = Buffer.from(machine.apply(PLACEHOLDER)).toString();
  expect([result, machine.state]).toEqual([JSON.stringify({ ok: false, cause: "malformed", reason }), { n: 0 }]);
});
