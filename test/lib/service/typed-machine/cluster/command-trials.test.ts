/**
 * The leader runs each command of a typed state machine on the state as it will be at the end of its log, and appends
 * the outcome.
 */
import { describe, expect, test, vi } from "vitest";
import { lastPosition } from "../../../../../src/lib/raft/core/log.ts";
import { UNCOMMITTED_ENTRIES_MAX } from "../../../../../src/lib/raft/core/propose.ts";
import { encodeOutcomeEnvelope } from "../../../../../src/lib/service/apply/envelope.ts";
import type { SessionLimits } from "../../../../../src/lib/service/ports/store.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { decodeMachineResult, encodeCall } from "../../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { readyLeader, TIMING } from "../../../raft/driver/rig.ts";

const TOO_MANY = 1_000_000;
const OK = { type: "ok" };
const INVALID = { code: "INVALID_REQUEST", mayHaveExecuted: false };
const OUT_OF_ORDER = { code: "OUT_OF_ORDER", mayHaveExecuted: false };
const NOT_LEADER = { code: "NOT_LEADER", mayHaveExecuted: false };
const OVERLOADED = { code: "OVERLOADED", mayHaveExecuted: false };
const EXPIRED = { code: "SESSION_EXPIRED" };
const PROMISED = { ok: false, cause: "async", reason: expect.stringContaining("the validator returned a promise") };

const resultsIn = (answers) => answers.map((answer) => answer.type === "ok" && decodeMachineResult(answer.result));

const spread = (count: number): number => Math.max(0, ...Array(count).fill(0));
const pages = (items: number, size: number): number => (items <= 0 ? 0 : 1 + pages(items - size, size));

type InSession = [clientId?: number, sequence?: number, floor?: number];

/**
 * Returns a leader with a typed state machine, and helpers that drive it. The command `split` overflows the stack until
 * `setSize` has changed the size from its initial 0.
 */
async function leaderWith({ commandMs = 0, size = 3 } = {}) {
  const runs: string[] = [];
  const note = (run: string): void => {
    runs.push(run);
    rig.clock.freeze(commandMs);
  };
  const typedMachine = new TypedMachine(
    defineMachine({
      initial: () => ({ size: 0 }),
      schemas: {
        validated: { "~standard": { validate: (count) => ({ value: spread(Number(count)) }) } },
        promised: {
          "~standard": {
            validate(value) {
              note("validate");
              return runs.length === 1 ? Promise.resolve({ value }) : { value };
            },
          },
        },
      },
      commands: {
        validated() {},
        promised: () => spread(TOO_MANY),
        spread: (_, count: number) => spread(count),
        echo: (_, text: string) => text,
        text: (_, length: number) => "x".repeat(length),
        setSize(state, next: number) {
          note(`${state.size} to ${next}`);
          state.size = next;
        },
        split(state, items: number) {
          note(`split by ${state.size}`);
          return pages(items, state.size);
        },
      },
    }),
  );
  const rig = await readyLeader({ size, typedMachine });
  const announce = (id: string): void => rig.report(id, { commands: typedMachine.announcement });
  const send = (
    target: "machine" | "store",
    command: Uint8Array,
    ...[clientId = 0, sequence = 0, floor]: InSession
  ) => {
    const pipelining = { floor: floor ?? Math.sign(sequence), target };
    return rig.request({ type: "propose", clientId, sequence, command, pipelining }).answers;
  };
  const call = (name: string, input: number | string, ...session: InSession) =>
    send("machine", encodeCall("command", name, input), ...session);
  const write = (...session: InSession) => send("store", new Uint8Array(), ...session);
  /** Lets the leader append and sync every command that is ready, and returns its last log index. */
  const append = (): number => {
    do rig.clock.settle();
    while (rig.storage.sync());
    return lastPosition(rig.state.log).index;
  };
  const commitTo = (index: number): void => rig.acknowledge("n2", rig.state.term, index);
  const commit = (): void => {
    for (let round = 0; round < 100 && append() > rig.state.commitIndex; round += 1) commitTo(append());
  };
  const register = (): number => {
    const { answers } = rig.request({ type: "register" });
    commit();
    return answers[0]?.type === "ok" ? answers[0].index : 0;
  };
  const limit = (limits: Partial<SessionLimits>): void => {
    const { state } = rig.store;
    state.setLimits({ ...state.limits, ...state.operatorLimits, ...limits });
  };
  const depose = (): void => {
    rig.receiveHeartbeat("n2", rig.state.term + 1);
    append();
  };
  const elect = (): void => {
    rig.clock.pass(TIMING.electionTimeoutMaxMs);
    rig.receive("n2", rig.state.term, { type: "preVoteResponse", nextTerm: rig.state.term + 1, granted: true });
    append();
    rig.grant("n2", rig.state.term);
    expect(rig.role).toBe("leader");
    announce("n2");
  };
  if (size > 1) for (const id of ["n2", "n3"]) announce(id);
  commit();
  return { rig, typedMachine, runs, call, write, append, commitTo, commit, register, limit, depose, elect };
}

