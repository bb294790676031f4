/** Compares the figures that a node computes for its status and its metrics with known values. */
import { expect, test } from "vitest";
import { NodeInspector } from "../../../src/lib/node/inspector.ts";
import { formatMetrics } from "../../../src/lib/operations/probes/prometheus.ts";
import { initialState } from "../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { Store } from "../../../src/lib/store/store.ts";
import { reportOf } from "../../cli/fake-environment.ts";
import { VirtualClock } from "../../support/virtual-clock.ts";

const self = { id: "n2", incarnation: "00" };

const inspectorOf = (store: Store) =>
  new NodeInspector({ ...self, version: "0.0.0", link: { isUp: true }, store, clock: new VirtualClock() });

test.each([
  ["has the committed entries", 70, 50, 40],
  ["has yet to receive some of them", 70, 500, 470],
  ["has had no heartbeat", 70, null, 40],
  ["has caught up", 30, 30, 0],
])("graft_apply_lag_entries counts the unapplied entries of a node that %s", async (_, commitIndex, ofLeader, lag) => {
  const configuration = configurationOfVoters([self]);
  const hardState = { term: 1, votedFor: null };
  const entries = Array.from({ length: 80 }, (_, at) => ({ type: "noOp", index: at + 1, term: 1 }) as const);
  const state = initialState({ self, configuration, hardState, entries, timing: DEFAULT_TIMING, seed: 1 });
  Object.assign(state, { commitIndex, appliedIndex: 30 });
  if (ofLeader !== null) state.applyLag = { targetIndex: ofLeader, targetSetAtMs: 0, isReplaying: false };
  const inspector = inspectorOf(new Store());
  inspector.running = { state, report: () => reportOf("n2"), memory: () => null };
  const metrics = await formatMetrics({ live: true, ready: true, reason: null, error: null }, inspector.sample());
  expect(metrics.split("\n")).toContain(`graft_apply_lag_entries ${lag}`);
});

/** Returns the status of namespaces that each hold one value. A quota of 0 means no limit. */
function statusOfNamespaces(sizes: [name: string, valueBytes: number, quotaBytes: number][]) {
  const store = new Store();
  for (const [at, [name, valueBytes, storeBytes]] of sizes.entries()) {
    const namespace = store.namespaces.add(name, at + 1);
    namespace.state.keys.set("key", new Uint8Array(valueBytes), 1);
    namespace.state.setLimits({ ...namespace.limits, storeBytes });
  }
  return inspectorOf(store).status().namespaces;
}

test("the fullest namespaces are ordered by the share of their quota that they use, and then by their size", () => {
  const { fullest } = statusOfNamespaces([
    ["small, no quota", 1000, 0],
    ["tenth", 100_000, 1_000_000],
    ["large, no quota", 500_000, 0],
    ["nearly full", 9000, 10_000],
    ["half", 50_000, 100_000],
  ]);
  const expected = ["nearly full", "half", "tenth", "large, no quota", "small, no quota", "default"];
  expect(fullest.map(({ name }) => name)).toEqual(expected);
});

test("a status counts all namespaces, and lists the 50 fullest", () => {
  const { count, fullest } = statusOfNamespaces(Array.from({ length: 60 }, (_, at) => [`ns${at}`, 100 * at, 10_000]));
  expect([count, fullest.length, fullest[0].name, fullest.at(-1).name]).toEqual([61, 50, "ns59", "ns10"]);
});
