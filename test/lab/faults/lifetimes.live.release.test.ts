/** Crashes, partitions and the lines of a live scenario take a duration, and `heal` undoes them. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { playLive } from "../../../src/lab/scenario/live/backend.ts";
import { faultBench } from "./bench.ts";

test("a crashed node restarts after forMs or on heal, and partition() accepts the options force and forMs", async () => {
  const { cluster, events, event } = await faultBench();
  const from = events.length;
  await cluster.node("n1").crash({ forMs: "200ms" });
  await event(({ type }) => type === "nodeStarted", from);

  await cluster.node("n2").crash();
  await expect(cluster.node("n3").crash({ force: false })).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
  await cluster.node("n3").crash();
  await cluster.heal();
  expect(cluster.nodeIds.map((id) => cluster.node(id).running)).toEqual([true, true, true]);

  await expect(cluster.partition(["n1"], ["n2"], ["n3"])).rejects.toMatchObject({ code: "FAULT_BREAKS_QUORUM" });
  await cluster.partition(["n1"], ["n2"], ["n3"], { force: true, forMs: null });
  expect(cluster.faults).toMatchObject([{ fault: { sides: [["n1"], ["n2"], ["n3"]] }, endsAtMs: null }]);
});

test("a live scenario undoes a fault after its duration", async () => {
  const scenario = parseScenario(`cluster of 3, lease 300ms
    isolate all 500ms
    crash n1 500ms
    wait n1 running within 30s
    put a 1
    wait n1 applied within 30s`);
  expect((await playLive(scenario, { nats: null, broker: "embedded", seed: 1 })).failure).toBeNull();
});
