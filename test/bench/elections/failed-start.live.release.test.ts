/**
 * A benchmark that measures several settings goes on after one has failed, so a failed setting must leave nothing
 * running.
 */
import { ChildProcess } from "node:child_process";
import { availableParallelism } from "node:os";
import { afterEach, expect, test, vi } from "vitest";
import { WorkerCluster } from "../../../bench/clusters/worker-cluster.ts";
import { failover } from "../../../bench/elections/failover.ts";
import { heartbeat } from "../../../bench/elections/heartbeat.ts";
import { transferBench } from "../../../bench/elections/transfer.ts";
import { runBenches } from "../request.ts";

afterEach(() => vi.restoreAllMocks());

test("the heartbeat benchmark kills the processes that it started as CPU load if its cluster does not start", async () => {
  vi.spyOn(WorkerCluster, "open").mockRejectedValue(new Error("no leader"));
  const kill = vi.spyOn(ChildProcess.prototype, "kill");
  const { out } = await runBenches(["heartbeat", "--case", "busy", "--nodes", "3,5"], { heartbeat });
  expect(out).toContain("no leader");
  expect(kill).toHaveBeenCalledTimes(2 * availableParallelism());
});

test.each(["failover --case pause", "transfer"])(
  "the benchmark `%s` closes its cluster if its client cannot connect",
  async (line) => {
    const close = vi.fn(async () => undefined);
    vi.spyOn(WorkerCluster, "open").mockResolvedValue({
      servers: [],
      trials: { faultOf: vi.fn() },
      close,
    } as unknown as WorkerCluster);
    const { out } = await runBenches([...line.split(" "), "--nodes", "3,5"], { failover, transfer: transferBench });
    expect(out).toContain("Invalid servers");
    expect(close).toHaveBeenCalledTimes(2);
  },
);
