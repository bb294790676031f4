/** Runs whole clusters on slow disks, with the default timeouts and in virtual time. */
import { describe, expect, test } from "vitest";
import { whyNotReady } from "../../../../src/lib/node/inspector.ts";
import { DiskLagMonitor } from "../../../../src/lib/operations/diagnostics/disk-lag.ts";
import { nextBetween } from "../../../../src/lib/raft/core/random.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { type Instance, NetworkRig } from "./network-rig.ts";
import { utf8 } from "./rig.ts";

const HUNG = 1e9;
/** An application that runs no work. With one, a transfer is checked before it reaches the core. */
const NO_WORK = { drainMs: 0, isRunning: () => false, isAwaited: () => false, setDraining: () => {} };

/**
 * Starts a cluster with one node for each element of `syncMs`, the duration of that node's disk syncs. A test may
 * change the array later.
 */
async function cluster(syncMs: (number | (() => number))[], { delayMs = 2, priorities = [0], work = undefined } = {}) {
  const rig = new NetworkRig({ size: syncMs.length, delayMs, timing: DEFAULT_TIMING, work });
  const { clock } = rig;
  const nodes: Instance[] = [];
  for (const at of syncMs.keys()) {
    const node = await rig.start(`n${at + 1}`);
    Object.assign(node.state, { priority: priorities[at] ?? 0 });
    node.storage.onAppend = () => {
      const ms = syncMs[at];
      clock.at(clock.nowMs() + (typeof ms === "function" ? ms() : ms), () => node.storage.sync());
    };
    nodes.push(node);
  }
  const leader = () => nodes.find(({ id, state }) => state.role.name === "leader" && !rig.isolated.has(id));
  /** Sends ten writes and ten reads a second for `forMs`, and returns the latencies of those that succeeded. */
  const load = (forMs: number, each = () => {}) => {
    const took = { writes: [], reads: [] };
    for (let ms = 0; ms < forMs; ms += 100) {
      const fromMs = clock.nowMs();
      const into = (list) => (response) => response.type === "ok" && list.push(clock.nowMs() - fromMs);
      leader()?.driver.application.request(
        { type: "propose", clientId: 0, sequence: 0, command: utf8("a") },
        into(took.writes),
      );
      leader()?.driver.application.operatorHost.confirmLeader(into(took.reads));
      clock.pass(100);
      each();
    }
    return took;
  };
  return { rig, clock, nodes, syncMs, leader, load, leaders: () => rig.led.map(({ id }) => id) };
}

/** Returns a running cluster in which n1 leads and all disks are fast. */
async function running(size = 3, options = {}) {
  const started = await cluster(Array(size).fill(1), options);
  started.load(2_000);
  expect(started.leaders()).toEqual(["n1"]);
  return started;
}

/**
 * Returns a running cluster with a function `unready(forMs)`, which puts the cluster under load, checks each node's
 * readiness every 100 ms, and lists the failed checks.
 */
async function probed() {
  const started = await running();
  const { nodes, clock, load } = started;
  const monitors = nodes.map(({ state }) => new DiskLagMonitor(state));
  const unready = (forMs: number) => {
    const found: string[] = [];
    load(forMs, () => {
      for (const [at, { id, state, driver }] of nodes.entries()) {
        monitors[at].poll(clock.nowMs());
        const reason = whyNotReady(state, driver.report(), [], monitors[at].isLagging);
        if (reason !== null) found.push(`${id} ${reason}`);
      }
    });
    return found;
  };
  return { ...started, unready };
}

test("a follower reports that it is not ready once it has lacked a committed entry on its disk for over 5 s", async () => {
  const { syncMs, unready, leaders } = await probed();
  syncMs[2] = 20_000;
  expect(unready(5_000)).toEqual([]);
  unready(500);
  expect(unready(50_000)).toEqual(Array(500).fill("n3 catchingUp"));
  syncMs[2] = 1;
  unready(6_000);
  expect(unready(5_000)).toEqual([]);
  expect(leaders()).toEqual(["n1"]);
});

