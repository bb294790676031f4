import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ByteWriter } from "../../../src/lib/platform/bytes.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import {
  applyBatch,
  type BatchRecords,
  checkpointState,
  decodeRecords,
  NO_RECORDS,
  writeRecords,
} from "../../../src/lib/storage/record.ts";
import { formation, NOTHING, vote } from "./support.ts";

const text = fc.string({ unit: "grapheme", maxLength: 40 });
const memberOf = fc.record({ id: text, incarnation: text });
const membersOf = fc.array(memberOf, { maxLength: 5 });
const configurationOf = fc.record({
  voters: membersOf,
  outgoing: membersOf,
  learners: membersOf,
  leaseMs: fc.nat({ max: 3_600_000 }),
});
const index = fc.nat({ max: 2 ** 40 });
const positionOf = fc.record({ index, term: fc.maxSafeNat() });
const bodyOf = fc.oneof(
  fc.constant({ type: "noOp" as const }),
  fc.record({
    type: fc.constant("command" as const),
    command: fc.uint8Array({ maxLength: 90 }).map((bytes) => Buffer.from(bytes)),
  }),
  fc.record({ type: fc.constant("configuration" as const), configuration: configurationOf }),
);
const entriesOf: fc.Arbitrary<Entry[]> = fc
  .tuple(index, fc.array(fc.tuple(fc.maxSafeNat(), bodyOf), { maxLength: 6 }))
  .map(([first, bodies]) => bodies.map(([term, body], i) => ({ ...body, term, index: first + i })));
const anyRecords: fc.Arbitrary<BatchRecords> = fc.record({
  identity: fc.option(fc.record({ clusterName: text, nodeId: text, incarnation: text })),
  formation: fc.option(fc.record({ clusterId: text, configuration: configurationOf })),
  hardState: fc.option(fc.record({ term: fc.maxSafeNat(), votedFor: fc.option(memberOf) })),
  extent: fc.option(fc.record({ base: positionOf, oldest: index })),
  restartFrom: fc.option(positionOf),
  entries: entriesOf,
  sealedBy: fc.option(index),
});
const nothing = NO_RECORDS;

function encodeRecords(records: BatchRecords): Buffer {
  const writer = new ByteWriter();
  writeRecords(writer, records);
  return writer.bytes();
}

describe("the records of the write-ahead log", () => {
  test("come back as they were written", () => {
    fc.assert(
      fc.property(anyRecords, (records) => {
        expect(decodeRecords(encodeRecords(records))).toEqual({ ok: true, records });
      }),
    );
  });

  test("are malformed when they are truncated inside a record", () => {
    const bytes = encodeRecords({ ...nothing, hardState: vote(7, "n2").hardState });
    for (let length = 1; length < bytes.length; length++) {
      expect(decodeRecords(bytes.subarray(0, length)), `cut to ${length}`).toEqual({ ok: false, problem: "malformed" });
    }
  });

  test("that are decoded from random bytes survive another round trip", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const decoded = decodeRecords(Buffer.from(bytes));
        if (decoded.ok) expect(decodeRecords(encodeRecords(decoded.records))).toEqual(decoded);
      }),
    );
  });

  test.each([-1, 0.5, Number.NaN, 2 ** 53])("cannot be encoded with the invalid term %d", (term) => {
    expect(() => encodeRecords({ ...nothing, hardState: { term, votedFor: null } })).toThrow(RangeError);
  });

  test("are malformed if they hold a term beyond the safe integers", () => {
    const bytes = encodeRecords({ ...nothing, hardState: { term: 1, votedFor: null } });
    bytes[5 + 6] = 0x20;
    expect(decodeRecords(bytes)).toEqual({ ok: false, problem: "malformed" });
  });

  test("are refused if their kind is unknown, unless they are marked as skippable", () => {
    const known = encodeRecords({ ...nothing, hardState: { term: 3, votedFor: null } });
    const record = (kind: number): Buffer => Buffer.from([kind, 2, 0, 0, 0, 9, 9]);
    expect(decodeRecords(Buffer.concat([known, record(77)]))).toEqual({ ok: false, problem: "unknownKind", kind: 77 });
    expect(decodeRecords(Buffer.concat([record(129), known]))).toMatchObject({
      ok: true,
      records: { hardState: { term: 3 } },
    });
  });
});

describe("the recovered state", () => {
  const identity = { clusterName: "c", nodeId: "n1", incarnation: "i" };
  const state = { identity, formation: null, hardState: { term: 0, votedFor: null } };

  test("keeps the values that a later batch does not set", () => {
    const formed = applyBatch(state, { ...NOTHING, formation });
    expect(formed).toEqual({ ...state, formation });
    expect(applyBatch(formed, vote(4, "n3"))).toEqual({ identity, formation, hardState: vote(4, "n3").hardState });
  });

  test("is built from a segment's first batch only if that batch holds the node's identity, term and vote", () => {
    expect(checkpointState({ ...nothing, identity })).toBeNull();
    expect(checkpointState({ ...nothing, hardState: state.hardState })).toBeNull();
    expect(checkpointState({ ...nothing, ...state })).toEqual(state);
  });
});
