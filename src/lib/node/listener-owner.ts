/** Reports the problems of a node's listeners. An exception is uncaught, and a warning is a process warning. */
import { ClientLog } from "../client/monitor/client-log.ts";
import { WARNINGS } from "../client/monitor/log-text.ts";
import type { Clock } from "../platform/clock.ts";
import { throwUncaught } from "../platform/isolated-callback.ts";
import type { ListenerOwner } from "../platform/listeners.ts";
import type { NodeId } from "../raft/core/types.ts";

export function nodeListenerOwner(
  node: NodeId,
  cluster: string,
  clock: Clock,
  isClosing: () => boolean,
): ListenerOwner {
  const warnings = new ClientLog(WARNINGS, cluster, clock);
  return {
    clock,
    isClosing,
    onError: throwUncaught,
    warn: (values, message) => warnings.write("warn", { node, ...values }, message),
  };
}
