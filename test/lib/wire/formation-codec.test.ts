/** The encoding of the messages that nodes exchange while they form a cluster. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createFormationCodec, FORMATION_BYTES_MAX } from "../../../src/lib/wire/formation-codec.ts";
import type { FormationBody, FormationMessage } from "../../../src/lib/wire/formation-types.ts";
import { noKeys } from "../../../src/lib/wire/signature.ts";
import { count, name } from "./arbitraries.ts";

const member = fc.record({ id: name, incarnation: name });
const members = fc.uniqueArray(member, { minLength: 1, maxLength: 6, selector: ({ id }) => id });

const sample: fc.Arbitrary<FormationMessage> = fc
  .record({ members, clusterId: name, proposer: member, size: fc.integer({ min: 0, max: 99 }), leaseMs: count })
  .chain(({ members: list, clusterId, proposer, size, leaseMs }) => {
    const from = list[0] ?? proposer;
    const bodies: FormationBody[] = [
      { type: "free" },
      { type: "bound", clusterId, proposer },
      { type: "proposing", proposal: { clusterId, proposer: from, members: list, leaseMs } },
      { type: "joining", changeIndex: leaseMs, featureLevel: 4 },
      {
        type: "formed",
        clusterId,
        members: list.slice(1),
        learners: list.slice(0, 1),
        isClosed: size === 0,
        changeIndex: leaseMs,
      },
      {
        type: "formed",
        clusterId,
        members: list,
        learners: [],
        isClosed: false,
        changeIndex: 0,
        isLeaving: true,
        leaveAttempt: clusterId,
        leaveLeader: from.id,
        leaveTimeoutMs: 60_000,
      },
      { type: "abandoned", clusterId },
    ];
    return fc.constantFrom(...bodies).map((body) => ({ from, size, leaseMs, body }));
  });

const codec = createFormationCodec("zy", noKeys);
const key = (byte: number) => () => [new Uint8Array(32).fill(byte)];
const N1 = { id: "n1", incarnation: "i1" };
const FREE: FormationMessage = { from: N1, size: 3, leaseMs: 300, body: { type: "free" } };

describe("a message of cluster formation", () => {
  test("survives a round trip", () => {
    fc.assert(
      fc.property(sample, (sent) => {
        expect(codec.decode(codec.encode(sent))).toEqual({ ok: true, message: sent });
      }),
    );
  });

  test("is decoded from random or damaged bytes without an exception, and only to valid values", () => {
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 200 }),
      fc.record({ message: sample, at: fc.nat(), byte: fc.nat(255) }).map((given) => {
        const encoded = new Uint8Array(codec.encode(given.message));
        encoded[given.at % encoded.length] = given.byte;
        return encoded;
      }),
    );
    fc.assert(
      fc.property(bytes, (frame) => {
        const decoded = codec.decode(frame);
        if (decoded.ok) expect(codec.decode(codec.encode(decoded.message))).toEqual(decoded);
      }),
    );
  });

  test("is accepted only with the cluster's key and name", () => {
    const signed = createFormationCodec("zy", key(1));
    const bytes = signed.encode(FREE);
    expect(signed.decode(bytes)).toEqual({ ok: true, message: FREE });
    expect(createFormationCodec("zy", key(2)).decode(bytes)).toEqual({ ok: false, problem: "unauthenticated" });
    expect(codec.decode(bytes)).toEqual({ ok: false, problem: "unexpectedSignature" });
    expect(signed.decode(codec.encode(FREE))).toEqual({ ok: false, problem: "unauthenticated" });
    expect(createFormationCodec("yz", key(1)).decode(bytes)).toEqual({ ok: false, problem: "malformed" });
  });

  test("is refused if its proposal omits the proposer or lists an id twice", () => {
    const proposing = (list: FormationMessage["from"][]): FormationMessage => ({
      ...FREE,
      body: { type: "proposing", proposal: { clusterId: "c", proposer: N1, members: list, leaseMs: 300 } },
    });
    const n2 = { id: "n2", incarnation: "i2" };
    expect(codec.decode(codec.encode(proposing([N1, n2])))).toMatchObject({ ok: true });
    for (const list of [[n2], [{ id: "n1", incarnation: "i9" }], [N1, n2, n2]])
      expect(codec.decode(codec.encode(proposing(list)))).toEqual({ ok: false, problem: "malformed" });
  });

  test("is refused if it lists a member as both voter and learner", () => {
    const body = {
      type: "formed",
      clusterId: "c",
      members: [N1],
      learners: [N1],
      isClosed: false,
      changeIndex: 1,
    } as const;
    expect(codec.decode(codec.encode({ ...FREE, body }))).toEqual({ ok: false, problem: "malformed" });
  });

  test("is refused with a specific reason if it has another version, has no body, or is too large", () => {
    const bytes = new Uint8Array(codec.encode(FREE));
    const at = bytes.indexOf(1, 32);
    bytes[at] = 2;
    expect(codec.decode(bytes)).toEqual({ ok: false, problem: "unknownVersion" });
    const bare = codec.encode(FREE).subarray(0, -2);
    expect(codec.decode(bare)).toEqual({ ok: false, problem: "unknownBody" });
    expect(codec.decode(new Uint8Array(FORMATION_BYTES_MAX + 1))).toEqual({ ok: false, problem: "tooLarge" });
  });
});
