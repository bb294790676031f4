import { describe, expect, test } from "vitest";
import { textsUnder } from "../../../../src/lib/client/kv/texts.ts";
import { KvClient } from "../../../../src/lib/client/session/kv-client.ts";
import { SessionClient, type SessionClientDeps } from "../../../../src/lib/client/session/session-client.ts";
import type { RequestOutcome } from "../../../../src/lib/client/session/transport.ts";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import type { ClientErrorCode, ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeCommand, VALUE_BYTES_MAX } from "../../../../src/lib/store/keys/format.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { COMMAND_BYTES_MAX } from "../../../../src/lib/wire/client-codec.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

/** The outcome of one request: it is executed and answered ("done"), or it fails in one of these ways. */
type Fate =
  | "done"
  | "lost"
  | "answerLost"
  | "noResponders"
  | "notSent"
  | "cut"
  | "closed"
  | "leaderChanged"
  | { code: ClientErrorCode; may: boolean };

const codec = createClientCodec();
const text = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);
const bytes = (value: string): Uint8Array => new TextEncoder().encode(value);

/** A fake cluster of one node. `fates` lists how the next requests end, and any request beyond that list succeeds. */
class Cluster {
  readonly clock = new VirtualClock();
  readonly store = new Store();
  readonly machine = this.store.state.keys;
  sessions = new Sessions(null, this.store);
  fates: Fate[] = [];
  sent: string[] = [];
  leaderAnnouncements = 0;
  /** The listeners that wait for the announcement of a leader. */
  readonly awaitLeader = new Set<() => void>();
  #index = 0;

  client(timeoutMs = 5_000): KvClient {
    return new KvClient(this.commands(timeoutMs));
  }

  commands(timeoutMs = 5_000): SessionClient {
    return new SessionClient(this.#deps(timeoutMs));
  }

  announceLeader(): void {
    this.leaderAnnouncements += 1;
    const waiting = [...this.awaitLeader];
    this.awaitLeader.clear();
    for (const callback of waiting) callback();
  }

  #deps(timeoutMs: number): SessionClientDeps {
    const send = (frame: Uint8Array, waitMs: number) => this.#send(frame, waitMs);
    const leaderAnnouncements = () => this.leaderAnnouncements;
    const onLeader = (callback: () => void) => {
      this.awaitLeader.add(callback);
      return () => this.awaitLeader.delete(callback);
    };
    return {
      transport: {
        propose: send,
        read: send,
        onLeader,
        get leaderAnnouncements() {
          return leaderAnnouncements();
        },
      },
      codec,
      clock: this.clock,
      random: () => 0.5,
      timeoutMs,
    };
  }

  /** Lets time pass until `promise` settles. */
  async settled<T>(promise: Promise<T>): Promise<T> {
    let isOver = false;
    const over = (): void => {
      isOver = true;
    };
    promise.then(over, over);
    for (let turn = 0; !isOver && turn < 60_000; turn += 1) {
      await Promise.resolve();
      if (turn % 20 === 19) this.clock.pass(10);
    }
    return promise;
  }

