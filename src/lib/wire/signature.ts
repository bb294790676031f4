/**
 * The tag of a frame in a cluster with a key: HMAC-SHA256 over all that follows it (`frame`).
 *
 * Law: a tag is looked at before anything behind it is decoded, and compared in a time that does not depend on where it
 * differs. The first key signs; all of them are believed, so that keys can be exchanged one node after the other.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { DecodeProblem } from "../ports/codec.ts";
import { frameOf, TAG_BYTES } from "./frame.ts";

/** Asked for each frame, so that keys can change meanwhile. None: frames are not signed. */
export type KeySource = () => readonly Uint8Array[];

export const noKeys: KeySource = () => [];

const tagOf = (frame: Uint8Array, key: Uint8Array): Uint8Array =>
  createHmac("sha256", key).update(frame.subarray(TAG_BYTES)).digest();

/** Writes the tag into `frame`; does nothing where there is no key. */
export function sign(frame: Uint8Array, keys: readonly Uint8Array[]): void {
  const [key] = keys;
  if (key !== undefined) frame.set(tagOf(frame, key));
}

/** `content` behind its tag. */
export function signed(content: Uint8Array, keys: readonly Uint8Array[]): Uint8Array {
  const frame = frameOf(new Uint8Array(TAG_BYTES), content);
  sign(frame, keys);
  return frame;
}

/** What is wrong with the tag, before anything behind it is believed. */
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
