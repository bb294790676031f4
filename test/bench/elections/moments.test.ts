import { describe, expect, onTestFinished, test, vi } from "vitest";
import { ProcessCluster } from "../../../bench/clusters/process-cluster.ts";
import { withDeadline } from "../../../bench/clusters/waits.ts";
import { WorkerCluster } from "../../../bench/clusters/worker-cluster.ts";
import { gapsOf } from "../../../bench/elections/heartbeat.ts";
import { untilTaken } from "../../../bench/elections/transfer.ts";
import { type ErrorCode, GraftError } from "../../../src/lib/errors.ts";
import type { RecordedStep } from "../../../src/lib/operations/diagnostics/recorder/recording.ts";
import type { Message } from "../../../src/lib/raft/core/message.ts";

describe("waiting for an event in a benchmark trial", () => {
  const never = new Promise<never>(() => undefined);

  test("rejects when the run is stopped, even if it was stopped before the wait", async () => {
    const stop = new AbortController();
    const waiting = withDeadline("nothing", never, stop.signal);
    stop.abort(new Error("stopped"));
    await expect(waiting).rejects.toThrow("stopped");
    await expect(withDeadline("nothing", never, stop.signal)).rejects.toThrow("stopped");
  });

  test("times out after a minute, and names what it waited for", async () => {
    vi.useFakeTimers();
    const waiting = withDeadline("a new leader", never, new AbortController().signal);
    const refused = expect(waiting).rejects.toThrow("waited 60000 ms for a new leader");
    await vi.advanceTimersByTimeAsync(60_000);
    await refused;
    vi.useRealTimers();
  });
});

describe("a benchmark cluster", () => {
  test("reports a process that exits unexpectedly, and can still be closed", async () => {
    const { execPath } = process;
    process.execPath = "/bin/false";
    onTestFinished(() => void Object.assign(process, { execPath }));
    const trialCluster = await ProcessCluster.open(1, "embedded");
    await expect(trialCluster.healthy()).rejects.toThrow("n1 exited unexpectedly with code 1");
    await trialCluster.close();
  });

  test("counts a leader that crashed and was elected again as having lost its leadership", async () => {
    const trialCluster = await WorkerCluster.open({ nodes: 1, broker: "embedded" });
    onTestFinished(() => trialCluster.close());
    const leader = await trialCluster.healthy();
    expect(trialCluster.trials.isStillLeader(leader)).toBe(true);
    await trialCluster.cluster.node(leader.node).crash();
    await trialCluster.cluster.node(leader.node).restart();
    expect((await trialCluster.healthy()).node).toBe(leader.node);
    expect(trialCluster.trials.isStillLeader(leader)).toBe(false);
  });
});

describe("a measured leadership transfer", () => {
  const failing = (...codes: readonly ErrorCode[]): (() => Promise<void>) => {
    const left = [...codes];
    return async () => {
      const code = left.shift();
      if (code !== undefined) throw new GraftError(code, code);
    };
  };
  const { signal } = new AbortController();

  test("is retried after a timeout until another node leads", async () => {
    const handOver = vi.fn(failing("TIMED_OUT", "TIMED_OUT"));
    await untilTaken(handOver, signal);
    expect(handOver).toHaveBeenCalledTimes(3);
    await untilTaken(failing("TIMED_OUT", "NOT_LEADER"), signal);
  });

  test("is not retried after an error other than a timeout, or once the benchmark is stopped", async () => {
    await expect(untilTaken(failing("TIMED_OUT", "NODE_STOPPED"), signal)).rejects.toThrow("NODE_STOPPED");
    const handOver = vi.fn(failing());
    await untilTaken(handOver, AbortSignal.abort());
    expect(handOver).not.toHaveBeenCalled();
  });
});

describe("gaps between heartbeats", () => {
  const received = (type: Message["body"]["type"], id: string, nowMs: number): RecordedStep => ({
    nowMs,
    effects: 0,
    event: {
      type: "receive",
      message: { from: { id, incarnation: "a" }, body: { type } } as Message,
    } as RecordedStep["event"],
  });

  test("are measured only between heartbeats of the same leader, after the given time", () => {
    const steps = [
      received("heartbeat", "n1", 100),
      received("heartbeat", "n1", 200),
      received("appendEntries", "n1", 250),
      received("heartbeat", "n1", 305),
      { nowMs: 310, effects: 0, event: { type: "wake" } } as RecordedStep,
      received("heartbeat", "n2", 400),
      received("heartbeat", "n2", 501),
    ];
    expect(gapsOf(steps, 150)).toEqual([105, 101]);
  });
});
