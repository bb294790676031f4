/** Tests the encoding of the three messages of nats-io/graft: vote request, vote response and heartbeat. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  decodeElection,
  ELECTION_BYTES_MAX,
  encodeElection,
  lastTermAt,
  TERM_MAX,
} from "../../../../src/lib/node/compat/election-codec.ts";
import type { ElectionMessage } from "../../../../src/lib/node/compat/ports.ts";
import { toHex } from "../../wire/bytes.ts";

const KINDS = ["voteRequest", "voteResponse", "heartbeat"] as const;
const bytesOf = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, "hex"));

const name = fc.stringMatching(/^[A-Za-z0-9_-]{1,64}$/);
const term = fc.integer({ min: 0, max: TERM_MAX });
const messages: fc.Arbitrary<ElectionMessage> = fc.oneof(
  fc.record({
    type: fc.constant("voteRequest" as const),
    term,
    candidate: name,
    position: fc.uint8Array({ maxLength: 300 }),
  }),
  fc.record({
    type: fc.constant("voteResponse" as const),
    term,
    candidate: fc.constant("us"),
    granted: fc.boolean(),
    voter: fc.option(name),
  }),
  fc.record({ type: fc.constant("heartbeat" as const), term, leader: name }),
);

describe("the codec for the messages of Go's graft", () => {
  /** These bytes were encoded by hand from Go's proto file: field 1 is a varint, 2 a string or bool, and 3 bytes. */
  test.each<[string, ElectionMessage]>([
    ["08ac021202613a1a020102", { type: "voteRequest", term: 300, candidate: "a:", position: bytesOf("0102") }],
    ["0807120161", { type: "voteRequest", term: 7, candidate: "a", position: new Uint8Array() }],
    ["08071001", { type: "voteResponse", term: 7, candidate: "us", granted: true, voter: null }],
    ["08071001" + "1a0162", { type: "voteResponse", term: 7, candidate: "us", granted: true, voter: "b" }],
    ["0807", { type: "voteResponse", term: 7, candidate: "us", granted: false, voter: null }],
    ["0807120161", { type: "heartbeat", term: 7, leader: "a" }],
  ])("decodes the hand-encoded bytes %s to the expected message or error", (hex, message) => {
    const decoded = decodeElection(message.type, bytesOf(hex), "us");
    if (hex.includes("613a")) return expect(decoded).toEqual({ ok: false, problem: "malformed" });
    expect(decoded).toEqual({ ok: true, message });
    const bytes = decodeElection(message.type, encodeElection(message), "us");
    expect(bytes).toEqual({ ok: true, message });
  });

  test("encodes the same bytes as Go, and adds the voter's name to a vote", () => {
    expect(toHex(encodeElection({ type: "heartbeat", term: 7, leader: "a" }))).toBe("0807120161");
    const vote = { type: "voteResponse", term: 7, candidate: "us", granted: true, voter: "b" } as const;
    expect(toHex(encodeElection(vote)).replaceAll(" ", "")).toBe("080710011a0162");
  });

  test("decodes every message that it has encoded to the original message", () => {
    fc.assert(
      fc.property(messages, (message) => {
        expect(decodeElection(message.type, encodeElection(message), "us")).toEqual({ ok: true, message });
      }),
    );
  });
});

describe("the codec refuses", () => {
  test.each([
    ["a message without a name", "voteRequest", "0807", "malformed"],
    ["a name that would be two tokens", "heartbeat", "08071203612e62", "malformed"],
    ["a wildcard", "voteRequest", "080712012a", "malformed"],
    ["a name of 65 bytes", "heartbeat", `08071241${"61".repeat(65)}`, "malformed"],
    ["an invalid voter name", "voteResponse", "08071001" + "1a012a", "malformed"],
    ["a term above the maximum", "heartbeat", "0881808080808080081201" + "61", "outOfRange"],
    ["a term of 2^64 - 1", "heartbeat", "08ffffffffffffffffff01120161", "outOfRange"],
    ["a term of more than 64 bits", "heartbeat", "08ffffffffffffffffff7f120161", "outOfRange"],
    ["a truncated message", "voteRequest", "08071205", "malformed"],
  ] as const)("to decode %s", (_, kind, hex, problem) => {
    expect(decodeElection(kind, bytesOf(hex), "us")).toEqual({ ok: false, problem });
  });

  test("a term above the wall-clock time in milliseconds, which no real cluster can have reached", () => {
    const wallMs = Date.UTC(2026, 0);
    const early = 1000;
    const at = (term: number, now: number) =>
      decodeElection("heartbeat", encodeElection({ type: "heartbeat", term, leader: "a" }), "us", lastTermAt(now));
    for (const term of [7, 2 ** 32, wallMs]) expect(at(term, wallMs)).toMatchObject({ ok: true, message: { term } });
    for (const term of [wallMs + 1, TERM_MAX]) expect(at(term, wallMs)).toEqual({ ok: false, problem: "outOfRange" });
    expect(at(wallMs + 1, wallMs + 1).ok).toBe(true);
    // A host whose clock is far behind still accepts terms of an ordinary size.
    expect([at(5000, early).ok, at(wallMs, early).ok]).toEqual([true, false]);
  });

  test("a message above the size limit", () => {
    const position = new Uint8Array(ELECTION_BYTES_MAX);
    expect(() => encodeElection({ type: "voteRequest", term: 1, candidate: "a", position })).toThrow(RangeError);
    expect(decodeElection("heartbeat", new Uint8Array(ELECTION_BYTES_MAX + 1), "us")).toEqual({
      ok: false,
      problem: "tooLarge",
    });
  });

  test("to encode an invalid name or a negative term", () => {
    expect(() => encodeElection({ type: "heartbeat", term: -1, leader: "a" })).toThrow(RangeError);
    expect(() => encodeElection({ type: "heartbeat", term: 1, leader: "a.b" })).toThrow(TypeError);
  });
});

test("the decoder never throws on random bytes, and a decoded message shares no memory with its input", () => {
  fc.assert(
    fc.property(fc.constantFrom(...KINDS), fc.uint8Array({ maxLength: 60 }), (kind, bytes) => {
      const decoded = decodeElection(kind, bytes, "us");
      if (!decoded.ok) return;
      const before = structuredClone(decoded.message);
      bytes.fill(0xff);
      expect(decoded.message).toEqual(before);
      expect(typeof decoded.message.term).toBe("number");
    }),
    { numRuns: 5_000 },
  );
});

test("unknown fields are skipped, including the size field that some Go builds add", () => {
  expect(decodeElection("heartbeat", bytesOf("08071201611803" + "2a0199"), "us")).toEqual({
    ok: true,
    message: { type: "heartbeat", term: 7, leader: "a" },
  });
});
