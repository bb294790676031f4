import { describe, expect, test } from "vitest";
import type { GraftError } from "../../../../../src/lib/errors.ts";
import type { Entry } from "../../../../../src/lib/raft/core/entry.ts";
import type { Event } from "../../../../../src/lib/raft/core/event.ts";
import { WINDOW_BYTES_MAX } from "../../../../../src/lib/raft/core/extensions/send-window.ts";
import type { InstallSnapshot, Message } from "../../../../../src/lib/raft/core/message.ts";
import { newProgress } from "../../../../../src/lib/raft/core/progress.ts";
import { initialState, type ServerState } from "../../../../../src/lib/raft/core/state.ts";
import { type Configuration, configurationOfVoters } from "../../../../../src/lib/raft/core/types.ts";
import {
  latestChunks,
  type SnapshotHandlers,
  SnapshotManager,
} from "../../../../../src/lib/raft/driver/snapshots/snapshot-manager.ts";
import { encodeEnvelope } from "../../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../../src/lib/service/apply/sessions.ts";
import { StateMachineHost } from "../../../../../src/lib/service/apply/state-machine-host.ts";
import { PendingProposals } from "../../../../../src/lib/service/requests/pending-proposals.ts";
import { Store } from "../../../../../src/lib/store/store.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";
import { JournalMachine } from "../journal-machine.ts";
import { MemorySnapshots } from "../memory-snapshots.ts";
import { settled } from "../network-rig.ts";
import { member, TIMING, utf8 } from "../rig.ts";

const CHUNK_BYTES = 64 * 1024;
const configuration = configurationOfVoters([member("n1"), member("n2")]);

const command = (index: number): Entry => ({
  type: "command",
  index,
  term: 1,
  command: encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: utf8(`c${index}`) }),
});

class Fixture {
  readonly machine = new JournalMachine();
  readonly sessions = new Sessions(this.machine, new Store());
  readonly host = new StateMachineHost(this.sessions, new PendingProposals(0, () => 1), 0, new VirtualClock());
  readonly store: MemorySnapshots;
  readonly state: ServerState;
  readonly events: Event[] = [];
  readonly sent: Message[] = [];
  readonly failures: unknown[] = [];
  readonly missed: GraftError[] = [];
  readonly noSpace: string[] = [];
  readonly manager: SnapshotManager;
  nowMs = 0;

  constructor({
    every = 10,
    entries = 100,
    store = new MemorySnapshots(),
    chunkBytes = CHUNK_BYTES,
    entryAt = command,
  } = {}) {
    this.store = store;
    this.state = initialState({
      self: member("n1"),
      configuration,
      hardState: { term: 1, votedFor: null },
      timing: TIMING,
      seed: 1,
      entries: Array.from({ length: entries }, (_, i) => entryAt(i + 1)),
    });
    const handlers: SnapshotHandlers = {
      push: (event) => this.events.push(event),
      send: (message) => this.sent.push(message),
      failed: (error) => this.failures.push(error),
      missed: (error) => this.missed.push(error),
      noSpace: (error) => this.noSpace.push(error.code),
      damaged: (error) => this.failures.push(error),
      afterInput: (callback) => setImmediate(callback),
      nowMs: () => this.nowMs,
    };
    this.manager = new SnapshotManager(this.state, store, this.host, every, handlers, chunkBytes);
  }

  /** Applies the entries up to `index`, one at a time. */
  applyTo(index: number): void {
    while (this.host.appliedIndex < index) {
      this.host.apply([command(this.host.appliedIndex + 1)]);
      this.manager.applied();
    }
  }

  lead(): void {
    const progress = newProgress(member("n2"), 0, 0);
    progress.window.limitBytes = WINDOW_BYTES_MAX;
    this.state.role = {
      name: "leader",
      granted: new Set(["n1"]),
      round: 1,
      rounds: [],
      heartbeatAtMs: 0,
      firstIndex: 1,
      progress: new Map([["n2", progress]]),
      uncommittedBytes: 0,
      reads: [],
      transfer: null,
      electedAtMs: 0,
      leaseFromMs: 0,
      lease: null,
      offerAtMs: Number.POSITIVE_INFINITY,
      learnersAtMs: Number.POSITIVE_INFINITY,
    };
  }

