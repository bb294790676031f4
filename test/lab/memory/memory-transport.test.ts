import { describe, expect, test } from "vitest";
import {
  createMemoryNetwork,
  type MemoryNetwork,
  type MemoryTransport,
} from "../../../src/lab/memory/memory-transport.ts";
import type { Codec, Frame } from "../../../src/lib/raft/ports/codec.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import { heartbeat, identityOf, Recorder } from "../../lib/node/transport/node.ts";
import { VirtualClock } from "../../lib/node/transport/virtual-clock.ts";

interface Peer {
  readonly transport: MemoryTransport;
  readonly reported: Recorder;
}

async function join(network: MemoryNetwork, id: string, changes = {}, boot = `${id}-boot`): Promise<Peer> {
  const transport = network.transport(boot);
  const reported = new Recorder();
  await transport.start(identityOf(id, changes), reported);
  return { transport, reported };
}

async function three(codec: Codec = createCodec()) {
  const clock = new VirtualClock();
  const logged: string[] = [];
  const network = createMemoryNetwork({ codec, clock, log: (message) => logged.push(message) });
  const n1 = await join(network, "n1");
  const n2 = await join(network, "n2");
  const n3 = await join(network, "n3");
  network.flush();
  return { clock, network, n1, n2, n3, logged };
}

describe("delivery", () => {
  test("a broadcast reaches all other nodes, a direct message only its receiver, and neither reaches the sender", async () => {
    const { network, n1, n2, n3 } = await three();
    n1.transport.send(heartbeat("n1", 1));
    n1.transport.send(heartbeat("n1", 2, "n3"));
    network.flush();
    expect([n1.reported.rounds, n2.reported.rounds, n3.reported.rounds]).toEqual([[], [1], [1, 2]]);
  });

  test("a frame stays in flight until the test delivers it", async () => {
    const { network, n1, n2 } = await three();
    n1.transport.send(heartbeat("n1", 1, "n2"));
    expect(n2.reported.messages).toEqual([]);
    expect(network.inFlight.map(({ from, to }) => [from, to])).toEqual([["n1", "n2"]]);
    expect([network.deliverNext(), network.deliverNext()]).toEqual([true, false]);
    expect(n2.reported.messages).toEqual([heartbeat("n1", 1, "n2")]);
  });

  test("a cut link drops new and in-flight frames in its direction only, until it is healed", async () => {
    const { network, n1, n2 } = await three();
    n1.transport.send(heartbeat("n1", 1, "n2"));
    network.cut("n1", "n2");
    n1.transport.send(heartbeat("n1", 2, "n2"));
    n2.transport.send(heartbeat("n2", 3, "n1"));
    network.heal("n1", "n2");
    n1.transport.send(heartbeat("n1", 4, "n2"));
    network.flush();
    expect([n1.reported.rounds, n2.reported.rounds]).toEqual([[3], [4]]);
  });

  test("held frames are delivered in the order in which they are released", async () => {
    const { network, n1, n2 } = await three();
    network.hold("n1", "n2");
    for (const round of [1, 2, 3]) n1.transport.send(heartbeat("n1", round, "n2"));
    network.unhold("n1", "n2");
    n1.transport.send(heartbeat("n1", 4, "n2"));
    network.flush();
    const [first, second] = network.held;
    network.release((frame) => frame === second);
    network.release((frame) => frame === first);
    network.release();
    expect(n2.reported.rounds).toEqual([4, 2, 1, 3]);
    expect(network.held).toEqual([]);
  });

  test("a scheduled network delivers a frame after its delay, and drops one with an infinite delay", async () => {
    const clock = new VirtualClock();
    const schedule = { clock, delayMs: ({ to }: { to: string }) => (to === "n3" ? Number.POSITIVE_INFINITY : 7) };
    const network = createMemoryNetwork({ codec: createCodec(), clock, schedule });
    const [n1, n2, n3] = [await join(network, "n1"), await join(network, "n2"), await join(network, "n3")];
    n1.transport.send(heartbeat("n1", 1));
    clock.advance(6);
    expect(n2.reported.rounds).toEqual([]);
    clock.advance(1);
    expect([n2.reported.rounds, n3.reported.rounds]).toEqual([[1], []]);
  });
});

describe("a node that loses its connection", () => {
  test("gets an event, counts the frames that it could not send, and receives none from that time", async () => {
    const { network, n1, n2 } = await three();
    n2.transport.send(heartbeat("n2", 1, "n1"));
    n1.transport.disconnect("gone");
    n1.transport.send(heartbeat("n1", 2));
    n2.transport.send(heartbeat("n2", 3, "n1"));
    network.flush();
    n1.transport.connect();
    network.flush();
    expect(n1.reported.events).toEqual(["connected", "disconnected: gone", "connected"]);
    expect(n2.reported.messages).toEqual([]);
    expect(n1.transport.counters).toMatchObject({ droppedDisconnected: 1, reconnects: 1 });
  });

  test("broadcasts its presence when it reconnects", async () => {
    const { network, n1 } = await three();
    n1.transport.disconnect();
    n1.transport.connect();
    expect(network.inFlight.map(({ subject, to }) => [subject, to])).toEqual([
      ["graft.zy.from.n1.all", "n2"],
      ["graft.zy.from.n1.all", "n3"],
    ]);
  });

  test("calls no handler once it is closed", async () => {
    const { network, n1, n2 } = await three();
    n2.transport.send(heartbeat("n2", 1, "n1"));
    await n1.transport.close();
    network.flush();
    n1.transport.connect();
    expect(n1.reported.events).toEqual(["connected"]);
  });
});

