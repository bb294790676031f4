// One replica of schedules.mjs. It reports when all schedules exist, and answers the time of a tick with
// the lateness of its runs.
import { setTimeout as sleep } from "node:timers/promises";

const CRON = "* * * * *";
/** BullMQ runs one job at a time by default, which would cost it one sync for each. */
const CONCURRENCY = 100;

const [system, address, count, index] = process.argv.slice(2);
const names = Array.from({ length: Number(count) }, (_, at) => `tenant-${at}`);
const runs = [];
const begin = (dueMs) => void runs.push({ dueMs, lateMs: Date.now() - dueMs });

async function runGraft() {
  const { connect } = await import("../../dist/client.js");
  const graft = await connect({ servers: address, cluster: "graft" });
  // A read fails until the cluster has formed.
  while (!(await graft.limits.get().catch(() => null))) await sleep(500);
  for (const name of names) void graft.schedule(name, { cron: CRON }).run(({ dueAt }) => begin(dueAt.getTime()));
  while ((await graft.kv.count({ prefix: "_graft/schedules/" })) < names.length) await sleep(500);
}

async function runBullmq() {
  const { Queue, Worker } = await import("bullmq");
  const connection = { path: address };
  new Worker("jobs", async ({ opts }) => begin(opts.prevMillis), { connection, concurrency: CONCURRENCY });
  if (index !== "0") return;
  const queue = new Queue("jobs", { connection });
  for (let at = 0; at < names.length; at += CONCURRENCY)
    await Promise.all(
      names.slice(at, at + CONCURRENCY).map((name) => queue.upsertJobScheduler(name, { pattern: CRON })),
    );
}

process.on("disconnect", () => process.exit(1));
process.on("message", (wantedMs) =>
  process.send(runs.flatMap(({ dueMs, lateMs }) => (dueMs === wantedMs ? lateMs : []))),
);
await (system === "graft" ? runGraft() : runBullmq());
process.send("ready");