  /**
   * The byte offset that the manager reported after the latest received chunk, or null if its last event was another.
   */
  get offset(): number | null {
    const last = this.events.at(-1);
    return last?.type === "snapshotChunkSaved" ? last.offset : null;
  }
}

/** Returns a snapshot store whose latest snapshot ends at log index `index` and holds these bytes. */
async function storeWith(index: number, ...chunks: Uint8Array[]): Promise<MemorySnapshots> {
  const store = new MemorySnapshots();
  const sink = await store.begin({ index, term: 1 }, configuration);
  for (const chunk of chunks) await sink.write(chunk);
  await sink.commit();
  store.journal.length = 0;
  return store;
}

function* brokenOff(): Iterable<Uint8Array> {
  yield utf8("a");
  throw new Error("no way to say this");
}

const snapshotBytes = async (): Promise<Uint8Array> => {
  const other = new Fixture();
  other.host.apply([command(1), command(2)]);
  const chunks: Uint8Array[] = [];
  for await (const chunk of other.host.snapshot()) chunks.push(chunk);
  return Buffer.concat(chunks);
};

/** Returns the chunk of the snapshot `data` between the offsets `from` and `to`. */
const chunkOf = (data: Uint8Array, from: number, to: number, index = 500): InstallSnapshot => ({
  type: "installSnapshot",
  last: { index, term: 1 },
  configuration,
  totalBytes: data.length,
  offset: from,
  data: data.slice(from, to),
});

