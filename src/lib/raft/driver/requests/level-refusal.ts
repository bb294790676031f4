/**
 * Refuses a request that needs a higher feature level than the cluster has. If the level is about to be raised, the
 * client tries again by itself. Otherwise the refusal names the nodes that hold the level back.
 */
import {
  agreedLevelOf,
  awaitsFirstResponses,
  enabledFeatureLevel,
  isFeatureLevelImminent,
} from "../../core/extensions/feature-level.ts";
import type { ServerState } from "../../core/state.ts";
import { type ClientRequest, type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import { LIFETIME_RULE_LEVEL } from "../../ports/lifetime-rule.ts";
import { refused } from "./pending-proposals.ts";

const LEVEL_UNSETTLED = failureResponse(
  "NOT_LEADER",
  "the new leader has not settled the feature level yet, so the request was not executed: try again",
  false,
  null,
);

/** The client's later writes wait too, and the silent member is usually the one that is being upgraded. */
const RULE_WAIT_HEARTBEATS = 2;

/**
 * Returns the request without its lifetime rule, if the cluster stays below the level for that. If the level is about
 * to be enabled, the rule remains and `levelRefusal` lets the client try again. That also covers a new leader that does
 * not know yet that the raise is committed.
 */
export function withUsableRule(state: ServerState, request: ClientRequest, nowMs: number): ClientRequest {
  if (request.type !== "propose" || request.pipelining?.lifetimeRule === undefined) return request;
  const waitMs = RULE_WAIT_HEARTBEATS * state.timing.heartbeatMs;
  if (isFeatureLevelImminent(state, LIFETIME_RULE_LEVEL, nowMs, waitMs)) return request;
  const { floor, target } = request.pipelining;
  return { ...request, pipelining: { floor, target } };
}

/** Returns null if the cluster has `level`. */
export function levelRefusal(state: ServerState, level: number, nowMs: number): ClientResponse | null {
  if (enabledFeatureLevel(state) >= level) return null;
  const { role, self, preferences } = state;
  if (role.name !== "leader") return refused("notLeader", null);
  // The refusal tells the operator which nodes to upgrade, so a new leader first hears from all of them.
  const waitMs = state.timing.electionTimeoutMaxMs;
  if (isFeatureLevelImminent(state, level, nowMs, waitMs) || awaitsFirstResponses(role, nowMs, waitMs))
    return LEVEL_UNSETTLED;
  const behind = [...role.progress.values()].filter((progress) => agreedLevelOf(progress) < level);
  const ids = behind.map(({ member }) => member.id);
  if (preferences.featureLevel < level) ids.push(self.id);
  const nodes = ids.sort().join(", ");
  const message = `the request needs feature level ${level}, which these nodes have not announced: ${nodes}`;
  return { type: "error", code: "FEATURE_NOT_ENABLED", message, mayHaveExecuted: false, leader: null, nodes };
}
