import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import type { AppendEntries } from "../../../src/lib/raft/core/message.ts";
import type { Member } from "../../../src/lib/raft/core/types.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import type { Frame } from "../../../src/lib/wire/codec-types.ts";
import { wireConfiguration } from "../../../src/lib/wire/configurations.ts";
import { Envelope } from "../../../src/lib/wire/schema.ts";
import { frame } from "./arbitraries.ts";
import { bytesField, FIELD, frameBytes, head, textField, varintField } from "./bytes.ts";

const codec = createCodec();
const from = { id: "n1", incarnation: "i1" };

const appending = (body: Omit<AppendEntries, "type">, term = 3): Frame => ({
  clusterId: "c1",
  boot: "b1",
  from,
  message: { from, to: "n2", term, body: { type: "appendEntries", ...body } },
});

const command = (index: number, term = 3, bytes = [1, 2, 3]): Entry => ({
  type: "command",
  index,
  term,
  command: new Uint8Array(bytes),
});

const outcome = (bytes: Uint8Array): string => {
  const decoded = codec.decode(bytes);
  return decoded.ok ? "accepted" : decoded.problem;
};

/**
 * Returns an AppendEntries frame of term 3 whose `prev` is index 5 of term 2. Each entry is given as encoded fields.
 */
const carrying = (...entries: number[][]): Uint8Array =>
  frameBytes(
    ...head(),
    ...varintField(FIELD.term, 3n),
    ...bytesField(FIELD.appendEntries, [
      ...varintField(1, 5n),
      ...varintField(2, 2n),
      ...entries.flatMap((entry) => bytesField(4, entry)),
    ]),
  );

const noOp = (term: bigint): number[] => [...varintField(1, term), ...bytesField(2, [])];
const member = (id: string): number[] => [...textField(1, id), ...textField(2, "i")];
const configured = (lists: readonly [number, string[]][]): number[] => [
  ...varintField(1, 3n),
  ...bytesField(
    4,
    lists.flatMap(([list, ids]) => ids.flatMap((id) => bytesField(list, member(id)))),
  ),
];
const ids = (count: number): string[] => Array.from({ length: count }, (_, place) => `m${place}`);

describe("encoding log entries", () => {
  test("writes the same bytes as the generated protobuf encoder", () => {
    fc.assert(
      fc.property(frame, (sent) => {
        const body = sent.message?.body;
        if (body?.type !== "appendEntries" || sent.message === null) return;
        const entries = body.entries.map((entry) => ({
          term: entry.term,
          ...(entry.type === "noOp" ? { noOp: {} } : {}),
          ...(entry.type === "command" ? { command: entry.command } : {}),
          ...(entry.type === "configuration" ? { configuration: wireConfiguration(entry.configuration) } : {}),
        }));
        const { prev, commitIndex } = body;
        const naive = Envelope.encode({
          version: 1,
          clusterId: sent.clusterId,
          from: sent.from.id,
          incarnation: sent.from.incarnation,
          boot: sent.boot,
          to: sent.message.to ?? "",
          term: sent.message.term,
          appendEntries: { prevIndex: prev.index, prevTerm: prev.term, commitIndex, entries },
        }).finish();
        expect(Buffer.from(codec.encode(sent).subarray(32)).equals(naive)).toBe(true);
      }),
      { numRuns: 1000 },
    );
  });

  test("does not reuse the bytes of earlier entries for different entries at the same indexes", () => {
    const before = [command(6, 3, [1]), command(7, 3, [2])];
    const after = [command(6, 3, [1]), command(7, 3, [9])];
    const prev = { index: 5, term: 2 };
    for (const entries of [before, after, before.slice(0, 1), before, [], after])
      for (const commitIndex of [1, 2]) {
        const sent = appending({ prev, entries: [...entries], commitIndex });
        expect(codec.decode(codec.encode(sent))).toEqual({ ok: true, frame: sent });
      }
    for (let index = 6; index < 40; index += 1) {
      const sent = appending({ prev: { index: index - 1, term: 2 }, entries: [command(index)], commitIndex: 0 });
      expect(codec.decode(codec.encode(sent))).toEqual({ ok: true, frame: sent });
    }
  });

  test("gives frames that do not change when the next one is encoded", () => {
    const sent = [5000, 1, 300].map((length) =>
      appending({
        prev: { index: 5, term: 2 },
        entries: [command(6, 3, Array(length).fill(length % 251))],
        commitIndex: 1,
      }),
    );
    const frames = sent.map((one) => codec.encode(one));
    expect(frames.map((bytes) => codec.decode(bytes))).toEqual(sent.map((one) => ({ ok: true, frame: one })));
  });

  test("throws on a gap in the indexes, a falling term, too many entries, or a number that is not a safe integer", () => {
    const prev = { index: 5, term: 2 };
    const bad: [string, readonly Entry[]][] = [
      ["a gap behind prev", [command(7)]],
      ["a gap", [command(6), command(8)]],
      ["a repetition", [command(6), command(6)]],
      ["a falling term", [command(6, 3), command(7, 2)]],
      ["no term", [command(6, Number.NaN)]],
      ["too many", Array.from({ length: 4097 }, (_, place) => command(6 + place))],
    ];
    for (const [label, entries] of bad)
      expect(() => codec.encode(appending({ prev, entries, commitIndex: 0 })), label).toThrow();
    expect(() => codec.encode(appending({ prev, entries: [], commitIndex: 2 ** 53 }))).toThrow(RangeError);
  });

  test("throws on a configuration with more than 128 voters, or with an invalid member id", () => {
    const voters = (names: readonly string[]): Member[] => names.map((id) => ({ id, incarnation: "i" }));
    const configuration = (names: readonly string[]) => ({
      voters: voters(names),
      outgoing: [],
      learners: [],
      leaseMs: 0,
    });
    const sending = (names: readonly string[]) =>
      appending({
        prev: { index: 5, term: 2 },
        entries: [{ type: "configuration", index: 6, term: 3, configuration: configuration(names) }],
        commitIndex: 0,
      });
    expect(outcome(codec.encode(sending(ids(128))))).toBe("accepted");
    expect(() => codec.encode(sending(ids(129)))).toThrow(RangeError);
    expect(() => codec.encode(sending(["a.b"]))).toThrow(TypeError);
  });
});

