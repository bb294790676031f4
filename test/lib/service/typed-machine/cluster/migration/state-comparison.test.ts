/**
 * The first outcome replaces every member's state, so it must hold that of most voters. These tests play the others.
 */
import { describe, expect, test } from "vitest";
import { lastPosition } from "../../../../../../src/lib/raft/core/log.ts";
import { encodeEnvelope } from "../../../../../../src/lib/service/apply/envelope.ts";
import { IncrementalDigest } from "../../../../../../src/lib/service/typed-machine/cluster/migration/state-comparison.ts";
import { defineMachine } from "../../../../../../src/lib/service/typed-machine/definition.ts";
import { encodeCall } from "../../../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { follower, type Rig, type RigOptions, readyLeader, TIMING } from "../../../../raft/driver/rig.ts";
import { encodeInUse } from "../../old-entries.ts";

const ADD = encodeCall("command", "add", 0);
const COMMAND = { type: "propose", clientId: 0, sequence: 0, command: ADD } as const;

const counter = (step = 1) =>
  new TypedMachine(defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => (state.n += step) } }));

function digestAfterAdding(step: number): string {
  const machine = counter(step);
  machine.apply(ADD);
  const digest = new IncrementalDigest(machine);
  while (digest.value === null) digest.hashNextChunk();
  return digest.value;
}

const SAME = digestAfterAdding(1);
const OTHER = digestAfterAdding(2);
const THIRD = digestAfterAdding(3);

/** The leader n2, which logs commands, sends one. */
function appendCommand(rig: Rig, command: Uint8Array, isCommitted = true): void {
  const prev = lastPosition(rig.state.log);
  const index = prev.index + 1;
  const entries = [{ type: "command", index, term: 1, command: encodeEnvelope({ ...COMMAND, command }) } as const];
  rig.receive("n2", 1, { type: "appendEntries", prev, entries, commitIndex: isCommitted ? index : prev.index });
  rig.sync();
}

/** Returns a node that has won an election at level 3. The last command of its predecessor is not committed yet. */
async function successorOfOldLeader(options: RigOptions, voters: readonly string[]): Promise<Rig> {
  const rig = await follower({ ...options, featureLevel: 3 });
  appendCommand(rig, encodeInUse(["add"]));
  appendCommand(rig, ADD, false);
  rig.clock.pass(TIMING.electionTimeoutMaxMs);
  for (const id of voters) rig.receive(id, 1, { type: "preVoteResponse", nextTerm: 2, granted: true });
  rig.sync();
  for (const id of voters) rig.grant(id, 2);
  return rig;
}

/** Returns a leader at level 4 that has no outcome yet. With a state, its log holds a command from before the raise. */
async function raisedLeader({ size = 3, hasState = true } = {}) {
  const machine = counter();
  const commands = machine.announcement;
  const others = ["n2", "n3", "n4", "n5"].slice(0, size - 1);
  const options = { size, typedMachine: machine, preferences: { featureLevel: 4, leaseMs: 0, commands } };
  const rig = await (hasState ? successorOfOldLeader(options, others) : readyLeader({ ...options, snapshotEvery: 1 }));
  const lastIndex = (): number => lastPosition(rig.state.log).index;
  const commit = (): void => {
    do {
      do rig.clock.settle();
      while (rig.storage.sync());
      for (const id of others) rig.acknowledge(id, rig.state.term, lastIndex());
    } while (rig.state.commitIndex < lastIndex());
  };
  const report = (id: string, status = {}): void =>
    rig.report(id, { commands, appliedIndex: lastIndex(), ...status }, rig.state.commitIndex);
  if (hasState) commit();
  else await expect.poll(() => rig.state.snapshot ?? commit()).toBeTruthy();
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
  const call = () => {
    const { answers } = rig.request(COMMAND);
    rig.clock.settle();
    return answers;
  };
  return { rig, machine, play, call, commit };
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

  test("runs a command that has waited for the first outcome, and takes the old commands out of its log", async () => {
    const { rig, machine, play, call, commit } = await raisedLeader();
    const answers = call();
    play([SAME, null]);
    expect([answers, machine.state]).toMatchObject([[{ type: "ok" }], { n: 2 }]);
    await expect.poll(() => commit() ?? rig.state.log.base.index).toBeGreaterThanOrEqual(machine.commandsEndIndex);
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
    const { play, call } = await raisedLeader();
    expect(play([OTHER, null])).toEqual(WAITING);
    expect(call()).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }]);
    expect(play([OTHER, SAME])).toEqual(LOGGED);
  });

  test("refuses no command while a voter that answers is still hashing its state", async () => {
    const { play, call } = await raisedLeader();
    expect(play([{}, null])).toEqual(WAITING);
    expect(call()).toEqual([]);
  });

  test("does not count a digest from before the last command", async () => {
    const early = { stateDigest: SAME, appliedIndex: 1 };
    expect((await raisedLeader()).play([early, early])).toEqual(WAITING);
  });

  test("gives up its priority once it has been outvoted", async () => {
    const { rig, play } = await raisedLeader();
    rig.state.priority = 5;
    play([OTHER, OTHER]);
    rig.receiveHeartbeat("n2", 3);
    while (rig.storage.sync()) rig.clock.settle();
    expect(rig.sentOf("heartbeatAck").at(-1)?.body).toMatchObject({ priority: 0, status: { stateDigest: SAME } });
  });
});

describe("a leader whose snapshot has no state machine", () => {
  test("logs its initial state only once no voter has a state", async () => {
    const { play, call } = await raisedLeader({ hasState: false });
    expect(play(["none", null])).toEqual(WAITING);
    expect(call()).toMatchObject([{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }]);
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
  const append = (command: Uint8Array) => {
    appendCommand(rig, command);
    return reported();
  };
  const reported = () => {
    rig.receiveHeartbeat("n2", 1);
    return rig.sentOf("heartbeatAck").at(-1)?.body.status?.stateDigest;
  };
  expect(reported()).toBe("none");
  expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ hasRunWithoutMachine: true });
  append(encodeInUse(["add"]));
  expect([append(ADD), append(ADD)]).toEqual([SAME, OTHER]);
});

test("a follower stops with APPLY_FAILED at a logged command that it does not know", async () => {
  const rig = await follower({ typedMachine: counter(), featureLevel: 3 });
  appendCommand(rig, encodeCall("command", "refund", 0));
  await rig.driver.close();
  expect(rig.stopped).toMatchObject([{ code: "APPLY_FAILED", values: { reason: expect.stringContaining("refund") } }]);
});
