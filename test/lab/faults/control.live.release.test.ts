/** Tests the fault injector: which faults it refuses, how long faults last, and its check that a quorum remains. */

import { describe, expect, onTestFinished, test } from "vitest";
import { DataFolder } from "../../../src/lab/cluster/data-folder.ts";
import { FaultInjector } from "../../../src/lab/cluster/faults/fault-injector.ts";
import { faultyCluster } from "../../../src/lab/cluster/faults/faulty-cluster.ts";
import { shortageOf } from "../../../src/lab/cluster/faults/quorum.ts";
import { FreezeCell, newFreezeBuffer } from "../../../src/lab/cluster/freeze-cell.ts";
import { LabWorker } from "../../../src/lab/cluster/lab-worker.ts";
import type { Fault } from "../../../src/lab/faults/fault.ts";
import { MESSAGE_KINDS } from "../../../src/lab/faults/message-kinds.ts";
import type { NodeFaults } from "../../../src/lab/faults/node-faults.ts";
import { NO_FAULTS } from "../../../src/lab/faults/node-plan.ts";
import { NO_PLACES } from "../../../src/lab/faults/sites.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import type { NodeReport } from "../../../src/lib/raft/driver/report.ts";
import { testFolder, workerOptions } from "../../support/live-cluster.ts";
import { ended, faultBench, nobody, sharedBench } from "./bench.ts";

const healedBench = sharedBench();

const BROKEN = { code: "FAULT_BREAKS_QUORUM" };

test("a fault that would break the quorum is refused with the reason, unless it is forced", async () => {
  const { cluster, leader, followers } = await faultBench();
  const [one = nobody(), other = nobody()] = followers;
  await cluster.node(one).isolate("60s");
  await expect(cluster.node(other).pause("60s")).rejects.toMatchObject({
    ...BROKEN,
    message: expect.stringContaining("2 are needed"),
    values: { fault: `pause ${other}`, needed: 2, left: expect.any(String) },
  });
  expect(cluster.faults).toHaveLength(1);
  expect((await cluster.node(other).report()).id).toBe(other);
  for (const refused of [
    cluster.inject({ type: "crash", nodes: [leader] }),
    cluster.inject({ type: "disk", nodes: [other], how: { type: "stuck" } }),
    cluster.links(leader, other).cut(),
    cluster.node(leader).disconnect(),
    cluster.broker.pause(),
    cluster.inject({ type: "restart", nodes: [other] }),
  ])
    await expect(refused).rejects.toMatchObject(BROKEN);
  expect(cluster.faults).toHaveLength(1);
  await cluster.node(other).pause("60s", { force: true });
  expect(cluster.faults).toHaveLength(2);
});

test("a fault that is harmless during a broker outage is refused if it would break the quorum once the broker is back", async () => {
  const { cluster, leader, followers } = await faultBench();
  const [one = nobody(), other = nobody()] = followers;
  await cluster.broker.pause("60s", { force: true });
  await cluster.inject({ type: "crash", nodes: followers }, { forMs: 50_000 });
  await cluster.node(leader).pause("50s");
  // The broker returns after 60 s and `one` only after 70 s. In between, a crash of `other` would break the quorum.
  await cluster.inject({ type: "crash", nodes: [one] }, { forMs: 70_000 });
  for (const forMs of [65_000, null])
    await expect(cluster.inject({ type: "crash", nodes: [other] }, { forMs })).rejects.toMatchObject({
      ...BROKEN,
      values: { left: leader, needed: 2 },
    });
  await cluster.inject({ type: "crash", nodes: [other] }, { forMs: 55_000 });
});

test("a crash of several nodes that is refused takes none of them down", async () => {
  const { cluster, followers } = await healedBench();
  await expect(cluster.inject({ type: "crash", nodes: followers })).rejects.toMatchObject(BROKEN);
  expect(cluster.nodeIds.every((id) => cluster.node(id).running)).toBe(true);
});

