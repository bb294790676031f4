/**
 * A key-value client that talks to one node only. It has no session and repeats nothing, so a test sees that node's
 * own answer.
 */

import { type Outcome, uncertain } from "../../lib/client/session/attempts.ts";
import { KvClient } from "../../lib/client/session/kv-client.ts";
import { GraftError, isGraftError } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { ClientRequest, ClientResponse } from "../../lib/service/ports/client-listener.ts";

export interface StoreNode {
  readonly id: NodeId;
  isRunning(): boolean;
  /** @throws GraftError NODE_STOPPED */
  request(request: ClientRequest): Promise<ClientResponse>;
}

export function storeClientAt(node: StoreNode): KvClient {
  const { id } = node;
  return new KvClient({
    async execute(command) {
      const wasRunning = node.isRunning();
      const response = await node
        .request({ type: "propose", clientId: 0, sequence: 0, command, pipelining: { floor: 0, target: "store" } })
        .catch((error: unknown) => {
          if (!wasRunning || !isGraftError(error) || error.code !== "NODE_STOPPED") throw error;
          throw uncertain(`${id} stopped before it answered`, { node: id }, { cause: error });
        });
      return outcomeAt(id, response);
    },
    async query(query, consistency) {
      return outcomeAt(id, await node.request({ type: "read", consistency, query, store: { waitMs: 0 } }));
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
