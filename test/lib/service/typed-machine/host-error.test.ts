/**
 * An error that depends on the host, such as a stack overflow, may not happen on other nodes. So it stops the node
 * instead of becoming a command's result. Any other error only rejects the command.
 */
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { local, rejected } from "./local-machine.ts";

const OVERFLOW = "Maximum call stack size exceeded";
const DEPENDS_ON_HOST = /^the command "run" failed for a reason that depends on the host: /;

const recurse = (): number => recurse() + 1;
const raise = (error: unknown): never => {
  throw error;
};

function wrapped(work: () => unknown): void {
  try {
    work();
  } catch (cause) {
    throw new Error("the order is invalid", { cause });
  }
}

const running = (work: (state: { count: number; tree?: unknown }) => unknown) =>
  local(
    defineMachine({
      initial: () => ({ count: 0 }),
      commands: {
        run(state) {
          state.count += 1;
          work(state);
        },
      },
      queries: { run: (state) => void work(state) },
    }),
  );

test.each<[string, () => unknown]>([
  ["recurses without end", recurse],
  ["spreads a long array into a call", () => Math.max(...Array(2_000_000).fill(0))],
  ["overflows the stack in another realm", () => runInNewContext("(function f() { f(); })()")],
  ["wraps a stack overflow in its own error", () => wrapped(() => wrapped(recurse))],
  ["cannot allocate a buffer", () => new ArrayBuffer(2 ** 52)],
  ["fails in a system call", () => readFileSync(new URL("no-such-file", import.meta.url))],
])("a command that %s changes nothing, and its error says that the failure depends on the host", async (_, work) => {
  const { commands, machine } = running(work);
  await expect(commands.run()).rejects.toThrow(DEPENDS_ON_HOST);
  expect(machine.state).toEqual({ count: 0 });
});

test("when a command's validator overflows the stack, the error says that the failure depends on the host", async () => {
  const schema = { "~standard": { version: 1, vendor: "test", validate: () => ({ value: recurse() }) } } as const;
  const { commands } = local(
    defineMachine({ initial: () => ({}), schemas: { run: schema }, commands: { run: () => undefined } }),
  );
  await expect(commands.run()).rejects.toThrow(DEPENDS_ON_HOST);
});

test.each<[string, () => unknown]>([
  ["an Error with the text of a stack overflow", () => raise(new Error(OVERFLOW))],
  ["a RangeError that quotes that text", () => raise(new RangeError(`no such size: ${OVERFLOW}`))],
  ["the error of an invalid pattern that quotes that text", () => new RegExp(`(: ${OVERFLOW}`)],
  ["the RangeError of an invalid length", () => new Array(-1)],
  ["the RangeError of a string that no host can hold", () => "x".repeat(2 ** 40)],
  [
    "an error that is its own cause",
    () => {
      const error = new Error("again");
      throw Object.assign(error, { cause: error });
    },
  ],
  ["an error that cannot be read", () => raise(Object.defineProperty(new Error(), "code", { get: () => raise(1) }))],
])("a command that throws %s is rejected as an ordinary failure, and does not stop the node", async (_, work) => {
  await expect(running(work).commands.run()).rejects.toMatchObject(rejected("threw"));
});

test("a command that nests the state 100,000 levels deep is rejected as not JSON, instead of overflowing the stack", async () => {
  const { commands } = running((state) => {
    state.tree = JSON.parse("[".repeat(100_000) + "]".repeat(100_000));
  });
  await expect(commands.run()).rejects.toMatchObject(rejected("notJson"));
});

test("a query that overflows the stack is rejected", async () => {
  await expect(running(recurse).queries.run()).rejects.toMatchObject(rejected("threw", OVERFLOW));
});
