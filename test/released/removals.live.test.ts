/**
 * The current code must read the votes and the member removals that each release since 0.10.0 wrote. The fixtures come
 * from `write-level-3-fixtures.mjs` and must never change.
 */
import { describe, expect, test } from "vitest";
import { fixtureFolderOf, releasesSince } from "../../scripts/releases.mjs";
import { createCodec } from "../../src/lib/wire/codec.ts";
import { requestFrom } from "../../src/lib/wire/members-messages.ts";
import { fromHex } from "../lib/wire/bytes.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { fixturesOf } from "./fixture-files.ts";

describe.each(releasesSince("0.10.0").map(fixtureFolderOf))("with the fixtures of the release %s", (commit) => {
  const { manifest, dataFolderOf } = fixturesOf(commit);

  test("each recorded granted vote is decoded with the id of the candidate's data folder", () => {
    const messages = manifest.frames.map((hex) => createCodec().decode(fromHex(hex)).frame.message);
    const votes = messages.filter((message) => message?.body.type === "voteResponse" && message.body.granted);
    expect(votes).not.toEqual([]);
    for (const { to, body } of votes) expect(manifest.voters).toContainEqual({ id: to, incarnation: body.candidate });
  });

  test("a request to remove a member is decoded with its timeout", () => {
    const request = requestFrom(fromHex(manifest.removal));
    expect(request).toEqual({ type: "remove", id: "joined", timeoutMs: expect.any(Number) });
  });

  test("a node starts on the data folder that the leader had after removing a member, with its data and without that member", async () => {
    const { nodes, graft } = await clusterOn([await dataFolderOf("after-removal/restored")]);
    expect(await graft.kv.increment("counter")).toBe(15);
    expect(await nodes[0].report()).toMatchObject({ voters: [{ id: "restored" }], outgoing: [], learners: [] });
  });
});
