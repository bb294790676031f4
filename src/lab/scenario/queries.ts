/**
 * What a story may ask, taken apart for who asks it of a cluster. Law: a question means the same in all places where stories are
 * played; only how it is put differs.
 */
import type { Call } from "../checkers/history.ts";
import type { ScenarioAnswer, ScenarioRequest } from "./backend.ts";

export interface RequestTarget {
  /** `at` null: over NATS, of whoever leads. */
  call(key: string, call: Call, at: string | null, isStale: boolean): Promise<ScenarioAnswer>;
  snapshot(node: string): Promise<ScenarioAnswer>;
  /** null: to whom the leader likes. */
  transfer(to: string | null): Promise<ScenarioAnswer>;
  remove(node: string): Promise<ScenarioAnswer>;
  /** It is started first where it does not run. */
  admit(node: string): Promise<ScenarioAnswer>;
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
      return target.remove(request.node);
    case "add":
    case "replace":
      return target.admit(request.node);
  }
}
