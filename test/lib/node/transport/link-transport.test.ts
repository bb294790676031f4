import { describe, expect, onTestFinished, test, vi } from "vitest";
import { RETRY_WAIT_MS } from "../../../../src/lib/nats/link.ts";
import { LinkTransport } from "../../../../src/lib/node/transport/link-transport.ts";
import { createCodec } from "../../../../src/lib/wire/codec.ts";
import { ScriptedLink } from "../../../support/scripted-link.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { heartbeat, identityOf, Recorder } from "./node.ts";

function scripted(codec = createCodec()) {
  const link = new ScriptedLink();
  link.taken = async () => {};
  const clock = new VirtualClock();
  const logged: string[] = [];
  const transport = new LinkTransport({
    link,
    codec,
    boot: "b",
    clock,
    log: (message) => logged.push(message),
    frameBytesMax: 1000,
  });
  const reported = new Recorder();
  return { link, clock, transport, reported, logged, started: transport.start(identityOf("n1"), reported) };
}

test("a member without a cluster key that receives signed frames logs once that it lacks the key", async () => {
  const { link, transport, reported, logged } = scripted();
  await link.answer(0);
  const message = heartbeat("n2", 1);
  const frame = createCodec({ keys: () => [Buffer.alloc(32, 1)] }).encode({
    clusterId: "c1",
    boot: "b2",
    from: message.from,
    message,
  });
  for (let sent = 0; sent < 2; sent += 1) link.deliver("graft.zy.from.*.all", frame, "graft.zy.from.n2.all");
  expect([reported.messages, transport.counters.malformed]).toEqual([[], 2]);
  expect(logged).toEqual([expect.stringMatching(/has no cluster key.*clusterKeyFile or --cluster-key-file/)]);
});

test.each([
  ["with a cluster key", [Buffer.alloc(32, 1)]],
  ["without a cluster key", []],
])("a member %s that receives a frame with a flipped bit names damage as a cause", async (_, keys) => {
  const codec = createCodec({ keys: () => keys });
  const { link, logged } = scripted(codec);
  await link.answer(0);
  const message = heartbeat("n2", 1);
  const frame = codec.encode({ clusterId: "c1", boot: "b2", from: message.from, message });
  frame[0] ^= 1;
  link.deliver("graft.zy.from.*.all", frame, "graft.zy.from.n2.all");
  expect(logged).toEqual([expect.stringMatching(/either it was damaged on its way, or the keys differ/)]);
});

describe("the transport reports that it is connected", () => {
  test("only after the server has read its subscriptions, and sends nothing before", async () => {
    const { link, transport, reported, started } = scripted();
    transport.send(heartbeat("n1", 1));
    expect([reported.events, link.published, transport.counters.droppedDisconnected]).toEqual([[], [], 1]);
    await link.answer(0);
    await started;
    transport.send(heartbeat("n1", 2));
    expect(reported.events).toEqual(["connected"]);
    expect(link.published).toEqual(["graft.zy.from.n1.all", "graft.zy.from.n1.all"]);
  });

  test("after a reconnect only once the server has answered a flush", async () => {
    const { link, transport, reported } = scripted();
    await link.answer(0);
    link.fall();
    link.rise();
    transport.send(heartbeat("n1", 1));
    expect([reported.events, link.published.length]).toEqual([["connected", "disconnected: gone"], 1]);
    await link.answer(1);
    expect([reported.events.at(-1), link.published.length]).toEqual(["connected", 2]);
    expect(transport.counters).toMatchObject({ reconnects: 1, droppedDisconnected: 1, framesSent: 2 });
  });

  test("only when the server answers a flush on the current connection, not on an earlier one", async () => {
    const { link, reported } = scripted();
    link.fall();
    link.rise();
    await link.answer(0);
    expect(reported.events).toEqual([]);
    await link.answer(1);
    expect(reported.events).toEqual(["connected"]);
  });

  test("on the second connection, if the first drops before the server has answered", async () => {
    const { link, reported, started } = scripted();
    link.fall();
    link.flushes[0]?.reject(new Error("disconnect"));
    await new Promise((resolve) => setImmediate(resolve));
    expect(reported.events).toEqual([]);
    link.rise();
    await link.answer(1);
    await started;
    expect(reported.events).toEqual(["connected"]);
  });
});

