/** A node whose disk is full refuses new writes, but keeps running. */
import { describe, expect, test } from "vitest";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import { DiskSpace } from "../../../../src/lib/raft/driver/disk-space.ts";
import { LeadershipOffers } from "../../../../src/lib/raft/driver/leadership-offers.ts";
import { type PersistEffect, Persister } from "../../../../src/lib/raft/driver/persist.ts";
import type { ClientRequest, ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { FakeStorage, newDisk } from "./fake-storage.ts";
import { settled } from "./network-rig.ts";
import { follower, heartbeatAck, levelOneClientId, member, type Rig, readyLeader, TIMING, utf8 } from "./rig.ts";

const OVERLOADED = {
  type: "error",
  code: "OVERLOADED",
  message: expect.stringContaining("disk"),
  mayHaveExecuted: false,
};

const commandAt = (index: number, term: number): Entry => ({
  type: "command",
  index,
  term,
  command: Uint8Array.of(index),
});

/** Delivers an AppendEntries from n2 with one new entry at `index`. */
const append = (rig: Rig, index: number): void =>
  rig.receive("n2", 1, {
    type: "appendEntries",
    prev: { index: index - 1, term: index === 1 ? 0 : 1 },
    entries: [commandAt(index, 1)],
    commitIndex: 0,
  });

/** Runs the leader for `rounds` heartbeats, each of which a majority answers. */
function lead(rig: Rig, rounds: number): void {
  for (let i = 0; i < rounds; i++) {
    rig.clock.pass(TIMING.heartbeatMs);
    const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
    rig.receive("n2", 1, heartbeatAck(round, 1));
  }
}

describe("a leader whose disk is full", () => {
  test("refuses commands with OVERLOADED and appends none", async () => {
    const rig = await readyLeader();
    rig.storage.full = true;
    const requested = rig.propose("a");
    rig.clock.settle();
    expect(requested.answers).toMatchObject([OVERLOADED]);
    expect(rig.driver.report()).toMatchObject({ diskFull: true, lastIndex: 1 });
  });

  test("goes on leading and serving reads", async () => {
    const rig = await readyLeader();
    rig.storage.full = true;
    lead(rig, 20);
    expect([rig.role, rig.state.term]).toEqual(["leader", 1]);
    const read = rig.request({ type: "read", consistency: "stale", query: utf8("count") });
    expect(read.answers.map(({ type }) => type)).toEqual(["ok"]);
    expect(rig.stopped).toEqual([]);
  });

  test("checks for space every heartbeat interval, and accepts commands again once there is some", async () => {
    const rig = await readyLeader();
    rig.storage.full = true;
    lead(rig, 1);
    await settled(); // The node has now taken a snapshot.
    lead(rig, 1);
    rig.sync();
    const before = rig.storage.spaceChecks;
    lead(rig, 5);
    expect(rig.storage.spaceChecks - before).toBe(5);
    rig.storage.full = false;
    lead(rig, 2);
    const spaceChecks = rig.storage.spaceChecks;
    const requested = rig.propose("a");
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(requested.answers).toMatchObject([{ type: "ok" }]);
    lead(rig, 3);
    expect(rig.storage.spaceChecks).toBe(spaceChecks);
    expect(rig.logged.map(({ message }) => message).filter((message) => message.includes("disk"))).toHaveLength(2);
  });

  test("answers an already accepted command only once there is space to store it, if the majority depends on the leader's copy", async () => {
    const rig = await readyLeader();
    const requested = rig.propose("a");
    rig.clock.settle();
    rig.storage.refuse();
    rig.clock.settle();
    rig.acknowledge("n2", 1, 2);
    expect([requested.answers, rig.machine.journal, rig.stopped]).toEqual([[], [], []]);
    rig.storage.full = false;
    rig.clock.pass(TIMING.heartbeatMs);
    expect(rig.propose("while that is being tried").answers).toMatchObject([OVERLOADED]);
    rig.sync();
    expect(requested.answers).toMatchObject([{ type: "ok" }]);
    expect(rig.machine.journal).toEqual(["a"]);
  });

  test("keeps in its log an entry that it could not store, even though its snapshot covers that entry", async () => {
    const rig = await readyLeader();
    rig.propose("a");
    rig.clock.settle();
    for (const id of ["n2", "n3"]) rig.acknowledge(id, 1, 2);
    rig.storage.refuse();
    for (let turns = 0; turns < 5; turns += 1) {
      await settled();
      lead(rig, 1);
    }
    expect([rig.state.snapshot?.last.index, rig.storage.forgotten]).toEqual([2, [{ index: 1, term: 1 }]]);
  });

  test("does not refuse the retry of a command that it has already accepted", async () => {
    const rig = await readyLeader();
    const request: ClientRequest = {
      type: "propose",
      clientId: levelOneClientId(9),
      sequence: 1,
      command: utf8("a"),
    };
    const requested = rig.request(request);
    rig.clock.settle();
    rig.storage.refuse();
    rig.clock.settle();
    const again = rig.request(request);
    expect(rig.request({ ...request, sequence: 2 }).answers).toMatchObject([OVERLOADED]);
    expect([requested.answers, again.answers]).toEqual([[], []]);
    await rig.driver.close();
    expect([requested.answers, again.answers]).toMatchObject([[{ code: "UNCERTAIN" }], [{ code: "UNCERTAIN" }]]);
  });

  test("answers both a pending command and its retry with UNCERTAIN when it is deposed", async () => {
    const rig = await readyLeader();
    const request: ClientRequest = { type: "propose", clientId: levelOneClientId(9), sequence: 1, command: utf8("a") };
    const requested = rig.request(request);
    rig.clock.settle();
    rig.storage.refuse();
    rig.clock.settle();
    rig.receive("n2", 2, heartbeatAck(1, 1));
    const again = rig.request(request);
    rig.clock.settle();
    expect([requested.answers, again.answers]).toEqual([[], []]);
    rig.sync();
    expect([requested.answers, again.answers]).toMatchObject([[{ code: "UNCERTAIN" }], [{ code: "UNCERTAIN" }]]);
  });

  test("answers the retry of an executed command with its result", async () => {
    const rig = await readyLeader();
    const sendRequest = (request: ClientRequest): ClientResponse[] => {
      const { answers } = rig.request(request);
      rig.clock.settle();
      rig.sync();
      rig.acknowledge("n2", 1, rig.driver.report().lastIndex);
      return answers;
    };
    const [session] = sendRequest({ type: "register" });
    if (session?.type !== "ok") throw new Error("not registered");
    const request: ClientRequest = { type: "propose", clientId: session.index, sequence: 1, command: utf8("a") };
    const first = sendRequest(request);
    expect(first).toMatchObject([{ type: "ok" }]);
    rig.storage.full = true;
    expect(rig.request(request).answers).toEqual(first);
    expect(rig.request({ ...request, sequence: 2 }).answers).toMatchObject([OVERLOADED]);
  });

  test("makes the storage delete the compacted log after a snapshot, by issuing one empty write", async () => {
    const { state, clock, storage } = await readyLeader();
    const handlers = { release: () => {}, persisted: () => {}, withheld: () => {}, failed: () => {}, broken: () => {} };
    const persister = new Persister(storage, { term: 1, votedFor: null }, handlers);
    let space = 0;
    const log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };
    const retry = (): void => {
      space += 1;
    };
    const snapshots = { isTaking: false, takeNow: () => {}, retry };
    const offers = new LeadershipOffers(state, () => {});
    const diskSpace = new DiskSpace({ state, storage, clock, log }, persister, snapshots, offers);
    const before = storage.appended.length;
    storage.full = true;
    diskSpace.watch();
    clock.pass(TIMING.heartbeatMs);
    expect(storage.appended).toHaveLength(before);
    diskSpace.forget({ index: 1, term: 1 });
    clock.pass(TIMING.heartbeatMs);
    expect(storage.appended.slice(before)).toMatchObject([{ hardState: null, entries: [], restartFrom: null }]);
    storage.sync();
    clock.pass(5 * TIMING.heartbeatMs);
    expect([storage.appended.length, space]).toEqual([before + 1, 0]);
    storage.full = false;
    clock.pass(TIMING.heartbeatMs);
    expect(space).toBe(1);
  });
});

