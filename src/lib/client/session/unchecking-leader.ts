/**
 * Protects a client from a leader of the previous release, which states no cluster id and executes requests whatever id
 * they name. Such a leader normally belongs to the client's own cluster, during an upgrade or a rollback.
 *
 * Invariants:
 * - It gets no request from a client that was given an id, until that id has been confirmed.
 * - It gets no request while a leader that does state its id reports a rival, because it may be that rival.
 */
import type { GraftError } from "../../errors.ts";
import type { Clock } from "../../raft/ports/clock.ts";
import type { Responder } from "../../wire/cluster-ids.ts";
import { ambiguousCluster, unconfirmedCluster, wrongCluster } from "./cluster-errors.ts";

/** What a client has heard is forgotten once the client has asked for this long without hearing it again. */
const MEMORY_MS = 2000;

/** The pause after a request for the status that nobody has answered. NATS logs each one that it forbids. */
const UNANSWERED_PAUSE_MS = 10_000;

/** What is needed of the connection in order to confirm an id. */
export interface StatusAsker {
  /** Resolves with the ids of the clusters whose nodes answer a request for their status. */
  askClusterIds(): Promise<readonly string[]>;
  /** Makes the calls that wait for a retry go on at once. */
  resume?(): void;
}

interface Sighting<Value> {
  readonly value: Value;
  askedSinceMs?: number;
}

export class UncheckingLeader {
  readonly #cluster: string;
  readonly #clock: Clock;
  /** The id that the application has named, until the cluster has been seen to have it. */
  #unconfirmedId: string | null;
  /** The latest node that has led without stating an id. */
  #leader: Sighting<string> | null = null;
  /** The ids of a cluster that reports a rival, and of that rival. */
  #rivals: Sighting<readonly string[]> | null = null;
  #answeringIds: readonly string[] = [];
  #nextStatusAtMs = Number.NEGATIVE_INFINITY;

  constructor(cluster: string, unconfirmedId: string | null, clock: Clock) {
    this.#cluster = cluster;
    this.#unconfirmedId = unconfirmedId;
    this.#clock = clock;
  }

  /** Notes that `node` leads and states no id. Returns whether it counts as a node of the client's cluster. */
  noteWithoutId(node: string, asker: StatusAsker): boolean {
    this.#leader = { value: node };
    void this.#confirm(asker);
    return this.#unconfirmedId === null && this.#rivals === null;
  }

  /** Notes a leader that states the client's id, or any id if the client has none yet. */
  noteWithId({ clusterId, rivalId }: Responder): void {
    this.#unconfirmedId = null;
    this.#rivals = rivalId === null ? null : { value: [clusterId, rivalId] };
    if (rivalId === null) this.#leader = null;
  }

  /**
   * Returns why a message to `node` may reach the wrong cluster, or null if it may be sent. `node` is null if any
   * leader may serve the message. After an error the caller must ask again who leads.
   */
  objectionTo(node: string | null): GraftError | null {
    const leader = this.#leader;
    const rivals = this.#rivals;
    if (leader === null) return null;
    if (this.#unconfirmedId !== null) return this.#whyUnconfirmed(this.#unconfirmedId);
    if (rivals === null || (node !== null && node !== leader.value)) return null;
    if (this.#isOutdated(leader)) this.#leader = null;
    else if (this.#isOutdated(rivals)) this.#rivals = null;
    else return ambiguousCluster(this.#cluster, rivals.value);
    return null;
  }

  #isOutdated(sighting: Sighting<unknown>): boolean {
    sighting.askedSinceMs ??= this.#clock.nowMs();
    return this.#clock.nowMs() - sighting.askedSinceMs >= MEMORY_MS;
  }

  #whyUnconfirmed(id: string): GraftError {
    const ids = this.#answeringIds;
    if (ids[0] === undefined) return unconfirmedCluster(this.#cluster, id);
    return ids.includes(id) ? ambiguousCluster(this.#cluster, ids) : wrongCluster(this.#cluster, id, ids[0]);
  }

  async #confirm(asker: StatusAsker): Promise<void> {
    if (this.#unconfirmedId === null || this.#clock.nowMs() < this.#nextStatusAtMs) return;
    this.#nextStatusAtMs = Number.POSITIVE_INFINITY;
    const ids = await asker.askClusterIds();
    this.#answeringIds = ids;
    this.#nextStatusAtMs = this.#clock.nowMs() + (ids.length === 0 ? UNANSWERED_PAUSE_MS : 0);
    if (ids.length !== 1 || ids[0] !== this.#unconfirmedId) return;
    this.#unconfirmedId = null;
    asker.resume?.();
  }
}
