/**
 * The first outcome replaces every member's state, so it must hold that of most voters. These tests play the others.
 */
import { describe, expect, test } from "vitest";
import { lastPosition } from "../../../../../src/lib/raft/core/log.ts";
import { encodeEnvelope } from "../../../../../src/lib/raft/driver/apply/envelope.ts";
import { defineMachine } from "../../../../../src/lib/store/machine/definition.ts";
import { encodeCall } from "../../../../../src/lib/store/machine/format.ts";
import { TypedMachine } from "../../../../../src/lib/store/machine/typed-machine.ts";
import { follower, heartbeatAck, readyLeader, statusOf, TIMING } from "../rig.ts";

const ADD = encodeCall("command", "add", 0);
const COMMAND = { type: "propose", clientId: 0, sequence: 0, command: ADD } as const;

const counter = (step = 1) =>
  new TypedMachine(defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => (state.n += step) } }));

function digestOf(machine: TypedMachine): string {
  while (machine.stateDigest === null) machine.hashNextChunk();
  return machine.stateDigest;
}

function digestAfterAdding(step: number): string {
  const machine = counter(step);
  machine.apply(ADD);
  return digestOf(machine);
}

const SAME = digestAfterAdding(1);
const OTHER = digestAfterAdding(2);
const THIRD = digestAfterAdding(3);

/** Returns a leader at level 4 that has no outcome yet. With a state, it has logged one command before the raise. */
async function raisedLeader({ size = 3, hasState = true } = {}) {
  const machine = counter();
  const commands = machine.announcement;
  const rig = await readyLeader({
    size,
    typedMachine: machine,
    featureLevel: hasState ? 3 : 4,
    preferences: { featureLevel: 4, leaseMs: 0, commands },
    ...(!hasState && { snapshotEvery: 1 }),
  });
  const others = ["n2", "n3", "n4", "n5"].slice(0, size - 1);
  const lastIndex = (): number => lastPosition(rig.state.log).index;
  const commit = (): void => {
    do {
      do rig.clock.settle();
      while (rig.storage.sync());
      for (const id of others) rig.acknowledge(id, 1, lastIndex());
    } while (rig.state.commitIndex < lastIndex());
  };
  const report = (id: string, status = {}): void => {
    const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 1;
    const fields = { featureLevel: 4, commands, appliedIndex: lastIndex(), ...status };
    rig.receive(id, 1, { ...heartbeatAck(round, rig.state.commitIndex), status: statusOf(fields) });
  };
  if (hasState) {
    for (const id of others) report(id, { featureLevel: 3 });
    rig.request(COMMAND);
    commit();
  } else await expect.poll(() => rig.state.snapshot ?? commit()).toBeTruthy();
  for (const id of others) report(id);
  commit();

  /** Lets the followers report for some election timeouts. A follower without a report is silent. */
  const play = (reports: readonly (string | object | null)[], { isLagging = false } = {}) => {
    const offered = new Set<string>();
    for (let ms = 0; ms < 3 * TIMING.electionTimeoutMaxMs && rig.role === "leader"; ms += TIMING.heartbeatMs) {
      for (const [at, status] of reports.entries())
        if (status !== null) report(`n${at + 2}`, typeof status === "string" ? { stateDigest: status } : status);
      rig.clock.pass(TIMING.heartbeatMs);
      if (rig.state.role.transfer) offered.add(rig.state.role.transfer.to);
      if (!isLagging && lastIndex() > rig.state.commitIndex) commit();
    }
    return { isLogged: machine.hasOutcomes, offered: [...offered] };
  };
  return { rig, play };
}

const LOGGED = { isLogged: true, offered: [] };
const WAITING = { isLogged: false, offered: [] };

