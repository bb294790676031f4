import { expect, test } from "vitest";
import { announcementOf } from "../../../../src/lib/service/typed-machine/announcement.ts";
import {
  COMMANDS_MAX,
  defineMachine,
  isMachineDefinition,
} from "../../../../src/lib/service/typed-machine/definition.ts";
import { COMMANDS_BYTES_MAX } from "../../../../src/lib/wire/shapes.ts";

const valid = { initial: () => ({}), commands: { run() {} } };
const many = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, n) => [`c${n}`, () => n]));

test.each<[string, unknown, string, unknown]>([
  ["no object", null, "definition", "null"],
  ["a misspelt part", { ...valid, querys: {} }, "definition", "querys"],
  ["a state in place of initial", { ...valid, initial: {} }, "initial", "an object"],
  ["an async initial", { ...valid, initial: async () => ({}) }, "initial", "an async function"],
  ["no commands", { initial: valid.initial }, "commands", "undefined"],
  ["a command that is no function", { ...valid, commands: { run: 1 } }, "commands.run", 1],
  ["an async command", { ...valid, commands: { async run() {} } }, "commands.run", "an async function"],
  ["a generator", { ...valid, commands: { *run() {} } }, "commands.run", "a generator"],
  ["an async query", { ...valid, queries: { async read() {} } }, "queries.read", "an async function"],
  ["an empty name", { ...valid, commands: { ""() {} } }, "commands", ""],
  ["a long name", { ...valid, queries: { ["x".repeat(129)]() {} } }, "queries", "x".repeat(129)],
  ["a reserved name", { ...valid, commands: { toJSON() {} } }, "commands", "toJSON"],
  ["too many commands", { ...valid, commands: many(COMMANDS_MAX + 1) }, "commands", COMMANDS_MAX + 1],
  ["a schema without a command", { ...valid, schemas: { toString: {} } }, "schemas", "toString"],
  ["a schema of another kind", { ...valid, schemas: { run: { parse() {} } } }, "schemas.run", "an object"],
])("a definition with %s is refused with an error that names the wrong part", (_, definition, option, value) => {
  const error = expect.objectContaining({ code: "INVALID_OPTION", values: expect.objectContaining({ option, value }) });
  expect(() => defineMachine(definition as typeof valid)).toThrow(error);
});

test("isMachineDefinition is true only for an object that defineMachine has returned", () => {
  expect([defineMachine(valid), valid, null].map(isMachineDefinition)).toEqual([true, false, false]);
});

test("even with the maximum number of commands defined, a node's list of its commands fits into a heartbeat response", () => {
  const { commands } = defineMachine({ ...valid, commands: many(COMMANDS_MAX) });
  expect(announcementOf(Object.keys(commands)).length).toBeLessThanOrEqual(COMMANDS_BYTES_MAX);
});

test("announcementOf encodes a node's command names as the list of short hashes that raft.proto describes", () => {
  expect(announcementOf(["abc", "a"])).toBe("ungWv4,ypeBEs");
});
