/**
 * A leader accepts a command of a typed state machine only when all members have announced that they know it. These
 * tests run a real driver and play the other members.
 */
import { describe, expect, test } from "vitest";
import { announcementOf } from "../../../../../src/lib/store/machine/announcement.ts";
import { defineMachine } from "../../../../../src/lib/store/machine/definition.ts";
import { TypedMachine } from "../../../../../src/lib/store/machine/typed-machine.ts";
import { createClientCodec } from "../../../../../src/lib/wire/listener-codec.ts";
import {
  candidate,
  follower,
  heartbeatAck,
  member,
  type Rig,
  type RigOptions,
  readyLeader,
  settledLeader,
  statusOf,
  TIMING,
  utf8,
} from "../rig.ts";

const OLD = ["add"];
const NEW = ["add", "take"];

/** Returns the options for a node whose state machine knows both the old command `add` and the new command `take`. */
function options(inUse: readonly string[] = []): RigOptions & { readonly typedMachine: TypedMachine } {
  const typedMachine = new TypedMachine(defineMachine({ initial: () => ({}), commands: { add() {}, take() {} } }));
  typedMachine.apply(typedMachine.encodeInUse(inUse));
  return { typedMachine, preferences: { featureLevel: 3, leaseMs: 0, commands: typedMachine.announcement } };
}

/**
 * Makes member `id` answer the latest heartbeat and announce the commands `names`. Without `names`, it answers like
 * release 0.1, which announces nothing.
 */
function announce(rig: Rig, id: string, names?: readonly string[]): void {
  const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 1;
  rig.receive(id, 1, {
    ...heartbeatAck(round),
    ...(names && { status: statusOf({ commands: announcementOf(names) }) }),
  });
}

/** Lets more than an election timeout pass, in which only n2 responds. */
function silenceOfN3(rig: Rig): void {
  for (let ms = 0; ms <= TIMING.electionTimeoutMaxMs; ms += TIMING.heartbeatMs) {
    rig.storage.sync();
    rig.clock.pass(TIMING.heartbeatMs);
    announce(rig, "n2", NEW);
  }
}

const logged = (rig: Rig, text: string): number =>
  rig.state.log.entries.filter((entry) => entry.type === "command" && Buffer.from(entry.command).includes(text)).length;

/** Proposes the command `name`. Returns "logged" if the leader appended it, and otherwise the leader's refusal. */
function call(rig: Rig, name: string): unknown {
  const command = JSON.stringify({ command: name });
  const before = logged(rig, command);
  const { answers } = rig.propose(command);
  rig.clock.settle();
  return logged(rig, command) > before ? "logged" : answers[0];
}

function commitAll(rig: Rig): void {
  while (rig.storage.sync()) rig.clock.settle();
  rig.acknowledge("n2", 1, rig.state.log.entries.at(-1)?.index ?? 0);
}

const notEnabled = (name: string, nodes: string) => ({
  code: "FEATURE_NOT_ENABLED",
  mayHaveExecuted: false,
  command: name,
  nodes,
  message: expect.stringContaining(`"${name}" has not been announced by ${nodes}.`),
});

const TRY_AGAIN = { code: "NOT_LEADER", mayHaveExecuted: false };

test("a follower lists the commands that its state machine knows in each heartbeat acknowledgement", async () => {
  const rig = await follower(options());
  expect(rig.sentOf("heartbeatAck").at(-1)?.body.status?.commands).toBe(announcementOf(NEW));
});

test("the leader refuses a proposal that is not a valid state machine command with INVALID_REQUEST, and does not append it", async () => {
  const rig = await readyLeader(options(NEW));
  const { answers } = rig.propose('{"inUse":["refund"]}');
  rig.clock.settle();
  expect(answers).toMatchObject([{ code: "INVALID_REQUEST", mayHaveExecuted: false }]);
  expect(logged(rig, "refund")).toBe(0);
});