describe("when all disks are slow", () => {
  test.each([1_200, 5_000])("the leader does not change and reads stay fast, with syncs of %d ms", async (ms) => {
    const { syncMs, load, leaders } = await running();
    syncMs.splice(0, 3, ms, 0.8 * ms, 0.7 * ms);
    const { writes, reads } = load(30_000);
    expect(leaders()).toEqual(["n1"]);
    expect(writes.length).toBeGreaterThan(200);
    expect(reads).toHaveLength(300);
    expect(Math.max(...reads)).toBeLessThan(20);
  });

  test("the leader does not change, although the followers' syncs are sometimes much faster by chance", async () => {
    const { syncMs, load, leaders } = await running();
    const random = { seed: 1 };
    syncMs.fill(3_000);
    load(3_000);
    syncMs.fill(() => nextBetween(random, 10, 3_000));
    load(300_000);
    expect(leaders()).toEqual(["n1"]);
  });

  test.each([
    [1_200, 1_200, 2_900],
    [5_000, 5_000, 5_000],
    [12_000, 11_000, 12_500],
  ])("every node stays ready with syncs of %d, %d and %d ms", async (...times) => {
    const { syncMs, unready } = await probed();
    syncMs.splice(0, 3, ...times);
    expect(unready(200_000)).toEqual([]);
  });

  test("a requested leadership transfer succeeds under load", async () => {
    const { syncMs, load, leaders, nodes } = await running();
    syncMs.fill(2_000);
    load(5_000);
    const done = nodes[0].driver.transferLeadership("n3");
    load(10_000);
    await done;
    expect(leaders()).toEqual(["n1", "n3"]);
  });

  test("the leader does not transfer leadership to a node of higher priority", async () => {
    const { syncMs, load, leaders, nodes } = await running();
    syncMs.fill(2_000);
    load(5_000);
    Object.assign(nodes[1].state, { priority: 5 });
    load(20_000);
    expect(leaders()).toEqual(["n1"]);
  });
});

describe.each([2, 100])("a new cluster with a network delay of %d ms", (delayMs) => {
  test.each([
    [[1_200, 1_200, 1_200]],
    [[5_000, 5_000, 5_000]],
    [[5_000, 3_000, 4_000]],
    [[5_000, 1, HUNG]],
    [[1, 5_000, 5_000]],
    [[1, 1, 5_000, 5_000, 5_000]],
    [[5_000, 4_000, 3_000, 1, 1]],
  ])("elects a leader and keeps it when the nodes' disk syncs take %j ms", async (syncMs) => {
    const { load, leaders, leader } = await cluster(syncMs, { delayMs });
    load(12_000);
    const elected = leader();
    expect(elected?.state.term).toBeLessThanOrEqual(2);
    expect(load(20_000).writes.length).toBeGreaterThan(50);
    expect(leaders()).toEqual([elected.id]);
  });
});

describe("a leader whose disk is much slower than the others", () => {
  test("answers writes at the speed of the followers' disks, and transfers leadership after a few seconds", async () => {
    const { syncMs, load, leaders } = await running();
    syncMs[0] = 800;
    const { writes } = load(2_000);
    expect([writes.length, leaders()]).toEqual([20, ["n1"]]);
    expect(Math.max(...writes)).toBeLessThan(20);
    load(3_000);
    expect(leaders()).toEqual(["n1", "n2"]);
  });

  test("stays leader as long as some fast syncs come between its slow syncs", async () => {
    const { syncMs, load, leaders } = await running();
    let syncs = 0;
    syncMs[0] = () => (++syncs % 3 === 0 ? 1 : 900);
    load(20_000);
    expect(leaders()).toEqual(["n1"]);
  });

  test("stays leader if a follower is cut off, so that every majority needs the slow disk anyway", async () => {
    const { syncMs, load, leaders, rig } = await running();
    rig.isolated.add("n3");
    load(2_000);
    syncMs[0] = 2_000;
    expect(load(20_000).reads).toHaveLength(200);
    expect(leaders()).toEqual(["n1"]);
  });

  test("is replaced by a node with a fast disk just after an election timeout, if its own disk hangs", async () => {
    const { syncMs, load, leaders, clock } = await running(5);
    syncMs[1] = 400;
    load(1_000);
    clock.pass(1_000);
    syncMs[0] = HUNG;
    load(100);
    clock.pass(DEFAULT_TIMING.electionTimeoutMaxMs + DEFAULT_TIMING.heartbeatMs);
    expect(leaders()).toEqual(["n1", "n3"]);
  });

  test("reports a leadership transfer as done although its own disk is slow to store the new term", async () => {
    const { syncMs, clock, nodes } = await running();
    syncMs[0] = 900;
    const done = nodes[0].driver.transferLeadership("n2");
    clock.pass(1_000);
    await expect(done).resolves.toBeUndefined();
  });
});