  #send(frame: Uint8Array, waitMs: number): Promise<RequestOutcome> {
    const fate = this.fates.shift() ?? "done";
    const decoded = codec.decodeRequest(frame);
    if (!decoded.ok) throw new Error("malformed request");
    const { request } = decoded;
    this.sent.push(request.type === "propose" ? `${request.clientId}/${request.sequence}` : request.type);
    if (fate === "noResponders") return Promise.resolve({ kind: "noResponders" });
    if (fate === "notSent") return Promise.resolve({ kind: "disconnected", wasSent: false });
    if (fate === "cut") return Promise.resolve({ kind: "disconnected", wasSent: true });
    if (fate === "closed") return Promise.resolve({ kind: "closed", wasSent: true });
    if (fate === "leaderChanged") {
      this.leaderAnnouncements += 1;
      return Promise.resolve({ kind: "leaderChanged" });
    }
    if (fate === "lost") return this.#silence(waitMs);
    if (typeof fate === "object") return this.#answer(errorResponse(fate.code, fate.may));
    const response = this.#serve(request);
    return fate === "answerLost" ? this.#silence(waitMs) : this.#answer(response);
  }

  #serve(request: Parameters<typeof encodeEnvelope>[0] | { type: "read"; query: Uint8Array }): ClientResponse {
    if (request.type === "read") return { type: "ok", index: this.#index, result: this.sessions.query(request.query) };
    this.#index += 1;
    return this.sessions.apply(encodeEnvelope(request), this.#index);
  }

  #answer(response: ClientResponse): Promise<RequestOutcome> {
    return Promise.resolve({ kind: "reply", bytes: codec.encodeResponse(response) });
  }

  #silence(waitMs: number): Promise<RequestOutcome> {
    return new Promise((resolve) => {
      this.clock.at(this.clock.now + waitMs, () => resolve({ kind: "timedOut" }));
    });
  }
}

const errorResponse = (code: ClientErrorCode, mayHaveExecuted: boolean): ClientResponse => ({
  type: "error",
  code,
  message: "as told",
  mayHaveExecuted,
  leader: null,
});

