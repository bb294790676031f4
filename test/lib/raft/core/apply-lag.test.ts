import { describe, expect, test } from "vitest";
import { measureApplyLag } from "../../../../src/lib/raft/core/extensions/apply-lag.ts";
import { initialState } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";

/**
 * Returns, for each heartbeat, whether the follower reports that it is still replaying its log. A heartbeat is given as
 * [time, leader's commit index, follower's applied index].
 */
function reports(...heartbeats: [number, number, number][]) {
  const self = { id: "n1", incarnation: "a" };
  const hardState = { term: 1, votedFor: null };
  const configuration = configurationOfVoters([self]);
  const state = initialState({ self, configuration, hardState, timing: DEFAULT_TIMING, seed: 1 });
  return heartbeats.map(([nowMs, commitIndex, appliedIndex]) => {
    state.appliedIndex = appliedIndex;
    return measureApplyLag(state, commitIndex, nowMs).isReplaying;
  });
}

describe("a follower's isReplaying flag (far behind in applying its log)", () => {
  test("is set from the follower's first heartbeat until it has applied the committed entries", () => {
    expect(reports([0, 500, 0], [100, 500, 200], [200, 500, 500])).toEqual([true, true, false]);
  });

  test("is not set when the follower is one heartbeat behind, however many entries that is", () => {
    expect(reports([0, 0, 0], [100, 9000, 0], [200, 18_000, 9000])).toEqual([false, false, false]);
  });

  test("is set when committed entries have waited for more than a second", () => {
    expect(reports([0, 0, 0], [100, 9, 0], [1000, 9, 5], [1200, 9, 6])).toEqual([false, false, false, true]);
  });

  test("stays set until the follower has also applied the entries that were committed while it was catching up", () => {
    const found = reports([0, 5000, 0], [5000, 8000, 5000], [8000, 8500, 8000], [8500, 8600, 8500]);
    expect(found).toEqual([true, true, true, false]);
  });

  test("is set at once when the follower returns from a long absence", () => {
    expect(reports([0, 5, 5], [60_000, 9000, 5])).toEqual([false, true]);
  });
});
