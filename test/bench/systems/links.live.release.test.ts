/** The slow links of the benchmarks are exactly as slow as their cases say. Sockets are real, and time is virtual. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { LongLink } from "../../../bench/systems/degraded/long-link.ts";
import { SharedLink } from "../../../bench/systems/neighbours/shared-link.ts";

/** Sends 20 bytes over the link, and returns the virtual time until it has passed them on. */
async function crossingMs(link: LongLink | SharedLink): Promise<number> {
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const near = connect(await link.route((server.address() as AddressInfo).port), "127.0.0.1");
  const [far] = await once(server, "connection");
  onTestFinished(() => {
    vi.useRealTimers();
    for (const socket of [near, far]) socket.destroy();
    server.close();
  });
  const startedMs = performance.now();
  near.write(Buffer.alloc(20));
  while (vi.getTimerCount() === 0) await nextTurn();
  await Promise.all([once(far, "data"), vi.runAllTimersAsync()]);
  return performance.now() - startedMs;
}

test("a long link holds bytes back for its delay", async () => {
  const link = new LongLink();
  link.delayMs = 50;
  expect(await crossingMs(link)).toBe(50);
  // The end of the connection must not leave a timer to the next test.
  link.delayMs = 0;
});

test("a link of 500 bytes a second takes 40 ms for 20 bytes, less the millisecond that a timer cannot wait", async () => {
  const link = new SharedLink(500);
  onTestFinished(() => link.close());
  expect(await crossingMs(link)).toBe(39);
});