describe("a node's own snapshot", () => {
  test("is taken after the configured number of entries, and not before", async () => {
    const fixture = new Fixture({ every: 10 });
    fixture.applyTo(9);
    await settled();
    expect(fixture.store.journal).toEqual([]);
    fixture.applyTo(10);
    await settled();
    expect(fixture.events).toMatchObject([
      { type: "snapshotSaved", snapshot: { last: { index: 10, term: 1 }, configuration } },
    ]);
    fixture.applyTo(19);
    await settled();
    expect(fixture.events).toHaveLength(1);
    fixture.applyTo(20);
    await settled();
    expect(fixture.store.latest?.last).toEqual({ index: 20, term: 1 });
  });

  test.each([
    [4, ["n1", "n2"]],
    [5, ["n1", "n2", "n3"]],
    [11, ["n1", "n2", "n3"]],
  ])("at index %d records the configuration in force there, not a later one in the log", async (index, voters) => {
    // The configuration change at index 12 is in the log but not applied, so another leader may still overwrite it.
    const changes = new Map<number, Configuration>([
      [5, configurationOfVoters(["n1", "n2", "n3"].map((id) => member(id)))],
      [12, configurationOfVoters(["n1", "n3"].map((id) => member(id)))],
    ]);
    const entryAt = (at: number): Entry => {
      const changed = changes.get(at);
      return changed === undefined
        ? command(at)
        : { type: "configuration", index: at, term: 1, configuration: changed };
    };
    const node = new Fixture({ entryAt });
    node.host.apply(Array.from({ length: index }, (_, i) => entryAt(i + 1)));
    node.manager.takeNow();
    await settled();
    expect(node.store.latest?.last.index).toBe(index);
    expect(node.store.latest?.configuration.voters.map(({ id }) => id)).toEqual(voters);
  });

  test("is taken after fewer entries when the entries are large", async () => {
    const fixture = new Fixture({ every: 100_000 });
    const large = { type: "command", term: 1, command: new Uint8Array(4 * 1024 * 1024) } as const;
    fixture.machine.apply = () => utf8("");
    for (let index = 1; index <= 16; index += 1) {
      expect(fixture.store.journal).toEqual([]);
      fixture.host.apply([{ ...large, index }]);
      fixture.manager.applied();
      await settled();
    }
    expect(fixture.store.latest?.last.index).toBe(16);
  });

  test("holds the state at its index although more entries are applied during the write, and no second snapshot starts meanwhile", async () => {
    const fixture = new Fixture({ every: 10 });
    let open: () => void = () => undefined;
    fixture.store.writeGate = new Promise((resolve) => {
      open = resolve;
    });
    fixture.applyTo(10);
    await settled();
    fixture.applyTo(35);
    await settled();
    expect(fixture.store.journal.filter((line) => line.startsWith("begin"))).toEqual(["begin 10"]);
    open();
    await settled();
    expect(fixture.store.journal.filter((line) => !line.startsWith("write"))).toEqual(["begin 10", "commit 10"]);
    const other = new JournalMachine();
    await new Sessions(other, new Store()).restore(latestChunks(fixture.store));
    expect(other.journal).toEqual(fixture.machine.journal.slice(0, 10));
    fixture.applyTo(36);
    await settled();
    expect(fixture.store.latest?.last.index).toBe(36);
  });

  test("holds the state at its index when snapshot() is a lazy generator", async () => {
    const fixture = new Fixture({ every: 10 });
    const { machine } = fixture;
    Object.assign(machine, {
      *snapshot() {
        const copy = JSON.stringify(machine.journal);
        yield utf8(copy.slice(0, 9));
        yield utf8(copy.slice(9));
      },
    });
    fixture.applyTo(15);
    await settled();
    const other = new JournalMachine();
    await new Sessions(other, new Store()).restore(latestChunks(fixture.store));
    expect([fixture.store.latest?.last.index, other.journal]).toEqual([10, machine.journal.slice(0, 10)]);
  });

  test("is abandoned without an error when a newer snapshot arrives from the leader", async () => {
    const fixture = new Fixture({ every: 10 });
    const requested: string[] = [];
    const whole = async function* () {
      try {
        yield utf8("a");
      } finally {
        requested.push("whole, to its end");
        await Promise.reject(new Error("left open"));
      }
    };
    const none = () => {
      requested.push("none");
      return { [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(new Error("no such field")) }) };
    };
    for (const [at, snapshot] of [whole, none].entries()) {
      Object.assign(fixture.machine, { snapshot });
      fixture.manager.saveChunk(chunkOf(new Uint8Array(10), 0, 10, 500 + at));
      fixture.applyTo(10 * (at + 1));
      fixture.manager.takeNow();
      await settled();
    }
    expect(requested).toEqual(["whole, to its end", "none"]);
    expect([fixture.failures, fixture.missed, fixture.store.latest?.last.index]).toEqual([[], [], 501]);
  });

  test("of a large state is written over many turns of the event loop", async () => {
    const fixture = new Fixture({ every: 10 });
    Object.assign(fixture.machine, { snapshot: () => Array.from({ length: 8 }, () => new Uint8Array(CHUNK_BYTES)) });
    fixture.applyTo(10);
    let turns = 0;
    for (; fixture.store.latest === null; turns += 1) await settled();
    expect(turns).toBeGreaterThan(8);
  });

  test.each([
    ["in fewer turns", 0, 1, 8],
    ["for no more than 10 ms in a turn", 5, 9, 16],
  ])(
    "is written in larger steps when the log is growing quickly: %s of the event loop",
    async (_, chunkMs, turnsMin, turnsMax) => {
      const fixture = new Fixture({ every: 10, entries: 200 });
      function* snapshot(): Generator<Uint8Array> {
        for (let count = 0; count < 20; count += 1) {
          fixture.nowMs += chunkMs;
          yield new Uint8Array(CHUNK_BYTES);
        }
      }
      Object.assign(fixture.machine, { snapshot });
      fixture.applyTo(200);
      let turns = 0;
      for (; fixture.store.latest === null; turns += 1) await settled();
      expect(turns).toBeGreaterThanOrEqual(turnsMin);
      expect(turns).toBeLessThanOrEqual(turnsMax);
    },
  );

  test("is postponed while the previous snapshot is being sent to a follower, so that a slow follower can finish", async () => {
    const fixture = new Fixture({ every: 10, store: await storeWith(10, new Uint8Array(20)), chunkBytes: 1 });
    fixture.lead();
    fixture.applyTo(10);
    for (let offset = 0; offset < 15; offset += 1) {
      fixture.manager.sendChunks("n2", { index: 10, term: 1 }, offset);
      fixture.applyTo(15 + 5 * offset);
      await settled();
    }
    expect(fixture.sent).toHaveLength(20);
    expect(fixture.store.latest?.last.index).toBe(10);
    fixture.applyTo(95);
    await settled();
    expect(fixture.store.latest?.last.index).toBe(90);
  });

  test("is not postponed for a follower that makes no progress in receiving the previous snapshot", async () => {
    const fixture = new Fixture({ every: 10, store: await storeWith(10, new Uint8Array(9)) });
    fixture.lead();
    fixture.applyTo(12);
    while (fixture.store.latest?.last.index === 10) {
      fixture.manager.sendChunks("n2", { index: 10, term: 1 }, 4);
      fixture.applyTo(fixture.host.appliedIndex + 1);
      await settled();
    }
    expect(fixture.store.latest?.last.index).toBe(22);
  });

  test("that cannot be written stops the node", async () => {
    const fixture = new Fixture({ every: 10 });
    fixture.store.writeGate = Promise.reject(new Error("EIO"));
    fixture.applyTo(10);
    await settled();
    expect(fixture.failures).toEqual([new Error("EIO")]);
    expect(fixture.events).toEqual([]);
  });

  test("that finds no disk space is aborted, and retried after a few more entries", async () => {
    const fixture = new Fixture({ every: 16 });
    fixture.store.full = true;
    fixture.applyTo(16);
    await settled();
    expect(fixture.store.journal).toEqual(["begin 16", "abort 16"]);
    fixture.applyTo(17);
    await settled();
    expect(fixture.store.journal).toHaveLength(2);
    fixture.applyTo(18);
    await settled();
    expect(fixture.store.journal.slice(2)).toEqual(["begin 18", "abort 18"]);
    expect([fixture.failures, fixture.events, fixture.store.latest]).toEqual([[], [], null]);
    expect(fixture.noSpace).toEqual(["DISK_FULL"]);
    fixture.store.full = false;
    fixture.applyTo(20);
    await settled();
    expect(fixture.store.latest?.last.index).toBe(20);
  });

  test.each<[string, () => unknown, string]>([
    ["does not consist of bytes", () => ["sum: 12"], "snapshot() gave String where a Uint8Array was due"],
    ["cannot be read to its end", brokenOff, "no way to say this"],
    [
      "throws at once",
      () => {
        throw new Error("no such field");
      },
      "no such field",
    ],
  ])(
    "is aborted, reported and retried later if the state machine's snapshot %s, and the previous snapshot is kept",
    async (_, give, reason) => {
      const fixture = new Fixture({ every: 16, store: await storeWith(1, utf8("good")) });
      const { snapshot } = fixture.machine;
      Object.assign(fixture.machine, { snapshot: give });
      fixture.applyTo(17);
      await settled();
      expect(fixture.missed).toMatchObject([{ code: "SNAPSHOT_FAILED", values: { reason } }]);
      expect([fixture.failures, fixture.events, fixture.store.latest?.last.index]).toEqual([[], [], 1]);
      expect(fixture.store.journal.at(-1)).toBe("abort 17");
      Object.assign(fixture.machine, { snapshot });
      fixture.applyTo(19);
      await settled();
      expect(fixture.store.latest?.last.index).toBe(19);
    },
  );

  test("that found no disk space is taken again as soon as there is space", async () => {
    const fixture = new Fixture({ every: 16 });
    fixture.store.full = true;
    fixture.applyTo(16);
    await settled();
    fixture.store.full = false;
    fixture.manager.retry();
    await settled();
    expect(fixture.store.latest?.last.index).toBe(16);
    fixture.manager.retry();
    await settled();
    expect(fixture.store.journal.filter((line) => line.startsWith("begin"))).toEqual(["begin 16", "begin 16"]);
  });

  test("is postponed while the node is receiving a snapshot with a later index from the leader", async () => {
    const fixture = new Fixture({ every: 10 });
    fixture.manager.saveChunk(chunkOf(new Uint8Array(10), 0, 4, 50));
    fixture.applyTo(40);
    await settled();
    expect(fixture.store.journal).toEqual(["begin 50", "write 0+4"]);
    fixture.applyTo(50);
    await settled();
    expect(fixture.store.latest?.last.index).toBe(50);
    expect(fixture.failures).toEqual([]);
  });
});

