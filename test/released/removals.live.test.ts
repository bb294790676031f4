/**
 * The current code reads the votes and the removals of the versions since 0.10.0. The fixtures come from
 * `write-level-3-fixtures.mjs` and must never change.
 */
import { describe, expect, test } from "vitest";
import { fixtureFolderOf, releasesSince } from "../../scripts/releases.mjs";
import { replay } from "../../src/lab/simulator/search/replay.ts";
import { decodeRecording } from "../../src/lib/operations/diagnostics/recorder/recording.ts";
import { createCodec } from "../../src/lib/wire/codec.ts";
import { requestFrom } from "../../src/lib/wire/members-messages.ts";
import { fromHex } from "../lib/wire/bytes.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { fixturesOf } from "./fixture-files.ts";

describe.each(releasesSince("0.10.0").map(fixtureFolderOf))("the release %s", (commit) => {
  const { manifest, unzipped, dataFolderOf } = fixturesOf(commit);

  test("a granted vote names the incarnation of its candidate", () => {
    const messages = manifest.frames.map((hex) => createCodec().decode(fromHex(hex)).frame.message);
    const votes = messages.filter((message) => message?.body.type === "voteResponse" && message.body.granted);
    expect(votes).not.toEqual([]);
    for (const { to, body } of votes) expect(manifest.voters).toContainEqual({ id: to, incarnation: body.candidate });
  });

  test("a request for a removal is read with its timeout", () => {
    const request = requestFrom(fromHex(manifest.removal));
    expect(request).toEqual({ type: "remove", id: "joined", timeoutMs: expect.any(Number) });
  });

  test("the recording of a removal replays bit for bit, with the check of the remaining voters", () => {
    const recording = decodeRecording(unzipped("removal.graft.gz"));
    const events = recording.chunks.flatMap(({ steps }) => steps.map(({ event }) => event.type));
    expect(events).toContain("repeatConfiguration");
    expect(replay(recording)).toMatchObject({ steps: recording.header.steps, difference: null, broken: null });
  });

  test("the leader's folder opens after the removal, with its data and without the removed member", async () => {
    const { nodes, graft } = await clusterOn([await dataFolderOf("after-removal/restored")]);
    expect(await graft.kv.increment("counter")).toBe(15);
    expect(await nodes[0].report()).toMatchObject({ voters: [{ id: "restored" }], outgoing: [], learners: [] });
  });
});
