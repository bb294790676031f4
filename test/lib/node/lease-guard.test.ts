import { beforeEach, describe, expect, test, vi } from "vitest";
import { LeaseCell, newLeaseBuffer } from "../../../src/lib/node/lease-cell.ts";
import { LeaseGuard } from "../../../src/lib/node/lease-guard.ts";
import { endOfWork } from "../../../src/lib/platform/work-signals.ts";
import { useFakeHostTime } from "../../support/fake-timers.ts";

/** These clocks follow the fake timers, so advancing the timers also runs down the lease. */
const CLOCKS = { monotonicNs: () => BigInt(Date.now()) * 1_000_000n, wallMs: () => Date.now() };

class Node {
  readonly buffer: SharedArrayBuffer;
  readonly #cell: LeaseCell;
  readonly guard: LeaseGuard;

  constructor(readerClocks = CLOCKS) {
    const buffer = newLeaseBuffer();
    this.buffer = buffer;
    this.#cell = new LeaseCell(buffer, CLOCKS);
    this.guard = new LeaseGuard("n1", new LeaseCell(buffer, readerClocks));
  }

  /** Writes a lease to the shared cell, as the node's thread does, but does not notify the `LeaseGuard`. */
  renew(forMs: number, { term = 3, inMs = 0 } = {}): void {
    const nowMs = Date.now();
    const lease = { fromMs: nowMs + inMs, untilMs: nowMs + forMs, term, marginMs: 6 };
    this.#cell.write(lease, () => Date.now());
  }

