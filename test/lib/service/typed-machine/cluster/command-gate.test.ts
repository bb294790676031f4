/**
 * A leader refuses a command of a typed state machine while a member has last announced a machine without it.
 * These tests run a real driver and play the other members.
 */

import { describe, expect, test } from "vitest";
import { downAfterMs } from "../../../../../src/lib/raft/core/contact.ts";
import { lastPosition } from "../../../../../src/lib/raft/core/log.ts";
import { announcementOf } from "../../../../../src/lib/service/typed-machine/announcement.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { storageFailed } from "../../../../../src/lib/storage/storage-errors.ts";
import { createClientCodec } from "../../../../../src/lib/wire/listener-codec.ts";
import {
  candidate,
  follower,
  heartbeat,
  member,
  type Rig,
  type RigOptions,
  readyLeader,
  TIMING,
} from "../../../raft/driver/rig.ts";

const OLD = ["add"];
const NEW = ["add", "take"];
const OK = { type: "ok" };

/** Returns the options for a node whose state machine knows both the old command `add` and the new command `take`. */
function options(): RigOptions {
  const typedMachine = new TypedMachine(defineMachine({ initial: () => ({}), commands: { add() {}, take() {} } }));
  return { typedMachine, preferences: { featureLevel: 4, leaseMs: 0, commands: typedMachine.announcement } };
}

/** Makes a member answer the latest heartbeat. Without `names`, it has no typed state machine. */
const announce = (rig: Rig, id: string, names?: readonly string[]): void =>
  rig.report(id, names && { commands: announcementOf(names) });

function commitAll(rig: Rig): void {
  do {
    do rig.clock.settle();
    while (rig.storage.sync());
    rig.acknowledge("n2", rig.state.term, lastPosition(rig.state.log).index);
  } while (rig.state.commitIndex < lastPosition(rig.state.log).index);
}

/** Lets `totalMs` pass, in which only n2 answers. */
function silenceOfN3(rig: Rig, totalMs: number): void {
  for (let ms = 0; ms < totalMs; ms += TIMING.heartbeatMs) {
    rig.clock.pass(TIMING.heartbeatMs);
    announce(rig, "n2", NEW);
  }
}

const send = (rig: Rig, name: string) => rig.propose(JSON.stringify({ command: name })).answers;

function call(rig: Rig, name: string): unknown {
  const answers = send(rig, name);
  commitAll(rig);
  return answers[0];
}

/** Returns a leader that has applied the first outcome, and has had no heartbeat answered. */
async function startedLeader(): Promise<Rig> {
  const rig = await readyLeader({ ...options(), announcedByAll: () => announcementOf(OLD) });
  commitAll(rig);
  return rig;
}

const notEnabled = (name: string, nodes: string) => ({
  code: "FEATURE_NOT_ENABLED",
  mayHaveExecuted: false,
  command: name,
  nodes,
  message: expect.stringContaining(`"${name}" has not been announced by ${nodes}.`),
});

/** The refusal of `take` because of n3, which is down. */
const START_N3 = {
  ...notEnabled("take", "n3"),
  message: expect.stringContaining("no answer from n3: start each with such a state machine, or remove it"),
};

test("a follower lists the commands that its state machine knows in each heartbeat acknowledgement", async () => {
  const rig = await follower(options());
  expect(rig.sentOf("heartbeatAck").at(-1)?.body.status?.commands).toBe(announcementOf(NEW));
});

test("the leader refuses a proposal that is not a valid state machine command with INVALID_REQUEST, and appends nothing", async () => {
  const rig = await startedLeader();
  announce(rig, "n2", NEW);
  const last = lastPosition(rig.state.log);
  const { answers } = rig.propose('{"inUse":["refund"]}');
  commitAll(rig);
  expect([answers, lastPosition(rig.state.log)]).toMatchObject([
    [{ code: "INVALID_REQUEST", mayHaveExecuted: false }],
    last,
  ]);
});

test("the leader knows which members hold up a command, also while they are down", async () => {
  const rig = await startedLeader();
  announce(rig, "n3", OLD);
  silenceOfN3(rig, 2 * downAfterMs(rig.state));
  expect(NEW.map((name) => rig.driver.application.holdingUp(name))).toEqual([[], ["n3"]]);
  announce(rig, "n3", NEW);
  expect(rig.driver.application.holdingUp("take")).toEqual([]);
});

