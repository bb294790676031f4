/** Every typed call is timed under the name of its handler, without decoding each input. */
import { expect, test, vi } from "vitest";
import { HandlerNames } from "../../../../src/lib/service/apply/handler-names.ts";
import { SlowCalls } from "../../../../src/lib/service/apply/slow-calls.ts";
import { encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";

const NAMES = ["seat", "seatMap", 'a"b', "座位"];

const machine = () => ({
  handlerOf: vi.fn((kind, call) => NAMES.find((name) => name === JSON.parse(Buffer.from(call).toString())[kind])),
});

test("only the first call of each handler is decoded, and a name is not taken for one that begins with it", () => {
  const stateMachine = machine();
  const names = new HandlerNames(stateMachine);
  for (const input of [1, undefined, { row: 3 }])
    for (const name of NAMES)
      expect(names.of("query", encodeCall("query", name, input))).toEqual({ kind: "query", name });
  expect(stateMachine.handlerOf).toHaveBeenCalledTimes(NAMES.length);
});

test("a call that gives its input first is named too, and one without a handler is not", () => {
  const names = new HandlerNames(machine());
  expect(names.of("command", Buffer.from('{"input":1,"command":"seat"}'))).toEqual({ kind: "command", name: "seat" });
  expect(names.of("command", encodeCall("command", "seats", 1))).toBeUndefined();
});

test("the time of a call is passed on however short it is, for a command with its session", () => {
  const onHandlerTime = vi.fn();
  const state = { timing: { electionTimeoutMinMs: 500 } };
  const calls = new SlowCalls({ state, clock: { nowMs: () => 0 }, stateMachine: machine(), onHandlerTime } as never);
  calls.queried(encodeCall("query", "seatMap", 1), 7, 0.2);
  calls.tried({ type: "propose", clientId: 42, sequence: 1, command: encodeCall("command", "seat", 1) }, 0.3);
  expect(onHandlerTime.mock.calls).toEqual([
    [{ kind: "query", name: "seatMap" }, 0.2, undefined],
    [{ kind: "command", name: "seat" }, 0.3, 42],
  ]);
});