test("a fault with an unknown node or an invalid argument is refused", async () => {
  const { cluster } = await healedBench();
  const refused: readonly [Promise<void>, string][] = [
    [cluster.inject({ type: "crash", nodes: ["n9"] }), "UNKNOWN_NODE"],
    [cluster.link("n1", "n9").cut(), "UNKNOWN_NODE"],
    [cluster.partition(["n1"]), "INVALID_OPTION"],
    [cluster.partition(["n1", "n2"], ["n2"]), "INVALID_OPTION"],
    [cluster.link("n1", "n2").drop(1.5), "INVALID_OPTION"],
    [cluster.link("n1", "n2").delay(20, 10), "INVALID_OPTION"],
    [cluster.link("n1", "n2").block("Gossip"), "INVALID_OPTION"],
    [cluster.inject({ type: "clients", count: 3 }), "INVALID_OPTION"],
    [cluster.inject({ type: "powerLoss", nodes: ["n1"] } as never), "INVALID_OPTION"],
    [cluster.inject({ type: "suspend", nodes: ["n1"], forMs: 5 } as never), "INVALID_OPTION"],
    [cluster.node("n1").slow({ busyMs: 20, everyMs: 10 }), "INVALID_OPTION"],
    [cluster.node("n1").pause(0), "INVALID_OPTION"],
    [cluster.node("n1").pause("soon"), "INVALID_OPTION"],
    [cluster.broker.stop("later"), "INVALID_OPTION"],
  ];
  for (const [promise, code] of refused) await expect(promise).rejects.toMatchObject({ code });
  expect(cluster.faults).toEqual([]);
});

test("a fault lasts as long as requested, 60 s by default, and emits events when it begins and ends", async () => {
  const { cluster, events, event } = await faultBench();
  await cluster.link("n1", "n2").drop(0.1);
  await cluster.inject({ type: "jump", node: "n1", ms: 5 }, { forMs: null });
  await cluster.node("n2").slow({ busyMs: 1, everyMs: 50 }, { forMs: 100 });
  const [usual, endless] = cluster.faults;
  // The short fault may have ended already.
  const short = events.findLast((one) => one.type === "faultBegan")?.active;
  expect(usual).toMatchObject({ id: 1, endsAtMs: (usual?.beganAtMs ?? 0) + 60_000 });
  expect(endless).toMatchObject({ id: 2, endsAtMs: null });
  expect(await event(ended("slowLoop"))).toEqual({
    type: "faultEnded",
    statement: "slow n2 1ms every 50ms for 100ms",
    active: short,
  });
  expect(cluster.faults.map(({ id }) => id)).toEqual([1, 2]);
  await cluster.heal();
  expect(events.filter(({ type }) => type === "faultBegan")).toHaveLength(3);
  expect(events.filter(({ type }) => type === "faultEnded")).toHaveLength(3);
});

test("lost disks are replaced one at a time, and a refused replacement is retried by the next heal", async () => {
  const nodes = new Map(["n1", "n2", "n3", "n4", "n5"].map((id) => [id, { running: true }]));
  const replaced: string[] = [];
  let isChanging = false;
  let refusals = 3;
  const injector: FaultInjector = new FaultInjector({
    places: NO_PLACES,
    nodeIds: [...nodes.keys()],
    isSigned: false,
    hasBroker: false,
    faultyNode: (id) => {
      const node = nodes.get(id) ?? nobody();
      return {
        running: node.running,
        dismissals: 0,
        isDismissed: false,
        terminate: async () => void Object.assign(node, { running: false }),
        shutDown: nobody,
        restart: () => Promise.reject(new GraftError("INVALID_OPTION", "it has no folder")),
        freeze: nobody,
        thaw: () => undefined,
        setFaults: async () => undefined,
      };
    },
    faultyBroker: nobody,
    loseDisk: async () => undefined,
    async replace(id) {
      const isAsBefore = injector.nodeIsNew(id);
      if (isChanging || refusals > 0) {
        refusals -= 1;
        isAsBefore();
        throw new GraftError("CHANGE_UNDER_WAY", "one at a time");
      }
      isChanging = true;
      await new Promise((resolve) => setImmediate(resolve));
      isChanging = false;
      replaced.push(id);
      Object.assign(nodes.get(id) ?? nobody(), { running: true });
      injector.nodeVotes(id);
    },
    flipBit: nobody,
    onListed: () => undefined,
    onUnlisted: () => undefined,
    hasCaughtUp: nobody,
    onStaysDown: nobody,
  });
  await injector.inject({ type: "wipe", nodes: ["n1", "n2"] }, {});
  await expect(injector.heal()).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  expect(replaced).toEqual(["n2"]);
  await injector.heal();
  expect(replaced).toEqual(["n2", "n1"]);
});

test("heal tries once to replace a lost disk, and rejects if there is no leader", async () => {
  let tries = 0;
  const nothing = async (): Promise<void> => undefined;
  const node = {
    running: true,
    dismissals: 0,
    isDismissed: false,
    shutDown: nobody,
    restart: nobody,
    freeze: nobody,
    thaw: nobody,
    async terminate() {
      node.running = false;
    },
    setFaults: nothing,
  };
  const injector = new FaultInjector({
    places: NO_PLACES,
    nodeIds: ["n1"],
    isSigned: false,
    hasBroker: false,
    faultyBroker: nobody,
    flipBit: nobody,
    faultyNode: () => node,
    loseDisk: nothing,
    async replace() {
      tries += 1;
      throw new GraftError("TIMED_OUT", "no leader");
    },
    onListed: () => undefined,
    onUnlisted: () => undefined,
    hasCaughtUp: nobody,
    onStaysDown: nobody,
  });
  await injector.inject({ type: "wipe", nodes: ["n1"] }, { force: true });
  await expect(injector.heal()).rejects.toMatchObject({ code: "TIMED_OUT" });
  expect(tries).toBe(1);
});

