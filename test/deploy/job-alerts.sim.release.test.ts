/** Jobs run on a simulated node for minutes, and promtool applies the shipped alert rules to the node's metrics. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import type { OpenNode } from "../../src/lib/node/open-node.ts";
import { nodeMetrics, ProbedNode } from "../../src/lib/operations/probes/probes.ts";
import { aborted, present, type Simulation, simulated } from "../lib/client/simulated.ts";
import { testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const RULES = join(import.meta.dirname, "../../examples/deploy/alerts.yml");
/** The start and end of the node's outage, and the end of the recording, counted in scrapes that are 15 s apart. */
const OUTAGE_FROM = 24;
const OUTAGE_UNTIL = 27;
const END = 31;
const QUIET = { onError: () => undefined };
const YEARLY = { cron: "@yearly" };

const fail = () => Promise.reject(new Error("no answer"));

async function startJobs(sim: Simulation): Promise<void> {
  const connect = () => sim.client({ ttlMs: 5000, logger: { debug() {}, info() {}, warn() {}, error() {} } });
  const client = connect();
  const leaving = connect();
  const serve = (name: string, on = connect()) => {
    void on.shards(name, 6).run(({ signal }) => aborted(signal));
    return on;
  };
  const replace = async (name: string, times: number, end: "kill" | "close") => {
    for (let round = 0; round < times; round += 1) {
      const replica = serve(name);
      await sim.sleep(70_000);
      await replica[end]();
    }
    serve(name);
  };
  void client.shards("slow", 1).run(() => sim.sleep(30_000).then(fail), QUIET);
  void client
    .shards("burst", 20)
    .run(({ signal }) => (sim.now < 50_000 ? sim.sleep(50_000).then(fail) : aborted(signal)), QUIET);
  void replace("dying", 4, "kill");
  void replace("closing", 4, "close");
  for (let replica = 0; replica < 3; replica += 1) void replace("deployed", 1, "kill");
  serve("unserved", leaving);

  let runs = 0;
  void client.schedule("flaky", { everyMs: 10_000 }).run(() => ++runs % 4 === 0 && fail(), QUIET);
  void leaving.schedule("overdue", { everyMs: 10_000 }).run(() => {});
  for (const name of ["failed", "retrying"]) {
    const schedule = client.schedule(name, { ...YEARLY, retries: 1 });
    void schedule.run(({ attempt }) => (name === "retrying" && attempt > 1 ? sim.sleep(200_000) : fail()), QUIET);
    await schedule.trigger();
  }
  await sim.sleep(3000);
  await leaving.close();
}

/** The scraped values of each time series. */
const recording = new Map<string, string[]>();

async function record(sim: Simulation): Promise<void> {
  const open = vi.spyOn(present(sim.nodes[0]), "open");
  const probed = new ProbedNode(async () =>
    ((await present(open.mock.results.at(-1)).value) as OpenNode).inspector.sample(),
  );
  const start = sim.stopAll();
  start();
  await startJobs(sim);
  for (let at = 0; at <= END; at += 1) {
    if (at === OUTAGE_FROM) sim.stopAll();
    const text = at >= OUTAGE_FROM && at <= OUTAGE_UNTIL ? "" : await nodeMetrics(probed);
    if (at === OUTAGE_UNTIL) start();
    for (const [, name, labels = "", value = ""] of text.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)) {
      const series = `${name}{job="graft",instance="n1",${labels}}`;
      recording.set(series, (recording.get(series) ?? Array(END + 1).fill("stale")).with(at, value));
    }
    await sim.sleep(15_000);
  }
}

const EXPECTED = [
  '{alertname="GraftScheduleFailed",schedule="failed"}',
  '{alertname="GraftScheduleFailed",schedule="flaky"}',
  '{alertname="GraftScheduleOverdue",schedule="overdue"}',
  '{alertname="GraftShardsFailing",shard_group="slow"}',
  '{alertname="GraftShardsUnserved",shard_group="unserved"}',
  '{alertname="GraftShardOwnersDying",shard_group="dying"}',
];

const missing = missingTools("promtool");

describe.skipIf(missing !== null)(`the Prometheus alerts for schedules and shards${skipNoteFor(missing)}`, () => {
  beforeAll(async () => {
    // Load the module before the simulation starts, because virtual time would advance during the import.
    await import("../../src/lib/operations/probes/prometheus.ts");
    await simulated(record, "cluster of 1")();
  });

  test.each([
    ["name the bad jobs, and never a retry, one burst of failures or a deployment", "[1h]) > 0"],
    ["last through an outage of a minute", `[${15 * (END - OUTAGE_FROM) + 1}s]) > ${END - OUTAGE_FROM}`],
  ])("when evaluated on the metrics of a simulated node, %s", async (_, condition) => {
    const expr = `count by (alertname, schedule, shard_group) (count_over_time(ALERTS{alertstate="firing",alertname=~"GraftS[ch].*"}${condition})`;
    const check = { expr, eval_time: `${15 * END}s`, exp_samples: EXPECTED.map((labels) => ({ labels, value: 1 })) };
    const input = [...recording].map(([series, values]) => ({ series, values: values.join(" ") }));
    const tests = [{ interval: "15s", input_series: input, promql_expr_test: [check] }];
    const file = join(await testFolder(), "test.json");
    writeFileSync(file, JSON.stringify({ rule_files: [RULES], evaluation_interval: "15s", tests }));
    const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", file], { encoding: "utf8" });
    expect(status, stdout + stderr).toBe(0);
  });
});
