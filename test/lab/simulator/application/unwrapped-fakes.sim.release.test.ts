import { Readable } from "node:stream";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { simulate } from "../../../../src/index.ts";
import { passLines } from "../../../../src/lab/simulator/application/report.ts";
import { UnwrappedFakes } from "../../../../src/lab/simulator/application/unwrapped-fakes.ts";

/** `fakeOf` returns the fake of the service "sdk", and `use` is what two replicas do with that service. */
function reportOf(fakeOf, use) {
  const create = ({ service }) => {
    const sdk = service("sdk", fakeOf(service));
    return { replica: () => use(sdk, service), check: () => void sdk.forCheck };
  };
  return simulate(create, { seeds: 2, replicas: 2, forMs: 0, calmMs: 2000 });
}

const warningsOf = async (fakeOf, use) => (await reportOf(fakeOf, use)).warnings;

class Connection {
  async query() {}
}
const get = (sdk) => sdk.get();

describe("the simulator suggests the missing service() call when a fake hands a replica", () => {
  test.each([
    ["a member", { charges: new Connection() }, (sdk) => sdk.charges, 'charges: service("sdk.charges", …)'],
    ["a member of a member", { a: { b: { async query() {} } } }, (sdk) => sdk.a, 'b: service("sdk.a.b", …)'],
    ["a result", { get: () => new (class extends Connection {})() }, get, 'return service("sdk.get", …)'],
    [
      "a member of a result",
      { get: () => ({ client: new Connection() }) },
      get,
      'client: service("sdk.get.client", …)',
    ],
    ["the items of a result", { get: () => [new Connection(), new Connection()] }, get, '[service("sdk.get", …)]'],
    [
      "a subclass of a built-in class",
      { get: () => Object.assign(new (class extends EventTarget {})(), { async query() {} }) },
      get,
      'return service("sdk.get", …)',
    ],
    [
      "an argument of a callback",
      { transaction: (work) => work(new Connection()) },
      (sdk) => sdk.transaction(() => {}),
      'callback(service("sdk.transaction", …))',
    ],
    [
      "the fake itself as a result",
      {
        async query() {
          return this;
        },
      },
      (sdk) => sdk.query(),
      'return service("sdk.query", …)',
    ],
  ])("%s with an async method", async (_, fake, use, line) => {
    expect(await warningsOf(() => fake, use)).toEqual([
      expect.stringContaining(`query. Wrap it inside the fake: ${line}`),
    ]);
  });
});

describe("the simulator does not warn of a missing service() call when a replica gets", () => {
  const cyclic = { rows: [{ id: 1, format: () => "" }], cycle: {} };
  cyclic.cycle = cyclic;
  const revoked = Proxy.revocable({}, {});
  revoked.revoke();
  const trap = () => expect.unreachable();
  class Rows extends Array {
    static override get [Symbol.species]() {
      return trap();
    }
  }
  const Nameless = Object.defineProperty(class {}, "name", { get: trap });

  test.each<[string, () => unknown]>([
    ["data with a cycle and a synchronous method", () => cyclic],
    ["a Response", () => new Response("{}")],
    ["a Blob", () => new Blob([])],
    ["a stream", () => Readable.from([])],
    ["a web stream", () => new ReadableStream()],
    ["a generator", async function* () {}],
    ["a Buffer, a Map and a Date", () => [Buffer.alloc(1_000_000), new Map(), new Date()]],
    ["a private member", () => ({ _connection: new Connection() })],
    ["a revoked proxy", () => ({ draft: revoked.proxy })],
    ["the methods of a response", () => ({ ok: true, async json() {}, async text() {} })],
    ["a method that is an async generator", () => ({ async *stream() {} })],
    ["a method that returns a promise without being async", () => ({ verify: () => Promise.resolve() })],
    ["a subclass of Array", () => new Rows()],
    ["a class whose name is a getter", () => new Nameless()],
    ["a proxy as its prototype", () => Object.create(new Proxy({}, { getPrototypeOf: trap, ownKeys: trap }))],
    ["a getter", () => Object.defineProperty({}, "broken", { get: () => expect.unreachable() })],
  ])("a result that is or has %s", async (_, result) => {
    expect(await warningsOf(() => ({ get: result }), get)).toEqual([]);
  });

  test.each([
    ["a member that is a service", (service) => ({ db: service("db", new Connection()) }), (sdk) => sdk.db.query()],
    ["a result that is a service", (service) => ({ get: () => service("db", new Connection()) }), get],
    [
      "a result that it wraps itself",
      () => ({ get: () => new Connection() }),
      async (sdk, service) => service("db", await sdk.get()),
    ],
    ["a member that only the check reads", () => ({ forCheck: new Connection(), get() {} }), get],
    ["its own object that comes back", () => ({ save: (entity) => entity }), (sdk) => sdk.save(new Connection())],
    [
      "its own object that it has sent deep inside a batch",
      () => ({ last: ({ jobs }) => jobs.at(-1) }),
      (sdk) => sdk.last({ jobs: Array.from({ length: 500 }, () => new Connection()) }),
    ],
    [
      "the result of its own callback",
      () => ({ transaction: (work) => work() }),
      (sdk) => sdk.transaction(() => new Connection()),
    ],
    [
      "a row that refers to the fake",
      () => ({
        async get() {
          return { owner: this };
        },
      }),
      get,
    ],
  ])("%s", async (_, fakeOf, use) => {
    expect(await warningsOf(fakeOf, use)).toEqual([]);
  });
});