describe("a leader that test-runs each command before appending it", () => {
  test("runs it on the state that the uncommitted commands leave behind, without changing the applied state", async () => {
    const { typedMachine, runs, call, append, commit } = await leaderWith();
    call("setSize", 10);
    append();
    const answers = call("split", 100);
    append();
    expect([runs.splice(0), typedMachine.state]).toEqual([["0 to 10", "split by 10"], { size: 0 }]);
    commit();
    expect([runs, answers]).toMatchObject([[], [OK]]);
  });

  test.each(["spread", "validated"])(
    "refuses a command that overflows the stack (%s), while the commands before and after it succeed",
    async (name) => {
      const { rig, call, commit } = await leaderWith();
      const answers = [call("setSize", 1), call(name, TOO_MANY), call("split", 2)];
      commit();
      const message = expect.stringMatching(`"${name}".*Maximum call stack`);
      expect([answers.flat(), rig.stopped]).toMatchObject([[OK, { ...INVALID, message }, OK], []]);
    },
  );

  test("recognises the retry of a pending or refused command, so the test run is not repeated", async () => {
    const { runs, call, append, commit, register } = await leaderWith();
    const client = register();
    const answers = [append, commit, commit].map((step) => {
      const answer = call("split", 1, client, 1);
      step();
      return answer;
    });
    expect([answers.flat(), runs]).toMatchObject([[INVALID, INVALID, INVALID], ["split by 0"]]);
  });

  test("lets a command that failed just before the leader was deposed succeed on a later retry", async () => {
    const { call, append, commit, register, depose, elect } = await leaderWith();
    const client = register();
    const first = call("split", 1, client, 1);
    append();
    depose();
    elect();
    call("setSize", 1);
    const second = call("split", 1, client, 1);
    commit();
    expect([...first, ...second]).toMatchObject([NOT_LEADER, OK]);
  });

  test("refuses a command whose test run is slow and fails, without waiting for a majority", async () => {
    const { call, append } = await leaderWith({ commandMs: TIMING.heartbeatMs + 1 });
    const answers = call("split", 1);
    append();
    expect(answers).toMatchObject([INVALID]);
  });

  test("yields to the event loop between slow commands, and keeps them in order", async () => {
    const { rig, runs, call, append } = await leaderWith({ commandMs: 6 });
    for (const size of [1, 2, 3, 4]) call("setSize", size);
    let inFirstTurn = 0;
    rig.clock.afterInput(() => {
      inFirstTurn = runs.length;
    });
    append();
    expect([inFirstTurn, runs]).toEqual([2, ["0 to 1", "1 to 2", "2 to 3", "3 to 4"]]);
  });

  test("alternates between slow test runs and applying committed outcomes, one per event-loop turn", async () => {
    const { rig, typedMachine, runs, call, append, commitTo } = await leaderWith({ commandMs: 11 });
    const applyOutcome = typedMachine.applyOutcome.bind(typedMachine);
    typedMachine.applyOutcome = (outcome, index) => {
      runs.push("apply");
      rig.clock.freeze(11);
      return applyOutcome(outcome, index);
    };
    for (const size of [1, 2, 3]) call("setSize", size);
    const index = append();
    runs.length = 0;
    for (const size of [4, 5, 6]) call("setSize", size);
    const turns = [];
    const note = () => turns.push(runs.splice(0).join()) < 20 && rig.clock.afterInput(note);
    rig.clock.afterInput(note);
    commitTo(index);
    append();
    expect(turns.filter(Boolean)).toEqual(["apply", "3 to 4", "apply", "4 to 5", "apply", "5 to 6"]);
  });

  test("rejects a command whose validator returns a promise, and never runs its handler", async () => {
    const { rig, runs, call, commit } = await leaderWith();
    const answers = call("promised", 1);
    commit();
    expect([resultsIn(answers), runs, rig.stopped]).toMatchObject([[PROMISED], ["validate"], []]);
  });

  test("still executes a client's later commands after rejecting one whose validator returned a promise", async () => {
    const { call, commit, register } = await leaderWith();
    const client = register();
    const answers = [call("promised", 1, client, 1), call("setSize", 5, client, 2), call("split", 10, client, 3)];
    commit();
    expect(resultsIn(answers.flat())).toMatchObject([PROMISED, { ok: true }, { ok: true, value: 2 }]);
  });

  test("repeats its rejection of a command whose validator returned a promise when the client retries in a later term", async () => {
    const { runs, call, append, commit, register, depose, elect } = await leaderWith();
    const client = register();
    call("promised", 1, client, 1);
    append();
    depose();
    elect();
    const answers = call("promised", 1, client, 1);
    commit();
    expect([resultsIn(answers), runs]).toMatchObject([[PROMISED], ["validate"]]);
  });

  test("lets another client go next after one client's slow command", async () => {
    const { runs, call, append, register } = await leaderWith({ commandMs: 10 });
    const busy = register();
    const other = register();
    for (const sequence of [1, 2, 3]) call("setSize", sequence, busy, sequence);
    call("setSize", 9, other, 1);
    append();
    expect(runs).toEqual(["0 to 1", "1 to 9", "9 to 2", "2 to 3"]);
  });

  test("refuses new state machine commands, but not key-value writes, once its queue is a second behind", async () => {
    const { rig, call, write, commit } = await leaderWith({ commandMs: 1001, size: 1 });
    const answers = [call("setSize", 1), call("setSize", 2)];
    rig.clock.afterInput(() => answers.push(call("setSize", 3), write()));
    commit();
    answers.push(call("setSize", 4));
    commit();
    expect(answers.flat()).toMatchObject([OK, OK, OVERLOADED, OK, OK]);
  });

  test("does not run a command that expires while it waits in the queue", async () => {
    const { runs, call, commit } = await leaderWith({ commandMs: 11_000, size: 1 });
    const [, , late] = [1, 2, 3].map((size) => call("setSize", size));
    commit();
    expect(late).toMatchObject([{ mayHaveExecuted: false }]);
    expect(runs).not.toContain("2 to 3");
  });
});

