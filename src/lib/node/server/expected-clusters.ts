/**
 * Notices clients that keep asking for another cluster of this name. After the nodes were formed anew on empty folders,
 * those clients are the only sign that data is missing.
 *
 * A cluster is reported once requests have named it for a minute, on three occasions or more, so two stray calls are
 * not. A cluster whose leader this node hears is never reported, because NATS gives each of two leaders some requests
 * for the other.
 */
import type { ExpectedCluster } from "../../operations/operator/node-status.ts";
import type { Clock } from "../../platform/clock.ts";
import { isName } from "../../wire/names.ts";
import type { Rivals } from "../transport/rivals.ts";

const REPORTED_AFTER_MS = 60_000;
const OCCASIONS_MIN = 3;
/** The requests of this time count as one occasion, such as the retries of one call. */
const OCCASION_MS = 20_000;
/** A cluster is forgotten after a pause of this length. So a client that calls once a minute is noticed. */
const PAUSE_MS = 120_000;
/** Further ids are ignored, so a flood of ids displaces none that clients keep asking for. */
const CLUSTERS_MAX = 5;

interface Requests {
  readonly firstMs: number;
  lastMs: number;
  occasions: number;
  /** When the latest occasion began. */
  occasionMs: number;
}

export class ExpectedClusters {
  readonly #clock: Clock;
  readonly #rivals: Rivals;
  /** By cluster id. */
  readonly #requests = new Map<string, Requests>();

  constructor(clock: Clock, rivals: Rivals) {
    this.#clock = clock;
    this.#rivals = rivals;
  }

  /** Notes a request that was refused because it names `clusterId`. */
  noteRequest(clusterId: string): void {
    this.#forgetEnded();
    const nowMs = this.#clock.nowMs();
    const requests = this.#requests.get(clusterId);
    if (requests === undefined) {
      if (isName(clusterId) && this.#requests.size < CLUSTERS_MAX)
        this.#requests.set(clusterId, { firstMs: nowMs, lastMs: nowMs, occasions: 1, occasionMs: nowMs });
      return;
    }
    requests.lastMs = nowMs;
    if (nowMs - requests.occasionMs < OCCASION_MS) return;
    requests.occasions += 1;
    requests.occasionMs = nowMs;
  }

  report(): ExpectedCluster[] {
    this.#forgetEnded();
    return [...this.#requests]
      .filter(([, { occasions }]) => occasions >= OCCASIONS_MIN)
      .map(([clusterId, { firstMs, lastMs }]) => ({ clusterId, durationMs: Math.round(lastMs - firstMs) }))
      .filter(({ durationMs }) => durationMs >= REPORTED_AFTER_MS);
  }

  #forgetEnded(): void {
    const nowMs = this.#clock.nowMs();
    for (const [clusterId, { lastMs }] of this.#requests)
      if (nowMs - lastMs >= PAUSE_MS || this.#rivals.has(clusterId)) this.#requests.delete(clusterId);
  }
}