test("removing a node ends the faults that affected only that node", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody(), other = nobody()] = followers;
  await cluster.inject({ type: "crash", nodes: [one] });
  await cluster.links(one, other).drop(0.01);
  await cluster.links(null, null).drop(0.01);
  await cluster.remove(one);
  expect(cluster.faults.map(({ fault }) => fault.type)).toEqual(["link", "link"]);
});

test("a new node counts toward the quorum once it has caught up and votes", async () => {
  const nodeIds = ["n1", "n2", "n3"];
  const voters = ["n1", "n3"].map((id) => ({ id, incarnation: `disk of ${id}` }));
  const node = (id: string) => {
    const nothing = async (): Promise<void> => undefined;
    const does = {
      terminate: nothing,
      shutDown: nothing,
      restart: nothing,
      freeze: nothing,
      thaw: nobody,
      setFaults: nothing,
    };
    const log = { role: "leader", term: 1, voters, outgoing: [], lastIndex: 7, commitIndex: 7 };
    const report = async () => ({ id, incarnation: `disk of ${id}`, ...log }) as unknown as NodeReport;
    return { ...does, running: true, dismissals: 0, isDismissed: false, report };
  };
  const cluster = { nodeIds, places: NO_PLACES, leader: "n1", node, replace: nobody };
  const broker = new Promise<never>(() => undefined);
  const clients = { pause: nobody, setFaults: async () => undefined };
  const injector = new FaultInjector(
    faultyCluster(
      cluster,
      new DataFolder("none", false),
      broker,
      { nats: ["nats://their.own"] },
      () => undefined,
      clients,
    ),
  );
  injector.nodeIsNew("n2");
  await expect(injector.inject({ type: "crash", nodes: ["n3"] }, {})).rejects.toMatchObject(BROKEN);
  voters.push({ id: "n2", incarnation: "disk of n2" });
  await injector.inject({ type: "crash", nodes: ["n3"] }, {});
});

test("a closed cluster refuses new faults, and does not wait for active ones", async () => {
  const { cluster, events } = await faultBench();
  const isBack = cluster.broker.restart("1h");
  await cluster.close();
  await isBack;
  const reported = events.length;
  await expect(cluster.partition(["n1"], ["n2", "n3"])).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
  await expect(cluster.broker.pause("1s", { force: true })).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
  expect(events).toHaveLength(reported);
});

test("injecting a fault does not wait for a hung node", async () => {
  const { cluster, followers } = await faultBench();
  const [hung = nobody(), other = nobody()] = followers;
  await cluster.node(hung).freeze(60_000);
  await cluster.links(hung, other).drop(0.1);
  expect(cluster.faults).toHaveLength(1);
});

test("a frozen thread resumes by itself when its time is over", () => {
  const cell = new FreezeCell(newFreezeBuffer());
  cell.set(50);
  const fromMs = performance.now();
  cell.freeze(() => undefined);
  expect(performance.now() - fromMs).toBeGreaterThanOrEqual(49);
  expect(cell.isFrozen).toBe(false);
});

test("a worker can be frozen again right after a thaw, before its thread has woken up", async () => {
  const worker = new LabWorker(workerOptions(await testFolder()), () => undefined);
  onTestFinished(() => worker.terminate());
  for (let pauses = 0; pauses < 200; pauses += 1) {
    await worker.freeze(60_000);
    worker.thaw();
  }
});

