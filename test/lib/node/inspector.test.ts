/** Compares the figures that a node computes for its status and its metrics with known values. */
import { expect, test } from "vitest";
import { alarmText } from "../../../src/i18n/status-messages.ts";
import { NodeInspector } from "../../../src/lib/node/inspector.ts";
import { NatsClientListener } from "../../../src/lib/node/server/client-listener.ts";
import type { StoreCoordinator } from "../../../src/lib/node/server/coordinator/coordinator.ts";
import { formatMetrics } from "../../../src/lib/operations/probes/prometheus.ts";
import { initialState } from "../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { Store } from "../../../src/lib/store/store.ts";
import { reportOf } from "../../cli/fake-environment.ts";
import { ScriptedLink } from "../../support/scripted-link.ts";
import { VirtualClock } from "../../support/virtual-clock.ts";

const self = { id: "n2", incarnation: "00" };

const log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

const inspectorOf = (store: Store) =>
  new NodeInspector({ ...self, version: "0.0.0", link: { isUp: true }, store, clock: new VirtualClock(), log });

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

type Sizes = [name: string, valueBytes: number, quotaBytes: number][];

/** Returns a store whose namespaces each hold one value. A quota of 0 means no limit. */
function storeOf(sizes: Sizes): Store {
  const store = new Store();
  for (const [at, [name, valueBytes, storeBytes]] of sizes.entries()) {
    const namespace = store.namespaces.add(name, at + 1);
    namespace.state.keys.set("key", new Uint8Array(valueBytes), 1);
    namespace.state.setLimits({ ...namespace.limits, storeBytes });
  }
  return store;
}

const statusOfNamespaces = (sizes: Sizes) => inspectorOf(storeOf(sizes)).status().namespaces;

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

test("the 50 namespaces whose limits are reported are those nearest to one, although they hold the least data", () => {
  const store = storeOf(Array.from({ length: 60 }, (_, at) => [`ns${at}`, 6000 - 100 * at, 10_000]));
  const small = store.namespaces.get("ns59");
  small.state.setLimits({ ...small.limits, watchers: 10 });
  const watchers: Record<string, number> = { ns58: 500, ns59: 9 };
  const inspector = inspectorOf(store);
  inspector.coordinator = { watcherCountIn: ({ name }) => watchers[name] ?? 0 } as StoreCoordinator;
  const { limitUse } = inspector.sample();
  expect(limitUse).toHaveLength(50);
  expect(limitUse.slice(0, 2)).toMatchObject([
    { namespace: "ns59", used: { watchers: 9 }, allowed: { watchers: 10 } },
    { namespace: "ns58", used: { watchers: 500 }, allowed: { watchers: 10_000 } },
  ]);
});

test("the alarm quota advises a command that changes the full namespace, and not default", () => {
  const configuration = configurationOfVoters([self]);
  const hardState = { term: 1, votedFor: null };
  const state = initialState({ self, configuration, hardState, entries: [], timing: DEFAULT_TIMING, seed: 1 });
  const inspector = inspectorOf(storeOf([["shop", 9500, 10_000]]));
  inspector.running = { state, report: () => reportOf("n2"), memory: () => null };
  expect(inspector.status().alarms).toMatchObject([
    { type: "quota", message: expect.stringContaining("graft limits set --namespace shop storeBytes=") },
  ]);
});

test.each([
  [50_000, /state machine holds/, /状态机占/],
  [15_000, /[Dd]elete keys/, /删除一些键/],
])("the memory alarm compares a state machine of %i bytes with all namespaces together", (stateBytes, en, zh) => {
  const configuration = configurationOfVoters([self]);
  const hardState = { term: 1, votedFor: null };
  const state = initialState({ self, configuration, hardState, entries: [], timing: DEFAULT_TIMING, seed: 1 });
  const store = storeOf([
    ["shop", 10_000, 0],
    ["bank", 10_000, 0],
  ]);
  store.namespaces.alarm.node = "n3";
  const inspector = inspectorOf(store);
  inspector.running = { state, report: () => reportOf("n2"), memory: () => null };
  inspector.typedMachine = { hasOutcomes: true, stateBytes } as NodeInspector["typedMachine"];
  const [alarm] = inspector.status().alarms;
  expect([alarm.message, alarmText(alarm, "en"), alarmText(alarm, "zh")]).toEqual(
    [en, en, zh].map((advice) => expect.stringMatching(advice)),
  );
});

test("the status has the other cluster that clients ask for, and no such field before", () => {
  const clock = new VirtualClock();
  const link = new ScriptedLink();
  const inspector = inspectorOf(new Store());
  inspector.listener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n2", clock });
  for (let request = 0; request < 4; request += 1) {
    expect(inspector.status()).not.toHaveProperty("expectedClusters");
    inspector.listener.expectedClusters.noteRequest("c0");
    clock.pass(20_000);
  }
  expect(inspector.status().expectedClusters).toEqual([{ clusterId: "c0", durationMs: 60_000 }]);
});
