/**
 * Caches the head of an envelope: version, cluster id, node id, incarnation and boot id (fields 1 to 5), in the order
 * in which protobufjs writes them. During one run of a sender, only the version varies.
 *
 * The head is most of a small frame. A sender therefore encodes it once, and a receiver recognizes it by its bytes.
 *
 * Invariant: a frame decodes to the same value with and without the cache. A head is cached only after a whole envelope
 * that begins with it has been decoded and validated. If a field of the head occurs again later in a frame, the frame
 * is decoded whole.
 */
import type { Member } from "../raft/core/types.ts";
import type { Frame } from "../raft/ports/codec.ts";
import { PROTOCOL_VERSION } from "./bounds.ts";
import { TAG_BYTES } from "./frame.ts";
import { checkedName } from "./names.ts";
import { Envelope } from "./schema.ts";

/** This is more than the usual number of peers. When the cache is full, the oldest head is dropped. */
const HEADS_MAX = 32;

export interface Head {
  readonly version: number;
  readonly clusterId: string;
  readonly from: Member;
  readonly boot: string;
  /** The first bytes of a frame: the tag, which is zero until the frame is signed, and the encoded head. */
  readonly start: Uint8Array;
}

const versionOf = ({ message }: Frame): number => message?.featureLevel ?? PROTOCOL_VERSION;

/** @throws TypeError if a name is invalid */
export function headOf(frame: Frame): Head {
  const { clusterId, from, boot } = frame;
  const version = versionOf(frame);
  const fields = Envelope.encode({
    version,
    clusterId: checkedName(clusterId, "clusterId"),
    from: checkedName(from.id, "from.id"),
    incarnation: checkedName(from.incarnation, "from.incarnation"),
    boot: checkedName(boot, "boot"),
  }).finish();
  const start = new Uint8Array(TAG_BYTES + fields.length);
  start.set(fields, TAG_BYTES);
  return { version, clusterId, from: { id: from.id, incarnation: from.incarnation }, boot, start };
}

/** Caches the head of the last outgoing frame. */
export class OwnHead {
  #last: Head | null = null;

  of(frame: Frame): Head {
    const last = this.#last;
    if (last !== null && isOf(last, frame)) return last;
    this.#last = headOf(frame);
    return this.#last;
  }
}

const isOf = ({ version, clusterId, from, boot }: Head, frame: Frame): boolean =>
  version === versionOf(frame) &&
  clusterId === frame.clusterId &&
  boot === frame.boot &&
  from.id === frame.from.id &&
  from.incarnation === frame.from.incarnation;

/** Caches the heads of incoming frames. */
export class KnownHeads {
  readonly #heads: Head[] = [];

  /** Returns the cached head that follows the tag of `frame`, or null. */
  find(frame: Uint8Array): Head | null {
    for (const head of this.#heads) if (begins(frame, head.start)) return head;
    return null;
  }

  /** Caches the head of `decoded`, if `bytes` encode that head in the canonical order. */
  learn(decoded: Frame, bytes: Uint8Array): void {
    const head = headOf(decoded);
    if (!begins(bytes, head.start)) return;
    if (this.#heads.length >= HEADS_MAX) this.#heads.shift();
    this.#heads.push(head);
  }
}

/** Skips the tag, which is already verified. Compares from the end, because the heads of two senders differ there. */
function begins(bytes: Uint8Array, start: Uint8Array): boolean {
  if (bytes.length < start.length) return false;
  for (let at = start.length - 1; at >= TAG_BYTES; at -= 1) if (bytes[at] !== start[at]) return false;
  return true;
}
