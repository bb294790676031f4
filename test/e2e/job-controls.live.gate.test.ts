/** An operator finds, reruns, pauses and removes jobs on three nodes, with the commands and the metrics. */
import { once } from "node:events";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/lib/client/connect.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { timetableOf } from "../../src/lib/client/jobs/timetable.ts";
import { storedRun, storedState } from "../lib/operations/jobs/records.ts";
import { GraftCluster } from "../support/graft-cluster.ts";

/** A cron expression that is next due in about six months, so it never fires during a test. */
const FAR_AWAY = `0 3 1 ${((new Date().getUTCMonth() + 6) % 12) + 1} *`;

let cluster: GraftCluster;
beforeAll(async () => {
  cluster = await GraftCluster.start({ nodeArgs: ["--listen", "127.0.0.1:0"] });
});
afterAll(() => cluster.close());

async function replica(name: string): Promise<Graft> {
  const graft = await connect({ servers: cluster.url, cluster: "graft", name });
  onTestFinished(() => graft.close());
  return graft;
}

async function metricOf(id: string, series: string): Promise<number> {
  const [address] = await cluster.node(id).prints(/http:\/\/[\d.:]+/);
  const lines = (await (await fetch(`${address}/metrics`)).text()).split("\n");
  return Number(lines.find((line) => line.startsWith(`${series} `))?.slice(series.length));
}

const allNodesShow = (series: string, value: number) =>
  expect.poll(() => Promise.all(cluster.ids.map((id) => metricOf(id, series)))).toEqual([value, value, value]);

test("a failed scheduled job shows in the metrics and the commands, and a successful rerun clears the metric", async () => {
  const labels = '{ns="default",schedule="report"}';
  for (const graft of await Promise.all(["web-1", "web-2"].map(replica))) {
    const report = graft.schedule("report", { everyMs: 500 });
    void report.run(
      async ({ triggered }) => {
        if (triggered) return;
        // Pause the schedule so that, as with a nightly job, no further run starts while the test inspects the failure.
        await report.pause();
        throw new Error("fetch failed", { cause: new Error("refused by \x1b[31mdb") });
      },
      { onError: () => undefined },
    );
  }
  await allNodesShow(`graft_schedule_failed${labels}`, 1);
  await expect
    .poll(() => cluster.run("status").then(({ code, stdout }) => [code, stdout]))
    .toEqual([0, expect.stringMatching(/1 schedule has failed.*1 schedule is paused.*Jobs: schedules 1\n/s)]);
  const { stdout } = await cluster.run("schedules");
  expect(stdout).toMatch(/fetch failed: refused by \\x1b\[31mdb\n.*paused/);

  const [dueAt = ""] = /\S+Z/.exec(stdout) ?? [];
  const { code, json } = await cluster.run("job", "trigger", "report", "--due-at", dueAt, "--wait", "--json");
  expect([code, json]).toMatchObject([0, [{ type: "run", dueAt, outcome: "succeeded", triggered: true }]]);
  await allNodesShow(`graft_schedule_failed${labels}`, 0);
  await allNodesShow(`graft_schedule_last_success_timestamp_seconds${labels}`, Date.parse(json[0]?.endedAt) / 1000);
  expect((await cluster.run("job", "history", "report", "--lang", "zh")).stdout).toMatch(
    /手动触发 +成功\n.*失败 +fetch failed: refused by \\x1b/,
  );
  expect((await cluster.run("job", "resume", "report")).stdout).toBe("report is resumed.\n");
  await allNodesShow("graft_schedules_failed", 1);
});

test("`graft job` can start a scheduled job by hand, cancel the run, and remove the schedule", async () => {
  const job = (verb: string, ...flags: string[]) => cluster.run("job", verb, "backup", "--json", ...flags);
  const overdue = () => metricOf("n1", 'graft_schedule_overdue_seconds{ns="default",schedule="backup"}');
  const script = 'echo "triggered $GRAFT_TRIGGERED"; exec sleep 600';
  const host = cluster.spawn(["schedule", "backup", "--cron", FAR_AWAY, "--", "sh", "-c", script]);
  await expect.poll(overdue).toBe(0);
  expect(await job("cancel")).toMatchObject({ code: 3, json: [{ type: "idle" }] });
  expect(await job("pause")).toMatchObject({ code: 0, json: [{ type: "paused" }] });
  const waiting = job("trigger", "--wait");
  await host.prints(/triggered 1/);
  await expect.poll(overdue).toBe(0);
  expect((await job("cancel")).code).toBe(0);
  expect(await waiting).toMatchObject({ code: 3, json: [{ error: expect.stringContaining("cancelled") }] });

  await host.kill("SIGTERM");
  expect((await job("trigger")).json).toMatchObject([{ type: "triggered" }]);
  await expect.poll(overdue).toBeGreaterThan(0);
  expect(await cluster.run("job", "pause", "bakup")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("exist: backup"),
  });
  for (const time of ["2027-02-30T03:00Z", "2027-01-01T03:00"])
    expect((await job("trigger", "--due-at", time)).code).toBe(2);
  expect((await job("remove")).code).toBe(0);
  await expect.poll(overdue).toBeNaN();
});

