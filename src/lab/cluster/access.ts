/** What a client needs to reach a test cluster. */
import type { NatsAccess } from "../../lib/nats/security.ts";
import type { Timing } from "../../lib/raft/core/types.ts";

export interface ClusterAccess {
  readonly nats: NatsAccess & { readonly servers: readonly string[] };
  /** Null if frames are not signed. */
  readonly clusterKeyFile: string | null;
  readonly timing: Timing;
  /**
   * The URL of the state machine module, or null for the key-value store. Key-value commands may stop a node that
   * runs another state machine.
   */
  readonly stateMachine: string | null;
}
