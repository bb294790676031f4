/** The failover trial, on a cluster that plays given events on virtual time. */
import { describe, expect, test, vi } from "vitest";
import { runTrial, type TrialCluster, type TrialEvent, type TrialPlan } from "../../../src/lab/timing/trial.ts";
import { RealTime } from "../../../src/lab/timing/trial-time.ts";
import { longestGap, WritingClient } from "../../../src/lab/timing/writing-client.ts";
import { elapse, finished, useVirtualHost } from "../../bench/virtual-host.ts";

useVirtualHost();

const time = new RealTime(new AbortController().signal);
const LEADS: TrialEvent = { type: "leads", node: "n3", term: 2, atMs: 100 };

/** n1 leads in term 1. The times of `events` count from the fault. */
function trialOf(events: readonly TrialEvent[], plan: Partial<TrialPlan> = {}, changes: Partial<TrialCluster> = {}) {
  const cluster: TrialCluster = {
    time,
    heartbeatMs: 100,
    rttMs: 0,
    settle: async () => ({ node: "n1", term: 1 }),
    isStillLeader: () => true,
    observe(listener) {
      for (const event of events) time.after(event.atMs, () => listener({ ...event, atMs: time.nowMs }));
      return () => undefined;
    },
    ...changes,
  };
  const fault = { do: () => undefined, heal: () => undefined };
  return finished(runTrial(cluster, { fault, needsLease: false, patienceMs: 1000, ...plan }));
}

const campaigns = (node: string, atMs: number): TrialEvent => ({ type: "campaigns", node, term: 1, atMs });

describe("a failover trial", () => {
  test("fails with the fault's error if the fault cannot be injected", async () => {
    const fault = { do: () => Promise.reject(new Error("refused")), heal: () => undefined };
    await expect(trialOf([], { fault })).rejects.toThrow("refused");
  });

  test("heals its fault if no new leader comes, and names what it waited for", async () => {
    const fault = { do: vi.fn(), heal: vi.fn() };
    await expect(trialOf([], { fault })).rejects.toThrow("waited 1000 ms for a new leader");
    expect(fault.heal.mock.calls).toEqual([["n1"]]);
  });

  test("counts the leader's failure as noticed when the first follower starts an election", async () => {
    const trial = await trialOf([campaigns("n1", 10), campaigns("n2", 70), campaigns("n3", 90), LEADS]);
    expect(trial).toEqual({ noticedMs: 70, ledMs: 100, leasedMs: null, writes: null, lostTerms: 0 });
  });

  test("does not take the old leader's lease for that of the new one", async () => {
    const old: TrialEvent = { type: "leased", node: "n1", term: 1, atMs: 5 };
    const trial = await trialOf([old, LEADS, { ...LEADS, type: "leased", atMs: 333 }], { needsLease: true });
    expect(trial.leasedMs).toBe(333);
  });

  test("waits again if the leader changes before the fault", async () => {
    const fault = { do: vi.fn(), heal: vi.fn() };
    const settle = vi.fn().mockResolvedValueOnce({ node: "n2", term: 0 }).mockResolvedValue({ node: "n1", term: 1 });
    await trialOf([LEADS], { fault }, { settle, isStillLeader: ({ node }) => node === "n1" });
    expect(fault.do.mock.calls).toEqual([["n1"]]);
  });

  test.each([true, false])("leaves its writer as it was (started: %s)", async (isStarted) => {
    const writer = new WritingClient(() => elapse(10), time);
    if (isStarted) writer.start();
    expect((await trialOf([LEADS], { writer })).writes).toMatchObject({ usualGapMs: 10 });
    expect(writer.isStarted).toBe(isStarted);
    writer.stop();
  });

  test("fails if a write throws anything but a GraftError", async () => {
    const writer = new WritingClient(() => Promise.reject(new TypeError("a bug")), time);
    await expect(trialOf([LEADS], { writer })).rejects.toThrow("a bug");
  });
});

describe("the longest wait of a client during a failover", () => {
  test("is the longest gap between two responses, among the gaps that end after the fault was injected", () => {
    expect(longestGap([0, 10, 11, 12, 20, 21], 11.5, 12)).toEqual({ beganMs: 12, endedMs: 20 });
    expect(longestGap([0, 1, 9, 10], 5, 7)).toEqual({ beganMs: 1, endedMs: 9 });
  });

  test("ignores a gap that began after the new leader was elected", () => {
    expect(longestGap([0, 10, 20, 29, 120], 11, 25)).toEqual({ beganMs: 10, endedMs: 20 });
  });

  test("is null if no gap ends after the fault, or if there is only one response", () => {
    expect(longestGap([0, 10, 11], 12, 13)).toBeNull();
    expect(longestGap([5], 0, 1)).toBeNull();
  });
});
