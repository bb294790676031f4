/** A sweep goes on after a setting has failed, so that setting must leave nothing running. */
import { ChildProcess } from "node:child_process";
import { availableParallelism } from "node:os";
import { afterEach, expect, test, vi } from "vitest";
import { WorkerCluster } from "../../../bench/clusters/worker-cluster.ts";
import { failover } from "../../../bench/elections/failover.ts";
import { heartbeat } from "../../../bench/elections/heartbeat.ts";
import { transferBench } from "../../../bench/elections/transfer.ts";
import { runBenches } from "../request.ts";

afterEach(() => vi.restoreAllMocks());

test("the busy processes of `heartbeat` end if the cluster does not start", async () => {
  vi.spyOn(WorkerCluster, "open").mockRejectedValue(new Error("no leader"));
  const kill = vi.spyOn(ChildProcess.prototype, "kill");
  const { out } = await runBenches(["heartbeat", "--case", "busy", "--nodes", "3,5"], { heartbeat });
  expect(out).toContain("no leader");
  expect(kill).toHaveBeenCalledTimes(2 * availableParallelism());
});

test.each(["failover --case pause", "transfer"])("`%s` closes a cluster that its client cannot reach", async (line) => {
  const close = vi.fn(async () => undefined);
  vi.spyOn(WorkerCluster, "open").mockResolvedValue({ servers: [], close } as unknown as WorkerCluster);
  const { out } = await runBenches([...line.split(" "), "--nodes", "3,5"], { failover, transfer: transferBench });
  expect(out).toContain("Invalid servers");
  expect(close).toHaveBeenCalledTimes(2);
});