test("a subscription that NATS refuses after the start counts as a lost connection, and is logged", async () => {
  const { link, transport, reported, logged } = scripted();
  await link.answer(0);
  link.refusals.get("graft.zy.from.*.to.n1")?.("Permissions Violation");
  transport.send(heartbeat("n1", 1));
  expect(reported.events).toEqual(["connected", "disconnected: Permissions Violation"]);
  expect([logged, transport.counters.droppedDisconnected]).toEqual([["NATS refused a subscription"], 1]);
});

describe("recovery from a misconfigured NATS server", () => {
  const REFUSED = "graft.zy.from.*.to.n1";

  test("a refused subscription is retried until it is accepted, and the refusal is logged once", async () => {
    const { link, clock, reported, logged } = scripted();
    await link.answer(0);
    link.refusals.get(REFUSED)?.("Permissions Violation");
    link.refusals.delete(REFUSED);
    clock.pass(RETRY_WAIT_MS);
    link.refusals.get(REFUSED)?.("Permissions Violation");
    await link.answer(1);
    expect(reported.events).toEqual(["connected", "disconnected: Permissions Violation"]);
    clock.pass(RETRY_WAIT_MS);
    await link.answer(2);
    expect(reported.events.at(-1)).toBe("connected");
    expect(logged).toEqual(["NATS refused a subscription"]);
  });

  test("a refused subscription is retried at once on a new connection", async () => {
    const { link, clock, reported } = scripted();
    await link.answer(0);
    link.refusals.get(REFUSED)?.("Permissions Violation");
    link.refusals.delete(REFUSED);
    link.fall();
    link.rise();
    expect(link.refusals.has(REFUSED)).toBe(true);
    await link.answer(1);
    expect([reported.events.at(-1), reported.count("connected"), clock.pending]).toEqual(["connected", 2, 0]);
  });

  test("a server whose max_payload is too small is checked again on a new connection", async () => {
    const { link, clock, reported, logged } = scripted();
    await link.answer(0);
    link.payloadBytesMax = 999;
    link.fall();
    link.rise();
    await link.answer(1);
    clock.pass(RETRY_WAIT_MS);
    expect(link.renewals).toBe(1);
    link.fall();
    link.rise();
    await link.answer(2);
    link.payloadBytesMax = 1000;
    clock.pass(RETRY_WAIT_MS);
    link.fall();
    link.rise();
    await link.answer(3);
    expect([reported.count("connected"), link.renewals, logged.length, clock.pending]).toEqual([2, 2, 1, 0]);
  });

  test("retrying a refused subscription on a draining connection causes no unhandled rejection", async () => {
    const { link, clock, reported } = scripted();
    await link.answer(0);
    link.refusals.get(REFUSED)?.("Permissions Violation");
    link.subscribe = () => {
      throw new Error("CONNECTION_DRAINING");
    };
    const unhandled = vi.fn();
    process.prependOnceListener("unhandledRejection", unhandled);
    onTestFinished(() => void process.off("unhandledRejection", unhandled));
    clock.pass(RETRY_WAIT_MS);
    await new Promise((resolve) => setImmediate(resolve));
    expect(unhandled).not.toHaveBeenCalled();
    expect(reported.events.at(-1)).toBe("disconnected: Permissions Violation");
  });

  test("closing the transport cancels the pending retry of a refused subscription", async () => {
    const { link, clock, transport } = scripted();
    await link.answer(0);
    link.refusals.get(REFUSED)?.("Permissions Violation");
    await transport.close();
    expect(clock.pending).toBe(0);
  });
});

const refuse = (link: ScriptedLink, subject: string): void => {
  for (const watcher of link.watchers) watcher.onPublicationRefused?.(subject, "Permissions Violation");
};

