/** The fields that the service adds to Raft's messages. The core ignores them, and keeps a follower's whole status. */
import type { FollowerStatus, Heartbeat } from "../../raft/core/message.ts";
import type { Progress } from "../../raft/core/progress.ts";

export interface ServiceHeartbeat extends Heartbeat {
  /** The typed commands that all members have. */
  readonly commonCommands?: string;
  /** The typed commands that single members have besides. */
  readonly extraCommands?: string;
}

export interface ServiceStatus extends FollowerStatus {
  /** How much of its memory budget the follower uses. */
  readonly memoryPercent?: number;
  /** Stands for the follower's typed state before the first outcome. */
  readonly stateDigest?: string;
  /** The last `commonCommands` of a heartbeat, unless they equal `commands`. */
  readonly commonCommands?: string;
  /** Sent until the first outcome, if a node without the typed state machine has used the follower's data folder. */
  readonly hasRunWithoutMachine?: true;
}

/** Returns what a follower has last reported to this leader. */
export const serviceStatusOf = ({ status }: Progress): ServiceStatus | undefined => status;
