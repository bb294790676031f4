/** The simulated environment: its rng, its time, its network, and its guard against nondeterminism. */
import { createHash, randomBytes } from "node:crypto";
import { afterEach, describe, expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../../src/lab/simulator/environment/broker.ts";
import {
  type DeterminismGuard,
  forbidNondeterminism,
} from "../../../../src/lab/simulator/environment/determinism-guard.ts";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { cutLink, LATENCIES, LinkConditions } from "../../../../src/lab/simulator/environment/link-conditions.ts";
import { matches } from "../../../../src/lib/wire/subject-pattern.ts";

describe("the seeded random number generator", () => {
  test("gives the same numbers for the same seed string on every platform", () => {
    const rng = new Rng("seed 1");
    const throws = Array.from({ length: 1_000 }, () => rng.bits());
    const digest = createHash("sha256").update(throws.join()).digest("hex").slice(0, 16);
    expect(digest).toBe("9a91659fa55c3903");
  });

  test("gives a forked generator numbers that do not depend on how many the parent has drawn", () => {
    const quiet = new Rng("a");
    const busy = new Rng("a");
    for (let count = 0; count < 100; count++) busy.bits();
    expect(busy.fork("disk").bits()).toBe(quiet.fork("disk").bits());
    expect(quiet.fork("disk").bits()).not.toBe(quiet.fork("net").bits());
  });

  test("draws numbers that are close to uniformly distributed", () => {
    const rng = new Rng("fair");
    const counts = [0, 0, 0, 0, 0, 0];
    for (let count = 0; count < 60_000; count++) {
      const side = rng.below(6);
      counts[side] = (counts[side] ?? 0) + 1;
    }
    expect(Math.min(...counts)).toBeGreaterThan(0.95 * Math.max(...counts));
  });
});

describe("virtual time", () => {
  test("runs events by due time and then in scheduling order, and stops at the given time", async () => {
    const loop = new EventLoop();
    const seen: string[] = [];
    loop.at(5, () => seen.push(`b at ${loop.nowMs}`));
    loop.at(5, () => seen.push(`c at ${loop.nowMs}`));
    loop.at(1, () => loop.after(2, () => seen.push(`a at ${loop.nowMs}`)));
    loop.at(9, () => seen.push("too late"));
    await loop.run(7);
    expect(seen).toEqual(["a at 3", "b at 5", "c at 5"]);
    expect(loop.nowMs).toBe(7);
  });

  test("lets every promise settle before the next event", async () => {
    const loop = new EventLoop();
    const seen: string[] = [];
    const chain = async (): Promise<void> => {
      for (let step = 0; step < 50; step++) await Promise.resolve();
      seen.push("settled");
    };
    loop.at(1, () => void chain());
    loop.at(1, () => seen.push("next"));
    await loop.run(2);
    expect(seen).toEqual(["settled", "next"]);
  });

  test("runs many events in the order of their due times", async () => {
    const loop = new EventLoop();
    const rng = new Rng("heap");
    const seen: number[] = [];
    for (let count = 0; count < 2_000; count++) {
      const atMs = rng.below(500);
      loop.at(atMs, () => seen.push(atMs));
    }
    await loop.run(1_000);
    expect(seen).toEqual([...seen].sort((a, b) => a - b));
    expect(seen).toHaveLength(2_000);
  });

  test("runs an event scheduled with hop() in its turn, but does not call the afterEvent hook for it", async () => {
    const loop = new EventLoop();
    const seen: string[] = [];
    loop.afterEvent = () => seen.push("look");
    loop.at(1, () => seen.push("a"));
    loop.hop(2, () => {
      seen.push("hop");
      loop.at(2, () => seen.push("asked for by it"));
    });
    loop.hop(9, () => seen.push("too late"));
    loop.at(2, () => seen.push("b"));
    await loop.run(5);
    expect(seen).toEqual(["look", "a", "look", "hop", "b", "look", "asked for by it", "look"]);
    expect([loop.nowMs, loop.events]).toEqual([5, 4]);
  });

  test("rejects with the error that an event throws", async () => {
    const loop = new EventLoop();
    loop.at(1, () => {
      throw new Error("from within");
    });
    await expect(loop.run(2)).rejects.toThrow("from within");
  });
});

describe("the simulator's ban on nondeterministic functions", () => {
  let guard: DeterminismGuard | null = null;
  afterEach(() => guard?.lift());

  test.each<[string, () => unknown]>([
    ["setTimeout", () => setTimeout(() => undefined, 1)],
    ["setImmediate", () => setImmediate(() => undefined)],
    ["random", () => Math.random()],
    ["now", () => Date.now()],
    ["now", () => performance.now()],
    ["randomBytes", () => randomBytes(1)],
  ])("makes %s throw until the ban is lifted", (name, reach) => {
    guard = forbidNondeterminism();
    expect(reach).toThrow("not deterministic");
    expect(guard.caught).toEqual([name]);
    guard.lift();
    expect(reach).not.toThrow();
  });
});

describe("a simulated process", () => {
  test("runs nothing while it is paused, and then runs timers, input and afterInput callbacks in that order", async () => {
    const loop = new EventLoop();
    const host = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    const seen: string[] = [];
    host.pause();
    host.clock.afterInput(() => seen.push("after input"));
    host.inputAfter(1, () => seen.push("input"));
    host.clock.at(host.clock.nowMs() + 2, () => seen.push("timer"));
    await loop.run(5);
    expect(seen).toEqual([]);
    host.resume();
    await loop.run(6);
    expect(seen).toEqual(["timer", "input", "after input"]);
  });

  test("handles no more input after it dies", async () => {
    const loop = new EventLoop();
    const host = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    const seen: string[] = [];
    host.inputAfter(1, () => seen.push("input"));
    host.die();
    await loop.run(5);
    expect(seen).toEqual([]);
  });

  test("never fires a timer early by its own clock, whatever the drift", async () => {
    const loop = new EventLoop();
    const rng = new Rng("timers");
    let early = 0;
    for (let count = 0; count < 500; count++) {
      const { clock } = new Host({ loop, clockRate: rng.between(0.999, 1.001), onTurn: () => undefined });
      const atMs = clock.nowMs() + rng.between(0, 100);
      clock.at(atMs, () => {
        if (clock.nowMs() < atMs) early += 1;
      });
    }
    await loop.run(200);
    expect(early).toBe(0);
  });
});

function network() {
  const loop = new EventLoop();
  const climate = LATENCIES.machine;
  if (climate === undefined) throw new Error("no climate");
  const conditions = new LinkConditions(new Rng("weather"), climate);
  const broker = new SimulatedBroker({
    loop,
    rng: new Rng("broker"),
    conditions,
    onDelivery: () => undefined,
  });
  const connect = (name: string) => broker.connect(name, new Host({ loop, clockRate: 1, onTurn: () => undefined }));
  return { loop, conditions, broker, connect };
}

const bytes = (text: string): Uint8Array => Buffer.from(text);
const nothing = (): void => undefined;

describe("the simulated NATS", () => {
  test.each([
    ["graft.c.from.*.all", "graft.c.from.n1.all", true],
    ["graft.c.from.*.all", "graft.c.from.n1.to.n2", false],
    ["graft.c.from.n1.>", "graft.c.from.n1.to.n2", true],
    ["graft.c.from.n1.>", "graft.c.from.n1", false],
    ["a.b", "a.b.c", false],
  ])("matching the pattern %s against the subject %s gives %s", (pattern, subject, expected) => {
    expect(matches(pattern.split("."), subject.split("."))).toBe(expected);
  });

  test("frames of one connection keep their order, and are not echoed", async () => {
    const { loop, connect } = network();
    const a = connect("a");
    const b = connect("b");
    const seen: string[] = [];
    const handle = (frame: { bytes: Uint8Array }): void => void seen.push(Buffer.from(frame.bytes).toString());
    b.subscribe("s", handle, nothing);
    a.subscribe("s", () => seen.push("echo"), nothing);
    await loop.run(10);
    for (let count = 0; count < 20; count++) a.publish("s", bytes(String(count)));
    await loop.run(100);
    expect(seen).toEqual(Array.from({ length: 20 }, (_, at) => String(at)));
  });

  test('a request goes to one member of a queue group, and a request without subscribers gets "no responders"', async () => {
    const { loop, connect } = network();
    const a = connect("a");
    const b = connect("b");
    const c = connect("c");
    let received = 0;
    for (const link of [b, c]) link.subscribe("q", () => (received += 1), nothing, "group");
    const answers: boolean[] = [];
    a.subscribe("inbox.*", ({ isNoResponders }) => answers.push(isNoResponders), nothing);
    await loop.run(10);
    a.publish("q", bytes("x"), "inbox.1");
    a.publish("nobody", bytes("x"), "inbox.2");
    await loop.run(100);
    expect(received).toBe(1);
    expect(answers).toEqual([true]);
  });

  test("a process that is killed right after it subscribes leaves no subscription behind", async () => {
    const { loop, connect } = network();
    const asking = connect("a");
    const killed = connect("b");
    const answers: boolean[] = [];
    asking.subscribe("inbox", ({ isNoResponders }) => answers.push(isNoResponders), nothing);
    killed.subscribe("q", nothing, nothing, "group");
    killed.abandon(0, false);
    await loop.run(10);
    asking.publish("q", bytes("x"), "inbox");
    await loop.run(100);
    expect(answers).toEqual([true]);
  });

  test("a cut link drops messages, and a client notices a lost connection, reconnects and subscribes again", async () => {
    const { loop, connect, conditions } = network();
    const a = connect("a");
    const b = connect("b");
    const seen: string[] = [];
    b.subscribe("s", ({ bytes: got }) => seen.push(Buffer.from(got).toString()), nothing);
    b.watch({ onDown: () => seen.push("down"), onUp: () => seen.push("up") });
    await loop.run(10);
    const cut = cutLink("a", "b");
    conditions.begin(cut);
    a.publish("s", bytes("lost"));
    await loop.run(60);
    conditions.end(cut);
    b.lose(5, 20);
    a.publish("s", bytes("lost too"));
    await loop.run(100);
    a.publish("s", bytes("heard"));
    await loop.run(200);
    expect(seen).toEqual(["down", "up", "heard"]);
  });

  test("a clogged connection holds its messages, and delivers all of them when the clog ends", async () => {
    const { loop, connect } = network();
    const a = connect("a");
    const b = connect("b");
    const seen: string[] = [];
    b.subscribe("s", ({ bytes: got }) => seen.push(Buffer.from(got).toString()), nothing);
    await loop.run(10);
    a.clog(500);
    a.publish("s", bytes("1"));
    a.publish("s", bytes("2"));
    await loop.run(400);
    expect(seen).toEqual([]);
    await loop.run(600);
    expect(seen).toEqual(["1", "2"]);
  });
});