describe("decoding log entries", () => {
  test("accepts only entries whose terms never fall, and lie between the previous entry's term and the leader's term", () => {
    expect(outcome(carrying(noOp(2n), noOp(2n), noOp(3n)))).toBe("accepted");
    expect(outcome(carrying(noOp(3n), noOp(2n)))).toBe("outOfRange");
    expect(outcome(carrying(noOp(1n)))).toBe("outOfRange");
    expect(outcome(carrying(noOp(4n)))).toBe("outOfRange");
    expect(outcome(carrying(bytesField(2, [])))).toBe("outOfRange");
  });

  test("refuses an entry of an unknown kind", () => {
    expect(outcome(carrying(varintField(1, 3n)))).toBe("unknownBody");
    expect(outcome(carrying([...varintField(1, 3n), ...bytesField(9, [1])]))).toBe("unknownBody");
  });

  test("accepts 4096 entries in a frame and refuses more, even if they are split over two protobuf fields", () => {
    const many = (count: number) => carrying(...Array.from({ length: count }, () => noOp(3n)));
    expect(outcome(many(4096))).toBe("accepted");
    expect(outcome(many(4097))).toBe("outOfRange");
    const part = bytesField(FIELD.appendEntries, Array.from({ length: 3000 }, () => bytesField(4, noOp(3n))).flat());
    expect(outcome(frameBytes(...head(), ...varintField(FIELD.term, 3n), ...part, ...part))).toBe("outOfRange");
  });

  test("refuses entries whose indexes would exceed Number.MAX_SAFE_INTEGER", () => {
    const at = (index: bigint, count: number) =>
      frameBytes(
        ...head(),
        ...varintField(FIELD.term, 3n),
        ...bytesField(FIELD.appendEntries, [
          ...varintField(1, index),
          ...Array.from({ length: count }, () => bytesField(4, noOp(3n))).flat(),
        ]),
      );
    expect(outcome(at(2n ** 53n - 2n, 1))).toBe("accepted");
    expect(outcome(at(2n ** 53n - 2n, 2))).toBe("outOfRange");
  });

  test("limits each member list of each entry to 128 members", () => {
    const full = configured([
      [1, ids(128)],
      [2, ids(128)],
    ]);
    expect(outcome(carrying(full, full))).toBe("accepted");
    expect(outcome(carrying(configured([[1, ids(129)]])))).toBe("outOfRange");
    expect(
      outcome(
        carrying(
          configured([
            [1, ids(1)],
            [3, ids(129)],
          ]),
        ),
      ),
    ).toBe("outOfRange");
  });

  test("refuses a configuration without voters, with an id twice in a list, or with a learner that is also a voter", () => {
    expect(outcome(carrying(configured([[1, ["a", "b"]]])))).toBe("accepted");
    const bad: [number, string[]][][] = [
      [],
      [[3, ["a"]]],
      [[1, ["a", "a"]]],
      [
        [1, ["a"]],
        [3, ["a"]],
      ],
      [[1, ["a.b"]]],
    ];
    for (const lists of bad) expect(outcome(carrying(configured(lists))), JSON.stringify(lists)).toBe("malformed");
  });

  test("accepts a learner whose id is also among the outgoing voters", () => {
    const lists: [number, string[]][] = [
      [1, ["a"]],
      [2, ["a", "b"]],
      [3, ["b"]],
    ];
    expect(outcome(carrying(configured(lists)))).toBe("accepted");
  });

  test("gives commands that do not change when the input is overwritten", () => {
    const sent = appending({ prev: { index: 5, term: 2 }, entries: [command(6), command(7, 3, [])], commitIndex: 1 });
    for (const bytes of [codec.encode(sent), Buffer.from(codec.encode(sent))]) {
      const decoded = codec.decode(bytes);
      bytes.fill(0xff);
      expect(decoded).toEqual({ ok: true, frame: sent });
    }
  });

  test("never returns a view of the input bytes, for any kind of frame", () => {
    fc.assert(
      fc.property(frame, (sent) => {
        const bytes = codec.encode(sent);
        const decoded = codec.decode(bytes);
        bytes.fill(0xff);
        expect(decoded).toEqual({ ok: true, frame: sent });
      }),
      { numRuns: 500 },
    );
  });

  test("refuses a snapshot chunk that is out of range, is empty, or has a term above the leader's", () => {
    const chunk = (total: bigint, offset: bigint, data: number[], lastTerm = 3n) =>
      frameBytes(
        ...head(),
        ...varintField(FIELD.term, 3n),
        ...bytesField(FIELD.installSnapshot, [
          ...varintField(2, lastTerm),
          ...bytesField(3, bytesField(1, member("a"))),
          ...varintField(4, total),
          ...varintField(5, offset),
          ...bytesField(6, data),
        ]),
      );
    expect([outcome(chunk(9n, 7n, [1, 2])), outcome(chunk(0n, 0n, []))]).toEqual(["accepted", "accepted"]);
    const bad = [chunk(9n, 8n, [1, 2]), chunk(9n, 10n, []), chunk(9n, 3n, []), chunk(9n, 0n, [1], 4n)];
    for (const bytes of bad) expect(outcome(bytes)).toBe("outOfRange");
  });
});
