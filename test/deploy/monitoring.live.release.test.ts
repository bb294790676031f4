/** A cluster of real processes diverges, and the log, `graft status`, the metrics and a real Prometheus report it. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { connectClient } from "../../src/lib/client/session/connect.ts";
import { eventually } from "../support/eventually.ts";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";
import { nobodysAddress } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const RULES = join(import.meta.dirname, "../../examples/deploy/alerts.yml");
const NODE_ARGS = ["--listen", "127.0.0.1:0", "--state-machine", join(import.meta.dirname, "local-days.mjs")];
const TIMEOUT = { timeout: 90_000 };

const noPrometheus = missingTools("prometheus", "promtool");

const addressOf = async (node: GraftProcess): Promise<string> => (await node.prints(/(?<=http:\/\/)[\d.:]+/))[0];
const metricsOf = async (node: GraftProcess): Promise<string> =>
  (await fetch(`http://${await addressOf(node)}/metrics`)).text();

let cluster: GraftCluster;
let nodes: GraftProcess[];
let firstIndex: number;

beforeAll(async () => {
  cluster = await GraftCluster.start({ size: 0 });
  // The state machine counts dates by local day. 20:00 UTC is already the next day in Shanghai, so that date makes n3
  // diverge. 12:00 UTC does not.
  nodes = Object.entries({ n1: "UTC", n2: "UTC", n3: "Asia/Shanghai" }).map(([id, TZ]) =>
    cluster.spawn(["node", "--data", join(cluster.folder, id), "--size", "3", ...NODE_ARGS], { TZ }),
  );
  const { client, close } = await connectClient({
    servers: cluster.url,
    cluster: "graft",
    name: "test",
    callTimeoutMs: 60_000,
  });
  const count = (time: string) => client.execute(Buffer.from(`2024-03-01T${time}Z`));
  for (let round = 0; round < 50; round += 1) await count("12:00");
  firstIndex = (await count("20:00")).index;
  await count("20:00");
  await close();
  // The alert rules use metrics that exist only if there is a schedule and a shard group, so create one of each. Their
  // names also test the escaping of labels.
  await cluster.run("kv", "put", '_graft/schedules/"a\\\n} 1', "damaged");
  await cluster.run("kv", "put", '_graft/shards/"邮件"/list', "[0]");
}, TIMEOUT.timeout);
afterAll(() => cluster.close());

test(
  "every node reports in its log and its metrics which node has diverged, and at which log index",
  TIMEOUT,
  async () => {
    for (const node of nodes) {
      await node.prints(new RegExp(`n3 has diverged: its result of entry ${firstIndex} differs from that of n1, n2`));
      const lines = (await metricsOf(node)).split("\n").filter((line) => /^graft_.*diverged/.test(line));
      expect(lines).toEqual([
        'graft_alarm{type="diverged",member="n3"} 1',
        `graft_diverged_index{member="n3"} ${firstIndex}`,
        'graft_leader_changes_total{cause="diverged"} 0',
      ]);
    }
  },
);

test("graft status names the diverged node and the index, and reports the cluster as degraded", TIMEOUT, async () => {
  const status = await cluster.run("status", "--json");
  expect(status.code).toBe(3);
  expect(status.json[0]?.alarms).toMatchObject([{ type: "diverged", node: "n3", values: { index: firstIndex } }]);
  for (const language of ["en", "zh"])
    expect((await cluster.run("status", "--lang", language)).stdout).toMatch(
      new RegExp(`n3 .+ n1, n2\\D+${firstIndex}\\b`),
    );
});

describe.skipIf(noPrometheus !== null)(`Prometheus${skipNoteFor(noPrometheus)}`, TIMEOUT, () => {
  test("promtool accepts the metrics of every node", async () => {
    for (const node of nodes)
      expect(execFileSync("promtool", ["check", "metrics"], { input: await metricsOf(node) }).toString()).toBe("");
  });

  test("scrapes the nodes, finds every metric that the alert rules use, and raises the alert for the diverged node", async () => {
    const file = join(cluster.folder, "prometheus.json");
    const scrape = { job_name: "graft", static_configs: [{ targets: await Promise.all(nodes.map(addressOf)) }] };
    const global = { scrape_interval: "1s", evaluation_interval: "1s" };
    writeFileSync(file, JSON.stringify({ global, rule_files: [RULES], scrape_configs: [scrape] }));
    const { host } = new URL(await nobodysAddress());
    const storage = `--storage.tsdb.path=${join(cluster.folder, "tsdb")}`;
    const flags = [`--config.file=${file}`, storage, `--web.listen-address=${host}`, "--log.level=error"];
    const prometheus = spawn("prometheus", flags, { stdio: ["ignore", "ignore", "inherit"] });
    const closed = once(prometheus, "close");
    onTestFinished(async () => {
      prometheus.kill("SIGKILL");
      await closed;
    });
    const query = async (expression: string): Promise<unknown[]> => {
      const response = await fetch(`http://${host}/api/v1/query?${new URLSearchParams({ query: expression })}`);
      return JSON.parse(await response.text()).data.result;
    };

    await eventually(async () => expect(await query("up == 1")).toHaveLength(3));
    const names = new Set(readFileSync(RULES, "utf8").match(/\bgraft_\w+/g));
    expect(names.size).toBeGreaterThan(5);
    for (const name of names) expect(await query(name), name).not.toEqual([]);
    await eventually(async () =>
      expect(await query('ALERTS{alertstate="firing",severity="critical"}')).toMatchObject([
        { metric: { alertname: "GraftReplicaDiverged", member: "n3" } },
      ]),
    );
  });
});
