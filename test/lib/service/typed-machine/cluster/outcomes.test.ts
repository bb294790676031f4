/** The leader logs the outcome of a typed command. These tests play the other members. */
import { describe, expect, test } from "vitest";
import { lastPosition } from "../../../../../src/lib/raft/core/log.ts";
import { decodeEnvelope } from "../../../../../src/lib/service/apply/envelope.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { decodeMachineResult, encodeCall } from "../../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { byteStringOf } from "../../../../../src/lib/store/keys/bytes.ts";
import { encodeCommand } from "../../../../../src/lib/store/keys/format.ts";
import { readyLeader, settledLeader, TIMING } from "../../../raft/driver/rig.ts";

const OK = { type: "ok" };
const TRY_AGAIN = { code: "NOT_LEADER", mayHaveExecuted: false };
const SLOW_MS = TIMING.electionTimeoutMinMs + 1;

const resultOf = ([answer]) => answer?.type === "ok" && decodeMachineResult(answer.result);

const overflow = (): number => 1 + overflow();

async function leaderWith({ start = readyLeader } = {}) {
  const runs: string[] = [];
  const machine = new TypedMachine(
    defineMachine({
      initial: () => ({ n: 0, text: "" }),
      commands: {
        add(state, ms: number) {
          runs.push(`add to ${state.n}`);
          rig.clock.freeze(ms);
          return ++state.n;
        },
        fill: (state, length: number) => Object.assign(state, { text: "x".repeat(length) }).text.length,
        overflow,
      },
    }),
  );
  const preferences = { featureLevel: 4, leaseMs: 0, commands: machine.announcement };
  const rig = await start({ typedMachine: machine, preferences });
  const send = (target: "machine" | "store", command: Uint8Array, clientId = 0, sequence = 0) =>
    rig.request({ type: "propose", clientId, sequence, command, pipelining: { floor: Math.sign(sequence), target } })
      .answers;
  const call = (name: string, input = 0, clientId = 0, sequence = 0) =>
    send("machine", encodeCall("command", name, input), clientId, sequence);
  const append = (): number => {
    do rig.clock.settle();
    while (rig.storage.sync());
    return lastPosition(rig.state.log).index;
  };
  const commit = (): void => {
    for (let round = 0; round < 100 && append() > rig.state.commitIndex; round += 1)
      rig.acknowledge("n2", rig.state.term, append());
  };
  const announce = (id: string, commands = machine.announcement): void => rig.report(id, { commands });
  const register = (): number => {
    const { answers } = rig.request({ type: "register" });
    commit();
    return answers[0]?.type === "ok" ? answers[0].index : 0;
  };
  /** Returns the kinds of the commands after `index`. */
  const logged = (index = 0) =>
    rig.state.log.entries.flatMap((entry) =>
      entry.type === "command" && entry.index > index ? [decodeEnvelope(entry.command)?.type] : [],
    );
  /** Another leader overwrites the uncommitted entries, and this node is then elected again. */
  const loseAndRegainLeadership = (): void => {
    const { commitIndex, term } = rig.state;
    const prev = { index: commitIndex, term };
    const entries = [{ type: "noOp", index: commitIndex + 1, term: term + 1 } as const];
    rig.receive("n2", term + 1, { type: "appendEntries", prev, entries, commitIndex });
    append();
    rig.clock.pass(TIMING.electionTimeoutMaxMs);
    rig.receive("n2", term + 1, { type: "preVoteResponse", nextTerm: term + 2, granted: true });
    append();
    rig.grant("n2", term + 2);
    announce("n2");
    commit();
    expect(rig.role).toBe("leader");
  };
  return { rig, machine, runs, send, call, append, commit, announce, register, logged, loseAndRegainLeadership };
}

async function afterFirstOutcome() {
  const leader = await leaderWith();
  for (const id of ["n2", "n3"]) leader.announce(id);
  leader.commit();
  return leader;
}

describe("the first outcome", () => {
  test("waits until every member has announced a typed state machine, whichever commands that has", async () => {
    const { machine, call, commit, announce, logged } = await leaderWith();
    announce("n2");
    announce("n3", "");
    const refused = call("add");
    commit();
    expect([refused, logged()]).toMatchObject([[{ code: "FEATURE_NOT_ENABLED", nodes: "n3" }], []]);
    announce("n3", "others");
    commit();
    expect(machine.hasOutcomes).toBe(true);
  });

  test("waits until the leader has applied the entries of earlier terms", async () => {
    const { append, announce, logged } = await leaderWith({ start: settledLeader });
    for (const id of ["n2", "n3"]) announce(id);
    append();
    expect(logged()).toEqual([]);
  });

  test("is logged once, and the commands that wait for it follow it", async () => {
    const { machine, call, append, commit, announce, logged } = await leaderWith();
    for (const id of ["n2", "n3"]) announce(id);
    const answers = call("add");
    append();
    announce("n2");
    expect([answers, logged().filter((type) => type !== "outcomePart")]).toEqual([[], ["outcome"]]);
    commit();
    expect([answers, machine.state]).toMatchObject([[OK], { n: 1 }]);
  });
});

