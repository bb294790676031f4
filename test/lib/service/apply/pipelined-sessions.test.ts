/**
 * Tests client sessions that have many commands in flight, the built-in store running beside an application's state
 * machine, and the log and snapshot formats of both.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { encodeEnvelope, encodeRegistration } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { Target } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { Store } from "../../../../src/lib/store/store.ts";

/** Returns a state machine that keeps its commands as text, and answers each with `resultBytes` zero bytes. */
function journal(resultBytes = 1) {
  const machine = {
    text: "",
    apply(command: Uint8Array) {
      machine.text += Buffer.from(command).toString();
      return new Uint8Array(resultBytes);
    },
    query: () => new Uint8Array(),
    snapshot: () => [Buffer.from(machine.text)],
    async restore(chunks: AsyncIterable<Uint8Array>) {
      machine.text = (await joined(chunks)).toString();
    },
  };
  return machine;
}

async function joined(chunks: AsyncIterable<Uint8Array>) {
  const all = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all);
}

async function* inChunks(bytes: Uint8Array) {
  for (let at = 0; at < bytes.length; at += 5) yield bytes.subarray(at, at + 5);
}

function rig(resultBytes = 1) {
  const machine = journal(resultBytes);
  const store = new Store();
  const sessions = new Sessions(machine, store);
  let index = 1;
  sessions.apply(encodeRegistration(7), index);
  /** Applies one command of the session, and returns the log index in its response, or the error code. */
  const submit = (
    sequence: number,
    floor: number,
    command = Buffer.from(String(sequence)) as Uint8Array,
    target: Target = "machine",
  ) => {
    const response = sessions.apply(
      encodeEnvelope({ type: "propose", clientId: 7, sequence, command, pipelining: { floor, target } }),
      ++index,
    );
    return response.type === "ok" ? response.index : response.code;
  };
  return { machine, store, sessions, submit };
}

const PUT = encodeCommand({ type: "put", key: "a", value: Uint8Array.of(1) });

test("a session executes commands in the order of their sequence numbers, and refuses a command that arrives early with OUT_OF_ORDER", () => {
  const { machine, submit } = rig();
  expect([submit(2, 1), submit(1, 1), submit(3, 1), submit(2, 1), submit(3, 1)]).toEqual([
    "OUT_OF_ORDER",
    3,
    "OUT_OF_ORDER",
    5,
    6,
  ]);
  expect(machine.text).toBe("123");
});

test("a session keeps each result until the client confirms it, and answers a repeated command without executing it again", () => {
  const { machine, submit } = rig();
  const first = [submit(1, 1), submit(2, 1), submit(3, 1)];
  expect([submit(1, 1), submit(2, 1), submit(3, 1)]).toEqual(first);
  submit(4, 3);
  expect([submit(2, 1), submit(3, 1), machine.text]).toEqual(["INVALID_REQUEST", first[2], "1234"]);
});

test("a session skips the sequence numbers that its client has given up on, and never executes those commands afterwards", () => {
  const { machine, submit } = rig();
  submit(1, 1);
  expect([submit(4, 4), submit(2, 1), submit(3, 3), machine.text]).toEqual([
    3,
    "INVALID_REQUEST",
    "INVALID_REQUEST",
    "14",
  ]);
});

test("a session that holds too many bytes of results refuses further commands until its client confirms some results", () => {
  const { submit } = rig(1_000_000);
  const outcomes = Array.from({ length: 10 }, (_, at) => submit(at + 1, 1));
  expect([outcomes.indexOf("OUT_OF_ORDER"), submit(10, 2)]).toEqual([9, 12]);
});

test("commands for the key-value store reach only the store, and commands for the application's state machine reach only that machine", () => {
  const { machine, store, submit } = rig();
  submit(1, 1, PUT, "store");
  expect([machine.text, store.state.keys.size]).toEqual(["", 1]);
  submit(2, 1, encodeCommand({ type: "delete", key: "a" }));
  expect([machine.text.length > 0, store.state.keys.size]).toEqual([true, 1]);
});

test("one snapshot holds the sessions, the store and the state machine", async () => {
  const { sessions, submit } = rig();
  const outcomes = [submit(1, 1), submit(2, 1, PUT, "store")];
  const snapshot = sessions.snapshot();
  submit(3, 3);
  const bytes = await joined(snapshot);
  const copy = rig();
  await copy.sessions.restore(inChunks(bytes));
  expect([copy.submit(1, 1), copy.submit(2, 1), copy.machine.text, copy.store.state.keys.size]).toEqual([
    ...outcomes,
    "1",
    1,
  ]);
  await expect(new Sessions(null, new Store()).restore(inChunks(bytes))).rejects.toMatchObject({
    code: "SNAPSHOT_UNREADABLE",
  });
});

test("snapshots keep version 1 of their format until the first pipelined command is applied", async () => {
  const { sessions, submit } = rig();
  const version = async () => (await joined(sessions.snapshot()))[0];
  expect(await version()).toBe(1);
  submit(1, 1);
  expect(await version()).toBe(2);
});

test("the log entries and the snapshot in a fixture with pipelined sessions still load to the expected state, so the format has not changed", async () => {
  const fixture = JSON.parse(readFileSync(new URL("fixtures/sessions-2.json", import.meta.url), "utf8"));
  const replayed = new Sessions(journal(), new Store());
  const restored = new Sessions(journal(), new Store());
  for (const [at, entry] of fixture.entries.entries()) replayed.apply(Buffer.from(entry, "hex"), at + 1);
  await restored.restore(inChunks(Buffer.from(fixture.snapshot, "hex")));
  for (const sessions of [replayed, restored])
    expect((await joined(sessions.snapshot())).toString("hex")).toBe(fixture.snapshot);
});