describe("when the leader's disk is full", () => {
  const timeouts = (count: number): number => (count * TIMING.electionTimeoutMaxMs) / TIMING.heartbeatMs;

  /** Returns a leader with a full disk, whose two followers have caught up. */
  async function fullLeader(): Promise<Rig> {
    const rig = await readyLeader();
    rig.acknowledge("n3", 1, 1);
    rig.storage.full = true;
    return rig;
  }
  function pass(rig: Rig, rounds: number): void {
    for (let i = 0; i < rounds; i += 1) {
      lead(rig, 1);
      rig.receive("n3", 1, heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 0, 1));
    }
  }
  const offered = (rig: Rig): string[] => rig.sentOf("timeoutNow").map(({ to }) => to ?? "");

  test("the leader offers leadership to a caught-up follower after an election timeout, and not before", async () => {
    const rig = await fullLeader();
    pass(rig, timeouts(1));
    expect(offered(rig)).toEqual([]);
    pass(rig, 2);
    expect(offered(rig)).toEqual(["n2"]);
  });

  test("the leader offers leadership to each follower in turn at growing intervals, and keeps leading while none takes over", async () => {
    const rig = await fullLeader();
    pass(rig, timeouts(1 + 2 + 4 + 8) + 10);
    expect(offered(rig)).toEqual(["n2", "n3", "n2", "n3"]);
    expect(rig.role).toBe("leader");
  });

  test("the leader does not offer leadership to a follower that lacks entries", async () => {
    const behind = await readyLeader();
    behind.propose("a");
    behind.clock.settle();
    behind.sync();
    behind.storage.full = true;
    pass(behind, timeouts(3));
    expect(offered(behind)).toEqual([]);
  });

  test("the leader offers nothing while a follower reports a full disk, and offers leadership once that has ended", async () => {
    const rig = await fullLeader();
    const status = { featureLevel: 1, leaseMs: 0, appliedIndex: 1, isReplaying: false, isDiskFull: true } as const;
    for (let i = 0; i < timeouts(10); i += 1) {
      lead(rig, 1);
      rig.receive("n3", 1, { ...heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 0, 1), status });
    }
    expect(offered(rig)).toEqual([]);
    pass(rig, timeouts(1) + 1);
    expect(offered(rig)).toEqual(["n2"]);
  });

  test("the leader offers nothing while one of its two followers is silent", async () => {
    const rig = await fullLeader();
    lead(rig, timeouts(10));
    expect([offered(rig), rig.role]).toEqual([[], "leader"]);
  });

  test("a follower tells the leader that its disk is full", async () => {
    const rig = await follower();
    rig.storage.full = true;
    for (const round of [2, 3]) rig.receive("n2", 1, { type: "heartbeat", round, commitIndex: 0 });
    expect(rig.sentOf("heartbeatAck").at(-1)?.body.status).toMatchObject({ isDiskFull: true });
  });

  test("a follower tests its disk only while the leader's is full, and at most once per heartbeat interval", async () => {
    const rig = await follower();
    const checksAfter = (round: number, flag: { isDiskFull?: true }): number => {
      rig.receive("n2", 1, { type: "heartbeat", round, commitIndex: 0, ...flag });
      return rig.storage.spaceChecks;
    };
    const full = { isDiskFull: true } as const;
    expect([checksAfter(2, {}), checksAfter(3, full), checksAfter(4, full)]).toEqual([0, 1, 1]);
    rig.clock.pass(TIMING.heartbeatMs);
    expect(checksAfter(5, full)).toBe(2);
  });

  test("a follower whose disk is also full ignores the leader's TimeoutNow", async () => {
    for (const isFull of [true, false]) {
      const rig = await follower();
      rig.storage.full = isFull;
      rig.receive("n2", 1, { type: "timeoutNow" });
      expect([isFull, rig.role]).toEqual([isFull, isFull ? "follower" : "candidate"]);
    }
  });
});