describe("a command that was newly added to the state machine", () => {
  test("is refused with the names of the members that lack it, until the rollout has reached them all", async () => {
    const rig = await startedLeader();
    announce(rig, "n2", OLD);
    announce(rig, "n3", OLD);
    expect([call(rig, "add"), call(rig, "take")]).toMatchObject([OK, notEnabled("take", "n2, n3")]);
    announce(rig, "n2", NEW);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
    announce(rig, "n3", NEW);
    expect(call(rig, "take")).toMatchObject(OK);
  });

  test("is refused again from the first node of a rollback on, even when that node is down, until it returns with it", async () => {
    const rig = await startedLeader();
    for (const id of ["n2", "n3"]) announce(rig, id, NEW);
    expect(call(rig, "take")).toMatchObject(OK);
    announce(rig, "n3", OLD);
    silenceOfN3(rig, downAfterMs(rig.state) / 2);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
    silenceOfN3(rig, downAfterMs(rig.state));
    expect([call(rig, "add"), call(rig, "take")]).toMatchObject([OK, START_N3]);
    announce(rig, "n3", NEW);
    expect(call(rig, "take")).toMatchObject(OK);
  });

  test("runs once the member that is down and lacks it has been removed", async () => {
    const rig = await startedLeader();
    announce(rig, "n3", OLD);
    silenceOfN3(rig, 2 * downAfterMs(rig.state));
    const removed = rig.driver.changeMembers({ type: "remove", id: "n3" });
    await expect.poll(() => commitAll(rig) ?? rig.driver.membership.configuration.voters).toHaveLength(2);
    await expect.poll(() => commitAll(rig) ?? call(rig, "take")).toMatchObject(OK);
    await removed;
  });

  test("is refused while a learner lacks it", async () => {
    const rig = await startedLeader();
    rig.driver.admit(member("n4"), 4);
    rig.clock.pass(TIMING.heartbeatMs);
    announce(rig, "n2", NEW);
    announce(rig, "n4", OLD);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n4"));
  });

  test("is refused after the leader has been held up for so long that it has heard from no member", async () => {
    const rig = await startedLeader();
    announce(rig, "n2", NEW);
    announce(rig, "n3", OLD);
    rig.clock.freeze(2 * downAfterMs(rig.state));
    const [refusal] = send(rig, "take");
    expect(refusal).toMatchObject(notEnabled("take", "n3"));
    expect(refusal.message).not.toContain("no answer");
  });

  test("is not blocked by a member without a state machine", async () => {
    const rig = await startedLeader();
    announce(rig, "n2", NEW);
    announce(rig, "n3");
    expect(call(rig, "take")).toMatchObject(OK);
  });

  test.each([
    ["runs", NEW, OK],
    ["is refused", OLD, notEnabled("take", "n2")],
  ])("waits at a new leader for the announcements of a majority, and then %s", async (_, names, expected) => {
    const rig = await candidate({ ...options(), announcedByAll: () => announcementOf(OLD) });
    const answers = send(rig, "take");
    rig.sync();
    rig.grant("n2", 1);
    commitAll(rig);
    expect(answers).toEqual([]);
    announce(rig, "n2", names);
    commitAll(rig);
    expect(answers).toMatchObject([expected]);
  });
});

