import { beforeEach, describe, expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import { StateMachineHost } from "../../../../src/lib/service/apply/state-machine-host.ts";
import type { ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { PendingProposals } from "../../../../src/lib/service/requests/pending-proposals.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { JournalMachine } from "../../raft/driver/journal-machine.ts";
import { settledLeader, utf8 } from "../../raft/driver/rig.ts";

const command = (index: number, text = `c${index}`, term = 1): Entry => ({
  type: "command",
  index,
  term,
  command: encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: utf8(text) }),
});
const noOp = (index: number, term = 1): Entry => ({ type: "noOp", index, term });

let machine: JournalMachine;
let proposals: PendingProposals;
let host: StateMachineHost;
const clock = new VirtualClock();

beforeEach(() => {
  machine = new JournalMachine();
  let lastRequestId = 0;
  proposals = new PendingProposals(0, () => ++lastRequestId);
  host = new StateMachineHost(new Sessions(machine, new Store()), proposals, 0, clock);
});

/** Returns the chunks of a snapshot that is taken after these commands. */
async function snapshotOf(...texts: string[]): Promise<Uint8Array[]> {
  const other = new StateMachineHost(new Sessions(new JournalMachine(), new Store()), proposals, 0, clock);
  other.apply(texts.map((text, i) => command(i + 1, text)));
  const chunks: Uint8Array[] = [];
  for await (const chunk of other.snapshot()) chunks.push(chunk);
  return chunks;
}

async function* stream(chunks: readonly Uint8Array[]): AsyncIterable<Uint8Array> {
  yield* chunks;
}

describe("committed entries", () => {
  test("reach the state machine in order, and those that are not commands only advance the applied index", () => {
    host.apply([noOp(1), command(2), command(3)]);
    host.apply([noOp(4, 2), command(5, "c5", 2)]);
    expect(machine.journal).toEqual(["c2", "c3", "c5"]);
    expect(host.appliedIndex).toBe(5);
  });

  test("resolve the proposals and the reads that wait for their index, once they are applied", () => {
    const answers: ClientResponse[] = [];
    let served = 0;
    proposals.answer(
      proposals.openCommand(0, (answer) => answers.push(answer), { type: "register" }),
      { type: "accepted", index: 2, term: 1 },
      null,
    );
    proposals.answer(
      proposals.openRead(
        0,
        () => undefined,
        () => {
          served += 1;
        },
      ),
      { type: "readAt", index: 2 },
      null,
    );
    host.apply([command(1)]);
    expect([answers, served]).toEqual([[], 0]);
    host.apply([command(2)]);
    expect(answers).toEqual([{ type: "ok", index: 2, result: utf8("c2@2") }]);
    expect(served).toBe(1);
  });
});

describe("a slow state machine", () => {
  const all = Array.from({ length: 100 }, (_, at) => command(at + 1));

  test.each([
    ["1 ms", 1, 10],
    ["0.1 ms", 0.1, 100],
    ["a second", 1000, 1],
  ])(
    "that takes %s per command yields to the event loop after about 10 ms, and applies the remaining commands later, in order",
    (_, ms, first) => {
      machine.onApply = () => clock.freeze(ms);
      host.apply(all.slice(0, 50));
      host.apply(all.slice(50));
      expect(host.appliedIndex).toBe(first);
      for (; host.isBehind; host.apply([])) host.beginTurn();
      expect(machine.journal).toEqual(all.map(({ index }) => `c${index}`));
    },
  );

  test("with a backlog of entries does not apply those that an incoming snapshot covers", async () => {
    machine.onApply = () => clock.freeze(1000);
    host.apply([command(1, "a"), command(2, "b"), command(3)]);
    host.awaitRestore();
    host.beginTurn();
    host.apply([]);
    expect([machine.journal, host.isBehind]).toEqual([["a"], false]);
    await host.restore(2, stream(await snapshotOf("a", "b")));
    expect(machine.journal).toEqual(["a", "b", "c3"]);
  });
});

