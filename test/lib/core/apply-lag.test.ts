import { describe, expect, test } from "vitest";
import { measureApplyLag } from "../../../src/lib/core/apply-lag.ts";
import { initialState } from "../../../src/lib/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../src/lib/core/types.ts";

/** Whether the server reports that it is replaying, at each of the heartbeats [time, leader's commit index, applied index]. */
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

describe("a follower reports that it is replaying", () => {
  test("from its first heartbeat until it has applied what was committed", () => {
    expect(reports([0, 500, 0], [100, 500, 200], [200, 500, 500])).toEqual([true, true, false]);
  });

  test("not when it is a heartbeat behind under load, however many entries that is", () => {
    expect(reports([0, 0, 0], [100, 9000, 0], [200, 18_000, 9000])).toEqual([false, false, false]);
  });

  test("when committed entries have waited for more than a second", () => {
    expect(reports([0, 0, 0], [100, 9, 0], [1000, 9, 5], [1200, 9, 6])).toEqual([false, false, false, true]);
  });

  test("until it has also worked off what was committed during a long replay", () => {
    const found = reports([0, 5000, 0], [5000, 8000, 5000], [8000, 8500, 8000], [8500, 8600, 8500]);
    expect(found).toEqual([true, true, true, false]);
  });

  test("at once when it comes back from a long absence", () => {
    expect(reports([0, 5, 5], [60_000, 9000, 5])).toEqual([false, true]);
  });
});