describe("a leader with a fast disk, under load,", () => {
  test.each([[[1, 280, 280]], [[1, 1, 200]], [[1, 2_000, 2_000]], [[1, 1, 2_000, 2_000, 2_000]]])(
    "hands over to the slow n3 at any point of its sync, if the syncs take %j ms",
    async (times) => {
      for (const share of [0, 1 / 3, 2 / 3]) {
        const { syncMs, load, leaders, nodes, clock } = await running(times.length);
        syncMs.splice(0, times.length, ...times);
        load((2 + share) * times[2]);
        // This entry misses the sync that is running, so n3 needs a second one.
        nodes[0].driver.application.request(
          { type: "propose", clientId: 0, sequence: 0, command: utf8("a") },
          () => {},
        );
        clock.settle();
        const done = nodes[0].driver.transferLeadership("n3");
        load(5 * times[2]);
        await done;
        expect(leaders()).toEqual(["n1", "n3"]);
      }
    },
  );

  test("holds up the writes of a fast majority for no more than the shortest election timeout", async () => {
    const { syncMs, load, leaders, nodes } = await running();
    syncMs[2] = 5_000;
    load(6_000);
    const done = nodes[0].driver.transferLeadership("n3");
    load(600);
    expect([load(1_000).writes.length, leaders()]).toEqual([10, ["n1"]]);
    await expect(done).rejects.toMatchObject({ code: "TIMED_OUT", values: { timeoutMs: 500 } });
  });

  test("refuses at once a target whose single sync outlasts that timeout, and goes on writing", async () => {
    const { syncMs, load, nodes } = await running(3, { work: NO_WORK });
    syncMs[2] = 5_000;
    load(6_000);
    const done = nodes[0].driver.transferLeadership("n3");
    const refusal = expect(done).rejects.toMatchObject({ code: "TIMED_OUT", values: { timeoutMs: 500 } });
    expect(load(500).writes).toHaveLength(5);
    await refusal;
  });

  test("hands over to a target whose disk recovers just after the majority has", async () => {
    const { rig, syncMs, load, leaders, nodes } = await running();
    rig.isolated.add("n2");
    syncMs[2] = 4_000;
    load(2_000);
    syncMs[2] = 1;
    const done = nodes[0].driver.transferLeadership("n3");
    load(1_700);
    rig.isolated.clear();
    load(1_500);
    await done;
    expect(leaders()).toEqual(["n1", "n3"]);
  });

  test("writes again soon after one of two hung followers has recovered, if the other is the target", async () => {
    const { syncMs, load, leaders, nodes } = await running();
    syncMs.fill(HUNG, 1);
    load(6_000);
    const failures = [];
    nodes[0].driver.transferLeadership("n3").catch(({ code }) => failures.push(code));
    load(1_500);
    expect(nodes[0].state.role.transfer).not.toBeNull();
    syncMs[1] = 1;
    nodes[1].storage.sync();
    load(600);
    expect(load(1_000).writes).toHaveLength(10);
    await new Promise(setImmediate);
    expect([failures, leaders()]).toEqual([["TIMED_OUT"], ["n1"]]);
  });

  test("does not refuse a slow target that lags behind a majority which is nearly as slow", async () => {
    const { syncMs, load, leaders, nodes } = await running(3, { work: NO_WORK });
    syncMs.splice(1, 2, 700, 800);
    load(3_000);
    while (nodes[0].state.role.progress.get("n3").matchIndex >= nodes[0].state.commitIndex) load(100);
    const done = nodes[0].driver.transferLeadership("n3");
    await new Promise(setImmediate);
    load(4_000);
    await done;
    expect(leaders()).toEqual(["n1", "n3"]);
  });
});

test("a slow leader hands over to an equally slow target, although a majority of the others is fast", async () => {
  const { syncMs, load, clock, leaders, nodes } = await running(5, { work: NO_WORK });
  syncMs.fill(700, 0, 2);
  load(100);
  clock.pass(1_000);
  load(200);
  const done = nodes[0].driver.transferLeadership("n2");
  await new Promise(setImmediate);
  clock.pass(3_000);
  await done;
  expect(leaders()).toEqual(["n1", "n2"]);
});

test("a leader that was just elected hands over to a node with a slow disk, and not to its silent predecessor", async () => {
  const { rig, syncMs, clock, leader, leaders } = await running(5);
  syncMs.fill(120);
  rig.isolated.add("n1");
  for (let ms = 0; ms < 10_000 && leader() === undefined; ms += 10) clock.pass(10);
  // By now the followers have reported their disks.
  clock.pass(300);
  const done = leader().driver.transferLeadership(null);
  clock.pass(1_000);
  await expect(done).resolves.toBeUndefined();
  expect(leaders()).toHaveLength(3);
});

describe("the node with the highest priority", () => {
  test("gives up leadership while its disk is slow, and leads again only when the disk has recovered", async () => {
    const { syncMs, load, leaders } = await running(3, { priorities: [5] });
    syncMs[0] = 200;
    load(60_000);
    expect(leaders()).toEqual(["n1", "n2"]);
    syncMs[0] = 1;
    load(2_000);
    expect(leaders()).toEqual(["n1", "n2", "n1"]);
  });

  test.each([800, 2_000])("leads less and less often if its syncs take %d ms whenever it leads", async (ms) => {
    const { syncMs, load, leaders, nodes } = await running(3, { priorities: [5] });
    syncMs[0] = () => (nodes[0].state.role.name === "leader" ? ms : 1);
    load(200_000);
    expect(leaders().filter((id) => id === "n1")).toHaveLength(3);
  });
});
