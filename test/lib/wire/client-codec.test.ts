import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { proposalOf, resultDigest } from "../../../src/lib/wire/client-codec.ts";
import { CLUSTER_FIELD_BYTES_MAX } from "../../../src/lib/wire/cluster-ids.ts";
import { createClientCodec, type DecodedRequest } from "../../../src/lib/wire/listener-codec.ts";
import { ClientProposal } from "../../../src/lib/wire/proposal.ts";
import { request, response } from "./arbitraries.ts";
import { bytesField, textField, toHex, varintField } from "./bytes.ts";

const codec = createClientCodec();

const ofRequest = (...bytes: number[]): string => {
  const decoded = codec.decodeRequest(new Uint8Array(bytes));
  return decoded.ok ? "accepted" : decoded.problem;
};

const ofResponse = (...bytes: number[]) => {
  const decoded = codec.decodeResponse(new Uint8Array(bytes));
  return decoded.ok ? decoded.response : decoded.problem;
};

test.each([
  [{ type: "ok", index: 0, result: new Uint8Array() }, "4200"],
  [{ type: "ok", index: 300, result: Uint8Array.of(7) }, "420608ac02120107"],
] as const)("the response %j is encoded to the same bytes as in earlier releases", (sent, hex) => {
  expect(toHex(codec.encodeResponse(sent))).toBe(hex);
});

test("a client's proposal keeps its own copy of the command, and can be encoded again with another client id and sequence number", () => {
  const command = Uint8Array.of(7);
  const proposal = proposalOf(command);
  command.fill(0xff);
  const messages = [proposal.inSession(300, 1), proposal.inSession(0, 0)];
  expect(messages.map(toHex)).toEqual(["120808ac0210011a0107", "12031a0107"]);
  expect(toHex(new ClientProposal(new Uint8Array()).inSession(0, 0))).toBe("1200");
});

test("a decoded result does not share memory with the input bytes", () => {
  const bytes = codec.encodeResponse({ type: "ok", index: 1, result: Uint8Array.of(7) });
  const decoded = codec.decodeResponse(bytes);
  bytes.fill(0xff);
  expect(decoded).toEqual({ ok: true, response: { type: "ok", index: 1, result: Uint8Array.of(7) } });
});