describe("a leader whose log has filled the disk", () => {
  /**
   * Returns a leader with a full disk, which has applied one command and is about to take a snapshot. The snapshot's
   * write is held until the test calls `goOn`.
   */
  async function fullLeader() {
    const rig = await readyLeader();
    rig.propose("a");
    rig.clock.settle();
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    let goOn = (): void => undefined;
    rig.storage.snapshots.writeGate = new Promise((done) => {
      goOn = done;
    });
    rig.storage.full = true;
    lead(rig, 1);
    return { rig, goOn };
  }

  test("takes a snapshot at once, writes nothing else meanwhile, and then compacts the log", async () => {
    const { rig, goOn } = await fullLeader();
    lead(rig, 5);
    expect(rig.storage.spaceChecks).toBe(0);
    expect(rig.storage.snapshots.journal).toEqual(["begin 2"]);
    goOn();
    await settled();
    lead(rig, 2);
    expect(rig.storage.forgotten).toEqual([{ index: 2, term: 1 }]);
    rig.sync();
    expect(rig.storage.appended.at(-1)).toMatchObject({ hardState: null, entries: [] });
    lead(rig, 3);
    expect(rig.storage.spaceChecks).toBeGreaterThan(0);
  });

  test("does not keep retrying a snapshot that found no space while no new entry is applied", async () => {
    const { rig, goOn } = await fullLeader();
    rig.storage.snapshots.full = true;
    goOn();
    await settled();
    for (let i = 0; i < 5; i += 1) {
      lead(rig, 1);
      await settled();
    }
    expect(rig.storage.snapshots.journal).toEqual(["begin 2", "abort 2"]);
    expect(rig.storage.spaceChecks).toBeGreaterThan(0);
    expect(rig.stopped).toEqual([]);
  });
});

