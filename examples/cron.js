/** A cron job among replicas: run any number of copies, and one of them does each job. NATS_URL names the server. */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts";

const everyMs = Number(process.env.EVERY_MS ?? 60_000);
const graft = await connect({ cluster: "graft" });
for (;;) {
  const due = new Date((Math.floor(Date.now() / everyMs) + 1) * everyMs);
  await sleep(due - Date.now());
  const job = `report/${due.toISOString()}`;
  await graft.once(job, () => console.log(`${job} is done by process ${process.pid}`)).catch(console.error);
}
