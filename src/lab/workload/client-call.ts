/**
 * Performs one key-value call through the production client and converts the result into an outcome for the history.
 * Only a GraftError can prove that a call was not executed. Any other exception is a bug, and leaves the outcome
 * unknown.
 */

import type { KvClient } from "../../lib/client/session/kv-client.ts";
import { type ErrorCode, isGraftError } from "../../lib/errors.ts";
import type { ClientResponse } from "../../lib/service/ports/client-listener.ts";
import { decodeResult } from "../../lib/store/keys/format.ts";
import type { Call, KvOutcome } from "../checkers/history.ts";

/** These errors leave open whether the call was executed. NODE_STOPPED comes from a call made directly to a node. */
const IN_DOUBT: readonly ErrorCode[] = ["UNCERTAIN", "NODE_STOPPED"];

/** Returns the outcome that an error implies. An error that is not a GraftError is passed to `onBug`. */
export function outcomeOfError(error: unknown, onBug: (error: unknown) => void): KvOutcome {
  if (!isGraftError(error)) onBug(error);
  else if (!IN_DOUBT.includes(error.code)) return { type: "refused", code: error.code };
  return { type: "unknown" };
}

/** @throws GraftError */
export async function callKv(client: KvClient, key: string, call: Call): Promise<KvOutcome> {
  switch (call.type) {
    case "get": {
      const found = await client.get(key);
      if (found === null) return { type: "read", value: null, revision: null };
      return { type: "read", value: Buffer.from(found.value).toString(), revision: found.revision };
    }
    case "put":
      return { type: "done", revision: await client.put(key, Buffer.from(call.value)) };
    case "delete":
      return { type: "done", revision: await client.delete(key) };
    case "cas": {
      const { expected, value } = call;
      const expectation =
        expected === null ? ({ type: "absent" } as const) : ({ type: "value", value: Buffer.from(expected) } as const);
      const { done, revision } = await client.compareAndSet(key, expectation, Buffer.from(value));
      return done ? { type: "done", revision } : { type: "conflict", revision };
    }
  }
}

export function readOutcome(response: ClientResponse): KvOutcome {
  if (response.type === "error") return { type: "refused", code: response.code };
  const result = decodeResult(response.result);
  if (result?.type === "absent") return { type: "read", value: null, revision: null };
  if (result?.type !== "found") return { type: "unknown" };
  return { type: "read", value: Buffer.from(result.value).toString(), revision: result.revision };
}
