/** Generates protobuf that our encoders never write: several bodies, unknown fields, padded tags and damaged bytes. */
import fc from "fast-check";
import { type StoreQuery, storeQueries } from "../../../src/lib/wire/store-codec.ts";
import { bytesField, varintField } from "./bytes.ts";

const fieldNumber = fc.integer({ min: 1, max: 17 });

/** Well-formed fields with any numbers and contents. */
export const anyFields = fc.letrec<{ fields: number[] }>((tie) => ({
  fields: fc
    .array(
      fc.oneof(
        { maxDepth: 3 },
        fc.tuple(fieldNumber, fc.bigInt(0n, 2n ** 64n - 1n)).map(([number, value]) => varintField(number, value)),
        fc.tuple(fieldNumber, tie("fields")).map(([number, content]) => bytesField(number, content)),
      ),
      { maxLength: 3 },
    )
    .map((fields) => fields.flat()),
})).fields;

export function oddEncodings(valid: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Uint8Array> {
  const plain = valid.map((bytes) => [...bytes]);
  const padded = plain.map(([tag = 0, ...rest]) => [tag | 0x80, 0, ...rest]);
  const damaged = fc
    .tuple(plain, fc.nat(), fc.nat(255))
    .map(([bytes, at, byte]) => bytes.with(at % bytes.length, byte));
  const part = fc.oneof({ arbitrary: plain, weight: 6 }, padded, damaged, anyFields);
  return fc.oneof(
    valid,
    fc.array(part, { maxLength: 3 }).map((parts) => Uint8Array.from(parts.flat())),
  );
}

export const LEASE = { id: "a-generated-lease" };

/** Generates an encoded store query of any type. */
export const storeQuery = fc
  .constantFrom(
    { get: { key: "k" } },
    { watch: { prefix: "k" } },
    { renewLease: { lease: LEASE } },
    { awaitClaim: { leaseId: LEASE.id, claim: 1 } },
    { observeElection: { name: "job" } },
    { listLocks: {} },
    { getLimits: {} },
    { watchMany: { prefixes: ["k"], after: [{ position: 1 }] } },
    { listKeys: { limit: 10 } },
    { countKeys: {} },
  )
  .map((query) => storeQueries.encode(query as StoreQuery));
