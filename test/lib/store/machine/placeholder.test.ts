/**
 * When a command's validator returns a promise, the leader logs a deliberately malformed *placeholder* instead of the
 * command. Nodes of every release must apply the placeholder with the same result.
 */
import { expect, test } from "vitest";
import { defineMachine } from "../../../../src/lib/store/machine/definition.ts";
import { PLACEHOLDER } from "../../../../src/lib/store/machine/placeholder.ts";
import { TypedMachine } from "../../../../src/lib/store/machine/typed-machine.ts";

test("the placeholder that a leader logs instead of a command it cannot validate changes nothing, and gives the same result as in earlier releases", () => {
  const machine = new TypedMachine(
    defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } }),
  );
  const result = machine.apply(PLACEHOLDER.command);
  expect([result, machine.state]).toEqual([PLACEHOLDER.storedResult, { n: 0 }]);
  const form = '{"command": NAME, "input": VALUE}, with a name of 1 to 128 characters';
  const reason = `the cluster runs a typed state machine, and a command must be the JSON ${form}`;
  expect(Buffer.from(result).toString()).toBe(JSON.stringify({ ok: false, cause: "malformed", reason }));
});
