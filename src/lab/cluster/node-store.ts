/**
 * A key-value client that talks to one node only. It has no session and repeats nothing, so a test sees that node's
 * own answer.
 */

import { type Outcome, uncertain } from "../../lib/client/session/attempts.ts";
import { KvClient } from "../../lib/client/session/kv-client.ts";
import { GraftError, isGraftError } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { ClientRequest, ClientResponse } from "../../lib/raft/ports/client-listener.ts";

export interface StoreNode {
  readonly id: NodeId;
  /** Whether the node runs a state machine of the application beside the store. */
  readonly hasOwnMachine: boolean;
  isRunning(): boolean;
  /** @throws GraftError NODE_STOPPED */
  request(request: ClientRequest): Promise<ClientResponse>;
}

/** A request names the store only where it must, because that form needs feature level 2. */
export function storeClientAt(node: StoreNode): KvClient {
  const { id, hasOwnMachine } = node;
  return new KvClient({
    async execute(command) {
      const target = hasOwnMachine ? { pipelining: { floor: 0, target: "store" } as const } : {};
      const wasRunning = node.isRunning();
      const response = await node
        .request({ type: "propose", clientId: 0, sequence: 0, command, ...target })
        .catch((error: unknown) => {
          if (!wasRunning || !isGraftError(error) || error.code !== "NODE_STOPPED") throw error;
          throw uncertain(`${id} stopped before it answered`, { node: id }, { cause: error });
        });
      return outcomeAt(id, response);
    },
    async query(query, consistency) {
      const target = hasOwnMachine ? { store: { waitMs: 0 } } : {};
      return outcomeAt(id, await node.request({ type: "read", consistency, query, ...target }));
    },
  });
}

function outcomeAt(node: NodeId, response: ClientResponse): Outcome {
  if (response.type === "ok") return response;
  const { code, message: reason, mayHaveExecuted, leader } = response;
  const values = { node, reason, ...(leader !== null && { leader }) };
  // Only a request in a session can be out of order.
  throw new GraftError(mayHaveExecuted || code === "OUT_OF_ORDER" ? "UNCERTAIN" : code, `${node}: ${reason}`, values);
}
