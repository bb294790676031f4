/**
 * Tests the flight recorder of the Raft core. Replaying a recording of a random run must give exactly the same state,
 * and replaying it on a modified core must report the first step that differs.
 */
import fc from "fast-check";
import { afterEach, describe, expect, test, vi } from "vitest";
import { replay } from "../../../../../src/lab/simulator/search/replay.ts";
import { GraftError } from "../../../../../src/lib/errors.ts";
import { FlightRecorder } from "../../../../../src/lib/operations/diagnostics/recorder/flight-recorder.ts";
import { decodeRecording, hashOfState } from "../../../../../src/lib/operations/diagnostics/recorder/recording.ts";
import type { Effect } from "../../../../../src/lib/raft/core/effect.ts";
import type { ServerState } from "../../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../../src/lib/raft/core/step.ts";
import { Lab } from "../../../raft/core/lab.ts";
import type { Instance } from "../../../raft/core/lab-node.ts";
import { histories, play } from "../../../raft/core/schedule.ts";

const recorderOf = (state: ServerState, bytesMax: number): FlightRecorder =>
  new FlightRecorder({ state, cluster: "c", bytesMax, wallMs: () => 1e12, save: async () => "" });

/** Repeats the steps of one simulated node with a recorder attached that holds at most `bytesMax` bytes. */
function recorded({ first, taken }: Instance, bytesMax: number): { recorder: FlightRecorder; state: ServerState } {
  const state = structuredClone(first);
  const recorder = recorderOf(state, bytesMax);
  for (const { event, nowMs } of taken) {
    recorder.recordEvent(event, nowMs);
    recorder.recordEffects(step(state, event, nowMs));
  }
  return { recorder, state };
}

const bytesOf = (recorder: FlightRecorder): Buffer => Buffer.from(recorder.recording(null));

afterEach(() => {
  vi.doUnmock("../../../../../src/lib/raft/core/log.ts");
  vi.resetModules();
});

describe("a recording", () => {
  test("of a random run of the Raft core replays to exactly the same state, however small the recorder's size limit is", {
    timeout: 120_000,
  }, () => {
    const seen = { steps: 0, dropped: 0, chunks: 0, taken: 0 };
    fc.assert(
      fc.property(histories({ actionsMax: 200 }), fc.integer({ min: 100, max: 20_000 }), (history, bytesMax) => {
        for (const instance of play(history, true).instances) {
          const { recorder, state } = recorded(instance, bytesMax);
          const { header, chunks } = decodeRecording(bytesOf(recorder));
          const replayed = replay({ header, chunks });
          expect(replayed).toMatchObject({ difference: null, broken: null, steps: header.steps });
          expect(replayed.stateHash).toBe(hashOfState(state));
          expect(header.stateHash).toBe(hashOfState(instance.state));
          expect(header.firstStep - 1 + header.steps).toBe(instance.taken.length);
          seen.steps += header.steps;
          seen.taken += instance.taken.length;
          seen.dropped += header.firstStep - 1;
          seen.chunks += chunks.length;
        }
      }),
      { numRuns: 40, interruptAfterTimeLimit: 100_000 },
    );
    // Check that the random runs were long enough for the recorders to drop many steps and still keep many.
    expect(seen.taken).toBeGreaterThan(1_000);
    expect(seen.dropped).toBeGreaterThan(200);
    expect(seen.steps).toBeGreaterThan(150);
    expect(seen.chunks).toBeGreaterThan(100);
  });

  test("stays within its size limit, and keeps the latest steps", () => {
    const bytesMax = 16_384;
    const { lab, instance } = busyLeader(400);
    const { recorder } = recorded(instance, bytesMax);
    expect(recorder.bytes).toBeLessThanOrEqual(bytesMax);
    expect(recorder.bytes).toBeGreaterThan(bytesMax / 4);
    const { header, chunks } = decodeRecording(bytesOf(recorder));
    expect(header.firstStep).toBeGreaterThan(100);
    expect(chunks.at(-1)?.steps.at(-1)?.event).toEqual(instance.taken.at(-1)?.event);
    expect(lab.log.committed.length).toBeGreaterThan(400);
  });

  test("holds the fault that stopped the node, and its replay names the step that threw", () => {
    const { instance } = busyLeader(3);
    const { recorder, state } = recorded(instance, 1e6);
    const { self, term } = state;
    const from = { id: "n9", incarnation: "other" };
    const body = { type: "heartbeat", round: 1, commitIndex: 0 } as const;
    const event = { type: "receive", message: { from, to: self.id, term, body } } as const;
    recorder.recordEvent(event, 1e6);
    expect(() => step(state, event, 1e6)).toThrow("n9 leads term");
    recorder.recordEvent({ type: "stop" }, 1e6);
    recorder.recordEffects(step(state, { type: "stop" }, 1e6));
    const fault = { code: "INVARIANT_BROKEN", message: "m" };
    const recording = decodeRecording(Buffer.from(recorder.recording(fault)));
    expect(recording.header).toMatchObject({ cluster: "c", node: self.id, fault, writtenAtMs: 1e12 });
    const replayed = replay(recording);
    expect(replayed.difference).toBe(null);
    expect(replayed.broken).toEqual({
      step: instance.taken.length + 1,
      message: expect.stringContaining("n9 leads term"),
    });
  });

  test("that meets a value which it cannot serialize does not disturb the node, and fails with a GraftError when it is read out", () => {
    const { instance } = busyLeader(1);
    const { recorder } = recorded(instance, 1e6);
    const strange = { type: "wakeAt" as const, atMs: 1, why: () => 1 };
    recorder.recordEffects([strange]);
    recorder.recordEvent({ type: "wake" }, 1);
    expect(() => recorder.recording(null)).toThrow(GraftError);
    expect(() => recorder.recording(null)).toThrow("keeps no recording: a function is not a plain value");
  });
});

