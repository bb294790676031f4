import { performance } from "node:perf_hooks";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type BenchLoad, drive, driveSteadily } from "../../../bench/systems/peers/load.ts";
import type { Done, Peer, PeerConnection } from "../../../bench/systems/peers/peer.ts";

const NEVER = new AbortController().signal;

/** A fake system under test. It holds each request until the test lets it answer, and answers in request order. */
class FakePeer implements Peer {
  readonly name = "fake";
  readonly canRead = true;
  readonly connections: readonly PeerConnection[];
  readonly waiting: Done[] = [];
  readonly requested: { readonly by: number; readonly operation: string; readonly key: number }[] = [];
  mostWaiting = 0;

  constructor(connections: number) {
    this.connections = Array.from({ length: connections }, (_, by) => ({
      put: (key, done) => this.#take(by, "put", key, done),
      get: (key, done) => this.#take(by, "get", key, done),
    }));
  }

  cpuUs(): number {
    return this.requested.length;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  answerAll(error: Error | null = null): void {
    while (this.waiting.length > 0) this.waiting.shift()?.(error);
  }

  #take(by: number, operation: string, key: number, done: Done): void {
    this.requested.push({ by, operation, key });
    this.waiting.push(done);
    this.mostWaiting = Math.max(this.mostWaiting, this.waiting.length);
  }
}

const load = (more: Partial<BenchLoad>): BenchLoad => ({
  operation: "put",
  outstanding: 4,
  connections: 2,
  count: 20,
  ...more,
});

describe("the load generator", () => {
  test("keeps exactly the configured number of operations outstanding until all are sent", async () => {
    const peer = new FakePeer(2);
    const driven = drive(peer, load({}), NEVER);
    expect(peer.waiting.length).toBe(4);
    peer.waiting.shift()?.(null);
    expect(peer.waiting.length).toBe(4);
    peer.answerAll();
    expect((await driven).tookMs.length).toBe(20);
    expect(peer.mostWaiting).toBe(4);
    expect(peer.requested.length).toBe(20);
  });

  test("spreads operations evenly over the configured connections", async () => {
    const peer = new FakePeer(8);
    const driven = drive(peer, load({ connections: 4, outstanding: 8 }), NEVER);
    expect(peer.requested.map(({ by }) => by)).toEqual([0, 1, 2, 3, 0, 1, 2, 3]);
    peer.answerAll();
    await driven;
    expect(new Set(peer.requested.map(({ by }) => by))).toEqual(new Set([0, 1, 2, 3]));
  });

  test("sends only gets when the operation is get", async () => {
    const peer = new FakePeer(1);
    const driven = drive(peer, load({ operation: "get", connections: 1 }), NEVER);
    peer.answerAll();
    await driven;
    expect(new Set(peer.requested.map(({ operation }) => operation))).toEqual(new Set(["get"]));
  });

  test("reports the CPU time that the system under test used during the run", async () => {
    const peer = new FakePeer(1);
    const driven = drive(peer, load({ connections: 1 }), NEVER);
    peer.answerAll();
    expect((await driven).cpuUs).toBe(20);
  });

  test("rejects with the error of a failed operation", async () => {
    const peer = new FakePeer(1);
    const driven = drive(peer, load({ connections: 1 }), NEVER);
    peer.answerAll(new Error("no such key"));
    await expect(driven).rejects.toThrow("no such key");
  });

  test("returns the results so far when it is aborted", async () => {
    const peer = new FakePeer(1);
    const controller = new AbortController();
    const driven = drive(peer, load({ connections: 1 }), controller.signal);
    for (let answers = 0; answers < 3; answers += 1) peer.waiting.shift()?.(null);
    controller.abort();
    expect((await driven).tookMs.length).toBe(3);
    peer.answerAll();
    expect(peer.requested.length).toBe(7);
  });

  test("sends nothing if it is aborted before it starts", async () => {
    const peer = new FakePeer(1);
    expect((await drive(peer, load({ connections: 1 }), AbortSignal.abort())).tookMs.length).toBe(0);
    expect(peer.requested).toEqual([]);
  });
});

test.each([
  ["lasts for seconds", 20, undefined, 3_000],
  ["has no fewer than were asked for", 5_000, undefined, 5_000],
  ["has no more than are allowed", 5_000, 100, 100],
])("on a system that answers once per ms, a run of the load generator %s", async (_, count, countMax, expected) => {
  const peer = new FakePeer(2);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => peer.requested.length);
  const answering = setInterval(() => peer.answerAll());
  onTestFinished(() => {
    clearInterval(answering);
    clock.mockRestore();
  });
  expect((await driveSteadily(peer, load({ count }), NEVER, countMax)).tookMs.length).toBe(expected);
});