describe("the client", () => {
  test("puts, gets, compares and sets, lists and deletes", async () => {
    const cluster = new Cluster();
    const client = cluster.client();
    const revision = await client.put("a/é", bytes("1"));
    expect(await client.get("a/é")).toEqual({ key: "a/é", revision, value: bytes("1") });
    expect(await client.get("b", "stale")).toBeNull();
    expect(await client.compareAndSet("a/é", { type: "absent" }, bytes("2"))).toEqual({ done: false, revision });
    expect(await client.compareAndSet("x", { type: "revision", revision }, bytes("2"))).toEqual({
      done: false,
      revision: null,
    });
    const next = await client.compareAndSet("a/é", { type: "value", value: bytes("1") }, bytes("2"));
    expect(next).toEqual({ done: true, revision: expect.any(Number) });
    await client.put("b", bytes("3"));
    const page = await client.listKeys({ limit: 1 });
    expect(page).toEqual({ items: [{ key: "a/é", revision: next.revision }], next: "a/é", revision: 6 });
    expect((await client.list({ after: page.next ?? "" })).items.map(({ value }) => text(value))).toEqual(["3"]);
    expect(await client.delete("a/é")).toBe(next.revision);
    expect(await client.delete("a/é")).toBeNull();
  });

  test("deletes a key with compareAndDelete only if the revision matches", async () => {
    const client = new Cluster().client();
    const first = await client.put("lock", bytes("me"));
    const second = await client.put("lock", bytes("you"));
    const deletes = (revision: number) => client.compareAndDelete("lock", { type: "revision", revision });
    expect(await deletes(first)).toEqual({ done: false, revision: second });
    expect(await deletes(second)).toEqual({ done: true, revision: second });
    expect(await deletes(second)).toEqual({ done: false, revision: null });
  });

  test("registers a session on its first write, and not for reads", async () => {
    const cluster = new Cluster();
    const client = cluster.client();
    await client.get("a");
    await Promise.all([client.put("a", bytes("1")), client.put("b", bytes("2"))]);
    expect(cluster.sent).toEqual(["read", "register", "1/1", "1/2"]);
  });

  test("copies a command at the call, so the caller may reuse the buffer", async () => {
    const cluster = new Cluster();
    const client = cluster.commands();
    const put = (key: string): Uint8Array => encodeCommand({ type: "put", key, value: bytes(key) });
    const scratch = put(" ");
    const calls = ["a", "b", "c"].map((key) => {
      scratch.set(put(key));
      return client.execute(scratch);
    });
    await Promise.all(calls);
    const { items } = await cluster.client().list();
    expect(items.map(({ key, value }) => [key, text(value)])).toEqual(["a", "b", "c"].map((key) => [key, key]));
  });

  test("resends a write to a new leader at once, with the same sequence number", async () => {
    const cluster = new Cluster();
    cluster.fates = ["done", "leaderChanged", "leaderChanged"];
    const beganMs = cluster.clock.now;
    await cluster.client().put("a", bytes("1"));
    expect(cluster.sent).toEqual(["register", "1/1", "1/1", "1/1"]);
    expect(cluster.clock.now).toBe(beganMs);
    cluster.fates = ["done", "leaderChanged", { code: "TOO_LARGE", may: false }];
    await expect(cluster.client().put("a", bytes("1"))).rejects.toMatchObject({ code: "UNCERTAIN" });
  });

  test("retries as soon as a leader is announced, and then stops listening for announcements", async () => {
    const cluster = new Cluster();
    cluster.fates = ["noResponders", "noResponders"];
    const put = cluster.client().put("a", bytes("1"));
    while (cluster.awaitLeader.size === 0) await Promise.resolve();
    cluster.announceLeader();
    await cluster.settled(put);
    expect([cluster.sent.length, cluster.awaitLeader.size]).toEqual([4, 0]);
  });

  test("retries a write with the same sequence number, so that it is executed once", async () => {
    const cluster = new Cluster();
    cluster.fates = ["done", "answerLost", "noResponders", "lost", { code: "NOT_LEADER", may: false }];
    const revision = await cluster.settled(cluster.client(20_000).put("a", bytes("1")));
    expect(cluster.sent).toEqual(["register", "1/1", "1/1", "1/1", "1/1", "1/1"]);
    expect(revision).toBe(2);
    expect((await cluster.client().get("a"))?.revision).toBe(2);
  });

  test.each<[string, Fate[]]>([
    ["there is no leader", ["noResponders"]],
    ["it is disconnected", ["notSent"]],
    ["the cluster is overloaded", [{ code: "OVERLOADED", may: false }]],
    ["the leader is lost", [{ code: "NODE_STOPPED", may: false }]],
  ])("keeps retrying its registration and its write while %s", async (_, fates) => {
    const cluster = new Cluster();
    cluster.fates = [...fates, ...fates, "done", ...fates];
    expect(await cluster.settled(cluster.client().put("a", bytes("1")))).toBe(2);
  });

  test("retries without a deadline when the timeout is infinite, and the write is executed once", async () => {
    const cluster = new Cluster();
    cluster.fates = ["done", "answerLost", ...Array<Fate>(4).fill("lost"), "noResponders"];
    const revision = await cluster.settled(cluster.client(Number.POSITIVE_INFINITY).put("a", bytes("1")));
    expect([revision, new Set(cluster.sent).size]).toEqual([2, 2]);
    expect(cluster.clock.now).toBeGreaterThan(10_000);
  });

  test("registers a new session when its session has expired and no write is uncertain", async () => {
    const cluster = new Cluster();
    const client = cluster.client();
    await client.put("a", bytes("1"));
    cluster.sessions = new Sessions(null, cluster.store);
    expect(await cluster.settled(client.put("a", bytes("2")))).toBe(5);
    expect(cluster.sent).toEqual(["register", "1/1", "1/2", "register", "4/1"]);
  });

  test("fails a write with UNCERTAIN, and does not resend it, if it may have been executed before its session expired", async () => {
    const cluster = new Cluster();
    const client = cluster.client();
    await client.put("a", bytes("1"));
    cluster.fates = ["lost", { code: "SESSION_EXPIRED", may: true }];
    await expect(cluster.settled(client.put("a", bytes("2")))).rejects.toMatchObject({ code: "UNCERTAIN" });
    expect(text((await client.get("a"))?.value)).toBe("1");
  });
});

const SURELY_NOT = { code: "NO_LEADER" };
const always = (fate: Fate): Fate[] => Array.from({ length: 1_000 }, () => fate);

