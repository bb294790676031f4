/**
 * Tests log entries of kind 7 ("envelope 7"). They carry the commands that a leader issues itself, such as the memory
 * alarm, which makes the store refuse writes.
 */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import {
  encodeEnvelope,
  encodeLeaderCommand,
  encodeLoggedCommand,
  encodeRegistration,
} from "../../../../src/lib/service/apply/envelope.ts";
import { decodeResult, encodeCommand } from "../../../../src/lib/store/keys/format.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { Replica } from "../../node/restore/old-cluster.ts";

const CLIENT = 9;
const alarmCommand = (node: string | null) => new Store().memoryAlarmCommand(node);
const alarmEntry = (node: string | null) => encodeLoggedCommand(alarmCommand(node));
const apply = (replica: Replica, entry: Uint8Array) => replica.sessions.apply(entry, ++replica.index);

/** Returns every form of log entry in which a leader of any release could wrap a client's `command`. */
const clientEntries = (command: Uint8Array): Uint8Array[] =>
  [
    { clientId: 0, sequence: 0 },
    { clientId: CLIENT, sequence: 1 },
    { clientId: CLIENT, sequence: 2, pipelining: { floor: 2, target: "machine" } as const },
    { clientId: CLIENT, sequence: 3, pipelining: { floor: 3, target: "store" } as const },
    { clientId: 0, sequence: 0, pipelining: { floor: 0, target: "store" } as const },
    { clientId: CLIENT, sequence: 4, pipelining: { floor: 4, target: "extended" } as const },
    { clientId: 0, sequence: 0, pipelining: { floor: 0, target: "extended" } as const },
  ].map((session) => encodeEnvelope({ type: "propose", command, ...session }));

test.each([
  [null, "n2"],
  ["n2", null],
])(
  "no client command, in any log entry format, can raise or clear the memory alarm (alarmed node: %s, attempted: %s)",
  (before, wanted) => {
    for (const bytes of [alarmCommand(wanted), alarmEntry(wanted)]) {
      const replica = new Replica();
      apply(replica, encodeRegistration(CLIENT));
      apply(replica, alarmEntry(before));
      for (const entry of [...clientEntries(bytes), encodeLeaderCommand(bytes)]) {
        expect(apply(replica, entry).type).toBe("ok");
        expect(replica.store.memoryAlarm).toBe(before);
      }
    }
  },
);

test("an internal log entry, such as a memory alarm, gives INVALID_REQUEST if it is truncated or names a session or namespace", () => {
  const replica = new Replica();
  for (const entry of [alarmEntry("n2").with(8, 1), alarmEntry("n2").with(25, 1), Uint8Array.of(7, 0)])
    expect(apply(replica, entry)).toMatchObject({ code: "INVALID_REQUEST" });
  expect(replica.store.memoryAlarm).toBeNull();
});

test("a write that was refused during a memory alarm gets the same refusal when it is retried after the alarm has ended", () => {
  const replica = new Replica();
  const command = encodeCommand({ type: "put", key: "k", value: Uint8Array.of(1) });
  const pipelining = { floor: 1, target: "store" } as const;
  const put = encodeEnvelope({ type: "propose", clientId: CLIENT, sequence: 1, command, pipelining });
  const [, , first, , retry] = [encodeRegistration(CLIENT), alarmEntry("n2"), put, alarmEntry(null), put].map((entry) =>
    apply(replica, entry),
  );
  expect(first?.type === "ok" && decodeResult(first.result)).toEqual({ type: "full", bytes: 258, allowed: 0 });
  expect([retry, replica.entries]).toEqual([first, []]);
});

test("during a memory alarm, a write from a client of release 0.1 is refused with a result type that the old client can decode", () => {
  const replica = new Replica();
  apply(replica, alarmEntry("n2"));
  const command = encodeCommand({ type: "put", key: "k", value: Uint8Array.of(1) });
  const response = apply(replica, encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command }));
  expect([response.type === "ok" && decodeResult(response.result), replica.entries]).toEqual([{ type: "invalid" }, []]);
});

test("saved log entries and a saved snapshot of feature level 3 still load to the expected state", async () => {
  const fixture = JSON.parse(readFileSync(new URL("fixtures/level-3.json", import.meta.url), "utf8"));
  const replayed = new Replica();
  const restored = new Replica();
  for (const entry of fixture.entries) apply(replayed, Buffer.from(entry, "hex"));
  await restored.sessions.restore(Readable.from([Buffer.from(fixture.snapshot, "hex")]));
  for (const replica of [replayed, restored]) {
    expect([replica.store.memoryAlarm, replica.entries]).toEqual(["n3", ["after 4 76"]]);
    expect((await replica.data()).toString("hex")).toBe(fixture.snapshot);
  }
  expect(Buffer.from(alarmEntry("n3")).toString("hex")).toBe(fixture.entries[4]);
});
