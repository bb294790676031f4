/**
 * Supplies the snapshot for a backup, on a leader or a follower.
 *
 * Invariant: the snapshot holds every write that was acknowledged before it was requested, because it covers the index
 * of a linearizable read (thesis 6.4). A node that is cut off, or a leader that was deposed, supplies none.
 */
import { GraftError } from "../../../errors.ts";
import type { ClientResponse, Respond } from "../../ports/client-listener.ts";
import type { SnapshotSupplier } from "../../ports/snapshots.ts";
import type { SnapshotManager } from "./snapshot-manager.ts";

export function snapshotSupplier(snapshots: SnapshotManager, readIndex: (respond: Respond) => void): SnapshotSupplier {
  return {
    get writtenBytes() {
      return snapshots.writtenBytes;
    },
    async pinCurrent() {
      const read = await new Promise<ClientResponse>(readIndex);
      if (read.type === "ok") return snapshots.pinCovering(read.index);
      throw new GraftError(read.code === "NODE_STOPPED" ? read.code : "NOT_LEADER", read.message);
    },
  };
}