describe("when slow commands from several clients queue up at the leader", () => {
  /**
   * Returns a leader to which each of `busyCount` clients has sent `burst` commands that take 180 ms each.
   * `whenPassed(ms, action)` runs `action` between two event-loop turns once `ms` have passed.
   */
  async function withBursts(busyCount: number, burst: number) {
    const leader = await leaderWith({ commandMs: 180, size: 1 });
    const { rig, call, register } = leader;
    const [modest = 0, ...busy] = Array.from({ length: 1 + busyCount }, register);
    const beganMs = rig.clock.nowMs();
    for (const client of busy)
      for (let sequence = 1; sequence <= burst; sequence += 1) call("setSize", 1, client, sequence);
    const whenPassed = (ms: number, action: () => void): void =>
      rig.clock.afterInput(() => (rig.clock.nowMs() >= beganMs + ms ? action() : whenPassed(ms, action)));
    return { ...leader, modest, busy, whenPassed };
  }

  test.each([1, 4])("a new client's command overtakes the long bursts of %i other clients", async (count) => {
    const { runs, call, commit, modest, whenPassed } = await withBursts(count, 24 / count);
    let answers = [];
    whenPassed(1700, () => {
      runs.length = 0;
      answers = call("setSize", 9, modest, 1);
    });
    commit();
    expect(answers).toMatchObject([OK]);
    // Bound the number of commands that ran first: a busy client that has used as little time as the new client may get
    // one turn before it.
    expect(runs.indexOf("1 to 9")).toBeLessThanOrEqual(2 * count - 1);
  });

  test("a client whose earlier commands have waited for a second gets OVERLOADED for its next command", async () => {
    const { call, commit, busy, whenPassed } = await withBursts(1, 24);
    let answers = [];
    whenPassed(1100, () => {
      answers = call("setSize", 9, busy[0], 25);
    });
    commit();
    expect(answers).toMatchObject([OVERLOADED]);
  });

  test("a new client gets OVERLOADED while other clients have waited a second for their first command to run", async () => {
    const { call, commit, modest, whenPassed } = await withBursts(20, 1);
    let answers = [];
    whenPassed(1100, () => {
      answers = call("setSize", 9, modest, 1);
    });
    commit();
    expect(answers).toMatchObject([OVERLOADED]);
  });

  test("key-value writes are still accepted after one client's commands have waited long in the queue", async () => {
    const { rig, typedMachine, call, write, append, register } = await leaderWith({ commandMs: 180 });
    const busy = register();
    const modest = register();
    for (let sequence = 1; sequence <= 3; sequence += 1) call("setSize", 1, busy, sequence);
    rig.clock.freeze(600);
    const index = append();
    let answers = [];
    // The first outcome uses up a turn, so the write arrives while the others wait to be applied.
    const apply = vi.spyOn(typedMachine, "applyOutcome").mockImplementationOnce((...args) => {
      rig.clock.freeze(50);
      rig.clock.afterInput(() => {
        answers = write(modest, 1);
      });
      apply.mockRestore();
      return typedMachine.applyOutcome(...args);
    });
    rig.arrive("n2", rig.state.term, { type: "appendAck", matchIndex: index });
    append();
    rig.acknowledge("n2", rig.state.term, append());
    expect(answers).toMatchObject([OK]);
  });
});

