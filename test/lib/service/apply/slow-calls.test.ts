/** The warning about a call of the application's state machine that outlasts the shortest election timeout. */
import { expect, test, vi } from "vitest";
import { lastPosition } from "../../../../src/lib/raft/core/log.ts";
import { defineMachine } from "../../../../src/lib/service/typed-machine/definition.ts";
import { encodeCall } from "../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../src/lib/service/typed-machine/typed-machine.ts";
import { type Rig, type RigOptions, readyLeader, TIMING, utf8 } from "../../raft/driver/rig.ts";

const { electionTimeoutMinMs } = TIMING;
const SLOW_MS = electionTimeoutMinMs + 1;

async function leader(options: RigOptions = {}) {
  const rig = await readyLeader({ size: 1, ...options });
  const submit = (request: Parameters<Rig["request"]>[0]): number => {
    const { answers } = rig.request(request);
    do rig.clock.settle();
    while (rig.storage.sync());
    expect(answers).toHaveLength(1);
    return lastPosition(rig.state.log).index;
  };
  const propose = (command: Uint8Array, target: "machine" | "store" = "machine") =>
    submit({ type: "propose", clientId: 0, sequence: 0, command, pipelining: { floor: 0, target } });
  const read = (query: Uint8Array) => submit({ type: "read", consistency: "linearizable", query });
  const warnings = () => rig.loggedValues.filter((values) => "tookMs" in values);
  return { rig, propose, read, warnings };
}

async function typedLeader() {
  const take = (_: unknown, { ms }: { ms: number }): void => node.rig.clock.freeze(ms);
  const definition = defineMachine({ initial: () => ({}), commands: { order: take }, queries: { a: take, b: take } });
  const machine = new TypedMachine(definition);
  const node = await leader({ typedMachine: machine });
  const query = (name: string, ms: number) => node.read(encodeCall("query", name, { ms, pin: "secret" }));
  return { ...node, machine, query };
}

test("a slow typed command is reported for its trial, by name and without its input", async () => {
  const { propose, warnings } = await typedLeader();
  propose(encodeCall("command", "order", { ms: 150, pin: "secret" }));
  expect(warnings()).toEqual([{ method: "trial", handler: "order", tookMs: 150, electionTimeoutMinMs }]);
});

test("a typed query is reported only if it takes longer than the shortest election timeout", async () => {
  const { query, warnings } = await typedLeader();
  query("a", electionTimeoutMinMs);
  expect(warnings()).toEqual([]);
  const index = query("a", SLOW_MS);
  expect(warnings()).toEqual([{ method: "query", handler: "a", index, tookMs: SLOW_MS, electionTimeoutMinMs }]);
});

test("each handler is reported once a minute, and its next warning counts the calls that were left out", async () => {
  const { rig, query, warnings } = await typedLeader();
  for (const name of ["a", "a", "b", "a"]) query(name, SLOW_MS);
  rig.clock.pass(59_000);
  query("a", SLOW_MS);
  rig.clock.pass(1000);
  query("a", SLOW_MS);
  expect(warnings().map(({ handler, suppressed }) => [handler, suppressed])).toEqual([
    ["a", undefined],
    ["b", undefined],
    ["a", 3],
  ]);
});

test("names that the definition lacks are not logged, and share one warning a minute", async () => {
  const { rig, machine, query, warnings } = await typedLeader();
  vi.spyOn(machine, "query").mockImplementation(() => {
    rig.clock.freeze(SLOW_MS);
    return new Uint8Array();
  });
  for (const name of ["secret", "another secret"]) query(name, 0);
  expect(warnings()).toEqual([{ method: "query", index: expect.any(Number), tookMs: SLOW_MS, electionTimeoutMinMs }]);
});

test("a slow call of a state machine of bytes is reported by its method and index, even if it throws", async () => {
  const { rig, propose, read, warnings } = await leader();
  rig.machine.onApply = () => rig.clock.freeze(120);
  rig.machine.onQuery = () => rig.clock.freeze(130);
  const index = propose(utf8("secret"));
  read(utf8("an unknown query"));
  expect(warnings()).toEqual([
    { method: "apply", index, tookMs: 120, electionTimeoutMinMs },
    { method: "query", index, tookMs: 130, electionTimeoutMinMs },
  ]);
});

test("a slow command of the store is not blamed on the state machine, nor are many quick commands together", async () => {
  const { rig, propose, warnings } = await leader();
  const apply = vi.spyOn(rig.store, "apply").mockImplementation(() => {
    rig.clock.freeze(SLOW_MS);
    return new Uint8Array();
  });
  propose(new Uint8Array(), "store");
  rig.machine.onApply = () => rig.clock.freeze(5);
  for (let count = 0; count < 50; count += 1) rig.propose("quick");
  propose(utf8("last"));
  expect([apply.mock.calls.length, rig.machine.journal.length, warnings()]).toEqual([1, 51, []]);
});