describe("the simulator's scan for fakes that lack service()", () => {
  const prices = Object.fromEntries(Array.from({ length: 2000 }, (_, n) => [`article-${n}`, n]));
  const repeat = (times: number, call: () => unknown) => Promise.all(Array.from({ length: times }, call));

  test.each<[string, (fakes: UnwrappedFakes, value: object) => void]>([
    ["result", (fakes, value) => fakes.onReceived(value, "shop.all", "result")],
    ["argument", (fakes, value) => fakes.onSent(value, "shop.save")],
  ])("reads only about 10,000 properties in total when a method's %s is large in every call", (_, pass) => {
    const fakes = new UnwrappedFakes();
    const reads = vi.spyOn(Object, "getOwnPropertyDescriptor");
    onTestFinished(() => reads.mockRestore());
    for (let call = 0; call < 50; call++) pass(fakes, prices);
    expect(reads.mock.calls.filter(([object]) => object === prices).length).toBe(6 * 2000);
  });

  test.each([
    ["arguments", (sdk) => sdk.save(prices), "sdk.save"],
    ["results", (sdk) => sdk.all(), "sdk.all"],
  ])("gives up on a method with very large %s, and the report says so without a warning", async (_, call, method) => {
    const create = () => ({ save() {}, all: () => prices });
    const report = await reportOf(create, (sdk) => repeat(7, () => call(sdk)));
    expect(report).toMatchObject({ searchStoppedAt: [method], warnings: [] });
    for (const language of ["en", "zh"] as const) expect(passLines(report, language).at(-1)).toContain(method);
    expect(await reportOf(create, call)).not.toHaveProperty("searchStoppedAt");
  });

  test("still finds one in a queue's result after 11,000 empty results", () => {
    const fakes = new UnwrappedFakes();
    for (let poll = 0; poll < 11_000; poll++) fakes.onReceived({ messages: [] }, "queue.receive", "result");
    fakes.onReceived({ messages: [new Connection()] }, "queue.receive", "result");
    expect(fakes.all).toMatchObject([{ source: "queue.receive" }]);
  });

  test("still finds one in a method's result after giving up on another method's large results", async () => {
    const fake = { all: () => prices, get: () => new Connection() };
    const use = (sdk) => repeat(6, () => sdk.all()).then(() => sdk.get());
    expect(await warningsOf(() => fake, use)).toEqual([expect.stringContaining("sdk.get")]);
  });

  test("keeps its earlier warnings, and adds no false one, after giving up on large arguments", async () => {
    const saved: unknown[] = [];
    const fake = { get: () => new Connection(), save: ({ entity }) => saved.push(entity), load: () => saved.at(-1) };
    async function use(sdk) {
      await sdk.get();
      await repeat(6, () => sdk.save({ prices }));
      await sdk.save({ prices, entity: new Connection() });
      await sdk.load();
    }
    expect(await warningsOf(() => fake, use)).toEqual([expect.stringContaining("sdk.get")]);
  });

  test("still finds one in a service's property after giving up on large arguments", async () => {
    const create = () => ({
      charges: new Connection(),
      saved: [],
      save({ entity }) {
        this.saved.push(entity);
      },
    });
    async function use(sdk) {
      await repeat(7, () => sdk.save({ prices, entity: new Connection() }));
      return [sdk.saved, sdk.charges];
    }
    expect(await warningsOf(create, use)).toEqual([expect.stringContaining("sdk.charges")]);
  });

  test("still finds one after an earlier call has passed 2,000 rows of numbers and dates", () => {
    const fakes = new UnwrappedFakes();
    const rows = Array.from({ length: 2000 }, () => [1, 2, 3, 4, 5, 6, new Date(0)]);
    fakes.onSent(rows, "db.query");
    fakes.onReceived(new Connection(), "db.connect", "result");
    expect(fakes.all).toMatchObject([{ source: "db.connect" }]);
  });

  test.each([
    ["an array of numbers", []],
    ["an array of a date and numbers", [new Date(0)]],
  ])("reads only the first 100 numbers of %s", (_, start) => {
    const fakes = new UnwrappedFakes();
    const vector = [...start, ...Array(20_000).fill(0.5)];
    const reads = vi.spyOn(Object, "getOwnPropertyDescriptor");
    onTestFinished(() => reads.mockRestore());
    fakes.onSent({ vector }, "index.add");
    expect(reads.mock.calls.filter(([object]) => object === vector).length).toBe(start.length + 100);
    fakes.onReceived(new Connection(), "pool.connect", "result");
    expect(fakes.all).toMatchObject([{ source: "pool.connect" }]);
  });

  test("does not warn of an object that the replica itself had sent in a long array, between numbers", () => {
    const fakes = new UnwrappedFakes();
    const items = Array.from({ length: 5 }, () => [...Array(99).fill(0.5), new Connection()]).flat();
    fakes.onSent(items, "queue.send");
    fakes.onReceived(items.at(-1), "queue.receive", "result");
    expect(fakes.all).toEqual([]);
  });
});