describe("a leader that test-runs commands on a predicted state", () => {
  test("ignores the effect of a client's command that follows a refused one, until the client resends it", async () => {
    const { call, commit, register } = await leaderWith();
    const client = register();
    const answers = [call("split", 1, client, 1), call("setSize", 5, client, 2), call("split", 1)];
    commit();
    answers.push(call("setSize", 5, client, 2, 2), call("split", 1));
    commit();
    expect(answers.flat()).toMatchObject([INVALID, OUT_OF_ORDER, INVALID, OK, OK]);
  });

  test("appends only one log entry when a client sends several failing commands in a row", async () => {
    const { call, append, register } = await leaderWith();
    const client = register();
    const before = append();
    for (const sequence of [1, 2, 3]) call("split", 1, client, sequence);
    expect(append()).toBe(before + 1);
  });

  test("ignores the effect of a command with an outdated sequence number or an unknown session", async () => {
    const { call, write, commit, register } = await leaderWith();
    const client = register();
    write(client, 2, 2);
    const answers = [call("setSize", 5, client, 1), call("setSize", 5, client + 1, 1), call("split", 1)];
    commit();
    expect(answers.flat()).toMatchObject([{ ...INVALID, mayHaveExecuted: true }, EXPIRED, INVALID]);
  });

  test("ignores the effect of a command that will be refused because its session caches too many results", async () => {
    const { call, commit, register } = await leaderWith();
    const client = register();
    for (let sequence = 1; sequence <= 34; sequence += 1) call("text", 250_000, client, sequence);
    const answers = [call("setSize", 5, client, 35), call("split", 1)];
    commit();
    expect(answers.flat()).toMatchObject([OUT_OF_ORDER, INVALID]);
  });

  test("accepts a client's commands when they alternate with that client's key-value writes", async () => {
    const { call, write, append, commitTo, register } = await leaderWith();
    const client = register();
    write(client, 1);
    append();
    const answers = [write(client, 2), call("setSize", 5, client, 3), write(client, 4), call("split", 1, client, 5)];
    commitTo(append());
    expect(answers.flat()).toMatchObject([OK, OK, OK, OK]);
  });

  test("does not confuse clients that have the same id in different namespaces", async () => {
    const { rig, call, commit, register } = await leaderWith();
    const clientId = register();
    rig.store.sessionLimits = () => rig.store.state.operatorLimits;
    const pipelining = { floor: 1, target: "extended" } as const;
    rig.request({ type: "propose", namespace: "other", clientId, sequence: 1, command: new Uint8Array(), pipelining });
    const answers = [call("setSize", 5, clientId, 2), call("split", 1)];
    commit();
    expect(answers.flat()).toMatchObject([OUT_OF_ORDER, INVALID]);
  });

  test("forgets the effect of a command that passed but could not be appended because of overload", async () => {
    const { call, write, append, commitTo, commit } = await leaderWith();
    const firstIndex = append() + 1;
    for (let count = 1; count < UNCOMMITTED_ENTRIES_MAX; count += 1) write();
    const answers = [call("setSize", 0), call("setSize", 5)];
    append();
    commitTo(firstIndex);
    answers.push(call("split", 1));
    commit();
    expect(answers.flat()).toMatchObject([OK, { code: "OVERLOADED" }, INVALID]);
  });

  test("ignores the effect of a command whose session a new client's registration is about to evict", async () => {
    const { rig, call, commit, register, limit } = await leaderWith();
    limit({ sessions: 2 });
    const oldest = register();
    register();
    rig.request({ type: "register" });
    const answers = [call("setSize", 5, oldest, 1), call("split", 1)];
    commit();
    expect(answers.flat()).toMatchObject([EXPIRED, INVALID]);
  });

  test("gives a retryable error to a command that failed only because the prediction was wrong", async () => {
    const { call, commit, register, limit } = await leaderWith();
    call("setSize", 5);
    limit({ resultBytes: 1000 });
    const oldest = register();
    const other = register();
    const answers = [call("text", 2000, other, 1), call("setSize", 0, oldest, 1), call("split", 1, other, 2)];
    commit();
    answers.push(call("split", 1, other, 2));
    commit();
    expect(answers.flat()).toMatchObject([OK, EXPIRED, NOT_LEADER, OK]);
  });

  test("test-runs only one command at a time while a memory alarm is waiting to be applied", async () => {
    const { rig, runs, call, append, commit } = await leaderWith();
    rig.driver.application.operatorHost.logCommand(rig.store.memoryAlarmCommand("n2"), () => {});
    const answers = [call("setSize", 5), call("split", 1)];
    append();
    expect(runs).toEqual(["0 to 5"]);
    commit();
    expect(answers.flat()).toMatchObject([OK, OK]);
  });

  test("pauses after 16 MiB of pending commands and results, until those commands are applied", async () => {
    const { runs, call, append, commit } = await leaderWith();
    for (let count = 0; count < 68; count += 1) call("echo", "x".repeat(125_000));
    const answers = call("setSize", 5);
    append();
    expect(runs).toEqual([]);
    commit();
    expect(answers).toMatchObject([OK]);
  });
});

