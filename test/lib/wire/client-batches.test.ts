import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { answersFrom, BATCH_REQUESTS_MAX, encodeBatch } from "../../../src/lib/wire/client-batches.ts";
import { graft } from "../../../src/lib/wire/generated/messages.js";
import {
  ANSWER_OVERHEAD_BYTES,
  clientMessageFrom,
  createClientCodec,
  encodeAnswers,
  RESPONSE_OVERHEAD_BYTES,
} from "../../../src/lib/wire/listener-codec.ts";
import { request } from "./arbitraries.ts";
import { bytesField, toHex, varintField } from "./bytes.ts";

const batchFrom = (bytes: Uint8Array) => clientMessageFrom(bytes).batch;

const { ClientRequest } = graft.raft.v1;
const codec = createClientCodec();
const plain = (bytes: Uint8Array): number[] => [...bytes];
const answer = fc.record({
  position: fc.nat(BATCH_REQUESTS_MAX - 1),
  response: fc.uint8Array({ minLength: 1, maxLength: 300 }),
});

describe("a batch of client requests", () => {
  test("is encoded to the same bytes as in earlier releases", () => {
    expect(toHex(encodeBatch([Uint8Array.of(7), new Uint8Array()]))).toBe("22050a01070a00");
  });

  test("carries each request unchanged, even if another request in the batch cannot be decoded", () => {
    fc.assert(
      fc.property(fc.array(request, { minLength: 1, maxLength: 20 }), (requests) => {
        const encoded = [...requests.map((each) => codec.encodeRequest(each)), new Uint8Array([0xff])];
        const batch = new Uint8Array(encodeBatch(encoded));
        const decoded = batchFrom(batch)?.map((each) => codec.decodeRequest(each));
        expect(decoded?.slice(0, -1)).toEqual(requests.map((each) => ({ ok: true, request: each })));
        expect(decoded?.at(-1)).toMatchObject({ ok: false });
      }),
    );
  });

  test("is encoded and decoded only with 1 to 1024 requests", () => {
    const requests = (count: number) => new Array<Uint8Array>(count).fill(new Uint8Array([1]));
    expect(batchFrom(encodeBatch(requests(1024)))).toHaveLength(1024);
    expect(() => encodeBatch(requests(1025))).toThrow(RangeError);
    expect(() => encodeBatch([])).toThrow(RangeError);
    const larger = ClientRequest.encode({ batch: { requests: requests(1025) } }).finish();
    expect([batchFrom(larger), batchFrom(ClientRequest.encode({ batch: {} }).finish())]).toEqual([null, null]);
  });

  test("that is nested in another batch is refused", () => {
    const inner = encodeBatch([codec.encodeRequest({ type: "register" })]);
    const [decoded] = batchFrom(encodeBatch([inner])) ?? [];
    expect(codec.decodeRequest(decoded ?? new Uint8Array())).toEqual({ ok: false, problem: "unknownBody" });
    expect(codec.decodeRequest(inner)).toEqual({ ok: false, problem: "unknownBody" });
  });

  test("is refused if it is truncated or ends in an invalid field", () => {
    const bytes = encodeBatch([codec.encodeRequest({ type: "register" }), new Uint8Array(200)]);
    for (let length = 0; length < bytes.length; length += 1) expect(batchFrom(bytes.subarray(0, length))).toBeNull();
    expect(batchFrom(new Uint8Array([...bytes, 0]))).toBeNull();
    expect(batchFrom(new Uint8Array(bytesField(4, [...bytesField(1, [1]), 0x13])))).toBeNull();
  });

  test("that is split over repeated protobuf fields is merged, unless a request of another type comes between or after them", () => {
    const part = (request: number): number[] => bytesField(4, bytesField(1, [request]));
    const register = bytesField(1, []);
    expect(batchFrom(new Uint8Array([...part(1), ...part(2)]))?.map(plain)).toEqual([[1], [2]]);
    expect(batchFrom(new Uint8Array([...part(1), ...register, ...part(2)]))?.map(plain)).toEqual([[2]]);
    expect(batchFrom(new Uint8Array([...part(1), ...register]))).toBeNull();
  });
});

describe("the answers to a batch", () => {
  test("survive a round trip", () => {
    fc.assert(
      fc.property(fc.array(answer, { maxLength: 30 }), (answers) => {
        const asPlain = answers.map(({ position, response }) => ({ position, response: plain(response) }));
        const bytes = encodeAnswers(answers);
        const read = (answersFrom(bytes) ?? []).map((each) => ({ ...each, response: plain(each.response) }));
        expect(read).toEqual(asPlain);
      }),
      { numRuns: 300 },
    );
  });

  test("are encoded to the same bytes as in earlier releases, with position 0 written explicitly", () => {
    const answers = [0, 1].map((position) => ({ position, response: Uint8Array.of(7) }));
    expect(toHex(encodeAnswers(answers))).toBe("520e0a0508001201070a050801120107");
  });

  test("are refused if they outnumber the largest batch, or if an answer's position does not fit 32 bits", () => {
    const answers = (count: number) => new Array(count).fill({ position: 1, response: Uint8Array.of(7) });
    expect(answersFrom(encodeAnswers(answers(BATCH_REQUESTS_MAX)))).toHaveLength(BATCH_REQUESTS_MAX);
    expect(answersFrom(encodeAnswers(answers(BATCH_REQUESTS_MAX + 1)))).toBeNull();
    expect(answersFrom(new Uint8Array(bytesField(10, bytesField(1, varintField(1, 2n ** 32n)))))).toBeNull();
  });

  test("are read with their fields in any order", () => {
    const bytes = new Uint8Array(bytesField(10, bytesField(1, [...bytesField(2, [7]), ...varintField(1, 3n)])));
    expect(answersFrom(bytes)).toEqual([{ position: 3, response: new Uint8Array([7]) }]);
  });

  test("are encoded in a buffer of about their size, as is a single response", () => {
    const result = new Uint8Array(200_000);
    const response = createClientCodec({ electionTimeoutMaxMs: 300 }).encodeResponse({ type: "ok", index: 1, result });
    for (const bytes of [response, encodeAnswers([{ position: 1, response }])])
      expect(bytes.buffer.byteLength - bytes.length).toBeLessThanOrEqual(RESPONSE_OVERHEAD_BYTES);
  });

  test("add no more than ANSWER_OVERHEAD_BYTES each to the encoded size", () => {
    const response = new Uint8Array(2 ** 20);
    const answers = [{ position: BATCH_REQUESTS_MAX - 1, response }];
    expect(encodeAnswers(answers).length).toBeLessThanOrEqual(response.length + 2 * ANSWER_OVERHEAD_BYTES);
  });

  test("are decoded from random bytes without an exception or a read beyond the end", () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), (noise) => {
        for (const tag of [0x52, 0x22]) {
          const bytes = new Uint8Array([tag, noise.length, ...noise]);
          for (const { response } of answersFrom(bytes) ?? []) expect(response.length).toBeLessThan(bytes.length);
          for (const each of batchFrom(bytes) ?? []) expect(each.length).toBeLessThan(bytes.length);
        }
      }),
      { numRuns: 2000 },
    );
  });
});
