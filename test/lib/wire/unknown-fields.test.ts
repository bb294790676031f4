/** Every decoder skips fields that it does not know, at any place and depth, so that a later version can add some. */
import { readFileSync } from "node:fs";
import fc from "fast-check";
import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { answersFrom, encodeBatch } from "../../../src/lib/wire/client-batches.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import { createFormationCodec } from "../../../src/lib/wire/formation-codec.ts";
import type { FormationBody } from "../../../src/lib/wire/formation-types.ts";
import { TAG_BYTES } from "../../../src/lib/wire/frame.ts";
import { clientMessageFrom, createClientCodec, encodeAnswers } from "../../../src/lib/wire/listener-codec.ts";
import { answerFrom, requestFrom } from "../../../src/lib/wire/members-messages.ts";
import { noKeys } from "../../../src/lib/wire/signature.ts";
import { frame, request, response } from "./arbitraries.ts";
import { bytesField, frameBytes, varint, varintField } from "./bytes.ts";

const batchFrom = (bytes: Uint8Array) => clientMessageFrom(bytes).batch;

const schema = protobuf.parse(readFileSync(new URL("../../../proto/raft.proto", import.meta.url), "utf8")).root;
schema.resolveAll();

/** One field of each wire type: the largest varint, 64 bits, bytes, and 32 bits. */
const UNKNOWN = [
  ...varintField(15, 2n ** 64n - 1n),
  ...varint((1000n << 3n) | 1n),
  ...new Array<number>(8).fill(0xff),
  ...bytesField(1001, [0xff, 0xff]),
  ...varint((1002n << 3n) | 5n),
  ...new Array<number>(4).fill(0xff),
];

/**
 * Yields the message once for each place between its fields, and between those of the messages
 * inside it, with UNKNOWN there.
 */
function* extended(type: protobuf.Type, bytes: Uint8Array): Generator<number[]> {
  const reader = protobuf.Reader.create(bytes);
  while (reader.pos < bytes.length) {
    const before = bytes.subarray(0, reader.pos);
    yield [...before, ...UNKNOWN, ...bytes.subarray(reader.pos)];
    const tag = reader.uint32();
    const inner = type.fieldsById[tag >>> 3]?.resolvedType;
    if (inner instanceof protobuf.Type)
      for (const content of extended(inner, reader.bytes()))
        yield [...before, ...bytesField(tag >>> 3, content), ...bytes.subarray(reader.pos)];
    else reader.skipType(tag & 7);
  }
  yield [...bytes, ...UNKNOWN];
}

function expectSkipped(typeName: string, bytes: Uint8Array, decode: (bytes: Uint8Array) => unknown): void {
  const expected = decode(new Uint8Array(bytes));
  expect(expected).not.toBeNull();
  expect(expected).not.toMatchObject({ ok: false });
  for (const variant of extended(schema.lookupType(typeName), bytes))
    expect(decode(new Uint8Array(variant))).toEqual(expected);
}

const client = createClientCodec();

test("unknown fields are skipped in frames", () => {
  const codec = createCodec();
  fc.assert(
    fc.property(frame, (each) => {
      const envelope = codec.encode(each).subarray(TAG_BYTES);
      expectSkipped("Envelope", envelope, (bytes) => codec.decode(frameBytes(...bytes)));
    }),
  );
});

test("unknown fields are skipped in client requests and responses", () => {
  fc.assert(
    fc.property(request, response, (requested, answered) => {
      expectSkipped("ClientRequest", client.encodeRequest(requested), client.decodeRequest);
      expectSkipped("ClientResponse", client.encodeResponse(answered), client.decodeResponse);
    }),
  );
});

test("unknown fields are skipped in batches", () => {
  const register = client.encodeRequest({ type: "register" });
  expectSkipped("ClientRequest", encodeBatch([register, register]), batchFrom);
});

test("unknown fields are skipped in the answers to a batch", () => {
  const answers = [0, 1].map((position) => ({ position, response: new Uint8Array([7]) }));
  expectSkipped("ClientResponse", encodeAnswers(answers), answersFrom);
});

test("unknown fields are skipped in formation messages", () => {
  const codec = createFormationCodec("zy", noKeys);
  const from = { id: "n1", incarnation: "i1" };
  const learner = { id: "n2", incarnation: "i2" };
  const bodies: FormationBody[] = [
    { type: "free" },
    { type: "bound", clusterId: "c", proposer: from },
    { type: "proposing", proposal: { clusterId: "c", proposer: from, members: [from], leaseMs: 300 } },
    { type: "joining", changeIndex: 4, featureLevel: 4 },
    { type: "formed", clusterId: "c", members: [from], learners: [learner], isClosed: true, changeIndex: 4 },
    { type: "abandoned", clusterId: "c" },
  ];
  for (const body of bodies) {
    const bytes = codec.encode({ from, size: 3, leaseMs: 300, body }).subarray(TAG_BYTES);
    expectSkipped("FormationMessage", bytes, (each) => codec.decode(frameBytes(...each)));
  }
});

test("unknown fields are ignored in the JSON of members requests and answers", () => {
  const json = (value: object): Uint8Array => Buffer.from(JSON.stringify({ ...value, later: [1] }));
  expect(requestFrom(json({ type: "remove", id: "n1" }))).toEqual({ type: "remove", id: "n1" });
  expect(answerFrom(json({ type: "done" }))).toMatchObject({ type: "done" });
});
