/**
 * Performs one key-value call directly on a node, as a program on the same host would, and converts the result for a
 * scenario. A call that was not certainly refused may have been executed, and is reported as unknown.
 */

import type { ClientRequest, ClientResponse } from "../../lib/service/ports/client-listener.ts";
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { decodeResult, encodeCommand, encodeQuery } from "../../lib/store/keys/format.ts";
import type { Call, KvOutcome } from "../checkers/history.ts";
import { readOutcome } from "../workload/client-call.ts";
import type { ScenarioAnswer } from "./backend.ts";

/** Sends a request directly to a node. @throws GraftError NODE_STOPPED */
export type NodeRequester = (request: ClientRequest) => Promise<ClientResponse>;

export async function callNode(node: NodeRequester, key: string, call: Call, isStale: boolean): Promise<KvOutcome> {
  if (call.type === "get") {
    const query = encodeQuery({ type: "get", key: byteStringOf(key) });
    return readOutcome(await node({ type: "read", consistency: isStale ? "stale" : "linearizable", query }));
  }
  if (call.type !== "put") return { type: "refused", code: "INVALID_REQUEST" };
  const command = encodeCommand({ type: "put", key: byteStringOf(key), value: Buffer.from(call.value) });
  return writeOutcome(await node({ type: "propose", clientId: 0, sequence: 0, command }));
}

function writeOutcome(response: ClientResponse): KvOutcome {
  if (response.type === "error")
    return response.mayHaveExecuted ? { type: "unknown" } : { type: "refused", code: response.code };
  const result = decodeResult(response.result);
  return result?.type === "written" ? { type: "done", revision: result.revision } : { type: "unknown" };
}

export function answerOf(outcome: KvOutcome): ScenarioAnswer {
  if (outcome.type === "refused") return outcome;
  if (outcome.type === "conflict") return { type: "refused", code: "CONFLICT" };
  if (outcome.type === "unknown") return { type: "unknown", code: "UNCERTAIN" };
  return { type: "done", value: outcome.type === "read" ? outcome.value : null };
}
