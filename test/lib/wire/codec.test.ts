import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Body } from "../../../src/lib/raft/core/message.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import type { Frame } from "../../../src/lib/wire/codec-types.ts";
import { termAndBody as anySaid, frame, name } from "./arbitraries.ts";
import { bytesField, FIELD, frameBytes, head, textField, varint, varintField } from "./bytes.ts";

const codec = createCodec();

const problemOf = (bytes: Uint8Array): string => {
  const decoded = codec.decode(bytes);
  return decoded.ok ? "accepted" : decoded.problem;
};

const bodyOf = (bytes: Uint8Array): Body | undefined => {
  const decoded = codec.decode(bytes);
  return decoded.ok ? decoded.frame.message?.body : undefined;
};

const heartbeat = (round = 1): Frame => {
  const from = { id: "n1", incarnation: "i1" };
  return {
    clusterId: "c1",
    boot: "b1",
    from,
    message: { from, to: null, term: 3, body: { type: "heartbeat", round, commitIndex: 0 } },
  };
};

const saying = (given: Body, term = 3): Frame => {
  const from = { id: "n1", incarnation: "i1" };
  return { clusterId: "c1", boot: "b1", from, message: { from, to: "n2", term, body: given } };
};

describe("encoding and then decoding", () => {
  test("gives back every frame unchanged", () => {
    fc.assert(
      fc.property(frame, (sent) => {
        expect(codec.decode(codec.encode(sent))).toEqual({ ok: true, frame: sent });
      }),
      { numRuns: 2000 },
    );
  });

  test("gives back the frame even if its bytes lie at an unaligned offset in a larger Buffer", () => {
    fc.assert(
      fc.property(frame, fc.integer({ min: 1, max: 7 }), (sent, offset) => {
        const bytes = codec.encode(sent);
        const chunk = Buffer.alloc(bytes.length + offset + 3, 0xff);
        chunk.set(bytes, offset);
        expect(codec.decode(chunk.subarray(offset, offset + bytes.length))).toEqual({ ok: true, frame: sent });
      }),
    );
  });

  test("gives a frame that does not change when the input bytes are overwritten", () => {
    const bytes = codec.encode(heartbeat());
    const decoded = codec.decode(bytes);
    bytes.fill(0xff);
    expect(decoded).toEqual({ ok: true, frame: heartbeat() });
  });

  test("gives terms and heartbeat rounds as JavaScript numbers, even if the field was absent", () => {
    for (const bytes of [codec.encode(heartbeat()), frameBytes(...head(), ...bytesField(FIELD.heartbeat, []))]) {
      const decoded = codec.decode(bytes);
      if (!decoded.ok || decoded.frame.message === null) throw new Error("not decoded");
      const { message } = decoded.frame;
      expect(typeof message.term).toBe("number");
      expect(message.body.type === "heartbeat" && typeof message.body.round).toBe("number");
    }
  });
});