describe("a follower whose disk is full", () => {
  test("stores and acknowledges no entries, but still answers heartbeats", async () => {
    const rig = await follower();
    rig.storage.full = true;
    const writes = rig.storage.appended.length;
    append(rig, 1);
    rig.receiveHeartbeat("n2", 1, 2);
    expect(rig.sentOf("appendAck")).toEqual([]);
    expect(rig.sentOf("heartbeatAck").at(-1)?.body).toMatchObject({ round: 2, matchIndex: 0 });
    expect([rig.storage.appended.length, rig.state.log.durableIndex]).toEqual([writes, 0]);
  });

  test("stores the entries when they are sent again and there is space", async () => {
    const rig = await follower();
    rig.storage.full = true;
    append(rig, 1);
    rig.storage.full = false;
    append(rig, 1);
    expect(rig.sentOf("appendAck")).toEqual([]);
    rig.sync();
    expect(rig.sentOf("appendAck").map(({ body }) => body.matchIndex)).toEqual([1]);
  });

  test("acknowledges entries whose write found no space only after a retry has stored them", async () => {
    const rig = await follower();
    append(rig, 1);
    rig.storage.refuse();
    rig.clock.settle();
    rig.receiveHeartbeat("n2", 1, 2);
    expect(rig.sentOf("appendAck")).toEqual([]);
    expect(rig.sentOf("heartbeatAck").at(-1)?.body).toMatchObject({ round: 2, matchIndex: 0 });
    rig.storage.full = false;
    rig.clock.pass(TIMING.heartbeatMs);
    expect(rig.sentOf("appendAck")).toEqual([]);
    rig.sync();
    expect(rig.sentOf("appendAck").map(({ body }) => body.matchIndex)).toEqual([1]);
    expect(rig.storage.log).toEqual(["1@1"]);
  });

  test("persists and sends a vote while entries wait for space", async () => {
    const rig = await follower();
    append(rig, 1);
    rig.storage.refuse();
    rig.clock.settle();
    const better = { index: 5, term: 1 };
    rig.receive("n3", 2, { type: "voteRequest", last: better, transfer: true });
    expect(rig.sentOf("voteResponse")).toEqual([]);
    expect(rig.storage.appended.at(-1)).toMatchObject({ hardState: { term: 2, votedFor: member("n3") }, entries: [] });
    rig.sync();
    expect(rig.sentOf("voteResponse").map(({ term, body }) => [term, body.granted])).toEqual([[2, true]]);
    expect(rig.sentOf("appendAck")).toEqual([]);
    expect(rig.storage.log).toEqual([]);
    rig.storage.full = false;
    rig.clock.pass(TIMING.heartbeatMs);
    rig.sync();
    expect(rig.storage.log).toEqual(["1@1"]);
    expect(rig.driver.report()).toMatchObject({ term: 2, diskFull: false });
  });

  test("stops if the retried write fails with a disk error", async () => {
    const rig = await follower();
    append(rig, 1);
    rig.storage.refuse();
    rig.clock.settle();
    rig.storage.full = false;
    rig.clock.pass(TIMING.heartbeatMs);
    rig.storage.fail();
    await Promise.resolve();
    expect(rig.role).toBe("stopped");
    expect(rig.sentOf("appendAck")).toEqual([]);
  });
});

