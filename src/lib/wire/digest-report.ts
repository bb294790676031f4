/**
 * Encodes and decodes the event in which a member publishes the digests of its replica.
 *
 *     {"type": "digests", "version": 1, "report": base64 of (tag, 32 bytes | a DigestReport as JSON)}
 *
 * The tag works as in a frame (`signature.ts`). The version covers the way in which the digests are computed. A node
 * ignores other versions, because it would mistake their digests for a divergence.
 */

import { isRecord } from "../errors.ts";
import type { Member } from "../raft/core/types.ts";
import type { Difference, DigestReport, RangeDigests, StateDigest } from "../service/ports/divergence.ts";
import { isCount } from "./counts.ts";
import { envelopeOf } from "./frame.ts";
import { objectIn } from "./json.ts";
import { isName } from "./names.ts";
import { signed, tagProblem } from "./signature.ts";

const VERSION = 1;

/** With these limits, the largest report fits into one event. */
export const RANGE_PARTS_MAX = 32;
export const STATE_DIGESTS_MAX = 16;
export const DIFFERENCES_MAX = 16;

export function encodeDigestReport(report: DigestReport, keys: readonly Uint8Array[]): object {
  const bytes = signed(Buffer.from(JSON.stringify(report)), keys);
  return { type: "digests", version: VERSION, report: Buffer.from(bytes).toString("base64") };
}

/** Returns null for any other event, and for a report that is malformed or not signed with one of `keys`. */
export function decodeDigestReport(event: unknown, keys: readonly Uint8Array[]): DigestReport | null {
  if (!isRecord(event) || event.type !== "digests" || event.version !== VERSION) return null;
  if (typeof event.report !== "string") return null;
  const bytes = Buffer.from(event.report, "base64");
  if (tagProblem(bytes, keys) !== null) return null;
  const { clusterId, member, results, states, differences } = objectIn(envelopeOf(bytes)) ?? {};
  if (!isName(clusterId) || !isMember(member) || (results !== null && !isRangeDigests(results))) return null;
  if (!isList(states, STATE_DIGESTS_MAX, isStateDigest)) return null;
  return isList(differences, DIFFERENCES_MAX, isDifference)
    ? { clusterId, member, results, states, differences }
    : null;
}

const isList = <T>(value: unknown, lengthMax: number, isItem: (item: unknown) => item is T): value is T[] =>
  Array.isArray(value) && value.length <= lengthMax && value.every(isItem);

const isMember = (value: unknown): value is Member => isRecord(value) && isName(value.id) && isName(value.incarnation);

function isRangeDigests(value: unknown): value is RangeDigests {
  if (!isRecord(value)) return false;
  const { from, to, step, digests } = value;
  if (!isCount(from) || !isCount(to) || !isCount(step) || from > to) return false;
  return isList(digests, RANGE_PARTS_MAX, isCount) && digests.length === Math.ceil((to - from + 1) / step);
}

const isStateDigest = (value: unknown): value is StateDigest =>
  isRecord(value) &&
  (value.part === "store" || value.part === "machine") &&
  isCount(value.index) &&
  isName(value.digest);

const isDifference = (value: unknown): value is Difference =>
  isRecord(value) &&
  isMember(value.peer) &&
  (value.kind === "results" || value.kind === "state") &&
  isCount(value.index);
