import { expect, test } from "vitest";
import { LivenessMonitor } from "../../../src/lib/nats/liveness.ts";
import { VirtualClock } from "../../support/virtual-clock.ts";

const KIB = 1024;

/**
 * Returns a fake connection that sends `bytesPerSecond` to the server. A PONG arrives once everything before its PING
 * has been sent.
 */
function connection(bytesPerSecond: number, probe: () => Promise<void> = async () => {}) {
  const clock = new VirtualClock();
  const state = { received: 0, deadAfterMs: null as number | null, probes: 0 };
  const startMs = clock.nowMs();
  let freeAtMs = startMs;
  const monitor = new LivenessMonitor({
    clock,
    intervalMs: 1000,
    bytesReceived: () => state.received,
    ping: () =>
      new Promise((resolve) => {
        if (bytesPerSecond === 0) return;
        clock.at(freeAtMs, () => {
          state.received += 6;
          resolve();
        });
      }),
    probe: () => {
      state.probes += 1;
      return probe();
    },
    onDead: () => {
      state.deadAfterMs = clock.nowMs() - startMs;
    },
  });
  const send = (bytes: number): void => {
    freeAtMs = Math.max(freeAtMs, clock.nowMs()) + (bytes / bytesPerSecond) * 1000;
    monitor.countSent(bytes);
  };
  const run = async (seconds: number, eachSecond = (): void => {}): Promise<void> => {
    for (let second = 0; second < seconds; second += 1) {
      eachSecond();
      clock.pass(1000);
      await new Promise(setImmediate);
    }
  };
  return { clock, state, send, run };
}

const noGreeting = (): Promise<void> => Promise.reject(new Error("no answer"));

test("a silent server is declared dead after three ping intervals, and no timer is left", async () => {
  const { clock, state, run } = connection(0);
  await run(10);
  expect([state.deadAfterMs, state.probes, clock.pending]).toEqual([3000, 0, 0]);
});

test("a connection counts as alive while any bytes arrive, even if no PONG does", async () => {
  const { state, run } = connection(0);
  await run(30, () => {
    state.received += 1;
  });
  expect(state.deadAfterMs).toBeNull();
  await run(2);
  expect(state.deadAfterMs).toBe(32_000);
});

test("a slow connection with a backlog of small messages counts as alive, because the PINGs between the messages are answered", async () => {
  const { state, send, run } = connection(32 * KIB, noGreeting);
  for (let count = 0; count < 1024; count += 1) send(KIB);
  await run(40);
  expect([state.deadAfterMs, state.probes]).toEqual([null, 0]);
});

test("a backlog of small messages does not delay the detection of a dead connection", async () => {
  const { state, send, run } = connection(0);
  for (let count = 0; count < 10_000; count += 1) send(KIB);
  await run(10);
  expect(state.deadAfterMs).toBe(2000);
});

test("a slow connection is not declared dead while it is sending one large message", async () => {
  const { state, send, run } = connection(20 * KIB);
  send(1024 * KIB);
  await run(70);
  expect(state.deadAfterMs).toBeNull();
});

test.each([
  ["greets no new connection", noGreeting, 2000],
  ["still greets new connections", async () => {}, 64_000],
])(
  "a connection that goes silent during a large message is declared dead after a time that depends on the server: here it %s",
  async (_, probe, afterMs) => {
    const { state, send, run } = connection(0, probe);
    send(1024 * KIB);
    await run(70);
    expect(state.deadAfterMs).toBe(afterMs);
  },
);

test("a server is not declared dead if its answer has arrived but a blocked event loop has not read it yet", () => {
  const clock = new VirtualClock();
  const state = { received: 0, isDead: false };
  new LivenessMonitor({
    clock,
    intervalMs: 1000,
    bytesReceived: () => state.received,
    ping: () => new Promise(() => {}),
    probe: noGreeting,
    onDead: () => {
      state.isDead = true;
    },
  });
  clock.pass(1000);
  for (let chunks = 0; chunks < 2; chunks++) {
    clock.freeze(2000);
    clock.fireDue();
  }
  state.received = 6;
  clock.settle();
  expect(state.isDead).toBe(false);
});