describe("the error of a call that does not succeed", () => {
  test.each<[string, Fate[], string]>([
    ["there was never a leader", always("noResponders"), "NO_LEADER"],
    ["the write was never sent", always("notSent"), "TIMED_OUT"],
    ["the cluster was always overloaded", always({ code: "OVERLOADED", may: false }), "OVERLOADED"],
    ["the write may have arrived", always("lost"), "UNCERTAIN"],
    ["the connection was cut after the write was sent", ["cut", ...always("notSent")], "UNCERTAIN"],
    ["one early attempt is uncertain and all later ones failed", ["lost", ...always("noResponders")], "UNCERTAIN"],
    ["the leader answers UNCERTAIN", always({ code: "UNCERTAIN", may: true }), "UNCERTAIN"],
  ])("has the code that describes the failure when %s", async (_, fates, code) => {
    const cluster = new Cluster();
    cluster.fates = ["done", ...fates];
    await expect(cluster.settled(cluster.client(2_500).put("a", bytes("1")))).rejects.toMatchObject({ code });
  });

  test("is CLIENT_CLOSED on a closed client, or UNCERTAIN for a write that was sent", async () => {
    const cluster = new Cluster();
    cluster.fates = ["closed", "done", "closed", "closed"];
    const client = cluster.client();
    await expect(client.put("a", bytes("1"))).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
    await expect(client.put("a", bytes("1"))).rejects.toMatchObject({ code: "UNCERTAIN" });
    await expect(client.get("a")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  });

  test("is NO_LEADER, not UNCERTAIN, when only the session's registration went unanswered and the write was never sent", async () => {
    const cluster = new Cluster();
    cluster.fates = ["lost", ...always("noResponders")];
    await expect(cluster.settled(cluster.client(2_500).put("a", bytes("1")))).rejects.toMatchObject(SURELY_NOT);
  });

  test("is TIMED_OUT, not UNCERTAIN, for an unanswered read", async () => {
    const cluster = new Cluster();
    cluster.fates = always("lost");
    await expect(cluster.settled(cluster.client(2_500).get("a"))).rejects.toMatchObject({ code: "TIMED_OUT" });
  });

  test("is TIMED_OUT for a write that was queued behind another and never sent", async () => {
    const cluster = new Cluster();
    cluster.fates = ["done", ...always("lost")];
    const client = cluster.client(2_500);
    // Two large writes fill the client's window.
    const all = Promise.allSettled(["a", "b", "c"].map((key) => client.put(key, new Uint8Array(100_000))));
    const codes = (await cluster.settled(all)).map((one) => one.status === "rejected" && one.reason.code);
    expect(codes).toEqual(["UNCERTAIN", "UNCERTAIN", "TIMED_OUT"]);
    expect(cluster.sent).not.toContain("1/3");
  });
});

test("a write that has timed out at the client is refused if it reaches the cluster after the client's next write", async () => {
  const cluster = new Cluster();
  const client = cluster.client(1_500);
  await client.put("a", bytes("1"));
  cluster.fates = always("lost");
  await expect(cluster.settled(client.put("a", bytes("late")))).rejects.toMatchObject({ code: "UNCERTAIN" });
  cluster.fates = [];
  await client.put("a", bytes("3"));
  const late = { type: "propose", clientId: 1, sequence: 2, command: bytes("x") } as const;
  expect(cluster.sessions.apply(encodeEnvelope(late), 99)).toMatchObject({ code: "INVALID_REQUEST" });
});

test.each([
  ["an empty key", "", "INVALID_OPTION"],
  ["a key that is too long", "k".repeat(1025), "INVALID_OPTION"],
  ["a key with a lone surrogate", "\ud800", "INVALID_OPTION"],
])("a put with %s is refused before anything is sent", async (_, key, code) => {
  const cluster = new Cluster();
  await expect(cluster.client().put(key, bytes("1"))).rejects.toMatchObject({ code });
  expect(cluster.sent).toEqual([]);
});

test("if the cluster does not run the key-value state machine, a write gives UNCERTAIN and a read gives INVALID_REQUEST", async () => {
  const answer = async () => ({ index: 1, result: bytes("5") });
  const client = new KvClient({ execute: answer, query: answer });
  await expect(client.put("a", bytes("1"))).rejects.toMatchObject({ code: "UNCERTAIN" });
  await expect(client.get("a")).rejects.toMatchObject({ code: "INVALID_REQUEST" });
  await expect(client.list()).rejects.toMatchObject({ code: "INVALID_REQUEST" });
});

/** Passes a value that the compiler would refuse. */
const untyped = (value: unknown): never => value as never;

test.each<[string, (client: KvClient) => Promise<unknown>]>([
  ["a number for a value", (client) => client.put("a", untyped(1))],
  ["a Uint16Array for a value", (client) => client.put("a", untyped(new Uint16Array([300])))],
  ["a number for a key", (client) => client.put(untyped(5), bytes("1"))],
  ["an expectation of no type", (client) => client.compareAndSet("a", untyped({ revision: 5 }), bytes("1"))],
  ["the expectation absent for a delete", (client) => client.compareAndDelete("a", untyped({ type: "absent" }))],
  ["no expectation", (client) => client.compareAndSet("a", untyped(null), bytes("1"))],
  ["a null revision", (client) => client.compareAndSet("a", { type: "revision", revision: untyped(null) }, bytes("1"))],
  [
    "a number for the value expected",
    (client) => client.compareAndSet("a", { type: "value", value: untyped(1) }, bytes("1")),
  ],
])("an invalid argument (%s) is refused before anything is sent", async (_, call) => {
  const cluster = new Cluster();
  await expect(call(cluster.client())).rejects.toMatchObject({ code: "INVALID_OPTION" });
  expect(cluster.sent).toEqual([]);
});

test("a raw command or query that is a string is refused before anything is sent", async () => {
  const cluster = new Cluster();
  await expect(cluster.commands().execute(untyped("+1"))).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await expect(cluster.commands().query(untyped(""), "stale")).rejects.toMatchObject({ code: "INVALID_OPTION" });
  expect(cluster.sent).toEqual([]);
});

test("a value that is too large is refused before anything is sent, and the error gives its size and the limit", async () => {
  const cluster = new Cluster();
  const put = cluster.client().put("a", new Uint8Array(VALUE_BYTES_MAX + 1));
  const values = { bytes: VALUE_BYTES_MAX + 1, allowedBytes: VALUE_BYTES_MAX };
  await expect(put).rejects.toMatchObject({ code: "TOO_LARGE", values });
  expect(cluster.sent).toEqual([]);
});

test("a raw command or query that is too large is refused with its size and the limit", async () => {
  const cluster = new Cluster();
  const large = new Uint8Array(COMMAND_BYTES_MAX + 1);
  const refusal = { code: "TOO_LARGE", values: { bytes: COMMAND_BYTES_MAX + 1, allowedBytes: COMMAND_BYTES_MAX } };
  await expect(cluster.commands().execute(large)).rejects.toMatchObject(refusal);
  await expect(cluster.commands().query(large, "linearizable")).rejects.toMatchObject(refusal);
  expect(cluster.sent).toEqual([]);
});

test("a whole list ends at 64 MiB, whereas its keys alone and the library's own loop can be read", async () => {
  const client = new Cluster().client();
  const value = new Uint8Array(VALUE_BYTES_MAX);
  const fitting = Math.floor((64 * 1024 * 1024) / (VALUE_BYTES_MAX + "p/100".length + 200));
  for (let n = 0; n < fitting; n += 1) await client.put(`p/${100 + n}`, value);
  expect((await client.list("p/")).items.length).toBe(fitting);
  await client.put("p/999", value);
  expect(
    await client.list("p/").then(
      () => null,
      (error: unknown) => error,
    ),
  ).toMatchObject({
    code: "TOO_LARGE",
    message: expect.stringContaining("pass after: null"),
    values: { what: "list", prefix: "p/", allowedBytes: 64 * 1024 * 1024 },
  });
  expect((await client.listKeys("p/")).items.length).toBe(fitting + 1);
  expect((await textsUnder(client, "p/")).size).toBe(fitting + 1);
});