describe("a command that was newly added to the state machine", () => {
  test("is refused, with an error that names the members that lack it, until every member has announced that it knows the command", async () => {
    const rig = await readyLeader(options());
    announce(rig, "n2", OLD);
    announce(rig, "n3", OLD);
    expect([call(rig, "add"), call(rig, "take")]).toMatchObject(["logged", notEnabled("take", "n2, n3")]);
    announce(rig, "n2", NEW);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
    announce(rig, "n3", NEW);
    expect(call(rig, "take")).toBe("logged");
  });

  test("is refused while a learner has not announced that it knows the command", async () => {
    const rig = await readyLeader(options());
    rig.driver.admit(member("n4"), 3);
    rig.clock.pass(TIMING.heartbeatMs);
    announce(rig, "n2", NEW);
    announce(rig, "n3", NEW);
    announce(rig, "n4", OLD);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n4"));
  });

  test("gets a retryable error while a member has not said whether it knows the command, then a refusal once that member counts as down", async () => {
    const rig = await readyLeader(options());
    announce(rig, "n2", NEW);
    expect(call(rig, "take")).toMatchObject(TRY_AGAIN);
    silenceOfN3(rig);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
  });

  test("gets a retryable error while the leader has not applied the entries of earlier terms", async () => {
    const rig = await settledLeader(options());
    silenceOfN3(rig);
    expect(call(rig, "take")).toMatchObject(TRY_AGAIN);
  });

  test("gets a retryable error from a candidate, which has not yet heard which commands the members know", async () => {
    expect(call(await candidate(options()), "take")).toMatchObject(TRY_AGAIN);
  });
});

describe("a state machine command that a node does not know", () => {
  test("is refused by that node as leader, even if the cluster has used the command and all other members know it", async () => {
    const rig = await readyLeader(options(["refund"]));
    announce(rig, "n2", ["refund"]);
    announce(rig, "n3", ["refund"]);
    expect(call(rig, "refund")).toMatchObject(notEnabled("refund", "n1"));
  });

  test("is refused with a response that a client can decode, even if the command's name is long and not ASCII", async () => {
    const rig = await readyLeader(options());
    const codec = createClientCodec();
    const decoded = codec.decodeResponse(codec.encodeResponse(call(rig, "库".repeat(128)) as never));
    expect(decoded).toMatchObject({ ok: true, response: notEnabled("库".repeat(128), "n1") });
  });

  test("stops that node with APPLY_FAILED if it is a follower and the command is committed", async () => {
    const rig = await follower(options());
    const command = Uint8Array.of(3, ...utf8('{"command":"refund"}'));
    const entries = [{ type: "command", index: 1, term: 1, command } as const];
    rig.receive("n2", 1, { type: "appendEntries", prev: { index: 0, term: 0 }, entries, commitIndex: 1 });
    rig.storage.sync();
    rig.clock.settle();
    await rig.driver.close();
    expect(rig.stopped).toMatchObject([
      { code: "APPLY_FAILED", values: { reason: expect.stringContaining("refund") } },
    ]);
  });
});

test("a command that every member declared to the cluster's supervisor is accepted while a member is down, but refused if it returns without that command", async () => {
  const rig = await readyLeader({ ...options(), announcedByAll: () => announcementOf(OLD) });
  silenceOfN3(rig);
  expect(logged(rig, '{"inUse":["add"]}')).toBeGreaterThan(0);
  expect([call(rig, "add"), call(rig, "take")]).toMatchObject(["logged", notEnabled("take", "n3")]);
  expect(call(rig, "take")).toMatchObject({ message: expect.stringContaining("do not answer the leader") });
  announce(rig, "n3", []);
  expect(call(rig, "add")).toMatchObject(notEnabled("add", "n3"));
});

describe("a state machine command", () => {
  test('is recorded in the Raft log as "in use" once all members have announced that they know it', async () => {
    const given = options();
    const rig = await readyLeader(given);
    announce(rig, "n2", NEW);
    announce(rig, "n3", OLD);
    announce(rig, "n3", OLD);
    commitAll(rig);
    silenceOfN3(rig);
    expect([given.typedMachine.unused, logged(rig, "inUse")]).toEqual([["take"], 1]);
  });

  test("that all members were once recorded as knowing is accepted by a new leader at once, even while a member is down", async () => {
    const rig = await readyLeader(options(NEW));
    expect(call(rig, "take")).toBe("logged");
    silenceOfN3(rig);
    expect(call(rig, "take")).toBe("logged");
  });

  test("that all members once knew is refused while a downgraded member is running, and accepted once that member is down", async () => {
    const rig = await readyLeader(options(NEW));
    announce(rig, "n3", OLD);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
    silenceOfN3(rig);
    expect(call(rig, "take")).toBe("logged");
  });
});