describe("when a snapshot from the leader does not fit on the follower's disk", () => {
  test("the follower aborts it, reports DISK_FULL once, and receives it again from the start when there is space", async () => {
    const fixture = new Fixture();
    const data = await snapshotBytes();
    fixture.manager.saveChunk(chunkOf(data, 0, 4));
    await settled();
    fixture.store.full = true;
    fixture.manager.saveChunk(chunkOf(data, 4, 8));
    await settled();
    expect(fixture.store.journal.at(-1)).toBe("abort 500");
    expect([fixture.events.length, fixture.failures]).toEqual([1, []]);
    fixture.manager.saveChunk(chunkOf(data, 0, 4));
    await settled();
    expect(fixture.noSpace).toEqual(["DISK_FULL"]);
    fixture.store.full = false;
    fixture.nowMs += 1000;
    fixture.manager.saveChunk(chunkOf(data, 4, 8));
    await settled();
    expect(fixture.offset).toBe(0);
    fixture.manager.saveChunk(chunkOf(data, 0, data.length));
    await settled();
    expect(fixture.events.at(-1)).toMatchObject({ type: "snapshotReceived" });
  });

  async function outOfSpace(): Promise<{ fixture: Fixture; resend: () => Promise<void> }> {
    const fixture = new Fixture();
    const resend = (): Promise<void> => {
      fixture.manager.saveChunk(chunkOf(new Uint8Array(10), 0, 4, 50));
      return settled();
    };
    fixture.store.full = true;
    await resend();
    fixture.store.journal.length = 0;
    return { fixture, resend };
  }

  test.each([
    [0, 1000],
    [500, 5000],
    [60_000, 30_000],
  ])(
    "a check for free space that takes %d ms is followed by a pause of %d ms before the next check",
    async (checkMs, pauseMs) => {
      const { fixture, resend } = await outOfSpace();
      let checks = 0;
      fixture.store.hasSpaceFor = async () => {
        checks += 1;
        fixture.nowMs += checkMs;
        return false;
      };
      const counts: number[] = [];
      for (const ms of [999, 1, pauseMs - 1, 1]) {
        fixture.nowMs += ms;
        await resend();
        counts.push(checks);
      }
      expect(counts).toEqual([0, 1, 1, 2]);
      expect([fixture.store.journal, fixture.events]).toEqual([[], []]);
    },
  );

  test("the follower stops reporting a lack of space once it has caught up from the log instead", async () => {
    const { fixture } = await outOfSpace();
    fixture.applyTo(49);
    expect(fixture.manager.lacksSpaceToReceive).toBe(true);
    fixture.applyTo(50);
    expect(fixture.manager.lacksSpaceToReceive).toBe(false);
  });
});

