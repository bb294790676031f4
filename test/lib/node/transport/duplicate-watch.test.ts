import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { DuplicateWatch, PRESENCE_GAP_MS } from "../../../../src/lib/node/transport/duplicate-watch.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

class Twin {
  readonly presencesMs: number[] = [];
  readonly named: string[] = [];
  found = 0;
  readonly watch: DuplicateWatch;

  constructor(clock: VirtualClock, send: (answers: string) => void = () => {}) {
    this.watch = new DuplicateWatch({
      clock,
      publishPresence: (answers) => {
        this.presencesMs.push(clock.nowMs());
        this.named.push(answers);
        send(answers);
      },
      onDuplicate: () => {
        this.found += 1;
      },
    });
  }
}

describe("when a node receives a frame with its own node id from another process", () => {
  test("it replies at once, but does not yet report a duplicate node", () => {
    const clock = new VirtualClock();
    const twin = new Twin(clock);
    twin.watch.handleForeignBoot("other", false);
    clock.pass(10_000);
    expect([twin.named, twin.found]).toEqual([["other"], 0]);
  });

  test("it reports a duplicate node only if the frame is a reply to one of its own", () => {
    const clock = new VirtualClock();
    const twin = new Twin(clock);
    for (let ms = 0; ms < 5_000; ms += 1) {
      twin.watch.handleForeignBoot("other", false);
      clock.pass(1);
    }
    expect(twin.found).toBe(0);
    twin.watch.handleForeignBoot("other", true);
    expect(twin.found).toBe(1);
  });

  test("it answers the first at once, and several that follow quickly with a single reply", () => {
    const clock = new VirtualClock();
    const twin = new Twin(clock);
    for (const boot of ["first", "second", "third"]) twin.watch.handleForeignBoot(boot, false);
    clock.pass(PRESENCE_GAP_MS);
    expect(twin.named).toEqual(["first", "third"]);
  });
});

test("a node answers frames that carry its own id at most once in 50 ms, however many arrive", () => {
  const clock = new VirtualClock();
  const twin = new Twin(clock);
  for (let boots = 0; boots < 500; boots += 1) {
    twin.watch.handleForeignBoot(`run-${boots}`, false);
    clock.pass(1);
  }
  const gaps = twin.presencesMs.slice(1).map((atMs, index) => atMs - (twin.presencesMs[index] ?? 0));
  expect(gaps.length).toBeGreaterThan(5);
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(PRESENCE_GAP_MS);
});

test("a second process with the same node id is reported once, however many frames it sends", () => {
  const clock = new VirtualClock();
  const twin = new Twin(clock);
  for (let count = 0; count < 10; count += 1) {
    twin.watch.handleForeignBoot("other", true);
    clock.pass(60);
  }
  expect(twin.found).toBe(1);
});

test("after a duplicate node is detected, silent() resolves only once the last reply to the duplicate has been sent", async () => {
  const clock = new VirtualClock();
  const twin = new Twin(clock);
  await twin.watch.silent();
  const other = new Twin(clock);
  other.watch.handleForeignBoot("x", true);
  let isSilent = false;
  const silent = other.watch.silent().then(() => {
    isSilent = true;
  });
  await Promise.resolve();
  expect(isSilent).toBe(false);
  clock.pass(1000);
  await silent;
  expect(clock.pending).toBe(0);
  const stopped = new Twin(clock);
  stopped.watch.handleForeignBoot("x", true);
  stopped.watch.stop();
  await stopped.watch.silent();
  expect(clock.pending).toBe(0);
});

test("two duplicate nodes both detect each other and then stop sending, whatever the delays and the order", () => {
  const delay = fc.integer({ min: 0, max: 30 });
  fc.assert(
    fc.property(
      fc.infiniteStream(fc.integer({ min: 0, max: 9 })),
      delay,
      delay,
      fc.boolean(),
      (jitter, there, back, isBoth) => {
        const clock = new VirtualClock();
        const jitterMs = (): number => Number(jitter.next().value);
        const twins: Twin[] = [];
        const send = (to: number, delayMs: number) => (answers: string) => {
          const namesIt = answers === `boot-${to}`;
          clock.at(clock.nowMs() + delayMs + jitterMs(), () =>
            twins[to]?.watch.handleForeignBoot(`boot-${1 - to}`, namesIt),
          );
        };
        twins.push(new Twin(clock, send(1, there)), new Twin(clock, send(0, back)));
        send(1, there)("");
        twins[0]?.watch.presencePublished();
        if (isBoth) {
          send(0, back)("");
          twins[1]?.watch.presencePublished();
        }
        clock.pass(2000);
        expect(twins.map((twin) => twin.found)).toEqual([1, 1]);
        for (const twin of twins) expect(twin.presencesMs.length).toBeLessThan(12);
        expect(clock.pending).toBe(0);
      },
    ),
    { numRuns: 500 },
  );
});
