/** The transport of protocol `graft`, over a NATS link that the test controls. */

import { describe, expect, test } from "vitest";
import { encodeElection } from "../../../../src/lib/node/compat/election-codec.ts";
import { createElectionTransport } from "../../../../src/lib/node/compat/election-transport.ts";
import type { ElectionMessage } from "../../../../src/lib/node/compat/ports.ts";
import type { LinkFrame, LinkWatcher, NatsLink } from "../../../../src/lib/raft/ports/nats-link.ts";
import { RETRY_WAIT_MS } from "../../../../src/lib/raft/ports/nats-link.ts";
import { VirtualClock } from "../transport/virtual-clock.ts";

class FakeLink implements NatsLink {
  readonly connection = "S/1";
  readonly servers = ["nats://h:1"];
  readonly payloadBytesMax = 1024;
  readonly published: string[] = [];
  readonly frames = new Map<string, (frame: LinkFrame) => void>();
  readonly refusals = new Map<string, (reason: string) => void>();
  readonly #flushes: (() => void)[] = [];
  watcher: LinkWatcher | null = null;
  isUp = true;
  closed = false;

  publish(subject: string, _: Uint8Array, reply?: string): boolean {
    this.published.push(reply === undefined ? subject : `${subject} ${reply}`);
    return true;
  }

  subscribe(subject: string, onFrame: (frame: LinkFrame) => void, onRefused: (reason: string) => void) {
    this.frames.set(subject, onFrame);
    this.refusals.set(subject, onRefused);
    return { drain: () => undefined };
  }

  newInbox(): string {
    return "_INBOX.x";
  }

  flush(): Promise<void> {
    return new Promise((resolve) => this.#flushes.push(resolve));
  }

  watch(watcher: LinkWatcher): void {
    this.watcher = watcher;
  }

  async close(): Promise<void> {
    this.closed = true;
  }

  async flushed(): Promise<void> {
    for (const resolve of this.#flushes.splice(0)) resolve();
    await new Promise((resolve) => setImmediate(resolve));
  }

  /** The subscription that is there now. */
  refuse(subject: string): void {
    const refuse = this.refusals.get(subject);
    this.refusals.delete(subject);
    refuse?.("Permissions Violation");
  }

  deliver(subject: string, bytes: Uint8Array): void {
    this.frames.get(subject)?.({ subject, bytes, reply: "", isNoResponders: false });
  }
}

function joined(timeoutMs = 10_000) {
  const [link, clock] = [new FakeLink(), new VirtualClock()];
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

describe("protocol graft over NATS", () => {
  test("is connected once the server knows of every subscription, and sends nothing before", async () => {
    const { link, transport, reported, starting } = joined();
    expect([...link.frames.keys()]).toEqual(["graft.zy.heartbeat", "graft.zy.vote_request", "graft.n1.vote_response"]);
    transport.send(beat);
    expect([reported, link.published]).toEqual([[], []]);
    await link.flushed();
    await starting;
    expect(reported).toEqual(["connected"]);
    transport.send(beat);
    expect(link.published).toEqual(["graft.zy.heartbeat"]);
    expect(transport.counters).toMatchObject({ sent: 1, droppedDisconnected: 1 });
  });

  test("sends a vote to the candidate's subject, and a vote request with its own reply subject", async () => {
    const { link, transport, starting } = joined();
    await link.flushed();
    await starting;
    transport.send({ type: "voteRequest", term: 1, candidate: "n1", position: new Uint8Array() });
    transport.send({ type: "voteResponse", term: 1, candidate: "n9", granted: true, voter: "n1" });
    expect(link.published).toEqual(["graft.zy.vote_request graft.n1.vote_response", "graft.n9.vote_response"]);
  });

  test("delivers valid messages and counts malformed ones", async () => {
    const { link, transport, reported, starting } = joined();
    await link.flushed();
    await starting;
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    link.deliver("graft.zy.vote_request", new Uint8Array([1, 2, 3]));
    expect(reported).toEqual(["connected", beat]);
    expect(transport.counters).toMatchObject({ received: 2, malformed: 1 });
  });

  test("is connected after a reconnect only once the latest connection's subscriptions are flushed", async () => {
    const { link, transport, reported, starting } = joined();
    await link.flushed();
    await starting;
    link.watcher?.onDown?.("gone");
    transport.send(beat);
    link.watcher?.onUp?.();
    link.watcher?.onDown?.("gone again");
    await link.flushed();
    expect(reported).toEqual(["connected", "disconnected: gone"]);
    link.watcher?.onUp?.();
    transport.send(beat);
    await link.flushed();
    expect(reported.at(-1)).toBe("connected");
    expect(link.published).toEqual([]);
    expect(transport.counters).toMatchObject({ reconnects: 2, droppedDisconnected: 2 });
  });

  test("fails to start if a subscription is refused or no server answers in time", async () => {
    const refused = joined();
    refused.link.refusals.get("graft.zy.heartbeat")?.("Permissions Violation");
    await refused.link.flushed();
    await expect(refused.starting).rejects.toMatchObject({
      code: "NATS_REFUSED",
      values: { servers: "nats://h:1", reason: "Permissions Violation" },
    });
    await expect(joined(1).starting).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  });

  test("counts as disconnected while a subscription is refused, until a retry succeeds", async () => {
    const { link, clock, reported, starting } = joined();
    await link.flushed();
    await starting;
    link.refuse("graft.zy.heartbeat");
    clock.advance(RETRY_WAIT_MS);
    link.refuse("graft.zy.heartbeat");
    await link.flushed();
    expect(reported).toEqual([
      "connected",
      "disconnected: NATS at nats://h:1 refused a subscription: Permissions Violation",
    ]);
    clock.advance(RETRY_WAIT_MS);
    await link.flushed();
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    expect([reported.slice(2), clock.waiting]).toEqual([["connected", beat], 0]);
  });

  test("counts as disconnected when its own publication is refused, and ignores refusals on other subjects", async () => {
    const { link, clock, reported, starting } = joined();
    await link.flushed();
    await starting;
    link.watcher?.onPublicationRefused?.("orders.new", "Permissions Violation");
    expect(reported).toEqual(["connected"]);
    link.watcher?.onPublicationRefused?.("graft.n9.vote_response", "Permissions Violation");
    clock.advance(RETRY_WAIT_MS);
    await link.flushed();
    const refused = "disconnected: NATS at nats://h:1 refused a publication: Permissions Violation";
    expect(reported).toEqual(["connected", refused, "connected"]);
  });

  test("reports no events once it is closed", async () => {
    const { link, transport, reported, starting } = joined();
    await link.flushed();
    await starting;
    await transport.close();
    link.deliver("graft.zy.heartbeat", encodeElection(beat));
    link.watcher?.onDown?.("gone");
    link.watcher?.onUp?.();
    await link.flushed();
    expect([reported, link.closed]).toEqual([["connected"], true]);
  });
});
