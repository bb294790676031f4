/**
 * Records every step of the Raft core in simulated clusters, through crashes, snapshots, membership changes and disk
 * failures. Each node's recording must replay bit for bit, which fails if any code changes the core's state outside
 * `step`.
 */
import { afterEach, expect, test, vi } from "vitest";
import { replay } from "../../../../src/lab/simulator/search/replay.ts";
import { FlightRecorder } from "../../../../src/lib/operations/diagnostics/recorder/flight-recorder.ts";
import { decodeRecording } from "../../../../src/lib/operations/diagnostics/recorder/recording.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import type * as StepModule from "../../../../src/lib/raft/core/step.ts";

const SEEDS_MAX = 100;
const KINDS = ["propose", "readIndex", "snapshotSaved", "changeMembers"];

afterEach(() => {
  vi.doUnmock("../../../../src/lib/raft/core/step.ts");
  vi.resetModules();
});

test("the recordings of simulated clusters stay small, and replay bit for bit", {
  timeout: 1_200_000,
}, async () => {
  const recorders = new Map<ServerState, FlightRecorder>();
  vi.resetModules();
  vi.doMock("../../../../src/lib/raft/core/step.ts", async (original) => {
    const { step } = await original<typeof StepModule>();
    const recorded: typeof step = (state, event, nowMs) => {
      const recorder = recorders.get(state) ?? recorderOf(state);
      recorders.set(state, recorder);
      recorder.recordEvent(event, nowMs);
      const effects = step(state, event, nowMs);
      recorder.recordEffects(effects);
      return effects;
    };
    return { step: recorded };
  });
  const { simulate } = await import("../../../../src/lab/simulator/search/run.ts");
  const seen = { instances: 0, steps: 0, dropped: 0, kinds: new Set<string>() };
  const isEnough = () =>
    seen.instances > 20 && seen.steps > 5_000 && seen.dropped > 500 && KINDS.every((kind) => seen.kinds.has(kind));
  for (let seed = 1; seed <= SEEDS_MAX && !isEnough(); seed++) {
    const { violations, faults } = await simulate(
      { seed, nodes: null, profile: "members" },
      { workloads: ["bystander", "keys"] },
    );
    expect(violations).toEqual([]);
    // Skip runs with the fault changeLease. It edits the state of running nodes directly, so their recordings cannot
    // replay.
    if ("changeLease" in faults) recorders.clear();
    for (const recorder of recorders.values()) {
      const recording = decodeRecording(Buffer.from(recorder.recording(null)));
      const replayed = replay(recording, ({ event }) => seen.kinds.add(event.type));
      expect({ seed, node: recording.header.node, ...replayed }).toMatchObject({ difference: null, broken: null });
      seen.instances += 1;
      seen.steps += recording.header.steps;
      seen.dropped += recording.header.firstStep - 1;
    }
    recorders.clear();
  }
  expect(seen.instances).toBeGreaterThan(20);
  expect(seen.steps).toBeGreaterThan(5_000);
  expect(seen.dropped).toBeGreaterThan(500);
  expect([...seen.kinds]).toEqual(expect.arrayContaining(KINDS));
});

const recorderOf = (state: ServerState): FlightRecorder =>
  new FlightRecorder({ state, cluster: "c", bytesMax: 40_000, wallMs: () => 0, save: async () => "" });