describe("when the disk is full", () => {
  const message = (body: Message["body"]): Message => ({ from: member("n1"), to: "n2", term: 1, body });
  const write = (writeId: number, overrides: Partial<PersistEffect>): PersistEffect => ({
    type: "persist",
    writeId,
    hardState: null,
    entries: [],
    restartFrom: null,
    release: [],
    ...overrides,
  });

  function bench() {
    const storage = new FakeStorage(newDisk(), []);
    const released: string[] = [];
    const persister = new Persister(
      storage,
      { term: 0, votedFor: null },
      {
        release: ({ body }) => released.push(body.type),
        persisted: (writeId) => released.push(`persisted ${writeId}`),
        withheld: () => released.push("withheld"),
        failed: (error) => {
          throw error;
        },
        broken: (error) => {
          throw error;
        },
      },
    );
    return { storage, persister, released };
  }

  test("acknowledgements of unwritten entries wait, but votes and heartbeat answers are still sent", () => {
    const { storage, persister, released } = bench();
    const ack = message({ type: "appendAck", matchIndex: 1 });
    const installed = message({ type: "snapshotAck", lastIndex: 1, offset: 0, installed: true });
    persister.add(write(1, { entries: [commandAt(1, 1)], release: [ack, installed] }));
    persister.flush();
    storage.refuse();
    persister.add(
      write(2, {
        hardState: { term: 2, votedFor: null },
        release: [message({ type: "voteResponse", granted: true, early: false }), ack],
      }),
    );
    persister.notifyWhenDurable(() => released.push("told"));
    persister.flush();
    expect(released).toEqual(["withheld"]);
    storage.refuse();
    persister.flush();
    expect(released).toEqual(["withheld", "withheld"]);
    persister.add(
      write(3, {
        release: [message({ type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 })],
      }),
    );
    persister.flush();
    storage.sync();
    expect(released.slice(2)).toEqual(["voteResponse", "told", "heartbeatAck"]);
    persister.retry();
    storage.sync();
    expect(released.slice(5)).toEqual(["appendAck", "snapshotAck", "appendAck", "persisted 3"]);
    expect([storage.log, storage.durable]).toEqual([["1@1"], { term: 2, votedFor: null }]);
  });

  test("a failed write of the term and vote is not retried once a later write has stored newer ones", () => {
    const { storage, persister, released } = bench();
    persister.add(write(1, { hardState: { term: 1, votedFor: null } }));
    persister.flush();
    storage.refuse();
    persister.add(write(2, { hardState: { term: 2, votedFor: null } }));
    persister.flush();
    storage.sync();
    persister.retry();
    expect([persister.withholds, released]).toEqual([false, ["withheld", "persisted 2"]]);
  });

  test("queued writes that contain no data are merged into one instead of piling up", () => {
    const { storage, persister, released } = bench();
    persister.add(write(1, { entries: [commandAt(1, 1)] }));
    persister.flush();
    storage.refuse();
    const lookedAt = new Set<number>();
    for (let writeId = 2; writeId <= 100; writeId += 1) {
      const get = (none: Entry[], key: string | symbol) => lookedAt.add(writeId) && Reflect.get(none, key);
      persister.add(write(writeId, { entries: new Proxy<Entry[]>([], { get }) }));
      persister.flush();
    }
    lookedAt.clear();
    persister.retry();
    storage.sync();
    expect([storage.log, released.at(-1), [...lookedAt]]).toEqual([["1@1"], "persisted 100", [100]]);
  });

  test("a newer log entry replaces one of the same index that is waiting to be written", () => {
    const { storage, persister } = bench();
    persister.add(write(1, { entries: [commandAt(1, 1), commandAt(2, 1)] }));
    persister.flush();
    storage.refuse();
    persister.add(write(2, { hardState: { term: 2, votedFor: null }, entries: [commandAt(2, 2)] }));
    persister.flush();
    storage.sync();
    persister.retry();
    storage.sync();
    expect(storage.log).toEqual(["1@1", "2@2"]);
  });
});
