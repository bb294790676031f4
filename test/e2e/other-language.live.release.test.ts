/**
 * Follows "Take a lock" and "Watch a prefix" of docs/reference/protocol.md as a client in another language would: with
 * a plain NATS connection and the two .proto files. The messages are read from that page. The library's own client
 * holds the lock and writes the keys that the test waits for.
 */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { connect as connectNats } from "nats";
import protobuf from "protobufjs";
import textformat from "protobufjs/ext/textformat.js";
import { expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/lib/client/connect.ts";
import { ownCluster } from "./own-cluster.ts";

const pathOf = (file: string): string => fileURLToPath(new URL(`../../${file}`, import.meta.url));
const schema = new protobuf.Root().loadSync([pathOf("proto/raft.proto"), pathOf("proto/store.proto")], {
  keepCase: true,
});

/** Returns the messages in the numbered steps of a page, in order. */
const messagesOf = (page: string): string[] =>
  [...readFileSync(pathOf(page), "utf8").matchAll(/^ {3}```\n {3}(.+)\n {3}```$/gm)].map(([, text = ""]) => text);

const MESSAGES = messagesOf("docs/reference/protocol.md");
const [GRANT, RENEW, ACQUIRE, AWAIT, WRITE, RELEASE, REVOKE, WATCH, WATCH_MORE, WATCH_NEXT] = MESSAGES;

/** The fields of a decoded response that this test reads. */
interface Response {
  done?: { index: number; result: Uint8Array };
  failure?: { code: string };
}

interface Item {
  kind?: string;
  key: string;
  value: Buffer;
}

interface Result {
  refusal?: { code: string };
  lease_version?: number;
  transaction?: { done: boolean };
  claim?: { state?: string; token: number };
  watch?: { cursor: object; reset?: boolean; changes?: Item[]; entries?: Item[]; more_entries?: boolean };
}

function decode<Message>(name: string, bytes: Uint8Array): Message {
  const type = schema.lookupType(name);
  return type.toObject(type.decode(bytes), { longs: Number, enums: String }) as Message;
}

async function setUp() {
  const { url: servers } = await ownCluster(1, { thread: "same" });
  const graft = await connect({ cluster: "zy", servers, name: "node-client", callTimeoutMs: 30_000 });
  onTestFinished(() => graft.close());
  await graft.limits.get(); // This waits for feature level 2, which locks and watches need.
  const nats = await connectNats({ servers });
  onTestFinished(() => nats.close());

  /** The values for the placeholders in the documented messages, in protobuf's text format. */
  const values: Record<string, string | number> = { ID: `"${randomUUID()}"`, VERSION: 0 };
  const encode = (name: string, text = "missing"): Uint8Array => {
    const type = schema.lookupType(name);
    const filled = text.replace(/\b[A-Z]+\b/g, (placeholder) => String(values[placeholder]));
    return type.encode(textformat.fromText(type, filled)).finish();
  };
  const request = async (subject: string, body: object): Promise<Response> => {
    const bytes = schema.lookupType("ClientRequest").encode(body).finish();
    return decode("ClientResponse", (await nats.request(`graft.zy.${subject}`, bytes, { timeout: 30_000 })).data);
  };
  const resultOf = ({ done, failure }: Response): Result => {
    expect(failure).toBeUndefined();
    const result = decode<Result>("StoreResult", done?.result ?? new Uint8Array());
    values.VERSION = Math.max(Number(values.VERSION), result.lease_version ?? 0);
    return result;
  };
  const client_id = (await request("propose", { register: {} })).done?.index;
  const send = (text: string | undefined, sequence: number, floor: number): Promise<Response> =>
    request("propose", { submit: { client_id, sequence, floor, store: true, command: encode("StoreCommand", text) } });
  let sequence = 0;
  const submit = async (text?: string): Promise<Result> => resultOf(await send(text, ++sequence, sequence));
  const read = async (text?: string): Promise<Result> =>
    resultOf(await request("read", { store_read: { query: encode("StoreQuery", text), wait_ms: 3000 } }));
  return { graft, values, send, submit, read };
}

test("the English and the Chinese protocol reference show the same ten messages", () => {
  expect(MESSAGES).toHaveLength(10);
  expect(messagesOf("docs/zh/reference/protocol.md")).toEqual(MESSAGES);
});

test("a client that follows the protocol reference waits for a lock, writes under it, and releases it", async () => {
  const { graft, values, submit, read } = await setUp();
  // The test renews its lease only once, so it asks for a TTL that will not expire even on a busy host.
  expect(await submit(GRANT?.replace("5000", "60000"))).toEqual({});
  expect(await read(RENEW)).toEqual({});

  const { earlierToken, waiting } = await graft.locks.request("invoice/42", async ({ fencingToken }) => {
    expect((await submit(ACQUIRE)).claim).toEqual({ state: "WAITING" });
    return { earlierToken: fencingToken, waiting: read(AWAIT) };
  });
  let { claim } = await waiting;
  while (claim?.state === "WAITING") ({ claim } = await read(AWAIT));
  expect(claim?.state).toBe("HELD");
  values.TOKEN = claim?.token ?? 0;
  expect(values.TOKEN).toBeGreaterThan(earlierToken);
  expect(await graft.locks.query()).toMatchObject([{ holders: [{ client: "billing-7", fencingToken: values.TOKEN }] }]);

  expect((await submit(WRITE)).transaction?.done).toBe(true);
  expect((await graft.kv.get("invoice/42/state"))?.string()).toBe("paid");

  expect((await submit(RELEASE)).refusal).toBeUndefined();
  expect(await graft.locks.query()).toEqual([]);
  expect((await submit(WRITE)).refusal?.code).toBe("LOCK_LOST");

  expect(await submit(REVOKE)).toEqual({});
  expect((await read(RENEW)).refusal?.code).toBe("LEASE_EXPIRED");
});

test("renewing a new lease with the version number of an earlier lease is refused, as the protocol reference warns", async () => {
  const { values, submit, read } = await setUp();
  const grant = GRANT?.replace("5000", "60000");
  await submit(grant);
  await submit(ACQUIRE);
  values.ID = `"${randomUUID()}"`;
  await submit(grant);
  expect((await read(RENEW)).refusal?.code).toBe("LEASE_EXPIRED");

  Object.assign(values, { ID: `"${randomUUID()}"`, VERSION: 0 });
  await submit(grant);
  expect(await read(RENEW)).toEqual({});
  expect(readFileSync(pathOf("docs/reference/protocol.md"), "utf8")).toContain("A version belongs to one lease");
  expect(readFileSync(pathOf("docs/zh/reference/protocol.md"), "utf8")).toContain("版本只属于一个租约");
});

test("a client that follows the protocol reference reads a prefix in pages, and then follows its changes", async () => {
  const { graft, values, read } = await setUp();
  const copy = new Map<string, number>();
  const apply = async (text?: string): Promise<Result["watch"]> => {
    const { watch } = await read(text);
    if (watch?.reset) copy.clear();
    for (const { kind = "PUT", key, value } of watch?.changes ?? [])
      if (kind === "PUT") copy.set(key, value.length);
      else copy.delete(key);
    for (const { key, value } of watch?.entries ?? []) {
      copy.set(key, value.length);
      values.LAST = `"${key}"`;
    }
    values.CURSOR = `{ ${textformat.toText(schema.lookupType("Cursor"), watch?.cursor ?? {})} }`;
    return watch;
  };
  // Two values of 200 kB do not fit into one page of results.
  for (const key of ["config/a", "config/b", "other"]) await graft.kv.put(key, Buffer.alloc(200_000));

  expect(await apply(WATCH)).toMatchObject({ reset: true, more_entries: true });
  await graft.kv.put("config/a", "1");
  expect((await apply(WATCH_MORE))?.more_entries).toBeUndefined();
  expect(Object.fromEntries(copy)).toEqual({ "config/a": 1, "config/b": 200_000 });

  await graft.kv.transact({ write: [{ delete: "config/b" }, { put: "config/c", value: "22" }, { delete: "other" }] });
  expect((await apply(WATCH_NEXT))?.changes).toHaveLength(2);
  expect(Object.fromEntries(copy)).toEqual({ "config/a": 1, "config/c": 2 });
});

test("a command that skips a sequence number is refused with OUT_OF_ORDER, and a repeated command gets its first result", async () => {
  const { send } = await setUp();
  const put = 'transaction { writes { key: "k" value: "v" } }';
  expect((await send(put, 2, 1)).failure?.code).toBe("OUT_OF_ORDER");
  const first = await send(put, 1, 1);
  expect((await send(put, 2, 1)).done?.index).toBeGreaterThan(first.done?.index ?? Number.NaN);
  expect(await send(put, 1, 1)).toEqual(first);
  // The client skips sequence number 3 and says that it no longer waits for it, so 3 is refused afterwards.
  expect((await send(put, 4, 4)).done).toBeDefined();
  expect((await send(put, 3, 3)).failure?.code).toBe("INVALID_REQUEST");
});