test("graft shards shows each shard's owner and failures, and lists the shards as unserved after their last client has closed", async () => {
  const graft = await replica("web-3");
  void graft
    .shards("mail/in", ["eu", "us"])
    .run(({ shard, signal }) => (shard === "eu" ? once(signal, "abort") : Promise.reject(new Error("no\nroute"))), {
      onError: () => undefined,
    });
  await allNodesShow('graft_shard_group_failing{ns="default",shard_group="mail/in"}', 1);
  await expect
    .poll(async () => (await cluster.run("shards", "mail/")).stdout)
    .toMatch(/^group mail\/in, 2 shards.*\n +web-3 +eu, us\n +failing +us on web-3, \d+ times?: no\\x0aroute\n$/);
  expect((await cluster.run("shards", "mail/in", "--remove")).code).toBe(3);
  await graft.close();
  await allNodesShow("graft_shards_unserved", 2);
  expect((await cluster.run("shards", "--json")).json).toMatchObject([{ unserved: ["eu", "us"] }, { count: 1 }]);
  expect(await cluster.run("shards", "mail", "--remove")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("mail/in"),
  });
  expect((await cluster.run("shards", "mail/in", "--remove")).code).toBe(0);
  await allNodesShow("graft_shards", 0);
});

test("graft shards names a replica that waits for the end of another count", async () => {
  const [old, young] = await Promise.all(["web-4", "web-5"].map(replica));
  const shown = async (): Promise<string> => (await cluster.run("shards", "users")).stdout;
  void old.shards("users", 2).run(({ signal }) => once(signal, "abort"));
  await expect.poll(shown).toMatch(/web-4 +0, 1\n$/);
  void young.shards("users", 3).run(({ signal }) => once(signal, "abort"));
  await expect.poll(shown).toMatch(/waiting +web-5 has the count 3, .* the count 2 have stopped\n$/);
  await old.close();
  await expect.poll(shown).toMatch(/^group users, 3 shards.*\n +web-5 +0, 1, 2\n$/);
  await young.close();
  expect((await cluster.run("shards", "users", "--remove")).code).toBe(0);
});

test("`graft job trigger` reruns a failed run with --failed, and warns if --due-at is not a scheduled time", async () => {
  const graft = await replica("web-4");
  const times = { cron: FAR_AWAY, timeZone: "Asia/Shanghai" };
  const day = `2020-${FAR_AWAY.split(" ")[3]?.padStart(2, "0")}-01`;
  const tick = `${day}T03:00:00.000+08:00`;
  const lastRun = storedRun(Date.parse(tick), { outcome: "failed", isFinal: true });
  const state = storedState(timetableOf(times).after(Date.now()), { times, lastRun });
  await graft.kv.put("_graft/schedules/nightly", JSON.stringify(state));
  void graft.schedule("nightly", times).run(() => undefined);
  const trigger = (...flags: string[]) => cluster.run("job", "trigger", "nightly", ...flags);
  const failed = async () => (await cluster.run("schedules", "nightly", "--failed")).stdout;

  expect((await trigger("--due-at", `${day}T03:00Z`, "--wait")).stderr).toContain(`nearest ticks are ${tick}, 2021-`);
  expect(await failed()).toContain(`last failed tick  ${tick}`);
  expect(await trigger("--failed", "--wait")).toMatchObject({ code: 0, stdout: expect.stringContaining(tick) });
  expect(await failed()).toBe("");
  expect(await trigger("--failed", "--json")).toMatchObject({ code: 3, json: [{ type: "notFailed" }] });
  expect((await trigger("--failed", "--due-at", tick)).code).toBe(2);
  expect(await trigger("--due-at", tick)).toMatchObject({ stdout: expect.stringContaining(tick), stderr: "" });
});

test("`graft schedules` shows a schedule's last run as interrupted if that run was cut short", async () => {
  const lastRun = storedRun(0, { outcome: "running", isInterrupted: true });
  await (await replica("web-5")).kv.put("_graft/schedules/cut", JSON.stringify(storedState(0, { lastRun })));
  expect((await cluster.run("schedules", "cut")).stdout).toContain("interrupted on web-1");
});

test("kv import of a kv list export keeps TTLs, and leaves out ephemeral keys and the internal keys of running clients", async () => {
  const [old, next] = await Promise.all([replica("old"), replica("next")]);
  const served = new Set<string>();
  const serve = (graft: Graft, name: string) =>
    graft.shards("moved", 4).run(({ shard, signal }) => served.add(name + shard) && once(signal, "abort"));
  void serve(old, "old");
  await Promise.all([
    old.kv.put("k/lasting", ""),
    old.kv.put("k/ttl", "", { ttlMs: 600_000 }),
    old.kv.put("k/own", "", { ephemeral: true }),
  ]);
  await expect.poll(() => served.size).toBe(4);
  const { stdout } = await cluster.run("kv", "list", "--json");
  await old.close();
  await next.kv.deletePrefix("k/");
  const importer = cluster.spawn(["kv", "import", "-"]);
  importer.child.stdin.end(stdout);
  expect((await importer.ended).stderr).toMatch(/^.*running replicas: \d+\n.*ephemeral keys left out: 1;.*\n$/);
  expect((await cluster.run("kv", "list", "k/", "--json")).json).toMatchObject([
    { key: "k/lasting", ttlMs: null },
    { key: "k/ttl", ttlMs: expect.any(Number) },
    { count: 2 },
  ]);
  void serve(next, "next");
  await expect.poll(() => served.size).toBe(8);
});
