/**
 * Signs and verifies frames in a cluster with a key. The tag is the HMAC-SHA256 of everything after it (`frame.ts`).
 *
 * A tag is verified before anything is decoded, and is compared in constant time. The first key signs and all keys are
 * accepted, so keys can be rotated one node at a time.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { DecodeProblem } from "./codec-types.ts";
import { TAG_BYTES } from "./frame.ts";

/** Called for each frame, so that the keys can change at run time. With an empty list, frames are not signed. */
export type KeySource = () => readonly Uint8Array[];

export const noKeys: KeySource = () => [];

const ZERO_TAG = new Uint8Array(TAG_BYTES);

const tagOf = (frame: Uint8Array, key: Uint8Array): Uint8Array =>
  createHmac("sha256", key).update(frame.subarray(TAG_BYTES)).digest();

/** Returns the tag followed by a copy of `content`. The tag is zero if there is no key. */
export function signed(content: Uint8Array, [key]: readonly Uint8Array[]): Uint8Array {
  // Small frames come from Node's buffer pool, which is much cheaper than an allocation. A frame is short-lived.
  const frame = Buffer.allocUnsafe(TAG_BYTES + content.length);
  frame.set(content, TAG_BYTES);
  frame.set(key === undefined ? ZERO_TAG : tagOf(frame, key));
  return frame;
}

/** Verifies the tag. Returns the problem, or null if the tag is valid. */
export function tagProblem(frame: Uint8Array, keys: readonly Uint8Array[]): DecodeProblem | null {
  if (frame.length <= TAG_BYTES) return "malformed";
  if (keys.length > 0) return isSigned(frame, keys) ? null : "unauthenticated";
  return hasZeroTag(frame) ? null : "unexpectedSignature";
}

/**
 * Returns the log message for a wrong tag, or null for any other problem. A tag does not show whether the sender has
 * another key or the frame was damaged, so the message names both causes.
 */
export function keyWarningOf(problem: DecodeProblem): string | null {
  const causes =
    "either it was damaged on its way, or the keys differ " +
    "(give all nodes the same key with clusterKeyFile or --cluster-key-file)";
  if (problem === "unauthenticated")
    return `dropped a message whose signature does not match this node's cluster key: ${causes}`;
  if (problem === "unexpectedSignature")
    return `dropped a message that seems to be signed, although this node has no cluster key: ${causes}`;
  return null;
}

function isSigned(frame: Uint8Array, keys: readonly Uint8Array[]): boolean {
  const tag = frame.subarray(0, TAG_BYTES);
  return keys.some((key) => timingSafeEqual(tag, tagOf(frame, key)));
}

function hasZeroTag(frame: Uint8Array): boolean {
  for (let index = 0; index < TAG_BYTES; index += 1) {
    if (frame[index] !== 0) return false;
  }
  return true;
}
