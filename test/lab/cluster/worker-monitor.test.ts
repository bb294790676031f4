/** Which nodes the monitor restarts after they die, and which it gives up. */
import { describe, expect, onTestFinished, test } from "vitest";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { type MonitoredNode, WorkerMonitor } from "../../../src/lab/cluster/worker-monitor.ts";
import { type ErrorCode, GraftError } from "../../../src/lib/errors.ts";

/**
 * Lets the monitor restart a dead node. `tries` has the error code of each attempt, or null for a success. Resolves to
 * "runs", or to the event with which the monitor gives up.
 */
function revived(max: number, tries: readonly (ErrorCode | null)[]): Promise<ClusterEvent | "runs"> {
  const left = [...tries];
  return new Promise((resolve) => {
    const deadNode: MonitoredNode = {
      id: "n1",
      running: false,
      isDismissed: false,
      idleMs: 0,
      report: () => Promise.reject(new Error("not asked for")),
      async restart() {
        const code = left.shift() ?? null;
        if (code !== null) throw new GraftError(code, code);
        resolve("runs");
      },
    };
    const monitor = new WorkerMonitor(
      { restart: { max, withinMs: 60_000 }, hungAfterMs: 60_000 },
      () => deadNode,
      resolve,
    );
    onTestFinished(() => monitor.close());
    monitor.ended("n1", null, { how: "died", atMs: 0 });
  });
}

const givenUp = (code: ErrorCode) => ({ type: "nodeGivenUp", node: "n1", error: { code } });

/**
 * Lets the monitor restart a dead node that is stopped on purpose during attempt number `at`. Resolves once the monitor
 * has stopped trying.
 */
async function dismissed(at: number): Promise<{ readonly tries: number; readonly reported: readonly ClusterEvent[] }> {
  const reported: ClusterEvent[] = [];
  const deadNode = {
    id: "n1",
    running: false,
    isDismissed: at === 0,
    idleMs: 0,
    report: () => Promise.reject(new Error("not asked for")),
    tries: 0,
    async restart() {
      this.tries += 1;
      this.isDismissed = this.tries === at;
      throw new GraftError("NODE_STOPPED", "it was crashed as it started");
    },
  };
  const monitor = new WorkerMonitor(
    { restart: { max: 2, withinMs: 60_000 }, hungAfterMs: 60_000 },
    () => deadNode,
    (event) => reported.push(event),
  );
  monitor.ended("n1", null, { how: "died", atMs: 0 });
  await expect.poll(() => deadNode.isDismissed).toBe(true);
  await new Promise((resolve) => setTimeout(resolve, 150));
  monitor.close();
  return { tries: deadNode.tries, reported };
}

describe("a node that dies unexpectedly", () => {
  test("is not restarted, and no error is reported, if it is deliberately stopped while it waits for its restart", async () => {
    expect(await dismissed(0)).toEqual({ tries: 0, reported: [] });
    expect(await dismissed(1)).toEqual({ tries: 1, reported: [] });
    expect(await dismissed(2)).toEqual({ tries: 2, reported: [] });
  });

  test("is retried for as long as NATS is unreachable, and those attempts do not count toward the restart limit", async () => {
    expect(await revived(1, ["NATS_UNREACHABLE", null])).toBe("runs");
    expect(await revived(2, ["NATS_UNREACHABLE", "NODE_STOPPED", null])).toBe("runs");
  });

  test("is no longer restarted if it dies too often, or if its log is damaged", async () => {
    expect(await revived(2, ["NODE_STOPPED", "NODE_STOPPED", null])).toMatchObject(givenUp("RESTARTS_EXHAUSTED"));
    expect(await revived(3, ["LOG_DAMAGED", null])).toMatchObject(givenUp("LOG_DAMAGED"));
  });
});
