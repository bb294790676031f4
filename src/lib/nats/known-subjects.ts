/**
 * Caches the subjects that a node builds and parses for every frame. The caches are bounded, so a sender that invents
 * subjects cannot exhaust memory.
 */
import type { NodeId } from "../raft/core/types.ts";
import { type Addresses, fromAll, fromTo, parseSubject } from "./subjects.ts";

/** This is far more than the number of members in a cluster. */
const KNOWN_MAX = 256;

export class KnownSubjects {
  readonly #cluster: string;
  readonly #self: NodeId;
  readonly #toAll: string;
  readonly #toOne = new Map<NodeId, string>();
  readonly #addresses = new Map<string, Addresses | null>();

  constructor(cluster: string, self: NodeId) {
    this.#cluster = cluster;
    this.#self = self;
    this.#toAll = fromAll(cluster, self);
  }

  /** Returns the subject on which this node sends to `id`, or its broadcast subject if `id` is null. */
  to(id: NodeId | null): string {
    if (id === null) return this.#toAll;
    return remembered(this.#toOne, id, () => fromTo(this.#cluster, this.#self, id));
  }

  /** Returns null if `subject` is not the subject of a frame. */
  addressesOf(subject: string): Addresses | null {
    return remembered(this.#addresses, subject, () => parseSubject(subject));
  }
}

function remembered<T>(known: Map<string, T>, key: string, make: () => T): T {
  const before = known.get(key);
  if (before !== undefined) return before;
  if (known.size >= KNOWN_MAX) known.clear();
  const made = make();
  known.set(key, made);
  return made;
}