describe("a node without permission to publish", () => {
  test("fails to start with NATS_REFUSED, and is never reported as connected", async () => {
    const { link, reported, started } = scripted();
    const failed = expect(started).rejects.toMatchObject({ code: "NATS_REFUSED" });
    link.taken = async () => refuse(link, "graft.zy.from.n1.all");
    await link.answer(0);
    await failed;
    expect([reported.events, link.published]).toEqual([[], ["graft.zy.from.n1.all"]]);
  });

  test("counts as disconnected until a retry succeeds, and ignores refusals on other subjects", async () => {
    const { link, clock, reported } = scripted();
    await link.answer(0);
    refuse(link, "graft.disconnect");
    refuse(link, "graft.zy.from.n10.all");
    expect(reported.events).toEqual(["connected"]);
    refuse(link, "graft.zy.from.n1.to.n2");
    expect(reported.events).toEqual(["connected", "disconnected: Permissions Violation"]);
    clock.pass(RETRY_WAIT_MS);
    await link.answer(1);
    expect(reported.events.at(-1)).toBe("connected");
  });
});

test("a node that may not subscribe to the subjects for failure detection keeps working, and logs each refused subject once", async () => {
  const { link, transport, reported, logged } = scripted();
  await link.answer(0);
  for (const subject of ["graft-alive.zy.n1", "graft.disconnect", "graft.disconnect"])
    link.refusals.get(subject)?.("Permissions Violation");
  transport.send(heartbeat("n1", 1));
  expect([reported.events, transport.counters.framesSent]).toEqual([["connected"], 2]);
  expect(logged).toEqual(new Array(2).fill("NATS does not let this node detect failures"));
});

test("the transport reports no event if the server answers a flush after the transport was closed", async () => {
  const { link, transport, reported, started } = scripted();
  const failed = expect(started).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  await transport.close();
  await link.answer(0);
  link.fall();
  link.rise();
  await failed;
  expect([reported.events, link.isClosed, link.flushes.length]).toEqual([[], true, 1]);
});

test("a reconnect to a server whose max_payload is too small leaves the node disconnected", async () => {
  const { link, transport, reported, logged } = scripted();
  link.payloadBytesMax = 1000;
  await link.answer(0);
  link.fall();
  link.payloadBytesMax = 999;
  link.rise();
  await link.answer(1);
  transport.send(heartbeat("n1", 1));
  expect([reported.events, transport.counters.droppedDisconnected]).toEqual([["connected", "disconnected: gone"], 1]);
  expect(logged).toEqual([expect.stringMatching(/999 bytes.* 1000$/)]);
  link.fall();
  link.payloadBytesMax = 1001;
  link.rise();
  await link.answer(2);
  expect(reported.events.at(-1)).toBe("connected");
});

test("the transport throws if it is started twice, or if a message is sent before it is started", () => {
  const { transport } = scripted();
  expect(() => transport.start(identityOf("n1"), new Recorder())).toThrow(/once/);
  const fresh = new LinkTransport({
    link: new ScriptedLink(),
    codec: createCodec(),
    boot: "b",
    clock: new VirtualClock(),
    log: () => {},
  });
  expect(() => fresh.send(heartbeat("n1", 1))).toThrow(/started/);
});

test("a node that may not publish liveness probes to its leader tries only once, and then does not rely on probes", async () => {
  const { link, clock, transport, logged } = scripted();
  await link.answer(0);
  const other = new ScriptedLink();
  link.taken = async () => {};
  const codec = createCodec();
  const leader = new LinkTransport({ link: other, codec, boot: "c", clock, log: () => undefined });
  void leader.start(identityOf("n2"), new Recorder());
  await other.answer(0);
  const alive = "graft-alive.zy.n2";
  link.taken = async () => refuse(link, alive);
  for (let round = 1; round <= 100; round += 1) {
    leader.send(heartbeat("n2", round));
    const subject = "graft.zy.from.n2.all";
    const bytes = other.bytes;
    link.listeners.get("graft.zy.from.*.all")?.({ subject, bytes, reply: "", isNoResponders: false });
    await Promise.resolve();
    expect(transport.detector?.noResponders).not.toBe("proven");
    clock.pass(500);
  }
  expect(link.published.filter((subject) => subject === alive)).toHaveLength(1);
  expect(logged).toEqual(["NATS does not let this node detect failures"]);
});
