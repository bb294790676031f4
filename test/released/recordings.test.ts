/**
 * A recording holds the inputs and outputs of one node's Raft core. The current core must reproduce the recordings of
 * earlier releases. They come from `write-recordings.mjs` and `write-level-3-fixtures.mjs`, and must never change.
 */
import { expect, test } from "vitest";
import { fixtureFolderOf, releasesSince } from "../../scripts/releases.mjs";
import { replay } from "../../src/lab/simulator/search/replay.ts";
import { decodeRecording } from "../../src/lib/operations/diagnostics/recorder/recording.ts";
import { fixturesOf } from "./fixture-files.ts";

const { unzipped } = fixturesOf("93c15a27");

test.each([
  ["a leader that serves namespaces", "recording"],
  ["a leader under write load on slow and lossy links", "load-leader"],
  ["a follower that falls behind under write load", "load-follower"],
  ["a leader whose disk is slow", "slow-disk-leader"],
  ["a follower whose disk is slow", "slow-disk-follower"],
  ["the first leader of a cluster with priorities", "priorities-leader"],
  ["a follower of a cluster with priorities", "priorities-follower"],
])("the current Raft core replays, bit for bit, what release 0.3.0 recorded of %s", (_, name) => {
  const recording = decodeRecording(unzipped(`${name}.graft.gz`));
  expect(recording.header.steps).toBeGreaterThan(100);
  expect(replay(recording)).toMatchObject({ steps: recording.header.steps, difference: null, broken: null });
});

test("the current Raft core replays, bit for bit, what release 0.6.0 recorded of a high-priority node whose leadership transfers keep failing", () => {
  const recording = decodeRecording(fixturesOf("303142b4").unzipped("lost-transfer-preferred.graft.gz"));
  const events = recording.chunks.flatMap(({ steps }) => steps.map(({ event }) => event));
  const offers = events.filter((event) => event.type === "receive" && event.message.body.type === "timeoutNow");
  expect(offers.length).toBeGreaterThan(2);
  expect(replay(recording)).toMatchObject({ steps: recording.header.steps, difference: null, broken: null });
});

test.each(releasesSince("0.4.0"))(
  "the current Raft core replays, bit for bit, what release %s recorded of a leader",
  (version) => {
    const recording = decodeRecording(fixturesOf(fixtureFolderOf(version)).unzipped("recording.graft.gz"));
    expect(replay(recording)).toMatchObject({ steps: recording.header.steps, difference: null, broken: null });
  },
);
