/** Compares the hand-written code that inspects encoded requests with the generated protobuf decoders. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { decodeEnvelope, encodeEnvelope } from "../../../src/lib/service/apply/envelope.ts";
import { hasExtendedBody, isKvFormat } from "../../../src/lib/service/ports/store.ts";
import { canonicalRequest } from "../../../src/lib/wire/canonical-request.ts";
import { encodeBatch } from "../../../src/lib/wire/client-batches.ts";
import { clientMessageFrom, createClientCodec } from "../../../src/lib/wire/listener-codec.ts";
import { priorityOf } from "../../../src/lib/wire/priority.ts";
import { BODIES_MAX } from "../../../src/lib/wire/shapes.ts";
import { extendedCommands, loggedCommands, storeQueries } from "../../../src/lib/wire/store-codec.ts";
import { toHex } from "./bytes.ts";
import { anyFields, oddEncodings, storeQuery } from "./odd-encodings.ts";

const batchFrom = (bytes: Uint8Array) => clientMessageFrom(bytes).batch;

const RUNS = { numRuns: 1000 };

const submit = (command: Uint8Array) =>
  ({ type: "propose", clientId: 0, sequence: 0, command, pipelining: { floor: 0, target: "extended" } }) as const;

function canonical(query: Uint8Array): Uint8Array {
  const request = canonicalRequest({ type: "read", consistency: "stale", query, store: { waitMs: 0 } });
  return request.type === "read" ? request.query : expect.unreachable();
}

test("reading a query's priority and feature level from its raw bytes agrees with fully decoding it, even for unusual encodings", () => {
  fc.assert(
    fc.property(oddEncodings(storeQuery), (sent) => {
      const bytes = canonical(sent);
      const query = storeQueries.decode(bytes);
      expect(priorityOf(bytes) === "renewal").toBe(Boolean(query?.renewLease));
      expect(priorityOf(bytes) === "claim").toBe(Boolean(query?.awaitClaim));
      expect(hasExtendedBody(bytes)).toBe(Boolean(query?.listKeys ?? query?.countKeys));
    }),
    RUNS,
  );
});

test("normalizing two concatenated protobuf queries of different types gives exactly the bytes of the second", () => {
  fc.assert(
    fc.property(storeQuery, storeQuery, (first, last) => {
      fc.pre(first[0] !== last[0]);
      expect(toHex(canonical(Buffer.concat([first, last])))).toBe(toHex(last));
    }),
    RUNS,
  );
});

test("a command in the binary key-value format is never taken for protobuf, nor protobuf for that format", () => {
  fc.assert(
    fc.property(anyFields, (fields) => {
      const bytes = Uint8Array.of(1, ...new Uint8Array(8), ...fields);
      expect(isKvFormat(Uint8Array.from(fields))).toBe(false);
      expect([isKvFormat(bytes), storeQueries.decode(bytes), extendedCommands.decode(bytes)]).toEqual([
        true,
        null,
        null,
      ]);
    }),
    RUNS,
  );
});

test("the generated protobuf decoder and the hand-written decodeEnvelope find the same client command in a log entry", () => {
  fc.assert(
    fc.property(fc.nat(20_000), anyFields, (padding, fields) => {
      const command = Buffer.concat([Buffer.from(fields), Buffer.alloc(padding)]);
      const entry = encodeEnvelope(submit(command));
      const envelope = decodeEnvelope(entry);
      const generated = loggedCommands.decode(entry.subarray(26))?.clientCommand;
      expect(envelope?.type === "propose" && command.equals(envelope.command)).toBe(true);
      expect(generated && command.equals(generated)).toBe(true);
    }),
    RUNS,
  );
});

test.each([
  [BODIES_MAX, true],
  [BODIES_MAX + 1, false],
])(
  "a protobuf message that repeats its body field is decoded only up to a limit (%i repeats, accepted: %s)",
  (count, isDecoded) => {
    const codec = createClientCodec();
    const repeat = (bytes: Uint8Array): Buffer => Buffer.concat(Array(count).fill(bytes));
    const register = codec.encodeRequest({ type: "register" });
    const command = submit(repeat(extendedCommands.encode({ release: {} })));
    expect(codec.decodeRequest(repeat(register)).ok).toBe(isDecoded);
    expect(batchFrom(repeat(encodeBatch([register]))) !== null).toBe(isDecoded);
    expect(canonical(repeat(storeQueries.encode({ getLimits: {} }))).length > 0).toBe(isDecoded);
    expect(canonicalRequest(command) === command).toBe(isDecoded);
  },
);
