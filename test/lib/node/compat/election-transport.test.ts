/** The transport of protocol `graft`, over a NATS link that the test controls. */

import { describe, expect, test } from "vitest";
import { RETRY_WAIT_MS } from "../../../../src/lib/nats/link.ts";
import { encodeElection } from "../../../../src/lib/node/compat/election-codec.ts";
import { createElectionTransport } from "../../../../src/lib/node/compat/election-transport.ts";
import type { ElectionMessage } from "../../../../src/lib/node/compat/ports.ts";
import { ScriptedLink } from "../../../support/scripted-link.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

function joined(timeoutMs = 10_000) {
  const link = new ScriptedLink();
  const clock = new VirtualClock();
  const transport = createElectionTransport({ link, clusterName: "zy", nodeId: "n1", echoes: false, timeoutMs, clock });
  const reported: (string | ElectionMessage)[] = [];
  const starting = transport.start({
    onMessage: (message) => reported.push(message),
    onConnected: () => reported.push("connected"),
    onDisconnected: (reason) => reported.push(`disconnected: ${reason}`),
    onEnded: () => undefined,
  });
  starting.catch(() => undefined);
  return { link, clock, transport, reported, starting };
}

const beat = { type: "heartbeat", term: 7, leader: "n2" } as const;

describe("the NATS transport of protocol graft", () => {
  test("is connected once the server knows of every subscription, and sends nothing before", async () => {
    const { link, transport, reported, starting } = joined();
    expect([...link.listeners.keys()]).toEqual([
      "graft.zy.heartbeat",
      "graft.zy.vote_request",
      "graft.n1.vote_response",
    ]);
    transport.send(beat);
    expect([reported, link.published]).toEqual([[], []]);
    await link.answer();
    await starting;
    expect(reported).toEqual(["connected"]);
    transport.send(beat);
    expect(link.published).toEqual(["graft.zy.heartbeat"]);
    expect(transport.counters).toMatchObject({ sent: 1, droppedDisconnected: 1 });
  });

  test("sends a vote to the candidate's subject, and a vote request with its own reply subject", async () => {
    const { link, transport, starting } = joined();
    await link.answer();
    await starting;
    transport.send({ type: "voteRequest", term: 1, candidate: "n1", position: new Uint8Array() });
    transport.send({ type: "voteResponse", term: 1, candidate: "n9", granted: true, voter: "n1" });
    expect(link.published).toEqual(["graft.zy.vote_request", "graft.n9.vote_response"]);
    expect(link.replies).toEqual(["graft.n1.vote_response"]);
  });

  test("delivers valid messages and counts malformed ones", async () => {
    const { link, transport, reported, starting } = joined();
    await link.answer();
    await starting;
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    link.deliver("graft.zy.vote_request", new Uint8Array([1, 2, 3]));
    expect(reported).toEqual(["connected", beat]);
    expect(transport.counters).toMatchObject({ received: 2, malformed: 1 });
  });

  test("reports a reconnect only once the server has confirmed the subscriptions on the newest connection", async () => {
    const { link, transport, reported, starting } = joined();
    await link.answer();
    await starting;
    link.fall("gone");
    transport.send(beat);
    link.rise();
    link.fall("gone again");
    await link.answer();
    expect(reported).toEqual(["connected", "disconnected: gone"]);
    link.rise();
    transport.send(beat);
    await link.answer();
    expect(reported.at(-1)).toBe("connected");
    expect(link.published).toEqual([]);
    expect(transport.counters).toMatchObject({ reconnects: 2, droppedDisconnected: 2 });
  });

  test("fails to start if a subscription is refused or no server answers in time", async () => {
    const refused = joined();
    refused.link.refusals.get("graft.zy.heartbeat")?.("Permissions Violation");
    await refused.link.answer();
    await expect(refused.starting).rejects.toMatchObject({
      code: "NATS_REFUSED",
      values: { servers: "nats://test", reason: "Permissions Violation" },
    });
    await expect(joined(1).starting).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  });

  test("counts as disconnected while a subscription is refused, until a retry succeeds", async () => {
    const { link, clock, reported, starting } = joined();
    await link.answer();
    await starting;
    link.refuse("graft.zy.heartbeat");
    clock.pass(RETRY_WAIT_MS);
    link.refuse("graft.zy.heartbeat");
    await link.answer();
    expect(reported).toEqual([
      "connected",
      "disconnected: NATS at nats://test refused a subscription: Permissions Violation",
    ]);
    clock.pass(RETRY_WAIT_MS);
    await link.answer();
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    expect([reported.slice(2), clock.pending]).toEqual([["connected", beat], 0]);
  });

  test("counts as disconnected when NATS refuses one of its messages, but not when NATS refuses an unrelated message", async () => {
    const { link, clock, reported, starting } = joined();
    await link.answer();
    await starting;
    link.watchers[0]?.onPublicationRefused?.("orders.new", "Permissions Violation");
    expect(reported).toEqual(["connected"]);
    link.watchers[0]?.onPublicationRefused?.("graft.n9.vote_response", "Permissions Violation");
    clock.pass(RETRY_WAIT_MS);
    await link.answer();
    const refused = "disconnected: NATS at nats://test refused a publication: Permissions Violation";
    expect(reported).toEqual(["connected", refused, "connected"]);
  });

  test("reports no events once it is closed", async () => {
    const { link, transport, reported, starting } = joined();
    await link.answer();
    await starting;
    await transport.close();
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    link.fall("gone");
    link.rise();
    await link.answer();
    expect([reported, link.isClosed]).toEqual([["connected"], true]);
  });
});
