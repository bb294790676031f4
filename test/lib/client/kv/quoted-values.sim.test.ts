/** No error or warning of the store quotes a stored value. */
import { inspect } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { z } from "zod";
import type { InputSchema } from "../../../../src/lib/service/typed-machine/definition.ts";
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
  ["is decoded and quoted by its schema", `{"pass":"${btoa("Swordfish")}"}`, failing(atob), /sword/i],
  ["is a word that schemas use", '{"pass":"required"}', failing((value) => `was ${value}`), /required/],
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

const THROWN = new Error("Swordfish");
const reporting = (issue: object): InputSchema => ({
  "~standard": { validate: () => ({ issues: [{ message: "Swordfish", ...issue }] }) },
});

test.each<[string, InputSchema, object]>([
  [
    "value.*.ports.0 fails the check invalid_type; value.*.name fails the check too_small (see cause.issues)",
    z.record(z.string(), z.object({ ports: z.array(z.number()), name: z.string().min(1) })),
    { issues: [{ path: ["shop", "ports", 0], message: expect.stringContaining("expected number") }, {}] },
  ],
  ["value fails the check min_length (see cause.issues)", reporting({ type: "min_length" }), { issues: [{}] }],
  ["value fails the schema (see cause.issues)", reporting({ code: "was: Swordfish" }), { issues: [{}] }],
  ["the schema has thrown an error, which is in cause.thrown", throwing(() => THROWN), { thrown: THROWN }],
])("an error has the reason %j, and its cause has what the schema has reported", (reason, schema, cause) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("db", JSON.stringify({ shop: { ports: ["x"], name: "" } }));
    const error = await kv
      .json("", schema)
      .get("db")
      .catch((thrown) => thrown);
    expect(error.values).toEqual({ key: "db", reason });
    expect({ issues: error.cause.issues, thrown: error.cause.thrown }).toMatchObject(cause);
  }, "cluster of 1")(),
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