  /** Writes a lease to the shared cell, and notifies the `LeaseGuard` if the write says that readers must be told. */
  renewAndNotify(forMs: number, how: { readonly inMs?: number } = {}): void {
    const nowMs = Date.now();
    const lease = { fromMs: nowMs + (how.inMs ?? 0), untilMs: nowMs + forMs, term: 3, marginMs: 6 };
    if (this.#cell.write(lease, () => Date.now())) this.guard.poll();
  }

  clear(): void {
    this.#cell.write(null, () => Date.now());
  }
}

/** Returns a callback for `lead()` that records its start and its abort, and resolves when the test calls `finish`. */
function work() {
  const seen: string[] = [];
  let finish: (() => void) | null = null;
  return {
    seen,
    finish: () => finish?.(),
    run: ({ signal, fencingToken }: { signal: AbortSignal; fencingToken: number }) =>
      new Promise<string>((resolve) => {
        seen.push(`began under ${fencingToken}`);
        signal.addEventListener("abort", () => seen.push(signal.reason.code));
        finish = () => resolve("done");
      }),
  };
}

/** Counts how often `call` settles within one turn of the event loop, up to 1000. */
async function roundsInATurn(call: () => Promise<void>): Promise<number> {
  let isOver = false;
  setImmediate(() => {
    isOver = true;
  });
  let rounds = 0;
  for (; !isOver && rounds < 1000; rounds += 1) await call();
  return rounds;
}

beforeEach(() => useFakeHostTime({ toFake: ["setTimeout", "clearTimeout", "Date"] }));

describe("lead()", () => {
  test("runs its callback at once if the lease is held, passes the fencing token, and returns the callback's result", async () => {
    const node = new Node();
    node.renew(300);
    const { seen, run, finish } = work();
    const done = node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(0);
    finish();
    expect(await done).toBe("done");
    expect(seen).toEqual(["began under 3"]);
    expect(vi.getTimerCount()).toBe(0);
  });

  test("waits for the lease, and runs its callback once, however often the lease is renewed", async () => {
    const node = new Node();
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(seen).toEqual([]);
    node.renew(300);
    node.guard.poll();
    node.renew(300);
    node.guard.poll();
    await vi.advanceTimersByTimeAsync(0);
    expect(seen).toEqual(["began under 3"]);
  });

  test("keeps waiting if the lease expires before its start time, and runs its callback once the lease is renewed", async () => {
    const node = new Node();
    node.renewAndNotify(294, { inMs: 306 });
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(400);
    expect([seen, vi.getTimerCount()]).toEqual([[], 0]);
    node.renewAndNotify(300);
    await vi.advanceTimersByTimeAsync(0);
    expect(seen).toEqual(["began under 3"]);
  });

  test("does not run its callback if an earlier callback has blocked the thread until the lease ended", async () => {
    const node = new Node();
    const { seen, run } = work();
    void node.guard.lead(() => void vi.setSystemTime(Date.now() + 400));
    void node.guard.lead(run);
    node.renewAndNotify(300);
    await vi.advanceTimersByTimeAsync(0);
    expect(seen).toEqual([]);
    node.renewAndNotify(300);
    await vi.advanceTimersByTimeAsync(0);
    expect(seen).toEqual(["began under 3"]);
  });

  test("reads the shared lease again if the node's thread was in the middle of writing it", async () => {
    const node = new Node();
    node.renew(300);
    const version = new BigInt64Array(node.buffer);
    Atomics.add(version, 0, 1n);
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(10);
    expect(seen).toEqual([]);
    Atomics.add(version, 0, 1n);
    await vi.advanceTimersByTimeAsync(2);
    expect(seen).toEqual(["began under 3"]);
  });

  test("waits for a lease that is yet to begin", async () => {
    const node = new Node();
    node.renew(900, { inMs: 306 });
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(305);
    expect(seen).toEqual([]);
    expect(node.guard.isLeader()).toBe(false);
    await vi.advanceTimersByTimeAsync(1);
    expect(seen).toEqual(["began under 3"]);
  });

  test("runs its callback at the lease's start time, even if the lease was silently renewed during the wait", async () => {
    const node = new Node();
    node.renew(294, { inMs: 306 });
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(100);
    node.renew(294, { inMs: 206 });
    await vi.advanceTimersByTimeAsync(206);
    expect(seen).toEqual(["began under 3"]);
  });

  test("aborts its callback when the lease expires, even without a notification from the node's thread", async () => {
    const node = new Node();
    node.renew(300);
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(200);
    node.renew(300);
    await vi.advanceTimersByTimeAsync(299);
    expect(seen).toEqual(["began under 3"]);
    await vi.advanceTimersByTimeAsync(1);
    expect(seen).toEqual(["began under 3", "LEAD_LOST"]);
  });

  test("aborts its callback at once when the node gives up its lease", async () => {
    const node = new Node();
    node.renew(300);
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(0);
    node.clear();
    node.guard.poll();
    expect(seen).toEqual(["began under 3", "LEAD_LOST"]);
  });

  test("aborts its callback if the node loses its lease, even if it regains the lease before the loss is noticed", async () => {
    const node = new Node();
    node.renew(300);
    const earlier = work();
    const later = work();
    void node.guard.lead(earlier.run);
    await vi.advanceTimersByTimeAsync(0);
    node.clear();
    node.renew(300);
    node.guard.poll();
    expect(earlier.seen).toEqual(["began under 3", "LEAD_LOST"]);
    void node.guard.lead(later.run);
    await vi.advanceTimersByTimeAsync(100);
    expect(later.seen).toEqual(["began under 3"]);
  });

  test("ends the mirrors of its callback when the lease is lost, although the callback has not returned", async () => {
    const node = new Node();
    node.renew(300);
    const run = vi.fn(work().run);
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(0);
    const end = endOfWork(run.mock.calls[0][0].signal).signal;
    expect(end.aborted).toBe(false);
    node.clear();
    node.guard.poll();
    expect(end.reason).toMatchObject({ code: "LEAD_LOST" });
  });

  test("aborts a callback that started in one term when the node holds the lease of a later term", async () => {
    const node = new Node();
    node.renew(300);
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(0);
    node.renew(300, { term: 4 });
    node.guard.poll();
    expect(seen).toEqual(["began under 3", "LEAD_LOST"]);
  });

  test("rejects with the error that its callback throws", async () => {
    const node = new Node();
    node.renew(300);
    await expect(node.guard.lead(() => Promise.reject(new Error("mine")))).rejects.toThrow("mine");
    await expect(
      node.guard.lead(() => {
        throw new Error("at once");
      }),
    ).rejects.toThrow("at once");
  });

  test("yields to the event loop when it is called in a loop, even after the node has stopped", async () => {
    const node = new Node();
    node.renew(300);
    expect(await roundsInATurn(() => node.guard.lead(() => undefined))).toBeLessThan(10);
    node.guard.close();
    const refused = (): Promise<void> => node.guard.lead(() => undefined).catch(() => undefined);
    expect(await roundsInATurn(refused)).toBeLessThan(10);
  });

  test("rejects with the reason of the caller's signal, even if that was already aborted", async () => {
    const node = new Node();
    const caller = new AbortController();
    const waiting = node.guard.lead(() => undefined, { signal: caller.signal });
    caller.abort(new Error("no more"));
    await expect(waiting).rejects.toThrow("no more");
    await expect(node.guard.lead(() => undefined, { signal: caller.signal })).rejects.toThrow("no more");
  });

  test("does not run a waiting callback if the callback of an earlier call has just aborted its AbortSignal", async () => {
    const node = new Node();
    const caller = new AbortController();
    const { seen, run } = work();
    const first = node.guard.lead(() => caller.abort(new Error("no more")), { signal: caller.signal });
    const second = node.guard.lead(run, { signal: caller.signal });
    const refused = expect(second).rejects.toThrow("no more");
    await vi.advanceTimersByTimeAsync(1);
    node.renewAndNotify(300);
    await vi.advanceTimersByTimeAsync(0);
    expect(seen).toEqual([]);
    await Promise.all([first, refused]);
  });

  test("rejects with NODE_STOPPED when the node stops before it leads", async () => {
    const node = new Node();
    const waiting = node.guard.lead(() => undefined);
    node.guard.close();
    await expect(waiting).rejects.toMatchObject({ code: "NODE_STOPPED", values: { node: "n1" } });
  });

  test("aborts a running callback when the node stops, and rejects later calls", async () => {
    const node = new Node();
    node.renew(10_000);
    const { seen, run } = work();
    void node.guard.lead(run);
    await vi.advanceTimersByTimeAsync(0);
    node.guard.close();
    expect(seen).toEqual(["began under 3", "LEAD_LOST"]);
    expect(node.guard.isLeader()).toBe(false);
    await expect(node.guard.lead(() => undefined)).rejects.toMatchObject({ code: "NODE_STOPPED" });
  });
});

describe.each([0, 1, 2, 3, 4, 5])(
  "when the OS pauses the thread in the middle of checking the lease (after %i clock readings)",
  (checks) => {
    /**
     * Calls `lead()` under a lease that begins in `inMs`, and makes the `LeaseGuard` check the lease. To imitate a
     * preemption, `meanwhile` runs at one of the clock readings of that check, or just after it.
     */
    async function interrupted(inMs: number, meanwhile: (node: Node) => void) {
      let left = Number.POSITIVE_INFINITY;
      const monotonicNs = (): bigint => {
        if (left-- === 0) meanwhile(node);
        return CLOCKS.monotonicNs();
      };
      const node: Node = new Node({ ...CLOCKS, monotonicNs });
      node.renew(300, { inMs });
      const { seen, run } = work();
      void node.guard.lead(run);
      await vi.advanceTimersByTimeAsync(0);
      left = checks;
      node.guard.poll();
      while (left >= 0) monotonicNs();
      return seen;
    }

    const pass = (ms: number): void => void vi.setSystemTime(Date.now() + ms);

    test("lead() runs its callback if the lease begins during the pause", async () => {
      const seen = await interrupted(5, () => pass(5));
      await vi.advanceTimersByTimeAsync(5);
      expect(seen).toEqual(["began under 3"]);
    });

    test("lead() aborts its callback if the lease ends during the pause", async () => {
      const seen = await interrupted(0, () => pass(300));
      await vi.advanceTimersByTimeAsync(300);
      expect(seen).toEqual(["began under 3", "LEAD_LOST"]);
    });

    test("lead() keeps its callback running if the lease is renewed in time during the pause", async () => {
      const seen = await interrupted(0, (node) => {
        pass(200);
        node.renew(300);
        pass(200);
      });
      expect(seen).toEqual(["began under 3"]);
    });
  },
);
