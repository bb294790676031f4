/**
 * Remembers the *rivals* of a node: other clusters of the same name whose leaders it hears. A rival is forgotten soon
 * after it has fallen silent.
 */
import type { Clock } from "../../platform/clock.ts";

/**
 * A rival is remembered for this long, or for three heartbeat intervals if that is more. It is below a client's default
 * time limit, so a call that begins just after a stray has stopped succeeds.
 */
const MEMORY_MS_MIN = 2000;

/** The most clusters that are remembered. One rival is enough to make a leader refuse new clients. */
const CLUSTERS_MAX = 16;

interface Sighting {
  readonly untilMs: number;
  /** False after a single heartbeat, whose cluster id may have been damaged on its way. */
  readonly isConfirmed: boolean;
}

export class Rivals {
  readonly #ownId: string;
  readonly #clock: Clock;
  readonly #memoryMs: number;
  /** By cluster id, the oldest first. */
  readonly #sightings = new Map<string, Sighting>();
  readonly #listeners: (() => void)[] = [];

  constructor(ownId: string, clock: Clock, heartbeatMs = 0) {
    this.#ownId = ownId;
    this.#clock = clock;
    this.#memoryMs = Math.max(MEMORY_MS_MIN, 3 * heartbeatMs);
  }

  /** The id of a rival, or null if there is none. */
  get current(): string | null {
    for (const [id, { untilMs, isConfirmed }] of this.#sightings) {
      if (this.#clock.nowMs() >= untilMs) this.#sightings.delete(id);
      else if (isConfirmed) return id;
    }
    return null;
  }

  has(clusterId: string): boolean {
    const sighting = this.#sightings.get(clusterId);
    return sighting?.isConfirmed === true && this.#clock.nowMs() < sighting.untilMs;
  }

  /** Calls `listener` whenever a node that had no rival gets one. */
  onAppear(listener: () => void): void {
    this.#listeners.push(listener);
  }

  noteHeartbeat(clusterId: string): void {
    this.#note(clusterId, this.#clock.nowMs() < (this.#sightings.get(clusterId)?.untilMs ?? Number.NEGATIVE_INFINITY));
  }

  /** Notes that a node of the cluster has announced that it listens to clients. */
  noteAnnouncement(clusterId: string): void {
    this.#note(clusterId, true);
  }

  #note(clusterId: string, isConfirmed: boolean): void {
    if (clusterId === this.#ownId) return;
    const hadRival = this.current !== null;
    this.#sightings.delete(clusterId);
    this.#sightings.set(clusterId, { untilMs: this.#clock.nowMs() + this.#memoryMs, isConfirmed });
    const [oldest = ""] = this.#sightings.keys();
    if (this.#sightings.size > CLUSTERS_MAX) this.#sightings.delete(oldest);
    if (isConfirmed && !hadRival) for (const listener of this.#listeners) listener();
  }
}
