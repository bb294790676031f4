/** The decoders of JSON from the network check every field. The samples are the replies of a real node. */
import { expect, test } from "vitest";
import { LATEST_RELEASE } from "../../../scripts/releases.mjs";
import { statusFrom } from "../../../src/lib/operations/operator/node-status.ts";
import { traceFrom } from "../../../src/lib/operations/operator/trace.ts";
import { decodeMachineResult } from "../../../src/lib/service/typed-machine/format.ts";
import { answerFrom } from "../../../src/lib/wire/members-messages.ts";
import { type Exchange, fixturesOf } from "../../released/fixture-files.ts";

type Json = string | number | boolean | null | Json[] | { [key: string]: Json };
type Decoder = (bytes: Uint8Array) => unknown;

const { operator } = fixturesOf<{ operator: Record<"status" | "members", Exchange> }>("0.2.0").manifest;
const { trace } = fixturesOf<{ trace: string }>(LATEST_RELEASE).manifest;
const namespaces = { count: 1, fullest: [], refusedSubject: null };
const status = { ...JSON.parse(operator.status.response), incarnation: "00", namespaces };
const alarm = { type: "quota", node: null, message: "full", values: { bytes: 7 } };
const bytesOf = (value: unknown): Uint8Array => Buffer.from(JSON.stringify(value));

const SAMPLES: [string, Decoder, Json][] = [
  ["a status", statusFrom, { ...status, alarms: [alarm], waitingFor: { type: "answers", from: ["a"] } }],
  ["a trace", traceFrom, JSON.parse(trace)],
  ["a list of members", answerFrom, { ...JSON.parse(operator.members.response), clusterId: "c1" }],
  ["an error", answerFrom, { type: "error", code: "NOT_LEADER", message: "no", values: { leader: "a" } }],
  ["a rejection", decodeMachineResult, { ok: false, cause: "threw", reason: "sold out", errorCode: "SOLD_OUT" }],
];

/**
 * Yields copies of `value`, each with one field replaced by a value that is invalid for every field. In an array, only
 * the first and the last item are replaced.
 */
function* damaged(value: Json, path: string): Generator<[path: string, copy: Json]> {
  yield [path, [[[]]]];
  if (typeof value !== "object" || value === null) return;
  const keys = Array.isArray(value)
    ? Object.keys(value).filter((_, at) => at % (value.length - 1 || 1) === 0)
    : Object.keys(value);
  for (const key of keys)
    for (const [inner, part] of damaged(Reflect.get(value, key), `${path}.${key}`))
      yield [inner, Object.assign(Array.isArray(value) ? [...value] : { ...value }, { [key]: part })];
}

test.each(SAMPLES)("the JSON of %s is refused if any one field has the wrong type", (_, decode, sample) => {
  expect(decode(bytesOf(sample))).not.toBeNull();
  const accepted = [...damaged(sample, "")].filter(([, copy]) => decode(bytesOf(copy)) !== null);
  expect(accepted.map(([path]) => path)).toEqual([]);
});

test.each(["members", "error"])("a JSON answer of the type %s is refused if its other fields are missing", (type) => {
  expect(answerFrom(bytesOf({ type }))).toBeNull();
});

test("a node status from a later release is accepted, and its unknown fields, reasons and alarms are kept", () => {
  const later = { ...status, notReady: "migrating", alarms: [{ ...alarm, type: "overheated" }], zone: "east" };
  expect({ type: "status", ...statusFrom(bytesOf(later)) }).toEqual(later);
});
