/** The checks that a node's endpoint makes of each frame, with the production transport on an in-memory server. */
import { describe, expect, test } from "vitest";
import { createCodec } from "../../../../src/lib/wire/codec.ts";
import type { Codec, Frame } from "../../../../src/lib/wire/codec-types.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { heartbeat, identityOf, plainTransport, Recorder } from "./node.ts";

function newNetwork(codec: Codec = createCodec()) {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);
  const logged: string[] = [];
  const flush = (): void => clock.pass(0);
  async function join(id: string, changes = {}, boot = `${id}-boot`) {
    const link = nats.connect();
    const transport = plainTransport({ link, clock, boot, codec, log: (message) => logged.push(message) });
    const reported = new Recorder();
    const started = transport.start(identityOf(id, changes), reported);
    flush();
    await started;
    flush();
    return { link, transport, reported };
  }
  async function pass(forMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < forMs; passedMs += 1) {
      clock.pass(1);
      await Promise.resolve();
    }
  }
  return { clock, logged, flush, join, pass };
}

async function three(codec?: Codec) {
  const network = newNetwork(codec);
  const n1 = await network.join("n1");
  const n2 = await network.join("n2");
  const n3 = await network.join("n3");
  return { ...network, network, n1, n2, n3 };
}

test("a broadcast reaches all other nodes, a direct message only its receiver, and neither reaches the sender", async () => {
  const { network, n1, n2, n3 } = await three();
  n1.transport.send(heartbeat("n1", 1));
  n1.transport.send(heartbeat("n1", 2, "n2"));
  network.flush();
  expect([n1, n2, n3].map(({ reported }) => reported.rounds)).toEqual([[], [1, 2], [1]]);
});

describe("a node that loses its connection", () => {
  test("gets a disconnected event, and counts the frames that it could not send", async () => {
    const { network, n1, n2 } = await three();
    n2.transport.send(heartbeat("n2", 1, "n1"));
    n1.link.drop("gone");
    n1.transport.send(heartbeat("n1", 2));
    n2.transport.send(heartbeat("n2", 3, "n1"));
    network.flush();
    n1.link.flap();
    await network.pass(5);
    expect(n1.reported.events).toEqual(["connected", "disconnected: gone", "connected"]);
    expect(n2.reported.messages).toEqual([]);
    expect(n1.transport.counters).toMatchObject({ droppedDisconnected: 1, reconnects: 1 });
  });

  test("broadcasts an empty frame when it reconnects, to show that it is present", async () => {
    const { network, n1, n2 } = await three();
    const { framesReceived } = n2.transport.counters;
    n1.link.flap();
    await network.pass(5);
    expect([n2.transport.counters.framesReceived, n2.reported.messages]).toEqual([framesReceived + 1, []]);
  });

  test("calls no handler once it is closed", async () => {
    const { network, n1, n2 } = await three();
    n2.transport.send(heartbeat("n2", 1, "n1"));
    await n1.transport.close();
    network.flush();
    n1.link.flap();
    await network.pass(5);
    expect(n1.reported.events).toEqual(["connected"]);
  });
});