describe("a new leader that has yet to apply a command from the previous term", () => {
  async function newLeader() {
    const leader = await leaderWith();
    const client = leader.register();
    const other = leader.register();
    const previous = lastPosition(leader.rig.state.log);
    const run = leader.typedMachine.beginRun();
    const outcome = run.append(run.run(encodeCall("command", "setSize", 5)), 2);
    const command = encodeOutcomeEnvelope({ clientId: client, sequence: 1 }, outcome);
    const entries = [{ type: "command", index: previous.index + 1, term: 2, command } as const];
    leader.depose();
    leader.rig.receive("n2", 2, { type: "appendEntries", prev: previous, entries, commitIndex: previous.index });
    leader.append();
    leader.elect();
    return { ...leader, client, other };
  }

  test("applies it before test-running any new command, and does not run it again on a retry", async () => {
    const { runs, call, commit, client } = await newLeader();
    const answers = [call("split", 1), call("setSize", 5, client, 1)];
    commit();
    expect([answers.flat(), runs]).toMatchObject([
      [OK, OK],
      ["0 to 5", "split by 5"],
    ]);
  });

  test("holds back new state machine commands, but lets the key-value writes of other clients through", async () => {
    const { call, write, append, commitTo, commit, client, other } = await newLeader();
    const answers = [call("split", 1, client, 2), write(client, 3), write(other, 1)];
    commitTo(append());
    expect(answers).toMatchObject([[], [], [OK]]);
    commit();
    expect(answers).toMatchObject([[OK], [OK], [OK]]);
  });

  test("answers a waiting new command with NOT_LEADER as soon as it steps down", async () => {
    const { rig, call } = await newLeader();
    const answers = call("split", 1);
    while (rig.role === "leader") rig.clock.pass(1);
    expect(answers).toMatchObject([NOT_LEADER]);
  });
});