describe("a snapshot chunk that the Raft core asks the leader to send", () => {
  test("is sent from the requested offset with the snapshot's metadata, up to the chunk size", async () => {
    const data = new Uint8Array(CHUNK_BYTES + 10).map((_, i) => i);
    const fixture = new Fixture({ store: await storeWith(7, data) });
    fixture.lead();
    fixture.manager.sendChunks("n2", { index: 7, term: 1 }, 0);
    fixture.manager.sendChunks("n2", { index: 7, term: 1 }, CHUNK_BYTES);
    await settled();
    const common = { type: "installSnapshot", last: { index: 7, term: 1 }, configuration, totalBytes: data.length };
    expect(fixture.sent).toEqual([
      { from: member("n1"), to: "n2", term: 1, body: { ...common, offset: 0, data: data.slice(0, CHUNK_BYTES) } },
      { from: member("n1"), to: "n2", term: 1, body: { ...common, offset: CHUNK_BYTES, data: data.slice(-10) } },
    ]);
  });

  test("is followed by more chunks without waiting for acknowledgements", async () => {
    const fixture = new Fixture({ store: await storeWith(7, new Uint8Array(20)), chunkBytes: 1 });
    fixture.lead();
    const sentOnceItHas = async (offset: number): Promise<number[]> => {
      fixture.sent.length = 0;
      fixture.manager.sendChunks("n2", { index: 7, term: 1 }, offset);
      await settled();
      return fixture.sent.map(({ body }) => (body.type === "installSnapshot" ? body.offset : -1));
    };
    expect(await sentOnceItHas(0)).toEqual([0]);
    expect(await sentOnceItHas(1)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    expect(await sentOnceItHas(2)).toEqual([9]);
    expect(await sentOnceItHas(4)).toEqual([10, 11]);
    // Requesting offset 4 a second time means that this chunk was lost, and that the follower dropped the later chunks.
    expect(await sentOnceItHas(4)).toEqual([4]);
    expect(await sentOnceItHas(5)).toEqual([5, 6, 7, 8, 9, 10, 11, 12]);
    expect(await sentOnceItHas(18)).toEqual([18, 19]);
    expect(await sentOnceItHas(19)).toEqual([]);
  });

  test("is not sent if a newer snapshot has replaced the requested snapshot", async () => {
    const fixture = new Fixture({ store: await storeWith(9, new Uint8Array(4)) });
    fixture.lead();
    fixture.manager.sendChunks("n2", { index: 7, term: 1 }, 0);
    await settled();
    expect(fixture.sent).toEqual([]);
  });

  test.each([
    ["has stopped", (state: ServerState) => (state.role = { name: "stopped" })],
    ["has gone to another term", (state: ServerState) => (state.term = 2)],
  ])("is not sent if the node %s by the time the chunk is read", async (_what, change) => {
    const fixture = new Fixture({ store: await storeWith(7, new Uint8Array(4)) });
    fixture.lead();
    fixture.manager.sendChunks("n2", { index: 7, term: 1 }, 0);
    change(fixture.state);
    await settled();
    expect(fixture.sent).toEqual([]);
  });
});

describe("received snapshot chunks", () => {
  const data = new Uint8Array(10).map((_, i) => i);

  test("are written in order, and the Raft core is notified only after the last chunk has completed the snapshot on disk", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 0, 4));
    await settled();
    expect(fixture.events).toEqual([{ type: "snapshotChunkSaved", last: { index: 500, term: 1 }, offset: 4 }]);
    fixture.manager.saveChunk(chunkOf(data, 4, 10));
    await settled();
    expect(fixture.events.at(-1)).toEqual({
      type: "snapshotReceived",
      snapshot: { last: { index: 500, term: 1 }, configuration, bytes: 10 },
    });
    expect(await fixture.store.read(0, 100)).toEqual(data);
  });

  test("of an older snapshot do not replace a newer snapshot that is complete", async () => {
    const fixture = new Fixture({ entries: 0 });
    const data = Uint8Array.from({ length: 10 }, (_, i) => i);
    fixture.manager.saveChunk(chunkOf(data, 0, 10, 500));
    fixture.manager.saveChunk(chunkOf(data, 0, 10, 499));
    await settled();
    expect(fixture.store.latest?.last.index).toBe(500);
    expect(fixture.events).toHaveLength(1);
    expect(fixture.failures).toEqual([]);
  });

  test("that are out of order or duplicated are not written, and are answered with the expected offset", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 0, 4));
    for (const [from, to] of [
      [6, 8],
      [0, 4],
      [3, 5],
    ] as const) {
      fixture.manager.saveChunk(chunkOf(data, from, to));
      await settled();
      expect(fixture.offset).toBe(4);
    }
    expect(fixture.store.journal).toEqual(["begin 500", "write 0+4"]);
  });

  test("from the middle of an unknown snapshot are answered with offset zero, so that the leader starts over", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 4, 8));
    await settled();
    expect(fixture.offset).toBe(0);
  });

  test("of a newer snapshot replace a partly received older one", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 0, 4, 500));
    fixture.manager.saveChunk(chunkOf(data, 0, 7, 600));
    await settled();
    expect(fixture.offset).toBe(7);
    fixture.manager.saveChunk(chunkOf(data, 7, 10, 600));
    await settled();
    expect(fixture.store.latest?.last.index).toBe(600);
    expect(fixture.failures).toEqual([]);
  });

  test("of an older snapshot do not disturb a partly received newer one", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 0, 7, 600));
    fixture.manager.saveChunk(chunkOf(data, 4, 8, 500));
    fixture.manager.saveChunk(chunkOf(data, 7, 10, 600));
    await settled();
    expect(fixture.store.latest?.last.index).toBe(600);
  });

  test("from two leaders are not combined, even if both snapshots end at the same index", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(data, 0, 4));
    await settled();
    fixture.state.term = 2;
    const other = data.map((byte) => 100 + byte);
    fixture.manager.saveChunk(chunkOf(other, 4, 10));
    await settled();
    expect(fixture.offset).toBe(0);
    fixture.manager.saveChunk(chunkOf(other, 0, 10));
    await settled();
    expect(await fixture.store.read(0, 100)).toEqual(other);
  });

  test("that repeat the last chunk get the same answer and start no new snapshot", async () => {
    const fixture = new Fixture();
    for (const [from, to] of [
      [0, 4],
      [4, 10],
      [4, 10],
    ] as const)
      fixture.manager.saveChunk(chunkOf(data, from, to));
    await settled();
    expect(fixture.events.map(({ type }) => type)).toEqual([
      "snapshotChunkSaved",
      "snapshotReceived",
      "snapshotReceived",
    ]);
    expect(fixture.store.journal.filter((line) => line.startsWith("begin"))).toEqual(["begin 500"]);
  });

  test("complete an empty snapshot with a single empty chunk", async () => {
    const fixture = new Fixture();
    fixture.manager.saveChunk(chunkOf(new Uint8Array(), 0, 0));
    await settled();
    expect(fixture.events).toMatchObject([{ type: "snapshotReceived", snapshot: { bytes: 0 } }]);
  });
});