describe("a leader whose state is the work of logged commands", () => {
  test.each([
    ["a majority has it, and the rest is silent", [SAME, null]],
    ["a majority has it, and the rest differs", [OTHER, SAME]],
    ["every voter has a state of its own", [OTHER, THIRD]],
    ["the others have none", ["none", "none"]],
  ])("logs it if %s", async (_, reports) => {
    expect((await raisedLeader()).play(reports)).toEqual(LOGGED);
  });

  test("offers leadership only to the voters of the largest group if it is outvoted", async () => {
    const { play } = await raisedLeader({ size: 5 });
    expect(play([THIRD, "none", OTHER, OTHER])).toEqual({ isLogged: false, offered: ["n4", "n5"] });
  });

  test("hands over although no follower ever has the whole log", async () => {
    const { rig, play } = await raisedLeader();
    play([OTHER, null]);
    const reports = [OTHER, OTHER].map((stateDigest) => ({ stateDigest, appliedIndex: rig.state.commitIndex }));
    rig.request({ type: "register" });
    expect(play(reports, { isLagging: true }).offered).toContain("n2");
  });

  test("logs it against a majority that has run without the module", async () => {
    const doubtful = { stateDigest: OTHER, hasRunWithoutMachine: true };
    expect((await raisedLeader()).play([doubtful, doubtful])).toEqual(LOGGED);
  });

  test("waits for a silent voter that could outvote it, and names that voter", async () => {
    const { rig, play } = await raisedLeader();
    expect(play([OTHER, null])).toEqual(WAITING);
    expect(rig.request(COMMAND).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }]);
    expect(play([OTHER, SAME])).toEqual(LOGGED);
  });

  test("refuses no command while a voter that answers is still hashing its state", async () => {
    const { rig, play } = await raisedLeader();
    expect(play([{}, null])).toEqual(WAITING);
    expect(rig.request(COMMAND).answers).toEqual([]);
  });

  test("does not count a digest from before the last command", async () => {
    const early = { stateDigest: SAME, appliedIndex: 2 };
    expect((await raisedLeader()).play([early, early])).toEqual(WAITING);
  });

  test("gives up its priority once it has been outvoted", async () => {
    const { rig, play } = await raisedLeader();
    rig.state.priority = 5;
    play([OTHER, OTHER]);
    rig.receiveHeartbeat("n2", 2);
    while (rig.storage.sync()) rig.clock.settle();
    expect(rig.sentOf("heartbeatAck").at(-1)?.body).toMatchObject({ priority: 0, status: { stateDigest: SAME } });
  });
});

describe("a leader whose snapshot has no state machine", () => {
  test("logs its initial state only once no voter has a state", async () => {
    const { rig, play } = await raisedLeader({ hasState: false });
    expect(play(["none", null])).toEqual(WAITING);
    expect(rig.request(COMMAND).answers).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }]);
    expect(play(["none", "none"])).toEqual(LOGGED);
  });

  test("hands over to the only voter that has a state", async () => {
    const { play } = await raisedLeader({ hasState: false });
    expect(play(["none", OTHER])).toEqual({ isLogged: false, offered: ["n3"] });
  });
});

test("a follower reports the digest of its latest state", async () => {
  const machine = counter();
  const preferences = { featureLevel: 4, leaseMs: 0, commands: machine.announcement };
  const rig = await follower({ typedMachine: machine, featureLevel: 4, preferences, hasRunWithoutMachine: true });
  const append = (index: number, command: Uint8Array) => {
    const bytes = encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command });
    const entries = [{ type: "command", index, term: 1, command: bytes } as const];
    const prev = { index: index - 1, term: Math.sign(index - 1) };
    rig.receive("n2", 1, { type: "appendEntries", prev, entries, commitIndex: index });
    rig.sync();
    return reported();
  };
  const reported = () => {
    rig.receiveHeartbeat("n2", 1);
    return rig.sentOf("heartbeatAck").at(-1)?.body.status?.stateDigest;
  };
  expect(reported()).toBe("none");
  expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ hasRunWithoutMachine: true });
  append(1, machine.encodeInUse(["add"]));
  expect([append(2, ADD), append(3, ADD)]).toEqual([SAME, OTHER]);
});

test.each(["n1", "n3"])("a state machine does not start at level 3 if %s has run without it", async (id) => {
  const machine = counter();
  const commands = machine.announcement;
  const preferences = { featureLevel: 3, leaseMs: 0, commands };
  const rig = await readyLeader({ typedMachine: machine, preferences, hasRunWithoutMachine: id === "n1" });
  for (const other of ["n2", "n3"]) {
    const status = statusOf({ featureLevel: 4, commands, ...(other === id && { hasRunWithoutMachine: true }) });
    rig.receive(other, 1, { ...heartbeatAck(1), status });
  }
  const { answers } = rig.request(COMMAND);
  rig.clock.settle();
  expect([answers, lastPosition(rig.state.log).index]).toMatchObject([
    [{ code: "FEATURE_NOT_ENABLED", nodes: "n1" }],
    1,
  ]);
});
