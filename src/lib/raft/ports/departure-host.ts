/** What the protocol for leaving a cluster needs from the running Raft node. The driver implements it. */
import type { Member, NodeId } from "../core/types.ts";

export interface DepartureHost {
  leader(): NodeId | null;
  /**
   * Removes this incarnation of a member, unless `isWanted` returns false once the remaining voters have been checked.
   * @throws GraftError with the codes of `Driver.changeMembers`
   */
  removeMember(member: Member, timeoutMs: number, isWanted?: () => boolean): Promise<void>;
  /** Calls `action` once the application's work has been drained. */
  afterBatch(action: () => Promise<void>): Promise<void>;
}