describe("while a snapshot is being restored", () => {
  test("committed entries wait, and the entries that the snapshot covers are not applied afterwards", async () => {
    host.awaitRestore();
    host.apply([command(2, "again"), command(3)]);
    expect([machine.journal, host.appliedIndex]).toEqual([[], 0]);
    await host.restore(2, stream(await snapshotOf("a", "b")));
    expect(machine.journal).toEqual(["a", "b", "c3"]);
    expect(host.appliedIndex).toBe(3);
  });

  test("committed entries keep waiting if a second restore is pending when the first completes", async () => {
    host.awaitRestore();
    host.awaitRestore();
    host.apply([command(4)]);
    await host.restore(2, stream(await snapshotOf("a", "b")));
    expect(machine.journal).toEqual(["a", "b"]);
    await host.restore(3, stream(await snapshotOf("a", "b", "c")));
    expect(machine.journal).toEqual(["a", "b", "c", "c4"]);
  });
});

test("entries that a snapshot covers are not applied again when they arrive after the restore", async () => {
  host.awaitRestore();
  await host.restore(3, stream(await snapshotOf("a", "b", "c")));
  host.apply([command(2, "again"), command(3, "again"), command(4)]);
  expect([machine.journal, host.appliedIndex]).toEqual([["a", "b", "c", "c4"], 4]);
});

describe("a failure in the state machine", () => {
  test.each([
    ["a plain one", new Error("division by zero")],
    ["an operating error of the machine's own", new GraftError("INVALID_OPTION", "division by zero")],
  ])(
    "gives APPLY_FAILED with the entry's index and stops applying when apply() throws an exception (%s)",
    (_kind, error) => {
      machine.onApply = (_command, index) => {
        if (index === 2) throw error;
      };
      expect(() => host.apply([command(1), command(2), command(3)])).toThrow(
        expect.objectContaining({
          code: "APPLY_FAILED",
          values: { index: 2, reason: "division by zero" },
          message: "entry 2: division by zero",
        }),
      );
      expect(machine.journal).toEqual(["c1"]);
    },
  );

  test.each([
    ["", 0],
    [", in a session as well", 1],
  ])("is raised as APPLY_FAILED when apply() returns something other than bytes%s", (_, clientId) => {
    Object.assign(machine, { apply: () => "12" });
    const entry = encodeEnvelope({ type: "propose", clientId, sequence: 1, command: utf8("x") });
    host.apply([{ type: "command", index: 1, term: 1, command: encodeEnvelope({ type: "register" }) }]);
    expect(() => host.apply([{ type: "command", index: 2, term: 1, command: entry }])).toThrow(
      expect.objectContaining({
        code: "APPLY_FAILED",
        message: "entry 2: apply() gave String where a Uint8Array was due",
      }),
    );
  });

  test("stops the node, and the client gets UNCERTAIN", async () => {
    const rig = await settledLeader({ size: 1 });
    rig.machine.onApply = () => {
      throw new Error("division by zero");
    };
    const asked = rig.propose("x");
    rig.clock.settle();
    rig.sync();
    await rig.driver.close();
    expect(rig.stopped.map((error) => error?.code)).toEqual(["APPLY_FAILED"]);
    expect(rig.stopped[0]?.values).toMatchObject({ index: 2 });
    expect(asked.answers).toMatchObject([{ code: "UNCERTAIN", mayHaveExecuted: true }]);
  });

  test("during a query gives the client INVALID_REQUEST, and the state machine keeps working", () => {
    expect(host.query(utf8("nonsense"))).toMatchObject({ code: "INVALID_REQUEST", mayHaveExecuted: false });
    host.apply([command(1)]);
    expect(host.query(utf8("count"))).toEqual({ type: "ok", index: 1, result: utf8("1") });
    Object.assign(machine, { query: () => ({ count: 1 }) });
    expect(host.query(utf8("count"))).toMatchObject({
      code: "INVALID_REQUEST",
      message: expect.stringMatching(/^query\(\) gave/),
    });
  });
});

test("a snapshot holds the state at the time of the call, even if more entries are applied while it is read", async () => {
  host.apply([command(1, "a"), command(2, "b")]);
  const chunks = host.snapshot();
  host.apply([command(3, "c")]);
  const read: Uint8Array[] = [];
  for await (const chunk of chunks) read.push(chunk);
  const other = new JournalMachine();
  const copy = new StateMachineHost(new Sessions(other, new Store()), proposals, 0, clock);
  copy.awaitRestore();
  await copy.restore(2, stream(read));
  expect(other.journal).toEqual(["a", "b"]);
});