test("a read carries the SHA-256 of a known result, and a digest of another length is refused", () => {
  const knownDigest = new Uint8Array(resultDigest(Buffer.from("abc")));
  expect(toHex(knownDigest)).toBe("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  const read = { type: "read", consistency: "linearizable", query: Uint8Array.of(7), knownDigest } as const;
  expect(codec.decodeRequest(codec.encodeRequest(read))).toEqual({ ok: true, request: read });
  expect(ofRequest(...codec.encodeRequest({ ...read, knownDigest: new Uint8Array(33) }))).toBe("outOfRange");
});

/** Returns a copy of the decoded command, because the command itself is a view of the input. */
function commandOf(decoded: DecodedRequest): Uint8Array | null {
  return decoded.ok && decoded.request.type === "propose" ? new Uint8Array(decoded.request.command) : null;
}

const withCommand = (decoded: DecodedRequest, command: Uint8Array | null): unknown =>
  command === null || !decoded.ok ? decoded : { ...decoded, request: { ...decoded.request, command } };

describe("client requests", () => {
  test("survive a round trip, even when decoded from a slice of a larger Buffer", () => {
    fc.assert(
      fc.property(request, (sent) => {
        const bytes = codec.encodeRequest(sent);
        const chunk = Buffer.alloc(bytes.length + 5, 0xff);
        chunk.set(bytes, 3);
        const decoded = [codec.decodeRequest(bytes), codec.decodeRequest(chunk.subarray(3, 3 + bytes.length))];
        const commands = decoded.map(commandOf);
        bytes.fill(0xff);
        chunk.fill(0xff);
        expect(decoded.map((each, place) => withCommand(each, commands[place] ?? null))).toEqual([
          { ok: true, request: sent },
          { ok: true, request: sent },
        ]);
      }),
      { numRuns: 500 },
    );
  });

  test("with a command of the maximum size pass, and larger ones are refused by encoder and decoder", () => {
    const propose = (length: number) =>
      ({ type: "propose", clientId: 0, sequence: 0, command: new Uint8Array(length) }) as const;
    const most = 256 * 1024;
    const wide = createClientCodec({ commandBytesMax: 2 * most });
    expect(codec.decodeRequest(codec.encodeRequest(propose(most))).ok).toBe(true);
    expect(() => codec.encodeRequest(propose(most + 1))).toThrow(expect.objectContaining({ code: "TOO_LARGE" }));
    for (const length of [most + 1, 2 * most])
      expect(codec.decodeRequest(wide.encodeRequest(propose(length)))).toEqual({ ok: false, problem: "tooLarge" });
    expect(wide.decodeRequest(wide.encodeRequest(propose(most + 1))).ok).toBe(true);
  });

  test("with an empty or unknown body are refused with unknownBody", () => {
    expect([ofRequest(), ofRequest(...bytesField(15, [])), ofRequest(...bytesField(8, []))]).toEqual([
      "unknownBody",
      "unknownBody",
      "unknownBody",
    ]);
    expect(ofRequest(0x12, 0x05, 0x00)).toBe("malformed");
  });

  test("are refused if a number exceeds the safe integers, or if only one of client id and sequence number is set", () => {
    const propose = (clientId: bigint, sequence: bigint) =>
      ofRequest(...bytesField(2, [...varintField(1, clientId), ...varintField(2, sequence)]));
    const most = 2n ** 53n - 1n;
    expect([propose(0n, 0n), propose(1n, 1n), propose(most, most)]).toEqual(["accepted", "accepted", "accepted"]);
    for (const [clientId, sequence] of [
      [0n, 1n],
      [1n, 0n],
      [most + 1n, 1n],
      [1n, 2n ** 64n],
      [2n ** 64n, 0n],
    ] as const)
      expect(propose(clientId, sequence), `${clientId} ${sequence}`).toBe("outOfRange");
    expect(() =>
      codec.encodeRequest({ type: "propose", clientId: 0.5, sequence: 1, command: new Uint8Array() }),
    ).toThrow(RangeError);
  });
});

describe("responses to clients", () => {
  test("survive a round trip", () => {
    fc.assert(
      fc.property(response, (sent) => {
        expect(codec.decodeResponse(codec.encodeResponse(sent))).toEqual({ ok: true, response: sent });
      }),
      { numRuns: 500 },
    );
  });

  test("are never read as requests, nor requests as responses", () => {
    fc.assert(
      fc.property(request, response, (requested, answered) => {
        expect(codec.decodeRequest(codec.encodeResponse(answered))).toEqual({ ok: false, problem: "unknownBody" });
        expect(codec.decodeResponse(codec.encodeRequest(requested))).toEqual({ ok: false, problem: "unknownBody" });
      }),
    );
  });

  test("that report an error decode with mayHaveExecuted true, unless they explicitly say otherwise", () => {
    expect(ofResponse(...bytesField(9, []))).toMatchObject({ code: "UNCERTAIN", mayHaveExecuted: true });
    expect(ofResponse(...bytesField(9, varintField(1, 99n)))).toMatchObject({
      code: "UNCERTAIN",
      mayHaveExecuted: true,
    });
    expect(ofResponse(...bytesField(9, [...varintField(1, 99n), ...varintField(3, 1n)]))).toMatchObject({
      mayHaveExecuted: false,
    });
  });

  test("with an oversized error code or error message are refused, and an invalid leader name is decoded as null", () => {
    expect(ofResponse(...bytesField(9, varintField(1, 2n ** 32n + 1n)))).toBe("outOfRange");
    expect(ofResponse(...bytesField(9, textField(2, "x".repeat(1025))))).toBe("malformed");
    expect(ofResponse(...bytesField(9, textField(4, "a.b")))).toMatchObject({ leader: null });
    const long = { type: "error", code: "OVERLOADED", message: "é".repeat(5000), mayHaveExecuted: false, leader: null };
    const decoded = codec.decodeResponse(codec.encodeResponse({ ...long, type: "error", code: "OVERLOADED" }));
    expect(decoded.ok && decoded.response).toMatchObject({ code: "OVERLOADED", message: "é".repeat(341) });
  });

  test("that exceed the size limit are refused by encoder and decoder", () => {
    const small = createClientCodec({ responseBytesMax: 100 });
    const sized = (bytes: number) => ({ type: "ok", index: 1, result: new Uint8Array(bytes) }) as const;
    expect(() => small.encodeResponse(sized(100))).toThrow(RangeError);
    // The listener appends the cluster's id to an encoded response.
    expect(small.decodeResponse(codec.encodeResponse(sized(100 + CLUSTER_FIELD_BYTES_MAX)))).toEqual({
      ok: false,
      problem: "tooLarge",
    });
  });
});