describe("the check that a fault leaves a quorum", () => {
  const nodes = ["n1", "n2", "n3", "n4", "n5"];
  const leftBy = (...faults: Fault<string>[]) =>
    shortageOf({ nodes, running: nodes, faults })?.together.length ?? "kept";

  test.each<[string, Fault<string>, number | "kept"]>([
    [
      "a minority is cut off",
      {
        type: "partition",
        sides: [
          ["n1", "n2"],
          ["n3", "n4", "n5"],
        ],
      },
      "kept",
    ],
    ["nobody has a majority", { type: "partition", sides: [["n1", "n2"], ["n3", "n4"], ["n5"]] }, 2],
    [
      "one node bridges the sides of a partition",
      {
        type: "partition",
        sides: [
          ["n1", "n2"],
          ["n4", "n5"],
        ],
      },
      "kept",
    ],
    ["three are isolated", { type: "isolate", nodes: ["n1", "n2", "n3"] }, 2],
    ["three are restarted at once", { type: "restart", nodes: ["n1", "n2", "n3"] }, 2],
    ["every link is cut", { type: "cut", links: [{ from: null, to: null }] }, 1],
    ["a disk is slow", { type: "disk", nodes, how: { type: "slow", ms: 9 } }, "kept"],
    ["disks are full", { type: "disk", nodes: ["n1", "n2", "n3"], how: { type: "full" } }, 2],
    [
      "messages are lost now and then",
      { type: "link", links: [{ from: null, to: null }], weather: { type: "drop", chance: 0.5 } },
      "kept",
    ],
    [
      "all messages are lost",
      { type: "link", links: [{ from: null, to: null }], weather: { type: "drop", chance: 1 } },
      1,
    ],
    ["a kind of message is blocked", { type: "block", filter: { kind: "Heartbeat", from: null, to: null } }, 1],
    ["the broker is paused", { type: "brokerPause", forMs: null }, 0],
  ])("counts the nodes that stay connected when %s", (_, fault, left) => {
    expect(leftBy(fault)).toBe(left);
  });

  test("allows blocking a type of message only if a quorum can work without that type", () => {
    const isHarmless = (kind: string) => leftBy({ type: "block", filter: { kind, from: null, to: null } }) === "kept";
    expect(Object.keys(MESSAGE_KINDS).filter(isHarmless)).toEqual([
      "InstallSnapshot",
      "InstallSnapshotAnswer",
      "ReadIndex",
      "ReadIndexAnswer",
      "TimeoutNow",
    ]);
    expect(leftBy({ type: "block", filter: { kind: null, from: null, to: null } })).toBe(1);
  });

  test("adds up nodes that are down, paused and isolated", () => {
    const faults: Fault<string>[] = [
      { type: "pause", nodes: ["n1"], forMs: null },
      { type: "isolate", nodes: ["n2"] },
    ];
    expect(shortageOf({ nodes, running: nodes, faults })).toBe(null);
    expect(shortageOf({ nodes, running: nodes.slice(0, 4), faults })).toEqual({ together: ["n3", "n4"], needed: 3 });
  });
});

test("a fault is printed in the syntax of the scenario language", () => {
  const lines = [
    "pause n2 for 300ms",
    "clog n1 n2",
    "disconnect n1 for 20ms",
    "slow n2 20ms every 100ms for 3000ms",
    "tear n2",
    "power loss n1",
    "cut n1 > n2",
    "cut n1 <> n2",
    "partition n1 n2 | n3",
    "isolate n1",
    "heal",
    "link all > n1 drop 30%",
    "link n1 <> n2 delay 20ms..80ms",
    "link n1 > n2 corrupt 1%",
    "block AppendEntries from n1 to n2",
    "block any",
    "clock n2 drift +1%",
    "clock n2 drift -1%",
    "clock n3 jump 5000ms",
    "disk n1 slow 50ms",
    "disk n1 n2 fails fsync",
    "disk n1 well",
    "corrupt n1 log",
    "broker restart for 100ms",
    "broker stop for 100ms",
    "broker pause",
    "crash n1",
    "wipe n1",
  ];
  const { statements } = parseScenario(["cluster of 3", ...lines].join("\n"));
  expect(statements.map(({ action }) => faultText(action as Fault<string>))).toEqual(lines);
});

const BAD: NodeFaults = {
  links: [{ from: null, to: null, types: null, effect: { type: "cut" } }],
  disconnected: true,
  clogged: true,
  disk: { ...NO_FAULTS.disk, failsFsync: true },
  tornWrite: true,
  clockRate: 1,
  wallAheadMs: 0,
  busy: null,
};

describe("a lab worker", () => {
  const opened = async (faults = BAD): Promise<unknown> => {
    const worker = new LabWorker(workerOptions(await testFolder()), () => undefined);
    onTestFinished(() => worker.terminate());
    await worker.call((api) => api.setFaults(faults));
    return worker.call((api) => api.open(["nats://me:s3cret@127.0.0.1:1"])).catch((error: unknown) => error);
  };

  test("applies a fault that was injected before its node started", async () => {
    expect(await opened()).toMatchObject({ message: expect.stringContaining("EIO") });
  });

  test("that a fault cuts off from NATS reports the server's address without the password", async () => {
    const message = "No NATS server answered at nats://127.0.0.1:1, because an injected fault disconnects this node.";
    expect(await opened({ ...BAD, disk: NO_FAULTS.disk, tornWrite: false })).toMatchObject({ message });
  });
});