describe("encoding a frame", () => {
  const unsafe = [-1, 0.5, 2 ** 53, Number.NaN, Number.POSITIVE_INFINITY];

  test("throws on a term that is not a safe integer, instead of sending a rounded one", () => {
    for (const term of unsafe) {
      expect(() => codec.encode(saying({ type: "timeoutNow" }, term))).toThrow(RangeError);
    }
  });

  test("throws if any number in any message body is not a safe integer", () => {
    for (const bad of unsafe) {
      const bodies: Body[] = [
        { type: "preVoteRequest", nextTerm: bad, last: { index: 1, term: 1 }, isHinted: false, tiebreaker: 0 },
        { type: "preVoteRequest", nextTerm: 1, last: { index: bad, term: 1 }, isHinted: false, tiebreaker: 0 },
        { type: "preVoteRequest", nextTerm: 1, last: { index: 1, term: bad }, isHinted: false, tiebreaker: 0 },
        { type: "preVoteResponse", nextTerm: bad, granted: true },
        { type: "voteRequest", last: { index: bad, term: 1 }, transfer: false },
        { type: "voteRequest", last: { index: 1, term: bad }, transfer: false },
        { type: "heartbeat", round: bad, commitIndex: 0 },
        { type: "heartbeat", round: 0, commitIndex: bad },
        { type: "heartbeatAck", round: bad, verifiedIndex: 0, matchIndex: 0, priority: 0 },
        { type: "heartbeatAck", round: 0, verifiedIndex: bad, matchIndex: 0, priority: 0 },
        { type: "heartbeatAck", round: 0, verifiedIndex: 0, matchIndex: bad, priority: 0 },
        { type: "heartbeatAck", round: 0, verifiedIndex: 0, matchIndex: 0, priority: bad },
        { type: "appendAck", matchIndex: bad },
        { type: "appendRefusal", prevIndex: bad, hint: { index: 1, term: 1 } },
        { type: "appendRefusal", prevIndex: 1, hint: { index: bad, term: 1 } },
        { type: "appendRefusal", prevIndex: 1, hint: { index: 1, term: bad } },
        { type: "snapshotAck", lastIndex: bad, offset: 0, installed: true },
        { type: "snapshotAck", lastIndex: 1, offset: bad, installed: true },
        { type: "readIndexRequest", requestId: bad },
        { type: "readIndexResponse", requestId: bad, index: 1 },
        { type: "readIndexResponse", requestId: 1, index: bad },
      ];
      for (const given of bodies) expect(() => codec.encode(saying(given)), given.type).toThrow(RangeError);
    }
  });

  test("throws on a BigInt in a number's place", () => {
    const bad: unknown = 7n;
    expect(() => codec.encode(saying({ type: "heartbeat", round: bad as number, commitIndex: 0 }))).toThrow(RangeError);
  });

  test("throws on a cluster id or node name that is not valid in a NATS subject", () => {
    for (const bad of ["", "a.b", "a b", "*", ">", "ä", "x".repeat(65)]) {
      expect(() => codec.encode({ ...heartbeat(), clusterId: bad })).toThrow(TypeError);
      expect(() => codec.encode({ ...heartbeat(), boot: bad })).toThrow(TypeError);
      const from = { id: bad, incarnation: "i1" };
      expect(() => codec.encode({ ...heartbeat(), from, message: null })).toThrow(TypeError);
    }
  });

  test("throws when the message's sender differs from the frame's", () => {
    const from = { id: "n2", incarnation: "i2" };
    expect(() => codec.encode({ ...heartbeat(), from })).toThrow(TypeError);
  });

  test("throws when the frame is larger than its receivers would take", () => {
    expect(() => createCodec({ frameBytesMax: 40 }).encode(heartbeat())).toThrow(RangeError);
  });
});

