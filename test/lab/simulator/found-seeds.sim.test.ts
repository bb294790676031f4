/** Seeds that once failed, with the bug that each found. A seed's run may change with the code, so each bug also has its own test. */
import { expect, test } from "vitest";
import { simulate } from "../../../src/lab/simulator/run.ts";

test.each([
  [1_000_847, "a member promoted before it knew of that voted for nobody, and the cluster had no leader for ever"],
  [1_004_822, "the same, in a change that removed one of the two voters who could still vote"],
  [
    1_001_672,
    "a log that a snapshot had made void, at a crash before the log was begun anew, was taken for a lost one",
  ],
  [
    3_007_096,
    "a restarted follower that was asked what it had, and whose answer was lost, was never sent anything again",
  ],
  [
    3_002_723,
    "a full disk that failed while it was looked at for space stayed full, and its node led and refused for ever",
  ],
  [3_004_654, "the same"],
  [3_008_021, "the checker missed votes that went to the disk together with a later term"],
  [
    3_005_187,
    "a server that learned of its own removal and that it was committed at once kept its timeout, and stopped when it ran out",
  ],
  [
    4_003_126,
    "a command that came twice was taken, and then refused for a full disk as surely not executed, which the client believed",
  ],
  [
    3_029_760,
    "the same, refused by its leader that led no more, while the answer to the first copy waited for the disk",
  ],
  [
    4_031_401,
    "a second snapshot arrived before the first was taken up, and was in its place: entries that it held were about to be applied again",
  ],
  [
    5_008_111,
    "a server sought leadership while a snapshot that made it a learner was on its way to the disk, sought on, and stopped by the rule",
  ],
  [
    110_125_966,
    "a command was refused as surely not executed, and a copy that the network had made was executed 3 s later",
  ],
  [5_000_010, "the checker took minutes and gigabytes to put a third of writes of unknown outcome on one key in order"],
])("seed %i passes: %s", { timeout: 1_200_000 }, async (seed) => {
  expect((await simulate({ seed, nodes: null })).violations).toEqual([]);
});
