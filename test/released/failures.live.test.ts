/**
 * The current code must read what each release since 0.11.0 wrote when its cluster failed, and the operator's requests
 * that name one process. The fixtures come from `write-level-3-fixtures.mjs` and must never change.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { connect } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { fixtureFolderOf, releasesSince } from "../../scripts/releases.mjs";
import type { Member } from "../../src/index.ts";
import { addresseeOf, replyOf } from "../../src/lib/operations/operator/addressing.ts";
import { statusFrom } from "../../src/lib/operations/operator/node-status.ts";
import { createFormationCodec } from "../../src/lib/wire/formation-codec.ts";
import { objectIn } from "../../src/lib/wire/json.ts";
import { noKeys } from "../../src/lib/wire/signature.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf } from "./fixture-files.ts";

interface Manifest {
  readonly voters: readonly Member[];
  /** The leader's reply to a status request. */
  readonly status: string;
  /** The operator's request for the namespaces, and the reply of the leader `to`, in hex. */
  readonly addressed: Exchange & { readonly to: string };
  /** A member's request to leave, and the leader's refusal, in hex. */
  readonly departure: Record<"member" | "leader" | "request" | "refusal", string>;
  /** Two statuses of a node whose cluster does not form, since 0.12.0. */
  readonly waits: Record<"members" | "proposer", string>;
}

describe.each(releasesSince("0.11.0").map(fixtureFolderOf))("with the fixtures of the release %s", (commit) => {
  const { manifest, dataFolderOf } = fixturesOf<Manifest>(commit);
  const { voters, addressed, departure } = manifest;

  // The verdict names whichever of the two nodes of the restored cluster answered first.
  const successor = expect.stringMatching(/restored|joined/);

  test.each([
    ["an old member", "a", { code: "CLUSTER_SUPERSEDED", values: { successor } }],
    ["a second restore", "second", { code: "OLD_CLUSTER_RUNNING", values: { reason: "secondRestore" } }],
  ])("the folder of %s is refused with the verdict in its superseded.json", async (_, name, error) => {
    await expect(clusterOn([await dataFolderOf(`verdicts/${name}`)])).rejects.toMatchObject(error);
  });

  test("a refused folder starts with its data once superseded.json is deleted", async () => {
    const folder = await dataFolderOf("verdicts/second");
    rmSync(join(folder, "superseded.json"));
    const { graft } = await clusterOn([folder]);
    expect(await graft.kv.increment("counter")).toBe(15);
  });

  test("a request to leave and its refusal are decoded with their attempt, leader and timeout, and encoded to the same bytes", () => {
    const codec = createFormationCodec("fixture", noKeys);
    const recorded = [departure.request, departure.refusal];
    const messages = recorded.map((hex) => codec.decode(fromHex(hex))).flatMap((one) => (one.ok ? one.message : []));
    const leaveAttempt = /[0-9a-f]{32}(?=[^0-9a-f]+[abc]$)/.exec(Buffer.from(departure.request, "hex").toString())?.[0];
    expect(messages.map(({ body }) => body)).toMatchObject([
      { isLeaving: true, leaveAttempt, leaveLeader: departure.leader, leaveTimeoutMs: expect.closeTo(60_000, -4) },
      { mustStay: departure.member, leaveAttempt },
    ]);
    expect(messages.map((message) => toHex(codec.encode(message)))).toEqual(recorded);
  });

  test("the reply of the process that a status names is recognized by its mark", () => {
    const status = statusFrom(Buffer.from(manifest.status));
    if (status === null) throw new Error("the status was not decoded");
    const addressee = addresseeOf(status);
    expect(addressee).toEqual({ ...voters.find(({ id }) => id === addressed.to), marksReplies: true });
    const reply = replyOf(addressee, fromHex(addressed.response)) ?? new Uint8Array();
    expect(JSON.stringify(objectIn(reply))).toContain('"name":"shop"');
  });

  test("an operator's request that names an incarnation is answered only by that process, and with the mark", async () => {
    const { servers } = await clusterOn(await Promise.all(voters.map(({ id }) => dataFolderOf(id))));
    const nats = await connect({ servers });
    onTestFinished(() => nats.close());
    const replies: string[] = [];
    nats.subscribe("graft-operator.fixture.recorded.*", {
      callback: (_, { subject, data }) => void replies.push(`${subject.at(-1)} ${String.fromCharCode(data[0] ?? 0)}`),
    });
    for (const { id } of voters) {
      const reply = `graft-operator.fixture.recorded.${id}`;
      nats.publish(`graft.fixture.operator.manage.${id}`, fromHex(addressed.request), { reply });
      // A node that does not lead would have refused the request before it answers this one.
      const asOperator = { reply: `graft-operator.fixture.status.${id}`, noMux: true, timeout: 10_000 };
      await nats.request(`graft.fixture.operator.status.${id}`, "", asOperator);
    }
    await expect.poll(() => replies).toEqual([`${addressed.to} @`]);
  });
});

test.each(releasesSince("0.12.0"))(
  "the status of a waiting node of %s is read with the causes of the wait",
  (version) => {
    const { waits } = fixturesOf<Manifest>(fixtureFolderOf(version)).manifest;
    const waitIn = (status: string) => statusFrom(Buffer.from(status))?.waitingFor;
    expect(waitIn(waits.members)).toMatchObject({ type: "members", joining: ["joining"], keyMismatch: ["keyed"] });
    expect(waitIn(waits.proposer)).toMatchObject({ type: "proposer", reason: "restarting", keyMismatch: ["keyed"] });
  },
);
