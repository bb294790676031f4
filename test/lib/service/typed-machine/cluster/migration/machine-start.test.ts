/** How nodes with and without a typed state machine apply one log, before and after the machine has started. */

import { describe, expect, test } from "vitest";
import type { Entry } from "../../../../../../src/lib/raft/core/entry.ts";
import {
  encodeEnvelope,
  encodeOutcomeEnvelope,
  encodePartEnvelope,
  encodeRegistration,
} from "../../../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../../../src/lib/service/apply/sessions.ts";
import { MachineStart } from "../../../../../../src/lib/service/typed-machine/cluster/migration/machine-start.ts";
import { defineMachine } from "../../../../../../src/lib/service/typed-machine/definition.ts";
import { encodeCall } from "../../../../../../src/lib/service/typed-machine/format.ts";
import { TypedMachine } from "../../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { byteStringOf } from "../../../../../../src/lib/store/keys/bytes.ts";
import { encodeCommand } from "../../../../../../src/lib/store/keys/format.ts";
import { Store } from "../../../../../../src/lib/store/store.ts";
import { entriesOf } from "../../logged-outcomes.ts";
import { encodeInUse } from "../../old-entries.ts";

const DEFINITION = defineMachine({ initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });

const plain = (command: Uint8Array) => encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command });
const CALL = encodeCall("command", "add", undefined);
const ADD = plain(CALL);
const RECORD = plain(encodeInUse(["add"]));
const PUT = plain(encodeCommand({ type: "put", key: byteStringOf("k"), value: Buffer.from("v") }));

function node({ hasModule = true, isFoundedWithMachine = false } = {}) {
  const machine = new TypedMachine(DEFINITION);
  const store = new Store();
  const sessions = new Sessions(hasModule ? machine : null, store);
  const log: Entry[] = [];
  sessions.followLog(new MachineStart((index) => log[index - 1]), isFoundedWithMachine);
  /** Appends all commands, and then applies them. */
  function commit(term: number, ...commands: Uint8Array[]) {
    const first = log.length + 1;
    log.push(...commands.map((command, at) => ({ type: "command", index: first + at, term, command }) as const));
    return commands.map((command, at) => sessions.apply(command, first + at));
  }
  const snapshot = async (): Promise<Buffer> => {
    const chunks: Uint8Array[] = [];
    for await (const chunk of sessions.snapshot()) chunks.push(chunk);
    return Buffer.concat(chunks);
  };
  const restore = (bytes: Uint8Array) =>
    sessions.restore(
      (async function* () {
        yield bytes;
      })(),
    );
  return { machine, store, sessions, log, commit, snapshot, restore };
}

function firstOutcome(machine = new TypedMachine(DEFINITION)): Uint8Array[] {
  const { parts, last } = entriesOf(machine.firstOutcome(1));
  return [...parts.map(encodePartEnvelope), encodeOutcomeEnvelope({ clientId: 0, sequence: 0 }, last)];
}

describe("before the state machine has started", () => {
  test("a command that a leader without a machine has logged has no effect, even if a later leader has one", () => {
    const { machine, sessions, log, commit } = node();
    log.push(
      { type: "command", index: 1, term: 1, command: ADD },
      { type: "command", index: 2, term: 2, command: RECORD },
    );
    sessions.apply(ADD, 1);
    sessions.apply(RECORD, 2);
    commit(2, ADD);
    expect(machine.state).toEqual({ n: 1 });
  });

  test("a node with the module has the same results and snapshots as a node without, and reads them", async () => {
    const nodes = [node(), node({ hasModule: false })];
    const [one, other] = nodes.map(({ commit }) => commit(1, PUT, ADD, plain(encodeCall("command", "unknown", 1))));
    const [snapshot, otherSnapshot] = await Promise.all(nodes.map((each) => each.snapshot()));
    expect([one, snapshot]).toEqual([other, otherSnapshot]);
    const restored = node();
    await restored.restore(snapshot);
    expect([restored.store.state.keys.size, restored.sessions.hasMachineState]).toEqual([1, false]);
  });
});

describe("a command that an older typed leader has logged just before its first record", () => {
  test("is executed", () => {
    const { machine, commit } = node();
    commit(1, ADD, ADD, RECORD);
    expect(machine.state).toEqual({ n: 2 });
  });

  test("is executed by a founder, even if the record was lost", () => {
    const { machine, commit } = node({ isFoundedWithMachine: true });
    commit(1, ADD);
    expect(machine.state).toEqual({ n: 1 });
  });

  test("stops a node at which the record arrives only after the command was applied", () => {
    const { commit } = node();
    commit(1, ADD);
    expect(() => commit(1, RECORD)).toThrow("start it again");
  });
});

describe("once the state machine has started", () => {
  test.each([
    ["a record", () => [RECORD]],
    ["the first outcome", firstOutcome],
  ])("with %s, a node without the module stops, and refuses the snapshots", async (_, entries) => {
    expect(() => node({ hasModule: false }).commit(1, ...entries())).toThrow("--state-machine");
    const typed = node();
    typed.commit(1, ...entries());
    await expect(node({ hasModule: false }).restore(await typed.snapshot())).rejects.toThrow("--state-machine");
  });

  test("a cluster of keys keeps its keys in its snapshots", async () => {
    const typed = node();
    typed.commit(1, PUT, RECORD, ADD);
    const restored = node();
    await restored.restore(await typed.snapshot());
    expect([restored.store.state.keys.size, restored.machine.state]).toEqual([1, { n: 1 }]);
  });

  test("a snapshot that lacks the machine's state is refused", async () => {
    const typed = node();
    typed.commit(1, RECORD, ADD);
    await expect(typed.restore(await node({ hasModule: false }).snapshot())).rejects.toThrow("lacks the data");
  });
});

describe("an outcome whose base is not the applied state", () => {
  function withStaleOutcome() {
    const typed = node();
    typed.commit(1, encodeRegistration(7), ...firstOutcome(typed.machine));
    const outcomeOf = (sequence: number): Uint8Array => {
      const run = typed.machine.beginRun();
      const { last } = entriesOf(run.append(run.run(CALL) as never, 1));
      return encodeOutcomeEnvelope({ clientId: 7, sequence }, last);
    };
    return { ...typed, outcomeOf };
  }

  test("is not executed and leaves its session as it is, so the command can be sent again", async () => {
    const { machine, commit, snapshot, outcomeOf } = withStaleOutcome();
    const stale = outcomeOf(2);
    commit(1, outcomeOf(1));
    const before = await snapshot();
    expect(commit(1, stale)).toMatchObject([{ code: "NOT_LEADER", mayHaveExecuted: false }]);
    expect(await snapshot()).toEqual(before);
    expect([commit(1, outcomeOf(2)), machine.state]).toMatchObject([[{ type: "ok" }], { n: 2 }]);
  });

  test("gets the stored result if it is a duplicate", () => {
    const { machine, commit, outcomeOf } = withStaleOutcome();
    const [first, second] = commit(1, outcomeOf(1), outcomeOf(1));
    expect([second, machine.state]).toEqual([first, { n: 1 }]);
  });
});