/** Returns a run of n1 in which it leads and commits `count` commands, one at a time. */
function busyLeader(count: number): { lab: Lab; instance: Instance } {
  const lab = new Lab({ ids: ["n1", "n2", "n3"], seed: 5, record: true });
  lab.connectAll();
  lab.run(3000);
  const [leader = ""] = lab.leading();
  for (let number = 0; number < count; number++) {
    lab.propose(leader, `command ${number}`);
    lab.run(10);
  }
  const instance = lab.instances.find(({ state }) => state.self.id === leader);
  if (instance === undefined) throw new Error("nobody leads");
  return { lab, instance };
}

describe("the replay of a recording", () => {
  test("on Raft code with a deliberate voting bug reports the first step whose outcome differs", async () => {
    const disk = { term: 1, votedFor: null };
    const lasts = { n2: { index: 2, term: 1 } };
    const ids = ["n1", "n2", "n3"];
    const lab = new Lab({ ids, seed: 3, record: true, disks: { n1: disk, n2: disk, n3: disk }, lasts });
    lab.connectAll();
    lab.run(3000);
    const isRefusal = ({ effects }: { readonly effects: readonly Effect[] }): boolean =>
      JSON.stringify(effects).includes('"granted":false');
    const instance = lab.instances.find(({ taken, state }) => state.self.id === "n2" && taken.some(isRefusal));
    if (instance === undefined) throw new Error("n2 refuses nobody");
    const recording = decodeRecording(bytesOf(recorded(instance, 1e6).recorder));
    vi.resetModules();
    vi.doMock("../../../../../src/lib/raft/core/log.ts", async (original) => ({
      ...(await original<object>()),
      isUpToDate: () => true,
    }));
    const { replay: replayChanged } = await import("../../../../../src/lab/simulator/search/replay.ts");
    const { difference } = replayChanged(recording);
    expect(difference?.kind).toBe("effects");
    expect(difference?.step?.number).toBe(instance.taken.findIndex(isRefusal) + 1);
    expect(JSON.stringify(difference?.step?.now)).toContain('"granted":true');
  });

  test("reports a difference in state even when the effects are the same", () => {
    const { instance } = busyLeader(400);
    const { recorder } = recorded(instance, 65_536);
    const { header, chunks } = decodeRecording(bytesOf(recorder));
    expect(chunks.length).toBeGreaterThan(2);
    const atEnd = replay({ header: { ...header, stateHash: "0" }, chunks });
    expect(atEnd.difference?.kind).toBe("state");
    const again = decodeRecording(bytesOf(recorder));
    const second = again.chunks[1];
    if (second !== undefined) second.state.ignored.notMember += 1;
    const atJoint = replay(again);
    expect(atJoint.difference?.kind).toBe("state");
    expect(atJoint.steps).toBe(again.chunks[0]?.steps.length);
  });
});

describe("a recording file", () => {
  const whole = (): Buffer => bytesOf(recorded(busyLeader(30).instance, 8192).recorder);
  const refusal = (bytes: Buffer): unknown => {
    try {
      decodeRecording(bytes);
      return null;
    } catch (error) {
      return error;
    }
  };

  test("is refused with RECORDING_UNREADABLE when a bit is flipped", () => {
    const bytes = whole();
    for (let at = 0; at < bytes.length; at += at < 200 ? 1 : 97) {
      const damaged = Buffer.from(bytes);
      damaged.writeUInt8(damaged.readUInt8(at) ^ 4, at);
      expect({ at, error: refusal(damaged) }).toMatchObject({ at, error: { code: "RECORDING_UNREADABLE" } });
    }
  });

  test("is refused when it is truncated", () => {
    const bytes = whole();
    for (let length = 0; length < bytes.length; length += 61)
      expect(refusal(bytes.subarray(0, length))).toMatchObject({ code: "RECORDING_UNREADABLE" });
    expect(refusal(bytes)).toBe(null);
  });

  test("is refused when a whole chunk is missing, even one without steps", () => {
    const [instance] = new Lab({ ids: ["n1"], seed: 1, record: true }).instances;
    if (instance === undefined) throw new Error("nobody lives");
    const bytes = bytesOf(recorderOf(instance.state, 1e6));
    expect(decodeRecording(bytes).chunks).toEqual([{ state: instance.state, steps: [] }]);
    const headerEnds = 9 + 9 + bytes.readUInt32LE(10);
    expect(refusal(bytes.subarray(0, headerEnds))).toMatchObject({ message: expect.stringContaining("0 of 1 chunks") });
  });

  test("is refused with an error that names its format version if that version is unknown", () => {
    const bytes = whole();
    bytes.writeUInt8(3, 8);
    expect(refusal(bytes)).toMatchObject({ message: expect.stringContaining("format 3") });
  });
});