describe("decoding a frame", () => {
  test("refuses a frame larger than frameBytesMax without reading it", () => {
    const small = createCodec({ frameBytesMax: 64 });
    expect(small.decode(codec.encode(heartbeat())).ok).toBe(true);
    const padded = frameBytes(...head(), ...bytesField(FIELD.timeoutNow, []), ...bytesField(99, new Array(64).fill(0)));
    expect(problemOf(padded)).toBe("accepted");
    expect(small.decode(padded)).toEqual({ ok: false, problem: "tooLarge" });
    const unread = new Proxy(padded, {
      get: (target, key) => {
        if (key !== "length") throw new Error(`read ${String(key)}`);
        return target.length;
      },
    });
    expect(small.decode(unread)).toEqual({ ok: false, problem: "tooLarge" });
  });

  test("refuses input that has nothing after the 32 bytes reserved for the signature", () => {
    for (let length = 0; length <= 32; length += 1) expect(problemOf(new Uint8Array(length))).toBe("malformed");
  });

  test("without a cluster key refuses a frame if any of its 32 signature bytes is not zero", () => {
    for (let index = 0; index < 32; index += 1) {
      const bytes = codec.encode(heartbeat());
      bytes[index] = 1;
      expect(problemOf(bytes)).toBe("unexpectedSignature");
    }
  });

  test("refuses every format version except 1 to 4, including 2^32 + 1, which would be truncated to 1", () => {
    const rest = head().slice(2);
    const given = bytesField(FIELD.timeoutNow, []);
    expect(problemOf(frameBytes(...varintField(1, 1n), ...rest, ...given))).toBe("accepted");
    expect(problemOf(frameBytes(...rest, ...given))).toBe("unknownVersion");
    for (const version of [0n, 5n, 128n, 2n ** 31n, 2n ** 32n + 1n, 2n ** 64n - 1n]) {
      expect(problemOf(frameBytes(...varintField(1, version), ...rest, ...given))).toBe("unknownVersion");
    }
  });

  test("reports unknownVersion for a newer version, even if other fields are invalid", () => {
    const tooLong = textField(FIELD.from, "x".repeat(500));
    expect(problemOf(frameBytes(...varintField(1, 5n), ...tooLong))).toBe("unknownVersion");
  });

  test("refuses an unknown message type, and a frame without a message body", () => {
    expect(problemOf(frameBytes(...head()))).toBe("unknownBody");
    expect(problemOf(frameBytes(...head(), ...bytesField(47, [1, 2, 3])))).toBe("unknownBody");
  });

  test("skips unknown fields, both at the top level and inside the message body", () => {
    const nonMember = [
      ...varintField(900, 2n ** 64n - 1n),
      ...textField(901, "a later field"),
      ...varint(BigInt((902 << 3) | 1)),
      1,
      2,
      3,
      4,
      5,
      6,
      7,
      8,
      ...varint(BigInt((903 << 3) | 5)),
      1,
      2,
      3,
      4,
    ];
    expect(
      bodyOf(frameBytes(...nonMember, ...head(), ...nonMember, ...bytesField(FIELD.timeoutNow, nonMember))),
    ).toEqual({
      type: "timeoutNow",
    });
    const round = [...nonMember, ...varintField(1, 5n), ...nonMember];
    expect(bodyOf(frameBytes(...head(), ...bytesField(FIELD.heartbeat, round)))).toEqual({
      type: "heartbeat",
      round: 5,
      commitIndex: 0,
    });
  });

  test("uses the last value if a field or a message body occurs several times, as protobuf specifies", () => {
    const bytes = frameBytes(
      ...head(),
      ...varintField(FIELD.term, 4n),
      ...bytesField(FIELD.heartbeat, varintField(1, 5n)),
      ...varintField(FIELD.term, 6n),
      ...bytesField(FIELD.voteResponse, varintField(1, 1n)),
    );
    const decoded = codec.decode(bytes);
    expect(decoded.ok && decoded.frame.message).toMatchObject({
      term: 6,
      body: { type: "voteResponse", granted: true, early: true },
    });
  });

  test("refuses an id that is too long, is not text, or has a character that is special in NATS subjects", () => {
    const given = bytesField(FIELD.timeoutNow, []);
    for (const field of [FIELD.clusterId, FIELD.from, FIELD.incarnation, FIELD.boot, FIELD.to]) {
      for (const bad of ["a.b", "a b", "*", ">", "n\u0000", "n\n", "é", "x".repeat(65)]) {
        expect(problemOf(frameBytes(...head(), ...given, ...textField(field, bad))), bad).toBe("malformed");
      }
      expect(problemOf(frameBytes(...head(), ...given, ...bytesField(field, [0xff, 0xfe])))).toBe("malformed");
      expect(problemOf(frameBytes(...head(), ...given, ...textField(field, "x".repeat(64))))).toBe("accepted");
    }
  });

  test("refuses a frame that lacks the cluster id, or the sender's id, incarnation or boot id", () => {
    for (const field of [FIELD.clusterId, FIELD.from, FIELD.incarnation, FIELD.boot]) {
      expect(problemOf(frameBytes(...head(), ...textField(field, ""), ...bytesField(FIELD.timeoutNow, [])))).toBe(
        "malformed",
      );
    }
  });

  test("refuses a Presence message, which is always a broadcast, if it names a receiver", () => {
    expect(problemOf(frameBytes(...head(), ...bytesField(FIELD.presence, [])))).toBe("accepted");
    expect(problemOf(frameBytes(...head(), ...textField(FIELD.to, "n2"), ...bytesField(FIELD.presence, [])))).toBe(
      "malformed",
    );
  });

  test("refuses invalid protobuf: field number 0, groups, unknown wire types, and lengths that run past the end", () => {
    for (const bad of [[0x00, 0x00], [0x02, 0x00], [0x0b, 0x0c], [0x0c], [0x0e], [0x0f], [0x12], [0x12, 0x05, 0x61]]) {
      expect(problemOf(frameBytes(...head(), ...bytesField(FIELD.timeoutNow, []), ...bad)), String(bad)).toBe(
        "malformed",
      );
      expect(problemOf(frameBytes(...head(), ...bytesField(FIELD.timeoutNow, bad))), String(bad)).toBe("malformed");
    }
    expect(problemOf(frameBytes(...head(), 0x12, 0xff, 0xff, 0xff, 0xff, 0x0f))).toBe("malformed");
  });

  test("never accepts a frame that was cut short inside a field", () => {
    fc.assert(
      fc.property(frame, fc.nat(), (sent, cut) => {
        const bytes = codec.encode(sent);
        const decoded = codec.decode(bytes.subarray(0, cut % bytes.length));
        expect(decoded.ok).toBe(false);
      }),
    );
  });
});

