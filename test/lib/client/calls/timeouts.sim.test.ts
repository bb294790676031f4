/** When a call's signal times out, the client adds to the TimeoutError what the call was waiting for. */
import { setMaxListeners } from "node:events";
import { expect, test } from "vitest";
import { CLUSTER_NAME } from "../../../../src/lab/simulator/scenario/environment.ts";
import { hold, type Simulation, simulated } from "../simulated.ts";

/** Works like `AbortSignal.timeout`, in virtual time. */
function timeout(sim: Simulation, ms: number): AbortSignal {
  const controller = new AbortController();
  void sim.sleep(ms).then(() => controller.abort(new DOMException("It is late", "TimeoutError")));
  return controller.signal;
}

test(
  "when the cluster has no leader, connect times out with the cause NO_LEADER",
  simulated(async (sim) => {
    sim.stopAll();
    await sim.sleep(100);
    await expect(sim.client().reachCluster(timeout(sim, 500))).rejects.toMatchObject({
      name: "TimeoutError",
      message: expect.stringContaining(
        `It is late; graft-ts was waiting for a leader of the cluster ${CLUSTER_NAME}: `,
      ),
      cause: { code: "NO_LEADER" },
    });
  }, "cluster of 1"),
);

test(
  "a lock request that times out says whether the lock was busy or the cluster was unreachable",
  simulated(async (sim) => {
    const holder = hold(sim.client({ ttlMs: 60_000 }), "job");
    await sim.until(() => holder.grant);
    const client = sim.client({ ttlMs: 60_000 });
    const request = (ms: number) => client.locks.request("job", { signal: timeout(sim, ms) }, () => {});
    const wait = `a claim on job in the cluster ${CLUSTER_NAME}`;
    await expect(request(500)).rejects.toThrow(`${wait}: it is queued behind another claim`);
    void sim.sleep(100).then(() => sim.stopAll());
    await expect(request(20_000)).rejects.toMatchObject({ cause: { code: "NO_LEADER" } });
    await expect(sim.client().once("job", () => {}, { signal: timeout(sim, 500) })).rejects.toThrow(
      `${wait}: the cluster has not answered the request`,
    );
    await expect(sim.client().once("job", () => {})).rejects.toMatchObject({ values: { cluster: CLUSTER_NAME } });
  }, "cluster of 1"),
);

test(
  "when a hundred lock requests share a signal that times out, the error message names only three of the requests",
  simulated(async (sim) => {
    const client = sim.client();
    const signal = timeout(sim, 500);
    setMaxListeners(0, signal);
    sim.stopAll();
    await Promise.all(Array.from({ length: 100 }, (_, at) => hold(client, `job ${at}`, { signal }).outcome));
    expect(signal.reason.message.match(/a claim on/g)).toHaveLength(3);
  }, "cluster of 1"),
);