describe("a leader that logs outcomes", () => {
  test("runs each command once, on the state at the end of its log", async () => {
    const { machine, runs, call, append, commit } = await afterFirstOutcome();
    const answers = [call("add"), call("add")];
    append();
    expect(machine.state).toMatchObject({ n: 0 });
    commit();
    expect([runs, answers.map(resultOf)]).toMatchObject([
      ["add to 0", "add to 1"],
      [{ value: 1 }, { value: 2 }],
    ]);
  });

  test("refuses a command that overflows the stack, and goes on", async () => {
    const { call, commit } = await afterFirstOutcome();
    const answers = [call("add"), call("overflow"), call("add")];
    commit();
    expect(answers.flat()).toMatchObject([OK, { code: "INVALID_REQUEST", mayHaveExecuted: false }, OK]);
  });

  test("passes a write in the format of a cluster of keys to the store", async () => {
    const { rig, send, commit } = await afterFirstOutcome();
    const answers = send("machine", encodeCommand({ type: "put", key: byteStringOf("k"), value: Buffer.from("v") }));
    commit();
    expect([answers, rig.store.state.keys.size]).toMatchObject([[OK], 1]);
  });
});

describe("commands that wait for their trials", () => {
  test("run only until they fill the window with their outcomes, and other clients' writes pass the rest", async () => {
    const { send, call, append, commit, logged } = await afterFirstOutcome();
    const from = append();
    const answers = Array.from({ length: 20 }, (_, at) => call("fill", at % 2 === 0 ? 100_000 : 0));
    answers.push(send("store", new Uint8Array()));
    append();
    expect(logged(from)).toEqual([...Array(5).fill("outcome"), "propose"]);
    commit();
    expect(answers.flat()).toMatchObject(Array(21).fill(OK));
  });

  test("all run at once if their outcomes are small, however many they are", async () => {
    const { call, append, logged } = await afterFirstOutcome();
    const from = append();
    for (let count = 0; count < 5_000; count += 1) call("add");
    append();
    expect(logged(from)).toHaveLength(5_000);
  });
});

describe("a large outcome", () => {
  const LENGTH = 10_000_000;

  test("is logged a few parts at a time, and only other clients' writes to the store pass it", async () => {
    const { machine, send, call, append, commit, register, logged } = await afterFirstOutcome();
    const client = register();
    const from = append();
    const answers = [
      call("fill", LENGTH, client, 1),
      send("store", new Uint8Array(), client, 2),
      call("add"),
      send("store", new Uint8Array()),
    ];
    append();
    expect(logged(from).toSorted()).toEqual([...Array(3).fill("outcomePart"), "propose"]);
    commit();
    expect(answers.flat()).toMatchObject([OK, OK, OK, OK]);
    expect(machine.state).toEqual({ n: 1, text: "x".repeat(LENGTH) });
  });

  test("has no effect if leadership is lost between its parts, and its client may send the command again", async () => {
    const { machine, call, append, commit, register, loseAndRegainLeadership } = await afterFirstOutcome();
    const client = register();
    const first = call("fill", LENGTH, client, 1);
    append();
    loseAndRegainLeadership();
    expect([first, machine.state]).toMatchObject([[TRY_AGAIN], { text: "" }]);
    const second = call("fill", LENGTH, client, 1);
    commit();
    expect(resultOf(second)).toEqual({ ok: true, value: LENGTH });
  });

  test("is not finished once its request has expired", async () => {
    const { rig, machine, call, append, commit, announce } = await afterFirstOutcome();
    const answers = call("fill", LENGTH);
    append();
    while (answers.length === 0) {
      rig.clock.pass(TIMING.heartbeatMs);
      announce("n2");
    }
    commit();
    expect([answers, rig.role, machine.state]).toMatchObject([[TRY_AGAIN], "leader", { text: "" }]);
  });
});

describe("a slow command whose outcome is lost with its leader", () => {
  async function afterLoss(tookMs: number) {
    const leader = await afterFirstOutcome();
    const client = leader.register();
    leader.call("add", tookMs, client, 1);
    leader.append();
    leader.loseAndRegainLeadership();
    const retry = () => {
      const answers = leader.call("add", tookMs, client, 1);
      leader.commit();
      return resultOf(answers);
    };
    return { ...leader, retry };
  }

  test("is executed without another run if the state is still the same", async () => {
    const { machine, runs, retry } = await afterLoss(SLOW_MS);
    expect([retry(), runs, machine.state]).toMatchObject([{ ok: true, value: 1 }, ["add to 0"], { n: 1 }]);
  });

  test.each([true, false])(
    "is executed after a command that has changed nothing (committed: %s)",
    async (isCommitted) => {
      const { machine, call, commit, retry } = await afterLoss(SLOW_MS);
      call("fill", 0);
      if (isCommitted) commit();
      expect([retry(), machine.state]).toMatchObject([{ ok: true, value: 1 }, { n: 1 }]);
    },
  );

  test.each([true, false])(
    "is rejected once the state has changed, with the handler and the election timeout (committed: %s)",
    async (isCommitted) => {
      const { machine, call, commit, retry } = await afterLoss(SLOW_MS);
      call("add");
      if (isCommitted) commit();
      const reason = expect.stringMatching(`handler add took ${SLOW_MS} ms.*election timeout of 100 ms`);
      expect([retry(), machine.state]).toMatchObject([{ ok: false, cause: "tooSlow", reason }, { n: 1 }]);
    },
  );

  test("runs again on a changed state if it took less than the election timeout", async () => {
    const { call, retry } = await afterLoss(TIMING.heartbeatMs + 1);
    call("add");
    expect(retry()).toEqual({ ok: true, value: 2 });
  });
});