describe("integers around 2^53", () => {
  /**
   * Varint encodings of the largest valid values. `refused` has larger ones that a careless decoder would round or
   * truncate.
   */
  const accepted: [string, number[], number][] = [
    ["2^53 - 1", [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x0f], Number.MAX_SAFE_INTEGER],
    ["2^53 - 2", [0xfe, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x0f], Number.MAX_SAFE_INTEGER - 1],
    ["2^32", [0x80, 0x80, 0x80, 0x80, 0x10], 2 ** 32],
    ["2^31", [0x80, 0x80, 0x80, 0x80, 0x08], 2 ** 31],
    ["1 in ten bytes", [0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x00], 1],
    ["0", [0x00], 0],
  ];
  const refused: [string, number[]][] = [
    ["2^53", [0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10]],
    ["2^53 + 1, which rounds to 2^53", [0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10]],
    ["2^53 + 2", [0x82, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10]],
    ["2^63", [0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x01]],
    ["2^64 - 1, or -1", [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01]],
    ["2^64, whose low 64 bits are 0", [0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x02]],
    ["2^64 + 1, whose low 64 bits are 1", [0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x02]],
  ];
  const eleven = [0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x00];

  /** For each numeric field, a function that builds a frame with the given raw varint in that field. */
  const places: [string, (raw: number[]) => Uint8Array][] = [
    ["term", (raw) => frameBytes(...head(), FIELD.term << 3, ...raw, ...bytesField(FIELD.timeoutNow, []))],
    ...(
      [
        ["preVoteRequest", 3],
        ["preVoteResponse", 1],
        ["voteRequest", 2],
        ["heartbeat", 2],
        ["heartbeatAck", 3],
        ["appendAck", 1],
        ["appendRefusal", 3],
        ["snapshotAck", 2],
        ["readIndexRequest", 1],
        ["readIndexResponse", 2],
      ] as const
    ).flatMap(([given, fields]): [string, (raw: number[]) => Uint8Array][] =>
      Array.from({ length: fields }, (_, index) => [
        `${given} field ${index + 1}`,
        (raw: number[]) => frameBytes(...head(), ...bytesField(FIELD[given], [(index + 1) << 3, ...raw])),
      ]),
    ),
  ];

  test.each(places)("the field %s accepts safe integers and refuses larger ones", (_, place) => {
    for (const [label, raw] of accepted) expect(problemOf(place(raw)), label).toBe("accepted");
    for (const [label, raw] of refused) expect(problemOf(place(raw)), label).toBe("outOfRange");
    expect(problemOf(place(eleven))).toBe("malformed");
  });

  test("a safe value is read exactly", () => {
    for (const [label, raw, value] of accepted) {
      const decoded = codec.decode(frameBytes(...head(), ...bytesField(FIELD.heartbeat, [0x08, ...raw])));
      expect(decoded.ok && decoded.frame.message?.body, label).toEqual({
        type: "heartbeat",
        round: value,
        commitIndex: 0,
      });
    }
  });

  test("decoding agrees with BigInt arithmetic for any 64-bit value", () => {
    fc.assert(
      fc.property(fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }), (value) => {
        const given = bodyOf(frameBytes(...head(), ...bytesField(FIELD.heartbeat, varintField(1, value))));
        const fits = value <= BigInt(Number.MAX_SAFE_INTEGER);
        expect(given).toEqual(fits ? { type: "heartbeat", round: Number(value), commitIndex: 0 } : undefined);
      }),
      { examples: [[2n ** 53n - 1n], [2n ** 53n], [2n ** 53n + 1n]] },
    );
  });
});

test("the frame generator of the property tests produces every type of message body", () => {
  const seen = new Set(fc.sample(anySaid, 2000).map(({ body }) => body.type));
  expect(seen.size).toBe(14);
  expect(fc.sample(name, 10).every((text) => text.length > 0)).toBe(true);
});