describe("at a change of leader", () => {
  const TRY_AGAIN = { code: "NOT_LEADER", mayHaveExecuted: false };
  const commonOf = (rig: Rig): string | undefined => rig.sentOf("heartbeat").at(-1)?.body.commonCommands;

  /** Returns a leader that has heard one heartbeat of each earlier leader, with these common commands or none. */
  async function successor(...heard: (readonly string[] | null)[]): Promise<Rig> {
    const rig = await follower({ ...options(), announcedByAll: () => announcementOf(OLD) });
    for (const names of heard) {
      const body = { ...heartbeat(1), ...(names && { commonCommands: announcementOf(names) }) };
      rig.receive("n2", rig.state.term + 1, body);
      rig.sync();
    }
    return elected(rig);
  }

  function elected(rig: Rig): Rig {
    rig.receive("n2", rig.state.term, { type: "timeoutNow" });
    rig.sync();
    rig.grant("n2", rig.state.term);
    commitAll(rig);
    return rig;
  }

  /** Returns a follower that has heard the last heartbeat of `leader`. */
  async function followerOf(leader: Rig): Promise<Rig> {
    const rig = await follower({ ...options(), announcedByAll: () => announcementOf(OLD) });
    rig.receive("n2", rig.state.term, { ...leader.sentOf("heartbeat").at(-1)?.body, ...heartbeat(2) });
    return rig;
  }

  /** Returns a leader that has started on the folder of `before`, and has heard no record since. */
  async function restarted(before: Rig): Promise<Rig> {
    const storedCommands = before.storage.commandsFile.stored;
    return elected(await follower({ ...options(), announcedByAll: () => announcementOf(OLD), storedCommands }));
  }

  /** Returns a leader that has heard these announcements, and has then sent a heartbeat. */
  async function leaderWith(ofN2: readonly string[], ofN3: readonly string[]): Promise<Rig> {
    const rig = await startedLeader();
    announce(rig, "n2", ofN2);
    announce(rig, "n3", ofN3);
    rig.clock.pass(TIMING.heartbeatMs);
    return rig;
  }

  test("heartbeats carry the commands that all members have, once the leader knows them", async () => {
    const rig = await startedLeader();
    silenceOfN3(rig, 2 * TIMING.heartbeatMs);
    expect(commonOf(rig)).toBeUndefined();
    announce(rig, "n3", OLD);
    silenceOfN3(rig, TIMING.heartbeatMs);
    expect(commonOf(rig)).toBe(announcementOf(OLD));
    silenceOfN3(rig, 2 * downAfterMs(rig.state));
    expect(commonOf(rig)).toBe(announcementOf(OLD));
    announce(rig, "n3", NEW);
    silenceOfN3(rig, TIMING.heartbeatMs);
    expect(commonOf(rig)).toBe(announcementOf(NEW));
    expect(rig.sentOf("heartbeat").at(-1)?.body).not.toHaveProperty("extraCommands");
  });

  test.each([
    ["one change", [OLD]],
    ["two changes in quick succession", [OLD, null]],
  ])("a command that a member lacked does not run after %s, and the others run at once", async (_, heard) => {
    const rig = await successor(...heard);
    const early = send(rig, "take");
    announce(rig, "n2", NEW);
    expect([call(rig, "add"), early]).toMatchObject([OK, [TRY_AGAIN]]);
    expect(call(rig, "take")).toMatchObject(TRY_AGAIN);
    announce(rig, "n3", OLD);
    expect(call(rig, "take")).toMatchObject(notEnabled("take", "n3"));
    announce(rig, "n3", NEW);
    expect(call(rig, "take")).toMatchObject(OK);
  });

  test("a command that has waited for the election is checked even in the turn of the first commit", async () => {
    const rig = await startedLeader();
    rig.receive("n2", 2, { ...heartbeat(1), commonCommands: announcementOf(OLD) });
    rig.sync();
    rig.receive("n2", 2, { type: "timeoutNow" });
    const answers = send(rig, "take");
    rig.sync();
    rig.grant("n2", 3);
    announce(rig, "n2", NEW);
    commitAll(rig);
    expect(answers).toMatchObject([TRY_AGAIN]);
  });

  describe.each<[string, (leader: Rig) => Promise<Rig>]>([
    ["changes of leader", async (leader) => elected(await followerOf(leader))],
    ["restarts of the leader", restarted],
    ["restarts of a follower that then leads", async (leader) => restarted(await followerOf(leader))],
  ])("over several %s, a member that is down", (_, next) => {
    test.each([
      ["blocks the command that it lacked, and no other", NEW, OLD, START_N3],
      ["does not block the command that only another member lacked", OLD, NEW, OK],
    ])("%s", async (_, ofN2, ofN3, expected) => {
      let rig = await leaderWith(ofN2, ofN3);
      for (let changes = 0; changes < 2; changes += 1) {
        rig = await next(rig);
        announce(rig, "n2", NEW);
        expect(call(rig, "add")).toMatchObject(OK);
        silenceOfN3(rig, 2 * downAfterMs(rig.state));
        expect([call(rig, "add"), call(rig, "take")]).toMatchObject([OK, expected]);
      }
    });
  });

  test("a member that is down blocks nothing if no node knows what it has", async () => {
    const rig = await successor();
    silenceOfN3(rig, 2 * downAfterMs(rig.state));
    expect(call(rig, "take")).toMatchObject(OK);
  });

  const many = (prefix: string): string[] => Array.from({ length: 250 }, (_, at) => `${prefix}${at}`);

  test("a member that is down keeps its commands, even if it and another have hundreds that the leader lacked", async () => {
    const large = ["take", ...many("command")];
    const rig = elected(await followerOf(await leaderWith(large, large)));
    silenceOfN3(rig, 2 * downAfterMs(rig.state));
    expect(call(rig, "command7")).toMatchObject(notEnabled("command7", "n1, n2"));
  });

  test("the extra commands of members that do not fit into a heartbeat are left out", async () => {
    const { extraCommands } = (await leaderWith(many("one"), many("other"))).sentOf("heartbeat").at(-1)?.body ?? {};
    expect(extraCommands?.split(" ").map((entry) => entry.split(":")[0])).toEqual(["n1", "n2"]);
  });

  test("a node stops if the disk fails while it stores the members' commands", async () => {
    const rig = await follower(options());
    const error = storageFailed(new Error("EIO"));
    rig.storage.commandsFile.save = () => Promise.reject(error);
    rig.receive("n2", 1, { ...heartbeat(2), commonCommands: announcementOf(OLD) });
    await expect.poll(() => rig.stopped).toEqual([error]);
  });

  test("a command whose rollout has ended waits only for a majority", async () => {
    const rig = await successor(OLD, NEW);
    announce(rig, "n2", NEW);
    expect(call(rig, "take")).toMatchObject(OK);
  });

  test("a leader that has just started learns the common commands from a follower", async () => {
    const other = await follower(options());
    other.receive("n2", 1, { ...heartbeat(2), commonCommands: announcementOf(OLD) });
    const rig = await successor();
    rig.report("n2", other.sentOf("heartbeatAck").at(-1)?.body.status);
    expect([call(rig, "add"), call(rig, "take")]).toMatchObject([OK, TRY_AGAIN]);
    for (let ms = 0; ms < 2 * downAfterMs(rig.state); ms += TIMING.heartbeatMs) {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.report("n2", other.sentOf("heartbeatAck").at(-1)?.body.status);
    }
    expect([call(rig, "take"), commonOf(rig)]).toMatchObject([START_N3, announcementOf(OLD)]);
  });
});

