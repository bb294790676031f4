/** No error or warning of the store quotes a stored value. */
import { inspect } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import type { InputSchema } from "../../../../src/lib/store/machine/definition.ts";
import { present, simulated } from "../simulated.ts";

const failing = (messageOf: (value: string) => string): InputSchema => ({
  "~standard": {
    validate: (input) => ({ issues: [{ message: messageOf(Object(input).pass), path: ["pass"], input }] }),
  },
});
const throwing = (thrownFor: (value: string) => unknown): InputSchema =>
  failing((value) => {
    throw thrownFor(value);
  });
const STORED = '{"pass":"Swordfish"}';

test.each<[string, string, InputSchema, RegExp]>([
  ["is not JSON", "Swordfish", z.unknown(), /sword/i],
  ["is quoted by its schema", STORED, failing((value) => `received "${value}"`), /sword/i],
  [
    "is quoted in part and in another case",
    STORED,
    failing((value) => `${value.toUpperCase().slice(0, 5)}…`),
    /sword/i,
  ],
  ["is short, and quoted by its schema", '{"pass":"q z"}', failing((value) => `was ${value}`), /q z/],
  ["is quoted inside a word", '{"pass":"剑鱼密码"}', failing((value) => `收到了${value}`), /剑鱼/],
  ["has a secret key", '{"Swordfish":{"n":"x"}}', z.record(z.string(), z.object({ n: z.number() })), /sword/i],
  ["has a key that its schema quotes", '{"Swordfish":1}', z.strictObject({}), /sword/i],
  ["makes its schema throw", STORED, failing((value) => JSON.parse(value)), /sword/i],
  ["is in the cause of its schema's error", STORED, throwing((cause) => new Error("no", { cause })), /sword/i],
  ["is in one of its schema's errors", STORED, throwing((value) => new AggregateError([new Error(value)])), /sword/i],
  ["is in an object that its schema throws", STORED, throwing((message) => ({ message })), /sword/i],
])("the errors and warnings about a value that %s name its key, and show no part of it", (_, stored, schema, secret) =>
  simulated(async (sim) => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const { kv } = sim.client();
    const typed = kv.json("secrets/", schema);
    await kv.put("secrets/db", stored);
    const reports = [await typed.get("db").catch((error) => error), (await typed.mirror()).invalid, warn.mock.calls];
    for (const report of reports) {
      expect(inspect(report, { depth: 10 })).toContain("secrets/db");
      expect(inspect(report, { depth: 10 })).not.toMatch(secret);
    }
  }, "cluster of 1")(),
);

test(
  "a schema's message that quotes nothing is shown, and the cause has the schema's issues",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("db", STORED);
    const error = await kv
      .json("", z.object({ pass: z.number() }))
      .get("db")
      .catch((thrown) => thrown);
    expect(error.message).toContain("value.pass: Invalid input: expected number");
    expect(error.cause.issues).toMatchObject([{ path: ["pass"] }]);
  }, "cluster of 1"),
);

test(
  "a schema's message is shown although the value shares letters, words or a small number with it",
  simulated(async (sim) => {
    const schema = z.record(z.string(), z.object({ ports: z.array(z.number()), name: z.string().min(1) }));
    const value = { shop: { title: "Spring sale", label: "Phone number", count: 1, ports: ["x"], name: "" } };
    const { kv } = sim.client();
    await kv.put("db", JSON.stringify(value));
    await expect(kv.json("", schema).get("db")).rejects.toThrow(
      "value.*.ports.0: Invalid input: expected number, received string; value.*.name: Too small",
    );
  }, "cluster of 1"),
);

test(
  "the messages of entry.json() and increment() show no part of a value that they cannot read",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("db", "Swordfish");
    const entry = present(await kv.get("db"));
    expect(() => entry.json()).toThrow(new SyntaxError("The stored value is not valid JSON"));
    await expect(kv.increment("db")).rejects.toMatchObject({ message: expect.not.stringContaining("Sword") });
  }, "cluster of 1"),
);