describe("a node drops and counts", () => {
  /** Returns a codec that applies `change` to each frame before it encodes it. */
  const lying = (change: (frame: Frame) => Frame): Codec => {
    const codec = createCodec();
    return { encode: (frame) => codec.encode(change(frame)), decode: (bytes) => codec.decode(bytes) };
  };

  test("a frame whose sender differs from the sender in its NATS subject", async () => {
    const other = { id: "n3", incarnation: "n3-inc" };
    const { network, n1, n2 } = await three(
      lying((frame) =>
        frame.message === null ? frame : { ...frame, from: other, message: { ...frame.message, from: other } },
      ),
    );
    n1.transport.send(heartbeat("n1", 1, "n2"));
    network.flush();
    expect(n2.reported.messages).toEqual([]);
    expect(n2.transport.counters.misaddressed).toBe(1);
  });

  test("a frame whose receiver differs from the receiver in its NATS subject", async () => {
    for (const [given, meant] of [
      ["n2", "n3"],
      ["n2", null],
      [null, "n2"],
    ] as const) {
      const { network, n1, n2 } = await three(
        lying((frame) => (frame.message === null ? frame : { ...frame, message: { ...frame.message, to: meant } })),
      );
      n1.transport.send(heartbeat("n1", 1, given));
      network.flush();
      expect(n2.reported.messages).toEqual([]);
      expect(n2.transport.counters.misaddressed).toBe(1);
    }
  });

  test("a frame from another cluster with the same name, and logs the problem once", async () => {
    const { network, n1, n2, logged } = await three();
    const outsider = await network.join("n9", { clusterId: "c2" });
    for (const round of [1, 2, 3]) outsider.transport.send(heartbeat("n9", round));
    network.flush();
    expect([n1.reported.messages, n2.reported.messages]).toEqual([[], []]);
    expect(n1.transport.counters.otherCluster).toBe(4);
    const lines = logged.filter((line) => line.startsWith("another cluster"));
    // Each of the three nodes logs the foreign cluster once.
    expect(lines.length).toBe(3);
  });

  test("a frame of another cluster that uses its node id, without reporting a duplicate node", async () => {
    const { clock, network, n1 } = await three();
    const outsider = await network.join("n1", { clusterId: "c2" }, "other-boot");
    for (let count = 0; count < 5; count += 1) {
      outsider.transport.send(heartbeat("n1", 1));
      network.flush();
      clock.pass(60);
    }
    expect([n1.reported.count("duplicate"), outsider.reported.count("duplicate")]).toEqual([0, 0]);
  });

  test("a frame that cannot be decoded", async () => {
    const codec = createCodec();
    const { network, n1, n2, logged } = await three({
      encode: (frame) => (frame.message === null ? codec.encode(frame) : new Uint8Array(40).fill(7)),
      decode: (bytes) => codec.decode(bytes),
    });
    n1.transport.send(heartbeat("n1", 1, "n2"));
    n1.transport.send(heartbeat("n1", 2, "n2"));
    network.flush();
    expect(n2.transport.counters).toMatchObject({ malformed: 2, misaddressed: 0 });
    expect(logged.length).toBe(1);
  });
});

describe("two hosts with the same node id", () => {
  test("both report a duplicate node, even if one closes at once, and neither handles the other's messages", async () => {
    const network = newNetwork();
    const twins = [await network.join("n1", {}, "boot-a")];
    await network.pass(500);
    twins.push(await network.join("n1", {}, "boot-b"));
    const closing: Promise<void>[] = [];
    for (const { reported, transport } of twins) {
      void reported.until(() => reported.count("duplicate") > 0).then(() => closing.push(transport.close()));
    }
    await network.pass(500);
    expect(twins.map(({ reported }) => reported.count("duplicate"))).toEqual([1, 1]);
    expect(twins.map(({ reported }) => reported.messages.length)).toEqual([0, 0]);
    await Promise.all(closing);
    expect(network.clock.pending).toBe(0);
    expect(twins.every(({ transport }) => transport.counters.framesSent < 12)).toBe(true);
  });

  test("a late frame from an earlier run is not reported as a duplicate node", async () => {
    const network = newNetwork();
    const former = await network.join("n1", {}, "boot-a");
    const observer = await network.join("n1", { incarnation: "n1-inc" }, "boot-b");
    former.transport.send(heartbeat("n1", 1));
    former.link.drop("crashed");
    await network.pass(500);
    expect(observer.reported.count("duplicate")).toBe(0);
  });

  test("a frame with the node's own id and boot id is ignored as an echo", async () => {
    const network = newNetwork();
    const first = await network.join("n1", {}, "same");
    const second = await network.join("n1", {}, "same");
    for (let count = 0; count < 5; count += 1) {
      second.transport.send(heartbeat("n1", count));
      await network.pass(60);
    }
    expect([first.reported.count("duplicate"), second.reported.count("duplicate")]).toEqual([0, 0]);
    expect(first.reported.messages).toEqual([]);
  });

  test("a frame from another incarnation (another data folder) is counted and logged, but not reported as a duplicate node", async () => {
    const { network, n1, logged } = await three();
    const other = await network.join("n1", { incarnation: "new" }, "boot-b");
    network.flush();
    for (const to of ["n2", "n3"]) {
      const message = heartbeat("n1", 1, to);
      other.transport.send({ ...message, from: { id: "n1", incarnation: "new" } });
      await network.pass(60);
    }
    expect(n1.reported.count("duplicate")).toBe(0);
    expect(n1.transport.counters.misaddressed).toBe(3);
    expect(logged.filter((line) => line.startsWith("another member"))).toHaveLength(1);
  });
});

test("sending a message with another node's id as the sender throws", async () => {
  const { n1 } = await three();
  expect(() => n1.transport.send(heartbeat("n2", 1))).toThrow(TypeError);
});
