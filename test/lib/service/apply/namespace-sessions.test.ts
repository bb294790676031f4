/** Each namespace has its own client sessions, in the log and in snapshots. */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { encodeEnvelope, encodeLoggedCommand, encodeRegistration } from "../../../../src/lib/service/apply/envelope.ts";
import { SectionReader } from "../../../../src/lib/service/apply/snapshot-sections.ts";
import { extendedCommands, type LoggedStoreCommand, loggedCommands } from "../../../../src/lib/wire/store-codec.ts";
import { Replica } from "../../node/restore/old-cluster.ts";

const PUT = extendedCommands.encode({ transaction: { writes: [{ key: "k", value: Uint8Array.of(1) }] } });

const operator = (command: LoggedStoreCommand) => encodeLoggedCommand(loggedCommands.encode(command));
const create = (namespace: string, sessions = 10) =>
  operator({ createNamespace: { namespace, limits: [{ name: "sessions", value: sessions }] } });

function put(clientId: number, sequence: number, namespace?: string): Uint8Array {
  const pipelining = { floor: sequence, target: "extended" } as const;
  const request = { type: "propose", clientId, sequence, command: PUT, pipelining } as const;
  return encodeEnvelope(namespace === undefined ? request : { ...request, namespace });
}

/** Applies the entries to `replica`, and returns for each the index in its response, or its error code. */
const applyAll = (replica: Replica, ...entries: Uint8Array[]) =>
  entries.map((entry) => {
    const response = replica.sessions.apply(entry, ++replica.index);
    return response.type === "ok" ? response.index : response.code;
  });

function replicaOf(...entries: Uint8Array[]): Replica {
  const replica = new Replica();
  applyAll(replica, ...entries);
  return replica;
}

async function restored(data: Buffer): Promise<Replica> {
  const replica = new Replica();
  await replica.sessions.restore(Readable.from([...data].map((byte) => Uint8Array.of(byte))));
  replica.index = 100;
  return replica;
}

test("a client's registration in a namespace is encoded in the log as the field register_client of a LoggedStoreCommand", () => {
  const body = encodeRegistration(7, "shop").subarray(26 + "shop".length);
  expect(Buffer.compare(body, loggedCommands.encode({ registerClient: {} }))).toBe(0);
});

test("encodeEnvelope throws when asked to encode a namespace's command in an old log entry format that has no namespaces", () => {
  const command = { type: "propose", clientId: 0, sequence: 0, command: PUT, namespace: "shop" } as const;
  expect(() => encodeEnvelope(command)).toThrow("only envelope 7");
  expect(() => encodeEnvelope({ ...command, pipelining: { floor: 0, target: "store" } })).toThrow("only envelope 7");
});

test("a command changes the keys of its own namespace only", () => {
  const replica = replicaOf(create("shop"), put(0, 0, "shop"));
  expect([replica.entries, replica.store.namespaces.get("shop")?.state.keys.size]).toEqual([[], 1]);
});

test("a client id of one namespace is unknown in every other namespace, where its cached results cannot be read either", () => {
  const replica = replicaOf(create("shop"), create("bank"), encodeRegistration(7, "shop"), encodeRegistration(8));
  expect(applyAll(replica, put(7, 1, "shop"), put(8, 1), put(7, 1, "shop"))).toEqual([5, 6, 5]);
  expect(applyAll(replica, put(7, 1, "bank"), put(7, 1), put(8, 1, "shop"))).toEqual(Array(3).fill("SESSION_EXPIRED"));
  const { sessions } = replica;
  const outcomes = [sessions.outcomeOf(7, 1, "bank"), sessions.outcomeOf(7, 1), sessions.outcomeOf(8, 1, "shop")];
  expect(outcomes).toEqual([null, null, null]);
  expect(sessions.outcomeOf(7, 1, "shop")).toMatchObject({ index: 5 });
});

test("a namespace that exceeds its session limit loses its own least recently used sessions, and other namespaces lose none", () => {
  const replica = replicaOf(create("shop", 2), create("bank"), encodeRegistration(1), encodeRegistration(2, "bank"));
  const register = (id: number) => encodeRegistration(id, "shop");
  applyAll(replica, register(3), register(4), register(5), put(4, 1, "shop"), register(6));
  const commands = [put(1, 1), put(2, 1, "bank"), ...[3, 4, 5, 6].map((id) => put(id, 2, "shop"))];
  const hasExpired = applyAll(replica, ...commands).map((outcome) => outcome === "SESSION_EXPIRED");
  expect(hasExpired).toEqual([false, false, true, false, true, false]);
});

test("entries for a namespace that does not exist get UNKNOWN_NAMESPACE with the namespace's name, and create no session", () => {
  const replica = new Replica();
  expect(replica.sessions.apply(encodeRegistration(7, "shop"), 1)).toMatchObject({
    code: "UNKNOWN_NAMESPACE",
    message: expect.stringContaining("shop"),
  });
  expect([...applyAll(replica, put(0, 0, "shop")), replica.sessions.count]).toEqual(["UNKNOWN_NAMESPACE", 0]);
});

test("deleting a namespace ends the sessions of that namespace, and no other sessions", () => {
  const replica = replicaOf(create("shop"), encodeRegistration(7, "shop"), put(7, 1, "shop"), encodeRegistration(8));
  applyAll(replica, operator({ deleteNamespace: { namespace: "shop" } }));
  expect([replica.sessions.count, replica.sessions.outcomeOf(7, 1, "shop")]).toEqual([1, null]);
});

test("a snapshot uses format version 3 only when a namespace has sessions, and restoring it brings those sessions back", async () => {
  const replica = replicaOf(create("shop"), create("bank"), encodeRegistration(1));
  expect((await replica.data())[0]).toBe(2);
  applyAll(replica, encodeRegistration(2, "shop"), encodeRegistration(3, "bank"), put(2, 1, "shop"));
  const data = await replica.data();
  expect(data[0]).toBe(3);
  expect(await new SectionReader(Readable.from([data])).skipSessions()).toBe(3);
  const copy = await restored(data);
  expect(await copy.data()).toEqual(data);
  expect(applyAll(copy, put(2, 1, "shop"), put(2, 1, "bank"), put(3, 1, "bank"))).toEqual([6, "SESSION_EXPIRED", 103]);
});

test("a snapshot that is truncated in the middle of a namespace's sessions fails with SNAPSHOT_UNREADABLE", async () => {
  const data = await replicaOf(create("shop"), encodeRegistration(2, "shop")).data();
  for (const length of [9, 12, 20])
    await expect(restored(data.subarray(0, length))).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
});

test("the log entries and the snapshot in a fixture with namespaces still load to the expected sessions, so the format has not changed", async () => {
  const fixture = JSON.parse(readFileSync(new URL("fixtures/namespace-sessions.json", import.meta.url), "utf8"));
  const replayed = replicaOf(...fixture.entries.map((entry: string) => Buffer.from(entry, "hex")));
  const loaded = await restored(Buffer.from(fixture.snapshot, "hex"));
  for (const replica of [replayed, loaded]) {
    expect(applyAll(replica, put(7, 1, "shop"), put(7, 1, "bank"), put(8, 1))).toEqual([6, 7, 8]);
    expect(replica.entries).toEqual(["k 8 01"]);
  }
});
