/**
 * The short form in which a node tells the leader which commands it knows. Every heartbeat acknowledgement carries it.
 *
 * Each name becomes the first six characters of its SHA-256 in base64url, and the hashes are joined with commas. A new
 * name is mistaken for one of n known names with a probability of n in 2^36.
 */
import { createHash } from "node:crypto";

const HASH_CHARACTERS = 6;

export const hashOfName = (name: string): string =>
  createHash("sha256").update(name).digest("base64url").slice(0, HASH_CHARACTERS);

/** An empty announcement means no typed state machine, so one without commands announces the empty name. */
export const announcementOf = (names: readonly string[]): string =>
  (names.length === 0 ? [""] : names).map(hashOfName).sort().join(",");

export const hashesIn = (announcement: string): string[] => announcement.split(",");

/** Returns the announcement of the names that `own` and all of `others` contain. */
export function commonAnnouncement(own: string, others: readonly string[]): string {
  if (others.every((other) => other === own)) return own;
  const common = hashesIn(own).filter((hash) => others.every((other) => other.includes(hash)));
  return common.length === 0 ? announcementOf([]) : common.join(",");
}
