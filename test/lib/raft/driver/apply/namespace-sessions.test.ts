/** Each namespace has sessions of its own, in the log and in snapshots. */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import {
  encodeEnvelope,
  encodeLoggedCommand,
  encodeRegistration,
} from "../../../../../src/lib/raft/driver/apply/envelope.ts";
import { SectionReader } from "../../../../../src/lib/raft/driver/apply/snapshot-sections.ts";
import { extendedCommands, type LoggedStoreCommand, loggedCommands } from "../../../../../src/lib/wire/store-codec.ts";
import { Replica } from "../../../node/restore/old-cluster.ts";

const PUT = extendedCommands.encode({ transaction: { writes: [{ key: "k", value: Uint8Array.of(1) }] } });

const operator = (command: LoggedStoreCommand) => encodeLoggedCommand(loggedCommands.encode(command));
const create = (namespace: string, sessions = 10) =>
  operator({ createNamespace: { namespace, limits: [{ name: "sessions", value: sessions }] } });

function put(clientId: number, sequence: number, namespace?: string): Uint8Array {
  const pipelining = { floor: sequence, target: "extended" } as const;
  const request = { type: "propose", clientId, sequence, command: PUT, pipelining } as const;
  return encodeEnvelope(namespace === undefined ? request : { ...request, namespace });
}

/** Returns the index in each response, or its error code. */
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

test("a registration in a namespace is logged as the field register_client of a LoggedStoreCommand", () => {
  const body = encodeRegistration(7, "shop").subarray(26 + "shop".length);
  expect(Buffer.compare(body, loggedCommands.encode({ registerClient: {} }))).toBe(0);
});

test("a request of a namespace never gets an envelope that would apply it to default", () => {
  const command = { type: "propose", clientId: 0, sequence: 0, command: PUT, namespace: "shop" } as const;
  expect(() => encodeEnvelope(command)).toThrow("only envelope 7");
  expect(() => encodeEnvelope({ ...command, pipelining: { floor: 0, target: "store" } })).toThrow("only envelope 7");
});

test("a command changes the keys of its own namespace only", () => {
  const replica = replicaOf(create("shop"), put(0, 0, "shop"));
  expect([replica.entries, replica.store.namespaces.get("shop")?.state.keys.size]).toEqual([[], 1]);
});

test("a client id is unknown in every other namespace, and its result is not shown there", () => {
  const replica = replicaOf(create("shop"), create("bank"), encodeRegistration(7, "shop"), encodeRegistration(8));
  expect(applyAll(replica, put(7, 1, "shop"), put(8, 1), put(7, 1, "shop"))).toEqual([5, 6, 5]);
  expect(applyAll(replica, put(7, 1, "bank"), put(7, 1), put(8, 1, "shop"))).toEqual(Array(3).fill("SESSION_EXPIRED"));
  const { sessions } = replica;
  const outcomes = [sessions.outcomeOf(7, 1, "bank"), sessions.outcomeOf(7, 1), sessions.outcomeOf(8, 1, "shop")];
  expect(outcomes).toEqual([null, null, null]);
  expect(sessions.outcomeOf(7, 1, "shop")).toMatchObject({ index: 5 });
});

test("a namespace that exceeds its limit of sessions loses its own least recently used ones, and no others", () => {
  const replica = replicaOf(create("shop", 2), create("bank"), encodeRegistration(1), encodeRegistration(2, "bank"));
  const register = (id: number) => encodeRegistration(id, "shop");
  applyAll(replica, register(3), register(4), register(5), put(4, 1, "shop"), register(6));
  const commands = [put(1, 1), put(2, 1, "bank"), ...[3, 4, 5, 6].map((id) => put(id, 2, "shop"))];
  const hasExpired = applyAll(replica, ...commands).map((outcome) => outcome === "SESSION_EXPIRED");
  expect(hasExpired).toEqual([false, false, true, false, true, false]);
});

test("entries for a namespace that does not exist are refused by its name, and create no session", () => {
  const replica = new Replica();
  expect(replica.sessions.apply(encodeRegistration(7, "shop"), 1)).toMatchObject({
    code: "UNKNOWN_NAMESPACE",
    message: expect.stringContaining("shop"),
  });
  expect([...applyAll(replica, put(0, 0, "shop")), replica.sessions.count]).toEqual(["UNKNOWN_NAMESPACE", 0]);
});

test("deleting a namespace ends its sessions, and no others", () => {
  const replica = replicaOf(create("shop"), encodeRegistration(7, "shop"), put(7, 1, "shop"), encodeRegistration(8));
  applyAll(replica, operator({ deleteNamespace: { namespace: "shop" } }));
  expect([replica.sessions.count, replica.sessions.outcomeOf(7, 1, "shop")]).toEqual([1, null]);
});

test("a snapshot has version 3 only while a namespace has sessions, and does not depend on their order", async () => {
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

test("a snapshot that ends within the sessions of a namespace is unreadable", async () => {
  const data = await replicaOf(create("shop"), encodeRegistration(2, "shop")).data();
  for (const length of [9, 12, 20])
    await expect(restored(data.subarray(0, length))).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
});

test("the entries and the snapshot of the fixture of namespaces' sessions still give the same sessions", async () => {
  const fixture = JSON.parse(readFileSync(new URL("fixtures/namespace-sessions.json", import.meta.url), "utf8"));
  const replayed = replicaOf(...fixture.entries.map((entry: string) => Buffer.from(entry, "hex")));
  const loaded = await restored(Buffer.from(fixture.snapshot, "hex"));
  for (const replica of [replayed, loaded]) {
    expect(applyAll(replica, put(7, 1, "shop"), put(7, 1, "bank"), put(8, 1))).toEqual([6, 7, 8]);
    expect(replica.entries).toEqual(["k 8 01"]);
  }
});
