/**
 * The current code must understand the messages of the latest release, because the two run together during an upgrade.
 * The samples come from `write-fixtures.mjs` and must never change.
 */
import { connect } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { LATEST_RELEASE } from "../../scripts/releases.mjs";
import type { Member } from "../../src/index.ts";
import { parseObservation } from "../../src/lib/operations/diagnostics/leader-change/parse.ts";
import { statusFrom } from "../../src/lib/operations/operator/node-status.ts";
import { decodeAppliedMessage } from "../../src/lib/wire/applied-message.ts";
import { createCodec } from "../../src/lib/wire/codec.ts";
import { decodeDigestReport } from "../../src/lib/wire/digest-report.ts";
import { createFormationCodec } from "../../src/lib/wire/formation-codec.ts";
import { listenerIn } from "../../src/lib/wire/listener-events.ts";
import { requestFrom } from "../../src/lib/wire/members-messages.ts";
import { noKeys } from "../../src/lib/wire/signature.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf } from "./fixture-files.ts";

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  /** Messages between the nodes, in hex. */
  readonly frames: readonly string[];
  /** One event of each type, as JSON. */
  readonly events: readonly string[];
  /** A node's digest of the entries that it has applied, in hex. */
  readonly applied: string;
  /** The operator's request to remove a member, in hex. */
  readonly removal: string;
  /** The leader's reply to a status request. */
  readonly status: string;
  /** The operator's request for the namespaces, and the reply of the leader `to`, in hex. */
  readonly addressed: Exchange & { readonly to: string };
  /** A member's request to leave, and the leader's refusal, in hex. */
  readonly departure: Record<"member" | "leader" | "request" | "refusal", string>;
  /** Two statuses of a node whose cluster does not form. */
  readonly waits: Record<"members" | "proposer", string>;
}

const { manifest, dataFolderOf } = fixturesOf<Manifest>(LATEST_RELEASE);
const { clusterId, voters, addressed, departure, waits } = manifest;

describe("the messages between nodes of the latest release", () => {
  const codec = createCodec();
  const frames = manifest.frames.map((hex) => codec.decode(fromHex(hex))).flatMap((one) => (one.ok ? one.frame : []));

  test("are decoded and encoded again to the same bytes", () => {
    expect(frames.map((frame) => toHex(codec.encode(frame)))).toEqual(manifest.frames);
    const marked = frames.flatMap(({ message }) => (message?.featureLevel === 4 ? message.body.type : []));
    expect(marked.sort()).toEqual(["appendEntries", "heartbeat", "installSnapshot"]);
  });

  test("name the candidate's data folder in each granted vote", () => {
    const candidates = frames.flatMap(({ message }) =>
      message?.body.type === "voteResponse" && message.body.granted
        ? { id: message.to, incarnation: message.body.candidate }
        : [],
    );
    expect(candidates).not.toEqual([]);
    expect(voters).toEqual(expect.arrayContaining(candidates));
  });

  test("have the attempt, the leader and the timeout in a request to leave and in its refusal", () => {
    const formation = createFormationCodec("fixture", noKeys);
    const recorded = [departure.request, departure.refusal];
    const messages = recorded
      .map((hex) => formation.decode(fromHex(hex)))
      .flatMap((one) => (one.ok ? one.message : []));
    const leaveAttempt = Buffer.from(departure.request, "hex")
      .toString()
      .match(/(?<= )[0-9a-f]{32}/g)
      ?.at(-1);
    expect(messages.map(({ body }) => body)).toMatchObject([
      { isLeaving: true, leaveAttempt, leaveLeader: departure.leader, leaveTimeoutMs: expect.closeTo(60_000, -4) },
      { mustStay: departure.member, leaveAttempt },
    ]);
    expect(messages.map((message) => toHex(formation.encode(message)))).toEqual(recorded);
  });
});

test("the monitoring events and the digest of applied entries of the latest release are decoded", () => {
  const events = manifest.events.map((text) => JSON.parse(text));
  const ofType = (type: string) => events.filter((event) => event.type === type);
  const observations = ofType("testimony").map(({ testimony }) => parseObservation(testimony.node, testimony)?.type);
  expect(new Set(observations)).toEqual(new Set(["started", "leads", "lost", "missed"]));
  expect(ofType("listens").map((event) => listenerIn(Buffer.from(JSON.stringify(event))))).toEqual([
    expect.any(String),
  ]);
  expect(ofType("digests").map((event) => decodeDigestReport(event, []))).toMatchObject([{ results: {} }]);
  expect(decodeAppliedMessage(fromHex(manifest.applied), [])).toMatchObject({ ok: true, message: { clusterId } });
});

describe("between an operator and a node of the latest release", () => {
  test("a status is decoded without losing a field", () => {
    expect({ type: "status", ...statusFrom(Buffer.from(manifest.status)) }).toEqual(JSON.parse(manifest.status));
  });

  test("the status of a waiting node is decoded with the causes of the wait", () => {
    const waitIn = (status: string) => statusFrom(Buffer.from(status))?.waitingFor;
    expect(waitIn(waits.members)).toMatchObject({ type: "members", joining: ["joining"], keyMismatch: ["keyed"] });
    expect(waitIn(waits.proposer)).toMatchObject({ type: "proposer", reason: "restarting", keyMismatch: ["keyed"] });
  });

  test("a request to remove a member is decoded with its timeout and its cluster", () => {
    const request = requestFrom(fromHex(manifest.removal));
    expect(request).toEqual({
      type: "remove",
      id: "joined",
      timeoutMs: expect.any(Number),
      clusterId: expect.any(String),
    });
  });

  test("the reply to a request that names an incarnation is plain JSON", () => {
    const { items } = JSON.parse(Buffer.from(fromHex(addressed.response)).toString());
    expect(items).toContainEqual(expect.objectContaining({ name: "shop" }));
  });

  test("a request that names an incarnation is answered only by that process", async () => {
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
    await expect.poll(() => replies).toEqual([`${addressed.to} {`]);
  });
});
