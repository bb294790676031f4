/** A cron job among replicas: run any number of copies, and one of them does each job. NATS_URL names the server. */
import { connect } from "graft-ts";

const everyMs = Number(process.env.EVERY_MS ?? 60_000);
const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

await graft.schedule("report", { everyMs }).run(({ dueAt }) => {
  console.log(`report/${dueAt.toISOString()} is done by process ${process.pid}`);
});
