/** The effects of a scenario's faults on simulated messages, clocks and disks. */
import { describe, expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../../src/lab/simulator/environment/broker.ts";
import { type DiskState, ProcessDisk } from "../../../../src/lab/simulator/environment/disk.ts";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { LATENCIES, LinkConditions } from "../../../../src/lab/simulator/environment/link-conditions.ts";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { MessageInterceptor } from "../../../../src/lab/simulator/environment/message-interceptor.ts";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
import { createCodec } from "../../../../src/lib/wire/codec.ts";

const ANY = { kind: null, from: null, to: null };
const HEARTBEAT: Body = { type: "heartbeat", round: 1, commitIndex: 0 };

function post() {
  const loop = new EventLoop();
  const climate = LATENCIES.machine;
  if (climate === undefined) throw new Error("no climate");
  const interceptor = new MessageInterceptor(loop, new Rng("mailroom"));
  const broker = new SimulatedBroker({
    loop,
    rng: new Rng("broker"),
    conditions: new LinkConditions(new Rng("weather"), climate),
    onDelivery: () => undefined,
    intercept: (passing) => interceptor.intercept(passing),
  });
  interceptor.broker = broker;
  const codec = createCodec();
  const received: string[] = [];
  const connect = (id: string) => broker.connect(id, new Host({ loop, clockRate: 1, onTurn: () => undefined }));
  const links = new Map(["n1", "n2", "n3"].map((id) => [id, connect(id)]));
  const listen = (id: string): void => {
    links.get(id)?.subscribe(
      `graft.c.from.*.to.${id}`,
      ({ bytes }) => {
        const decoded = codec.decode(bytes);
        const term = decoded.ok ? decoded.frame.message?.term : null;
        received.push(`${id} ${term}`);
      },
      () => undefined,
    );
  };
  for (const id of links.keys()) listen(id);
  const send = (from: string, to: string, term: number, body: Body = HEARTBEAT): void => {
    const member = { id: from, incarnation: "i" };
    const message = { from: member, to, term, body };
    links
      .get(from)
      ?.publish(`graft.c.from.${from}.to.${to}`, codec.encode({ clusterId: "c", boot: "b", from: member, message }));
  };
  const pass = (ms = 20) => loop.run(loop.nowMs + ms);
  return { loop, interceptor, broker, links, received, send, pass, listen, connect };
}

describe("messages", () => {
  test("that match the kind, sender and receiver of a `hold` are held back until the scenario delivers them", async () => {
    const { interceptor, received, send, pass } = post();
    await pass();
    interceptor.hold({ kind: "Heartbeat", from: "n1", to: "n2" });
    send("n1", "n2", 1);
    send("n1", "n3", 2);
    send("n3", "n2", 3);
    send("n1", "n2", 4, { type: "timeoutNow" });
    await pass();
    expect(received.sort()).toEqual(["n2 3", "n2 4", "n3 2"]);
    expect(interceptor.held).toMatchObject([{ type: "heartbeat", from: "n1", to: "n2" }]);
    expect(interceptor.deliver({ kind: "TimeoutNow", from: null, to: null })).toBe(0);
    expect(interceptor.duplicate(ANY)).toBe(1);
    expect(interceptor.deliver({ kind: "Heartbeat", from: null, to: "n2" })).toBe(1);
    await pass();
    expect(received.filter((one) => one === "n2 1")).toHaveLength(2);
    expect(interceptor.held).toEqual([]);
  });

  test("that are held back and then dropped never arrive, and `release` delivers the others and stops holding", async () => {
    const { interceptor, received, send, pass } = post();
    await pass();
    interceptor.hold(ANY);
    send("n1", "n2", 1);
    await pass();
    expect(interceptor.drop(ANY)).toBe(1);
    send("n1", "n2", 2);
    await pass();
    interceptor.release();
    send("n1", "n2", 3);
    await pass();
    expect(received).toEqual(["n2 2", "n2 3"]);
  });

  test("that are held go to the receiver's new connection if it has reconnected", async () => {
    const { interceptor, broker, links, received, send, pass, listen, connect } = post();
    await pass();
    interceptor.hold(ANY);
    send("n1", "n2", 7);
    await pass();
    const before = links.get("n2");
    if (before !== undefined) broker.remove(before);
    links.set("n2", connect("n2"));
    listen("n2");
    await pass();
    interceptor.release();
    await pass();
    expect(received).toEqual(["n2 7"]);
  });

  test("that are held arrive at heal, and later ones are not held", async () => {
    const { interceptor, received, send, pass } = post();
    await pass();
    interceptor.hold(ANY);
    send("n1", "n2", 1);
    await pass();
    expect(received).toEqual([]);
    interceptor.heal();
    send("n1", "n2", 2);
    await pass();
    expect(received).toEqual(["n2 1", "n2 2"]);
  });

  test("that are blocked are lost until heal", async () => {
    const { interceptor, received, send, pass } = post();
    await pass();
    interceptor.block({ kind: "Heartbeat", from: "n1", to: null });
    send("n1", "n2", 1);
    await pass();
    interceptor.heal();
    send("n1", "n2", 2);
    await pass();
    expect(received).toEqual(["n2 2"]);
  });

  test("that are delayed arrive within the given range, and keep their order on the link", async () => {
    const { loop, interceptor, received, send, pass } = post();
    await pass();
    interceptor.delay({ from: "n1", to: "n2", minMs: 50, maxMs: 200 });
    for (let term = 1; term <= 20; term++) send("n1", "n2", term);
    send("n1", "n3", 99);
    const sentMs = loop.nowMs;
    await pass(45);
    expect(received).toEqual(["n3 99"]);
    await loop.run(sentMs + 250);
    expect(received.slice(1)).toEqual(Array.from({ length: 20 }, (_, at) => `n2 ${at + 1}`));
  });

  test.each([false, true])(
    "that are delayed arrive early when the delay is healed (reordering: %s)",
    async (reorders) => {
      const { interceptor, received, send, pass } = post();
      await pass();
      interceptor.delay({ from: "n1", to: "n2", minMs: 30_000, maxMs: 30_000, reorders });
      send("n1", "n2", 1);
      await pass();
      expect(received).toEqual([]);
      interceptor.heal();
      send("n1", "n2", 2);
      await pass();
      expect(received).toEqual(["n2 1", "n2 2"]);
    },
  );
});

describe("a clock", () => {
  test("continues without a jump when its rate changes, and stands still during a suspend", async () => {
    const loop = new EventLoop();
    const host = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    const bornMs = host.clock.nowMs();
    const shown: number[] = [];
    const show = (): void => void shown.push(Math.round(host.clock.nowMs() - bornMs));
    loop.at(100, () => host.setClockRate(2));
    loop.at(200, show);
    loop.at(200, () => host.suspend());
    loop.at(300, () => host.resume());
    loop.at(400, show);
    loop.at(400, () => host.setClockRate(0.5));
    loop.at(600, show);
    await loop.run(700);
    expect(shown).toEqual([300, 500, 600]);
    expect(Math.round(host.trueTimeMs(bornMs + 600))).toBe(600);
  });

  test("fires a timer neither early nor much later when its rate changes", async () => {
    const loop = new EventLoop();
    const host = new Host({ loop, clockRate: 1.01, onTurn: () => undefined });
    const dueMs = host.clock.nowMs() + 100;
    const fired: number[] = [];
    host.clock.at(dueMs, () => fired.push(host.clock.nowMs() - dueMs));
    loop.at(50, () => host.setClockRate(0.9));
    await loop.run(200);
    expect(fired).toHaveLength(1);
    expect(fired[0]).toBeGreaterThanOrEqual(0);
    expect(fired[0]).toBeLessThan(1);
  });
});

describe("a disk", () => {
  async function disk(state: DiskState) {
    const loop = new EventLoop();
    const host = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    const files = new MemoryFileSystem();
    await files.makeFolder("/d");
    const file = await new ProcessDisk(files, host, new Rng("disk"), state, () => loop.nowMs).open("/d/f", "create");
    const synced: number[] = [];
    const sync = (): void => void file.sync().then(() => synced.push(loop.nowMs));
    return { loop, synced, sync };
  }

  test("that is slow adds its delay to a sync", async () => {
    const state: DiskState = { syncMs: [1, 2], stuckUntilMs: 0, slowMs: 200 };
    const { loop, synced, sync } = await disk(state);
    loop.at(0, sync);
    await loop.run(200);
    expect(synced).toEqual([]);
    await loop.run(203);
    expect(synced).toHaveLength(1);
  });

  test("that is stuck completes a sync only after it is healed", async () => {
    const state: DiskState = { syncMs: [1, 2], stuckUntilMs: 0, stuck: [] };
    const { loop, synced, sync } = await disk(state);
    loop.at(0, sync);
    await loop.run(60_000);
    expect(synced).toEqual([]);
    const { stuck } = state;
    state.stuck = null;
    for (const goOn of stuck ?? []) goOn();
    loop.at(loop.nowMs, sync);
    await loop.run(60_010);
    expect(synced).toHaveLength(2);
  });
});