describe("a command that the leader does not know", () => {
  test("is refused even if all other members know it", async () => {
    const rig = await startedLeader();
    for (const id of ["n2", "n3"]) announce(rig, id, ["refund"]);
    expect(call(rig, "refund")).toMatchObject(notEnabled("refund", "n1"));
  });

  test("is not refused for good by a candidate, because an earlier leader may have executed it", async () => {
    expect(send(await candidate(options()), "refund")).toMatchObject([{ code: "NOT_LEADER" }]);
  });

  test("is refused with a response that a client can decode, even if its name is long and not ASCII", async () => {
    const rig = await startedLeader();
    announce(rig, "n2", NEW);
    const codec = createClientCodec();
    const decoded = codec.decodeResponse(codec.encodeResponse(call(rig, "库".repeat(128)) as never));
    expect(decoded).toMatchObject({ ok: true, response: notEnabled("库".repeat(128), "n1, n2") });
  });
});

test("before the first outcome, a command must be sent again while a member has yet to answer, and is then refused with its name", async () => {
  const rig = await readyLeader(options());
  announce(rig, "n2", NEW);
  expect(call(rig, "add")).toMatchObject({ code: "NOT_LEADER", mayHaveExecuted: false });
  silenceOfN3(rig, TIMING.electionTimeoutMaxMs);
  const message = expect.stringContaining("do not answer the leader");
  expect(call(rig, "add")).toMatchObject({ code: "FEATURE_NOT_ENABLED", nodes: "n3", message });
});
