/**
 * Encodes and decodes the message in which a node publishes a digest of the entries that it has applied.
 *
 *     +----------------+-----------------------------------------------------------------------+
 *     | tag, 32 bytes  | {"clusterId","id","incarnation","from","to","digest"} as JSON, UTF-8  |
 *     +----------------+-----------------------------------------------------------------------+
 *
 * The tag works as in a frame (`signature.ts`). Decoding never throws: it checks the size, verifies the tag, parses the
 * JSON, and validates each field. The message is sent once in hundreds of entries and is read by tools, so it need not
 * be compact.
 */
import type { AppliedMessage } from "../service/ports/applied.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { checkedCount, isCount } from "./counts.ts";
import { envelopeOf } from "./frame.ts";
import { objectIn } from "./json.ts";
import { isName } from "./names.ts";
import { signed, tagProblem } from "./signature.ts";

const MESSAGE_BYTES_MAX = 1024;
const DIGEST = /^[0-9a-f]{16}$/;

export type DecodedAppliedMessage =
  | { readonly ok: true; readonly message: AppliedMessage }
  | { readonly ok: false; readonly problem: DecodeProblem };

export function encodeAppliedMessage(
  { clusterId, member, block }: AppliedMessage,
  keys: readonly Uint8Array[],
): Uint8Array {
  const from = checkedCount(block.from, "from");
  const to = checkedCount(block.to, "to");
  const text = JSON.stringify({ clusterId, ...member, from, to, digest: block.digest });
  return signed(Buffer.from(text), keys);
}

export function decodeAppliedMessage(bytes: Uint8Array, keys: readonly Uint8Array[]): DecodedAppliedMessage {
  if (bytes.length > MESSAGE_BYTES_MAX) return { ok: false, problem: "tooLarge" };
  const problem = tagProblem(bytes, keys);
  if (problem !== null) return { ok: false, problem };
  const message = messageFrom(objectIn(envelopeOf(bytes)));
  return message === null ? { ok: false, problem: "malformed" } : { ok: true, message };
}

function messageFrom(fields: ReturnType<typeof objectIn>): AppliedMessage | null {
  const { clusterId, id, incarnation, from, to, digest } = fields ?? {};
  if (!isName(clusterId) || !isName(id) || !isName(incarnation) || !isCount(from) || !isCount(to)) return null;
  if (typeof digest !== "string" || !DIGEST.test(digest) || from > to) return null;
  return { clusterId, member: { id, incarnation }, block: { from, to, digest } };
}
