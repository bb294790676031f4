/**
 * Acts as the operator of one namespace: creates it whenever it is absent, and deletes it on request. A leader may lose
 * a command, so each is repeated until it has had its effect. Creations are also sent while a deletion goes on, so that
 * the name is taken again as early as the cluster allows.
 */

import { type LoggedStoreCommand, loggedCommands } from "../../../../lib/wire/store-codec.ts";
import type { ReportViolation } from "../../../checkers/server-view.ts";
import type { SimulatedCluster } from "../../environment/cluster.ts";
import type { StoreRecorder } from "./store-record.ts";

/** Hands a command to the leader, which may lose it. Returns false if there is no leader. */
export function sendOperatorCommand({ leader }: SimulatedCluster, command: LoggedStoreCommand): boolean {
  leader?.host?.input(() =>
    leader.driver?.application.operatorHost.logCommand(loggedCommands.encode(command), () => undefined),
  );
  return leader !== null;
}

export class NamespaceOperator {
  readonly #cluster: SimulatedCluster;
  readonly #store: StoreRecorder;
  readonly #report: ReportViolation;
  /** The id of the namespace when it was last seen, or null if clients could not reach it. */
  #seenId: number | null = null;
  /** The id that the latest deletion names. */
  #deletedId: number | null = null;

  constructor(cluster: SimulatedCluster, store: StoreRecorder, report: ReportViolation) {
    this.#cluster = cluster;
    this.#store = store;
    this.#report = report;
  }

  /** Whether the namespace exists, and is not about to be deleted. */
  get isSettled(): boolean {
    return this.#store.id !== null && this.#store.id !== this.#deletedId;
  }

  /** Returns false if the previous deletion or creation has not ended yet. */
  recreate(): boolean {
    if (!this.isSettled || this.#seenId !== this.#store.id) return false;
    this.#deletedId = this.#store.id;
    this.poll();
    return true;
  }

  /** Sends the command that is due, if there is one. */
  poll(): void {
    const { namespace, id } = this.#store;
    const hasChanged = id !== this.#seenId;
    if (hasChanged && this.#seenId !== null && this.#seenId !== this.#deletedId)
      this.#report(`${namespace} was deleted, although no deletion named its id ${this.#seenId}`);
    this.#seenId = id;
    if (id === null) sendOperatorCommand(this.#cluster, { createNamespace: { namespace } });
    // A new namespace also gets one late copy of the deletion of the previous one.
    else if (this.#deletedId !== null && (id === this.#deletedId || hasChanged))
      sendOperatorCommand(this.#cluster, { deleteNamespace: { namespace, id: this.#deletedId } });
  }
}