describe("a node drops and counts", () => {
  /** Encodes what a test wants to be sent instead. */
  const lying = (change: (frame: Frame) => Frame): Codec => {
    const codec = createCodec();
    return { encode: (frame) => codec.encode(change(frame)), decode: (bytes) => codec.decode(bytes) };
  };

  test("a body that names another sender than its subject", async () => {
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

  test("a body whose receiver does not match its subject", async () => {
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

  test("a frame of another cluster of the same name, logged once (SCENARIO 19)", async () => {
    const { network, n1, n2, logged } = await three();
    const outsider = await join(network, "n9", { clusterId: "c2" });
    for (const round of [1, 2, 3]) outsider.transport.send(heartbeat("n9", round));
    network.flush();
    expect([n1.reported.messages, n2.reported.messages]).toEqual([[], []]);
    expect(n1.transport.counters.otherCluster).toBe(4);
    const lines = logged.filter((line) => line.startsWith("another cluster"));
    expect(lines.length).toBe(3); // Each of n1, n2, n3 says it once.
  });

  test("a frame of another cluster that uses its node id, without reporting a duplicate node", async () => {
    const { clock, network, n1 } = await three();
    const outsider = await join(network, "n1", { clusterId: "c2" }, "other-boot");
    for (let count = 0; count < 5; count += 1) {
      outsider.transport.send(heartbeat("n1", 1));
      network.flush();
      clock.advance(60);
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

describe("two hosts with the same node id (SCENARIO 22)", () => {
  async function goOn(network: MemoryNetwork, clock: VirtualClock, ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += 1) {
      network.flush();
      clock.advance(1);
      await Promise.resolve();
    }
  }

  test("both report a duplicate node, even if one closes at once, and neither handles the other's messages", async () => {
    const clock = new VirtualClock();
    const network = createMemoryNetwork({ codec: createCodec(), clock });
    const twins = [await join(network, "n1", {}, "boot-a")];
    await goOn(network, clock, 500);
    twins.push(await join(network, "n1", {}, "boot-b"));
    const closing: Promise<void>[] = [];
    for (const { reported, transport } of twins) {
      void reported.until(() => reported.count("duplicate") > 0).then(() => closing.push(transport.close()));
    }
    await goOn(network, clock, 500);
    expect(twins.map(({ reported }) => reported.count("duplicate"))).toEqual([1, 1]);
    expect(twins.map(({ reported }) => reported.messages.length)).toEqual([0, 0]);
    await Promise.all(closing);
    expect(clock.waiting).toBe(0);
    expect(twins.every(({ transport }) => transport.counters.framesSent < 12)).toBe(true);
  });

  test("a late frame from an earlier run is not reported as a duplicate node", async () => {
    const clock = new VirtualClock();
    const network = createMemoryNetwork({ codec: createCodec(), clock });
    const former = await join(network, "n1", {}, "boot-a");
    const observer = await join(network, "n1", { incarnation: "n1-inc" }, "boot-b");
    network.hold("n1", "n1");
    former.transport.send(heartbeat("n1", 1));
    former.transport.disconnect("crashed");
    network.release();
    await goOn(network, clock, 500);
    expect(observer.reported.count("duplicate")).toBe(0);
  });

  test("a frame with the node's own id and boot id is ignored as an echo", async () => {
    const clock = new VirtualClock();
    const network = createMemoryNetwork({ codec: createCodec(), clock });
    const first = await join(network, "n1", {}, "same");
    const second = await join(network, "n1", {}, "same");
    for (let count = 0; count < 5; count += 1) {
      second.transport.send(heartbeat("n1", count));
      await goOn(network, clock, 60);
    }
    expect([first.reported.count("duplicate"), second.reported.count("duplicate")]).toEqual([0, 0]);
    expect(first.reported.messages).toEqual([]);
  });

  test("another incarnation with the same id is counted and logged once, but not reported as a duplicate node", async () => {
    const { clock, network, n1, logged } = await three();
    const other = await join(network, "n1", { incarnation: "new" }, "boot-b");
    network.flush();
    for (const to of ["n2", "n3"]) {
      const message = heartbeat("n1", 1, to);
      other.transport.send({ ...message, from: { id: "n1", incarnation: "new" } });
      await goOn(network, clock, 60);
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
