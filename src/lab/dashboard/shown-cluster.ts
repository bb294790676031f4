/**
 * Decides which of the clusters of one name the dashboard shows. It stays with one for as long as that one answers, and
 * turns to another that has taken its place. A cluster that has run beside the shown one is a stray, and is not shown
 * unless it was restored from it.
 */
import type { ClusterStatus } from "../../lib/operations/operator/cluster-status.ts";
import { supersedes } from "../../lib/wire/lineage.ts";

const STRAYS_MAX = 64;

export class ShownCluster {
  /** Is called when another cluster is shown from now on. */
  onReplaced = (): void => undefined;
  readonly #isNamed: boolean;
  #id: string | null;
  /** False while the id is only that of the first message, which a stray may have sent. */
  #isConfirmed: boolean;
  readonly #strays = new Set<string>();

  /** No cluster but `namedId` is ever shown, unless that is null. */
  constructor(namedId: string | null) {
    this.#id = namedId;
    this.#isNamed = namedId !== null;
    this.#isConfirmed = this.#isNamed;
  }

  /** The cluster that a status should describe. */
  get expectedId(): string | null {
    return this.#isConfirmed ? this.#id : null;
  }

  /** Whether a message that states `clusterId` is shown. So is one of a node that has no cluster yet. */
  shows(clusterId: string | null): boolean {
    if (clusterId === null) return true;
    this.#id ??= clusterId;
    return clusterId === this.#id;
  }

  /** Returns whether `status` describes the cluster that has been shown so far. */
  follow(status: ClusterStatus): boolean {
    const next = this.#replacementIn(status);
    this.#isConfirmed ||= status.clusterId !== null;
    if (next !== null) {
      this.#id = next;
      this.onReplaced();
      return false;
    }
    if (!this.shows(status.clusterId)) return false;
    for (const { clusterId } of status.otherClusters ?? [])
      if (this.#strays.size < STRAYS_MAX) this.#strays.add(clusterId);
    return true;
  }

  #replacementIn({ clusterId, state, otherClusters = [] }: ClusterStatus): string | null {
    const shownId = this.#id;
    if (this.#isNamed || clusterId === null || shownId === null) return null;
    const hasQuorum = state !== "noQuorum";
    if (clusterId === shownId) {
      const successor = otherClusters.find((other) => other.hasQuorum && supersedes(other.clusterId, shownId));
      return hasQuorum ? null : (successor?.clusterId ?? null);
    }
    const mayReplace = supersedes(clusterId, shownId) || !this.#strays.has(clusterId);
    return !this.#isConfirmed || (hasQuorum && mayReplace) ? clusterId : null;
  }
}
