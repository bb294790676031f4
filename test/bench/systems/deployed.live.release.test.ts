/**
 * Tests the benchmark `deployed`, which compares graft-ts with other systems: how it computes ratios, and that it can
 * measure each installed system.
 */
import { describe, expect, test } from "vitest";
import { runJob } from "../../../bench/clusters/job-process.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import type { Measurement } from "../../../bench/systems/deployed/figures.ts";
import { DEPLOYED_TURN, SYSTEMS, type SystemName, type TurnJob } from "../../../bench/systems/deployed/turn.ts";
import { recordMedians } from "../../../bench/systems/deployed.ts";

describe("the deployed benchmark", () => {
  test("computes the ratio to etcd for each run, and reports the median of these ratios", () => {
    const runsOf = (system: SystemName, values: readonly number[]) =>
      values.map((value, run) => ({ figure: "gets", title: system, system, run, value }) as const);
    const record = new BenchRecorder();
    recordMedians(record, [...runsOf("graft-ts", [100, 300, 800]), ...runsOf("etcd", [50, 10, 100])]);
    expect(record.recorded.map((one) => [one.name, "rate" in one && one.rate])).toEqual([
      ["256 concurrent gets: graft-ts", 300],
      ["256 concurrent gets: etcd", 50],
      ["256 concurrent gets: ratio to etcd", 8],
    ]);
  });

  test.for([
    ["graft-ts", ["memory", "fleet-puts", "lock", "term"], ["memory", "fleetPuts", "lock", "term"]],
    ["floor", ["gets", "fleet-locks", "large"], ["fleetLocks", "largePuts"]],
    ["redlock", ["memory", "fleet-locks", "lock-latency"], ["fleetLocks", "lockP50"]],
    ["etcd", ["latency", "lock"], ["putP50", "putP99", "lock"]],
    ["jetstream", ["web-puts", "large", "lock"], ["webPuts", "largePuts"]],
  ] as const)(
    "starts the system %s, and gets a positive value for each measurement that the system supports",
    { timeout: 120_000 },
    async ([system, rows, figures], { skip, signal }) => {
      const reason = await SYSTEMS[system].absent();
      skip(reason !== null, `${system}: ${reason}`);
      const found: Measurement[] = [];
      const job: TurnJob = { system, released: null, rows, seconds: 0.2, trials: 1 };
      await runJob<Measurement>(DEPLOYED_TURN, job, signal, (one) => found.push(one));
      expect(found.map(({ figure }) => figure)).toEqual(figures);
      for (const { value } of found) expect(value).toBeGreaterThan(0);
    },
  );

  test("counts five NATS messages per put in its minimal baseline store, and six if the key is watched", {
    timeout: 120_000,
  }, async ({ skip, signal }) => {
    const reason = await SYSTEMS.floor.absent();
    skip(reason !== null, `floor: ${reason}`);
    const counts: number[] = [];
    const job: TurnJob = { system: "floor", released: null, rows: ["latency", "fan-out"], seconds: 1, trials: 1 };
    await runJob<Measurement>(DEPLOYED_TURN, job, signal, ({ messages }) => {
      if (messages !== undefined) counts.push(Math.round(messages));
    });
    // A put takes a request, an append, two acknowledgements and an answer.
    expect(counts).toEqual([5, 6]);
  });
});
