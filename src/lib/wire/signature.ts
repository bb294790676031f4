/**
 * Signs and verifies frames in a cluster with a key. The tag is the HMAC-SHA256 of everything after it (`frame.ts`).
 *
 * A tag is verified before anything is decoded, and is compared in constant time. The first key signs and all keys are
 * accepted, so keys can be rotated one node at a time.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { DecodeProblem } from "../raft/ports/codec.ts";
import { frameOf, TAG_BYTES } from "./frame.ts";

/** Called for each frame, so that the keys can change at run time. With an empty list, frames are not signed. */
export type KeySource = () => readonly Uint8Array[];

export const noKeys: KeySource = () => [];

const tagOf = (frame: Uint8Array, key: Uint8Array): Uint8Array =>
  createHmac("sha256", key).update(frame.subarray(TAG_BYTES)).digest();

/** Writes the tag into `frame`, or does nothing if there is no key. */
export function sign(frame: Uint8Array, keys: readonly Uint8Array[]): void {
  const [key] = keys;
  if (key !== undefined) frame.set(tagOf(frame, key));
}

/** Returns the tag followed by `content`. */
export function signed(content: Uint8Array, keys: readonly Uint8Array[]): Uint8Array {
  const frame = frameOf(new Uint8Array(TAG_BYTES), content);
  sign(frame, keys);
  return frame;
}

/** Verifies the tag. Returns the problem, or null if the tag is valid. */
export function tagProblem(frame: Uint8Array, keys: readonly Uint8Array[]): DecodeProblem | null {
  if (frame.length <= TAG_BYTES) return "malformed";
  if (keys.length > 0) return isSigned(frame, keys) ? null : "unauthenticated";
  return hasZeroTag(frame) ? null : "malformed";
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
