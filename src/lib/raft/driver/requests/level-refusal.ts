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
import { type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import { refused } from "./pending-proposals.ts";

const LEVEL_UNSETTLED = failureResponse(
  "NOT_LEADER",
  "the new leader has not settled the feature level yet, so the request was not executed: try again",
  false,
  null,
);

/** Returns null if the cluster has `level`. */
export function levelRefusal(state: ServerState, level: number, nowMs: number): ClientResponse | null {
  if (enabledFeatureLevel(state) >= level) return null;
  const { role, self, preferences } = state;
  if (role.name !== "leader") return refused("notLeader", null);
  // The refusal tells the operator which nodes to upgrade, so a new leader first hears from all of them.
  if (isFeatureLevelImminent(state, level, nowMs) || awaitsFirstResponses(state, role, nowMs)) return LEVEL_UNSETTLED;
  const behind = [...role.progress.values()].filter((progress) => agreedLevelOf(progress) < level);
  const ids = behind.map(({ member }) => member.id);
  if (preferences.featureLevel < level) ids.push(self.id);
  const nodes = ids.sort().join(", ");
  const message = `the request needs feature level ${level}, which these nodes have not announced: ${nodes}`;
  return { type: "error", code: "FEATURE_NOT_ENABLED", message, mayHaveExecuted: false, leader: null, nodes };
}
