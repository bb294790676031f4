import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import type { HardState } from "../../../../src/lib/raft/core/types.ts";
import { type PersistEffect, Persister } from "../../../../src/lib/raft/driver/persist.ts";
import { FakeStorage, newDisk } from "./fake-storage.ts";
import { member } from "./rig.ts";

const EMPTY: HardState = { term: 0, votedFor: null };

const answerOf = (term: number): Message => ({
  from: member("n1"),
  to: "n2",
  term,
  body: { type: "voteResponse", granted: true, early: false },
});

/**
 * Returns a request to persist the term `writeId`, with one message that may be sent only once the write is durable.
 */
const write = (writeId: number, hardState: HardState | null = { term: writeId, votedFor: null }): PersistEffect => ({
  type: "persist",
  writeId,
  hardState,
  entries: [],
  restartFrom: null,
  release: [answerOf(writeId)],
});

class Fixture {
  readonly storage = new FakeStorage(newDisk(EMPTY), []);
  readonly released: number[] = [];
  readonly confirmed: number[] = [];
  readonly failures: Error[] = [];
  readonly bugs: unknown[] = [];
  readonly persister = new Persister(this.storage, EMPTY, {
    release: ({ term }) => this.released.push(term),
    persisted: (writeId) => this.confirmed.push(writeId),
    withheld: () => undefined,
    failed: (error) => this.failures.push(error),
    broken: (error) => this.bugs.push(error),
  });

  /** Passes these writes to the persister as one batch, as the driver does in one event-loop turn. */
  batch(...effects: PersistEffect[]): void {
    for (const effect of effects) this.persister.add(effect);
    this.persister.flush();
  }
}

