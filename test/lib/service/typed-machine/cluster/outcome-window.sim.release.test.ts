/** Real clients send typed commands to a simulated cluster whose network or disks are slow, in virtual time. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { newHostLink } from "../../../../../src/lab/simulator/environment/host-link.ts";
import { OutcomeWindow } from "../../../../../src/lib/service/typed-machine/cluster/outcome-window.ts";
import { defineMachine } from "../../../../../src/lib/service/typed-machine/definition.ts";
import { TypedMachine } from "../../../../../src/lib/service/typed-machine/typed-machine.ts";
import { Simulation } from "../../../client/simulated.ts";

const pages = defineMachine({
  initial: () => ({ version: 0, page: "" }),
  commands: {
    render(state, bytes: number) {
      state.version += 1;
      state.page = String(state.version % 10).repeat(bytes);
    },
    version: (state) => state.version,
  },
});

interface Site {
  /** The bandwidth of each node. */
  readonly bytesPerSecond?: number;
  readonly syncMs?: number;
  /** What each node's link adds to a round trip to NATS. */
  readonly distanceMs?: number;
}

async function on<Result>(site: Site, body: (sim: Simulation) => Promise<Result>): Promise<Result> {
  const sim = new Simulation("cluster of 3, election timeout 3s..6s, heartbeat 100ms", 1);
  const { environment } = sim;
  for (const node of sim.nodes) {
    node.createStateMachine = () => new TypedMachine(pages);
    node.disk.slowMs = site.syncMs ?? 0;
    environment.conditions.extraHopMs.set(node.id, (site.distanceMs ?? 0) / 2);
    environment.hostLinks.set(node.id, newHostLink(site.bytesPerSecond ?? 125e6));
  }
  await environment.form();
  let isOver = false;
  const result = sim.leader().then(() => body(sim));
  void Promise.allSettled([result]).then(() => {
    isOver = true;
  });
  await environment.pass(600_000, () => isOver);
  expect([isOver, environment.violations]).toEqual([true, []]);
  return result;
}

/** Returns the time that one client needs for a burst of `count` commands, each of which changes `bytes`. */
async function burstMs(sim: Simulation, count: number, bytes: number): Promise<number> {
  const { commands } = sim.client({ callTimeoutMs: 120_000 }).machine<typeof pages>();
  await commands.version();
  const startMs = sim.now;
  await Promise.all(Array.from({ length: count }, () => commands.render(bytes)));
  return sim.now - startMs;
}

/** Repeats `call` until `load` has ended, and returns the longest time that it has taken. */
async function longestWaitMs(sim: Simulation, load: Promise<unknown>, call: () => Promise<unknown>): Promise<number> {
  let isOver = false;
  void Promise.allSettled([load]).then(() => {
    isOver = true;
  });
  let longestMs = 0;
  while (!isOver) {
    const startMs = sim.now;
    await call();
    longestMs = Math.max(longestMs, sim.now - startMs);
    await sim.sleep(300);
  }
  return longestMs;
}

afterEach(() => vi.restoreAllMocks());

describe("on links of 4 Mbit/s", () => {
  const SITE = { bytesPerSecond: 500_000 };

  test.each([
    [50, 100_000],
    [1, 10_000_000],
  ])("%i outcomes of %i bytes keep the link busy, and delay another client's put only a little", (count, bytes) =>
    on(SITE, async (sim) => {
      const { kv } = sim.client();
      const load = burstMs(sim, count, bytes);
      const waitMs = await longestWaitMs(sim, load, () => kv.put("k", "v"));
      expect(waitMs).toBeLessThan(2_500);
      // The leader's link may carry each entry once for each follower.
      expect(await load).toBeLessThan((1.1 * 2 * count * bytes * 1000) / SITE.bytesPerSecond);
    }),
  );

  test("another client's typed command passes a burst of large outcomes", () =>
    on(SITE, async (sim) => {
      const { commands } = sim.client().machine<typeof pages>();
      const waitMs = await longestWaitMs(sim, burstMs(sim, 50, 100_000), () => commands.version());
      expect(waitMs).toBeLessThan(3_000);
    }));
});

describe.each<Site>([{ syncMs: 200 }, { distanceMs: 100 }])("with %j", (site) => {
  test.each([
    [3_000, 10],
    [1_000, 2_000],
  ])("%i outcomes of %i bytes take no longer than without the window", async (count, bytes) => {
    const withMs = await on(site, (sim) => burstMs(sim, count, bytes));
    vi.spyOn(OutcomeWindow.prototype, "hasRoom", "get").mockReturnValue(true);
    const withoutMs = await on(site, (sim) => burstMs(sim, count, bytes));
    expect(withMs).toBeLessThanOrEqual(withoutMs);
  });
});
