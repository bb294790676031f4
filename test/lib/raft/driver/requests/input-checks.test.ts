/** The leader checks the input of a typed command before it logs it. */
import { expect, test } from "vitest";
import { defineMachine } from "../../../../../src/lib/store/machine/definition.ts";
import { encodeCall } from "../../../../../src/lib/store/machine/format.ts";
import { TypedMachine } from "../../../../../src/lib/store/machine/typed-machine.ts";
import { readyLeader } from "../rig.ts";

const TOO_MANY = 1_000_000;
const spread = (count: number): Uint8Array => encodeCall("command", "spread", count);

async function leaderWith({ commandMs = 0 } = {}) {
  const runs: number[] = [];
  const handled: number[][] = [];
  const validate = (count) => {
    runs.push(count);
    rig.clock.freeze(commandMs);
    Math.max(...Array(count).fill(0));
    return { value: count };
  };
  const typedMachine = new TypedMachine(
    defineMachine({
      initial: () => ({ counts: [] as number[] }),
      schemas: { spread: { "~standard": { version: 1, vendor: "test", validate } } },
      commands: {
        spread(state, count: number): void {
          state.counts.push(count);
          handled.push([...state.counts]);
        },
      },
    }),
  );
  const rig = await readyLeader({ size: 1, typedMachine });
  const call = (count: number, clientId = 0) =>
    rig.request({ type: "propose", clientId, sequence: Math.sign(clientId), command: spread(count) }).answers;
  const settle = (): void => {
    do rig.clock.settle();
    while (rig.storage.sync());
  };
  settle();
  return { rig, typedMachine, runs, handled, call, settle };
}

test("a handler runs once, on the state that the commands before it have left", async () => {
  const { handled, call, settle } = await leaderWith();
  call(1);
  call(2);
  settle();
  expect(handled).toEqual([[1], [1, 2]]);
});

test("an input that overflows the stack in its validator is refused by name, and its neighbours are applied once", async () => {
  const { rig, typedMachine, call, settle } = await leaderWith();
  const answers = [call(1), call(TOO_MANY), call(2)];
  settle();
  const message = expect.stringMatching(/"spread".*Maximum call stack/);
  expect(answers.flat()).toMatchObject([
    { type: "ok" },
    { code: "INVALID_REQUEST", mayHaveExecuted: false, message },
    { type: "ok" },
  ]);
  expect([rig.stopped, typedMachine.state]).toEqual([[], { counts: [1, 2] }]);
});

test("a check has less stack than applying has", async () => {
  const { typedMachine } = await leaderWith();
  let [passes, fails] = [0, TOO_MANY];
  while (fails - passes > 1000) {
    const count = (passes + fails) >>> 1;
    if (typedMachine.checkInput(spread(count)) === null) passes = count;
    else fails = count;
  }
  typedMachine.apply(spread(fails + 10_000));
  expect(typedMachine.state).toEqual({ counts: [fails + 10_000] });
});

test("the retry of a refused command is refused without another check", async () => {
  const { rig, runs, call, settle } = await leaderWith();
  const { answers } = rig.request({ type: "register" });
  settle();
  for (let attempt = 0; attempt < 2; attempt += 1) {
    const refusals = call(TOO_MANY, answers[0]?.type === "ok" ? answers[0].index : 0);
    settle();
    expect(refusals).toMatchObject([{ code: "INVALID_REQUEST" }]);
  }
  expect(runs).toHaveLength(1);
});

test("slow checks are spread over turns, and the commands keep their order", async () => {
  const { rig, typedMachine, runs, call, settle } = await leaderWith({ commandMs: 6 });
  const counts = [1, 2, 3, 4, 5];
  for (const count of counts) call(count);
  let inFirstTurn = 0;
  rig.clock.afterInput(() => {
    inFirstTurn = runs.length;
  });
  settle();
  expect([inFirstTurn, typedMachine.state]).toEqual([2, { counts }]);
});

test("a command that expires while it waits for its check is never run", async () => {
  const { runs, call, settle } = await leaderWith({ commandMs: 11_000 });
  const [, , late] = [call(1), call(2), call(3)];
  settle();
  expect(late).toMatchObject([{ mayHaveExecuted: false }]);
  expect(runs).not.toContain(3);
});
