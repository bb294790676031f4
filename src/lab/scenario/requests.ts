/** Dispatches a scenario's requests to a backend's primitives, so that a request means the same on every backend. */
import type { Call } from "../checkers/history.ts";
import type { ScenarioAnswer, ScenarioRequest } from "./backend.ts";

export interface RequestTarget {
  /** Sends the call to the node `at`, or to the leader over NATS if `at` is null. */
  call(key: string, call: Call, at: string | null, isStale: boolean): Promise<ScenarioAnswer>;
  snapshot(node: string): Promise<ScenarioAnswer>;
  /** With null, the leader chooses its successor. */
  transfer(to: string | null): Promise<ScenarioAnswer>;
  remove(node: string, timeoutMs?: number): Promise<ScenarioAnswer>;
  /** Adds the node as a member, and starts it first if necessary. */
  admit(node: string, site?: string): Promise<ScenarioAnswer>;
}

export function dispatchRequest(target: RequestTarget, request: ScenarioRequest): Promise<ScenarioAnswer> {
  switch (request.type) {
    case "write":
      return target.call(request.key, { type: "put", value: request.value }, request.on, false);
    case "delete":
      return target.call(request.key, { type: "delete" }, null, false);
    case "cas":
      return target.call(request.key, { type: "cas", expected: request.expected, value: request.value }, null, false);
    case "read":
      return target.call(request.key, { type: "get" }, request.from, request.isStale);
    case "snapshot":
      return target.snapshot(request.node);
    case "transfer":
      return target.transfer(request.node);
    case "remove":
      return target.remove(request.node, request.timeoutMs);
    case "add":
    case "replace":
      return target.admit(request.node, request.site);
  }
}
