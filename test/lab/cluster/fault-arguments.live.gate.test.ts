/** How the fault methods pass their arguments and defaults to `Cluster.inject`. */
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { Cluster, Duration, FaultOptions, Fault as FaultValue } from "../../../src/index.ts";
import { sharedCluster } from "./shared-cluster.ts";

const shared = sharedCluster();

beforeAll(async () => void (await shared.cluster.connect({ name: "worker" })));

/** Collects the calls of `inject` until the test ends, and injects nothing. */
function recordInjections(): unknown[][] {
  const injected: unknown[][] = [];
  const spy = vi.spyOn(shared.cluster, "inject").mockImplementation(async (...given) => void injected.push(given));
  onTestFinished(() => spy.mockRestore());
  return injected;
}

const nodes = ["n1"];
const links = [{ from: "n1", to: "n2" }];
const n1 = (cluster: Cluster) => cluster.node("n1");
const link = (cluster: Cluster) => cluster.link("n1", "n2");

test.each<[string, (cluster: Cluster) => Promise<void>, FaultValue<string>]>([
  ["slow()", (cluster) => n1(cluster).slow(), { type: "slowLoop", nodes, busyMs: 50, everyMs: 100, forMs: null }],
  ["disk(slow)", (cluster) => n1(cluster).disk("slow"), { type: "disk", nodes, how: { type: "slow", ms: 50 } }],
  ["clock()", (cluster) => n1(cluster).clock({ jumpMs: "-2m" }), { type: "jump", node: "n1", ms: -120_000 }],
  ["corrupt()", (cluster) => n1(cluster).corrupt("snapshot"), { type: "corrupt", nodes, file: "snapshot" }],
  ["clog()", (cluster) => n1(cluster).clog(), { type: "clog", nodes, forMs: null }],
  ["isolate()", (cluster) => n1(cluster).isolate(), { type: "isolate", nodes }],
  ["broker.restart()", (cluster) => cluster.broker.restart(), { type: "broker", downMs: 100 }],
  [
    "link().drop()",
    (cluster) => link(cluster).drop(0.2),
    { type: "link", links, weather: { type: "drop", chance: 0.2 } },
  ],
  [
    "link().delay()",
    (cluster) => link(cluster).delay("1s", "2s"),
    { type: "link", links, weather: { type: "delay", minMs: 1000, maxMs: 2000 } },
  ],
  [
    "link().reorder()",
    (cluster) => link(cluster).reorder("1s"),
    { type: "link", links, weather: { type: "reorder", minMs: 0, maxMs: 1000 } },
  ],
  [
    "link().block()",
    (cluster) => link(cluster).block("Heartbeat"),
    { type: "block", filter: { kind: "Heartbeat", from: "n1", to: "n2" } },
  ],
  [
    "client().delay()",
    (cluster) => cluster.client("worker").delay("2s"),
    { type: "ofClient", client: "worker", how: { type: "delay", ms: 2000 } },
  ],
])("%s injects the fault that its arguments and defaults describe", async (_, call, fault) => {
  const injected = recordInjections();
  await call(shared.cluster);
  expect(injected.map(([given]) => given)).toEqual([fault]);
});

test("every fault method takes its duration either as a plain argument or as the option forMs", async () => {
  const { cluster } = shared;
  const [leader, one, other] = [shared.leader, shared.one, shared.other].map(({ id }) => id);
  const node = cluster.node(one);
  const link = cluster.link(one, other);
  const client = cluster.client("worker");
  type Fault = (forMs: Duration | FaultOptions, options: FaultOptions) => Promise<void>;
  const faults: Fault[] = [
    ...[node.crash, node.pause, node.disconnect, node.clog, node.isolate, node.tearNextWrite, node.wipe].map((method) =>
      method.bind(node),
    ),
    ...[link.drop, link.duplicate, link.corrupt].map((method) => method.bind(link, 0.5)),
    ...[link.delay, link.reorder].map((method) => method.bind(link, 1, 2)),
    ...[link.delay, link.reorder].map((method) => method.bind(link, "20ms-80ms")),
    ...[client.isolate, client.pause].map((method) => method.bind(client)),
    ...[cluster.broker.stop, cluster.broker.pause].map((method) => method.bind(cluster.broker)),
    link.cut.bind(link),
    link.block.bind(link, "AppendEntries"),
    client.delay.bind(client, 5),
    node.disk.bind(node, "full"),
    node.clock.bind(node, { rate: 1.01 }),
    (forMs, options) => cluster.partition([one], [leader, other], forMs, options),
  ];
  await cluster.inject({ type: "isolate", nodes: [one] }, "30s");
  await cluster.inject({ type: "cut", links: [{ from: one, to: leader }] }, { forMs: "30s" });
  await link.delay("5ms", { forMs: "30s" });
  await node.crash("30s");
  expect(cluster.faults.map(({ beganAtMs, endsAtMs }) => Number(endsAtMs) - beganAtMs)).toEqual(Array(4).fill(30_000));
  await expect(cluster.node(other).crash("1s", { force: false })).rejects.toMatchObject({
    code: "FAULT_BREAKS_QUORUM",
  });

  // Each fault method only calls `inject`, so the remaining checks record those calls instead of injecting the faults.
  const injected = recordInjections();
  for (const fault of faults) for (const forMs of ["2s", 2000, { forMs: "2s" }]) await fault(forMs, { force: true });
  expect(injected.map(([, options]) => options)).toEqual(Array(3 * faults.length).fill({ forMs: 2000, force: true }));
  await cluster.broker.restart({ forMs: "2s" });
  expect(injected.at(-1)?.[0]).toEqual({ type: "broker", downMs: 2000 });
  await node.isolate(null as never);
  expect(injected.at(-1)?.[1]).toMatchObject({ forMs: null });

  for (const fault of faults) await expect(fault("1s", "2s" as never)).rejects.toThrow(/1s and 2s.*only one duration/);
  await expect(node.crash("1s", { forMs: "2s" })).rejects.toThrow("only one duration");
  await expect(node.slow("80ms", "100ms")).rejects.toThrow("only one duration");
  await expect(node.slow(80 as never)).rejects.toThrow("{ busyMs: 80 }");
  await expect(node.disk("slow", 200)).rejects.toThrow("{ ms: 200 }");

  injected.length = 0;
  await link.delay("20ms-80ms", "2s");
  for (const forMs of ["2s", { forMs: 2000 }]) await Promise.all([node.slow(forMs), node.disk("slow", forMs)]);
  await node.pause("1s", { forMs: "2s" });
  await node.slow({ forMs: "1s" }, { forMs: "2s" });
  expect(injected[0]?.[0]).toMatchObject({ weather: { minMs: 20, maxMs: 80 } });
  expect(injected.map(([, options]) => options)).toMatchObject(Array(7).fill({ forMs: 2000 }));
});
