/**
 * The writer of old entries. A simulated node that agrees only to feature level 3 leads as release 0.16 did:
 * it admits commands at that level, and logs those of a typed state machine as they are.
 */
import { vi } from "vitest";
import type { SimulatedNode } from "../../../../../../src/lab/simulator/environment/node.ts";
import * as levels from "../../../../../../src/lib/raft/core/extensions/feature-level.ts";
import { configurationIn, type Leader, type ServerState } from "../../../../../../src/lib/raft/core/state.ts";
import { FEATURE_LEVEL_FLOOR, featureLevelOf } from "../../../../../../src/lib/raft/core/types.ts";
import { encodeEnvelope } from "../../../../../../src/lib/service/apply/envelope.ts";
import { CommandTrials } from "../../../../../../src/lib/service/typed-machine/cluster/command-trials.ts";
import { encodeInUse } from "../../old-entries.ts";

const { enabledFeatureLevel } = levels;
const { take } = CommandTrials.prototype;

const isOldLeader = (state: ServerState): boolean =>
  state.role.name === "leader" &&
  state.preferences.featureLevel === 3 &&
  featureLevelOf(configurationIn(state)) === 3 &&
  enabledFeatureLevel(state) === 3;

/** Each old leader first logs the record that `names` are in use. `vi.restoreAllMocks` ends the play. */
export function playOldLeaders(nodes: readonly SimulatedNode[], names: readonly string[]): void {
  const record = encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: encodeInUse(names) });
  const haveRecorded = new WeakSet<Leader>();
  vi.spyOn(levels, "enabledFeatureLevel").mockImplementation((state) =>
    isOldLeader(state) ? FEATURE_LEVEL_FLOOR : enabledFeatureLevel(state),
  );
  vi.spyOn(CommandTrials.prototype, "take").mockImplementation(function (this: CommandTrials, leader, waiting) {
    const state = nodes.find((node) => node.state?.role === leader)?.state;
    if (!state || !isOldLeader(state)) return take.call(this, leader, waiting);
    if (!haveRecorded.has(leader)) waiting.unshift({ requestId: 0, command: record });
    haveRecorded.add(leader);
    return waiting.splice(0);
  });
}