describe("the Persister, which writes the Raft core's state to disk", () => {
  test("confirms a write, and sends the messages that wait for it, only after the sync", () => {
    const fixture = new Fixture();
    fixture.batch(write(1));
    expect(fixture.storage.writing).toBe(true);
    expect([fixture.released, fixture.confirmed]).toEqual([[], []]);
    fixture.storage.sync();
    expect([fixture.released, fixture.confirmed]).toEqual([[1], [1]]);
  });

  test("runs a notifyWhenDurable callback only once the term and vote are durable, in order with the messages that waited", () => {
    const fixture = new Fixture();
    fixture.persister.add(write(1));
    fixture.persister.notifyWhenDurable(() => fixture.released.push(-1));
    fixture.batch(write(2));
    expect([fixture.released, fixture.persister.durable.term]).toEqual([[], 0]);
    fixture.storage.sync();
    expect([fixture.released, fixture.persister.durable.term]).toEqual([[1, -1, 2], 2]);
    fixture.persister.notifyWhenDurable(() => fixture.released.push(-2));
    expect(fixture.released).toEqual([1, -1, 2, -2]);
  });

  test("runs a notifyWhenDurable callback without waiting for log entries, but never ahead of an earlier callback", () => {
    const fixture = new Fixture();
    const entries = [{ type: "noOp", index: 1, term: 1 }] as const;
    fixture.batch({ ...write(1, null), entries });
    fixture.persister.notifyWhenDurable(() => fixture.released.push(-1));
    expect(fixture.released).toEqual([-1]);
    fixture.batch(write(2));
    fixture.persister.notifyWhenDurable(() => fixture.released.push(-2));
    fixture.batch({ ...write(3, null), entries });
    fixture.storage.sync();
    fixture.persister.notifyWhenDurable(() => fixture.released.push(-3));
    expect(fixture.released).toEqual([-1, 1]);
    fixture.storage.sync();
    expect(fixture.released).toEqual([-1, 1, 2, -2, 3, -3]);
  });

  test("merges the writes of one event-loop turn into one write, with the latest term and vote", () => {
    const fixture = new Fixture();
    fixture.batch(write(1), write(2), write(3));
    expect(fixture.storage.appended).toEqual([
      { formation: null, hardState: { term: 3, votedFor: null }, entries: [], restartFrom: null },
    ]);
    fixture.storage.sync();
    expect(fixture.released).toEqual([1, 2, 3]);
    expect(fixture.confirmed).toEqual([3]);
    expect(fixture.persister.syncs).toBe(1);
  });

  test("stores the later entries when two writes in one batch cover the same log indexes", () => {
    const noOp = (index: number, term: number) => ({ type: "noOp", index, term }) as const;
    const fixture = new Fixture();
    fixture.batch(
      { ...write(1, null), entries: [noOp(1, 1), noOp(2, 1), noOp(3, 1)] },
      { ...write(2, null), entries: [noOp(4, 1)] },
      { ...write(3, null), entries: [noOp(2, 2)] },
    );
    fixture.storage.sync();
    fixture.batch(
      { ...write(4, null), entries: [noOp(3, 2)] },
      { ...write(5, null), entries: [noOp(1, 3), noOp(2, 3)] },
    );
    expect(fixture.storage.appended.map(({ entries }) => entries)).toEqual([
      [noOp(1, 1), noOp(2, 2)],
      [noOp(1, 3), noOp(2, 3)],
    ]);
  });

  test("batches everything that arrives during a write into one further write", () => {
    const fixture = new Fixture();
    fixture.batch(write(1));
    for (let writeId = 2; writeId <= 40; writeId++) fixture.batch(write(writeId));
    expect(fixture.storage.appended).toHaveLength(1);
    fixture.storage.sync();
    expect(fixture.released).toEqual([1]);
    expect(fixture.storage.appended).toHaveLength(2);
    fixture.storage.sync();
    expect(fixture.released).toHaveLength(40);
    expect(fixture.storage.appended).toHaveLength(2);
    expect(fixture.persister.syncs).toBe(2);
  });

  test("holds back an answer that needs no write until earlier writes complete, and adds no sync for it", () => {
    const fixture = new Fixture();
    fixture.batch(write(1));
    fixture.batch(write(2, null));
    expect(fixture.released).toEqual([]);
    fixture.storage.sync();
    expect(fixture.released).toEqual([1, 2]);
    expect(fixture.confirmed).toEqual([1, 2]);
    expect(fixture.storage.appended).toHaveLength(1);
  });

  test("still stores the term and vote when they are batched with a later write that has none", () => {
    const fixture = new Fixture();
    fixture.batch(write(1), write(2, null));
    expect(fixture.storage.appended).toEqual([
      { formation: null, hardState: { term: 1, votedFor: null }, entries: [], restartFrom: null },
    ]);
    expect(fixture.released).toEqual([]);
  });

  test("sends, confirms and writes nothing more after a write has failed", () => {
    const fixture = new Fixture();
    fixture.batch(write(1));
    fixture.batch(write(2), write(3, null));
    fixture.storage.fail(new Error("EIO"));
    fixture.batch(write(4, null));
    fixture.batch(write(5));
    expect(fixture.failures.map(({ message }) => message)).toEqual(["EIO"]);
    expect([fixture.released, fixture.confirmed]).toEqual([[], []]);
    expect(fixture.storage.appended).toHaveLength(1);
  });

  test("writes and sends nothing once stopped, even when the pending write completes", () => {
    const fixture = new Fixture();
    fixture.batch(write(1));
    fixture.batch(write(2));
    fixture.persister.stop();
    fixture.storage.sync();
    fixture.batch(write(3, null));
    expect([fixture.released, fixture.confirmed]).toEqual([[], []]);
    expect(fixture.storage.appended).toHaveLength(1);
    expect(fixture.failures).toEqual([]);
  });

  test("sends each waiting message once, in order, and only after its write is durable, however writes and syncs interleave", () => {
    const batch = fc.array(fc.boolean(), { minLength: 1, maxLength: 4 });
    fc.assert(
      fc.property(fc.array(fc.option(batch), { maxLength: 40 }), (acts) => {
        const fixture = new Fixture();
        let writeId = 0;
        let lastWritten = 0;
        for (const act of acts) {
          if (act === null) fixture.storage.sync();
          else {
            const effects = act.map((changes) => {
              writeId += 1;
              if (changes) lastWritten = writeId;
              return write(writeId, changes ? { term: writeId, votedFor: null } : null);
            });
            fixture.batch(...effects);
          }
          const left = fixture.released.length;
          expect(fixture.released).toEqual(Array.from({ length: left }, (_, i) => i + 1));
          if (fixture.storage.durable.term < lastWritten) expect(left).toBeLessThan(lastWritten);
          if (!fixture.storage.writing) expect(left).toBe(writeId);
        }
      }),
    );
  });
});