describe("restoring a snapshot", () => {
  test("fails with SNAPSHOT_UNREADABLE if the state machine's restore() rejects", async () => {
    const fixture = new Fixture({ store: await storeWith(2, await snapshotBytes()) });
    fixture.machine.restoreGate = Promise.reject(new Error("no such field"));
    fixture.manager.restore();
    await settled();
    expect(fixture.failures).toMatchObject([{ code: "SNAPSHOT_UNREADABLE", values: { reason: "no such field" } }]);
  });

  test("replaces the state machine's state, and then applies the entries that waited", async () => {
    const fixture = new Fixture({ store: await storeWith(2, await snapshotBytes()) });
    fixture.manager.restore();
    fixture.host.apply([command(3)]);
    expect(fixture.machine.journal).toEqual([]);
    await settled();
    expect(fixture.machine.journal).toEqual(["c1", "c2", "c3"]);
    expect(fixture.events).toEqual([{ type: "applied", index: 3 }]);
  });

  test("reads the snapshot to its end before a newer snapshot may replace the file", async () => {
    const fixture = new Fixture({ store: await storeWith(2, await snapshotBytes()) });
    fixture.manager.restore();
    fixture.manager.saveChunk(chunkOf(new Uint8Array(3), 0, 3));
    await settled();
    expect(fixture.machine.journal).toEqual(["c1", "c2"]);
    expect(fixture.store.latest?.last.index).toBe(500);
    expect(fixture.failures).toEqual([]);
  });

  test("stops the node if the snapshot cannot be decoded", async () => {
    const fixture = new Fixture({ store: await storeWith(2, utf8("no snapshot at all")) });
    fixture.manager.restore();
    await settled();
    expect(fixture.failures).toMatchObject([{ code: "SNAPSHOT_UNREADABLE" }]);
    expect(fixture.events).toEqual([]);
  });
});
