/**
 * A rate limiter that all replicas share: each user may make five requests in a window. Start `npx graft cluster --port 4222`,
 * then run this in several terminals at once:
 *
 *     node examples/rate-limiter.js alice
 */
import { connect } from "graft-ts/client";

const LIMIT = 5;
const WINDOW_MS = Number(process.env.WINDOW_MS ?? 10_000);

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

/** The first request of a window creates the counter with its TTL. Later requests do not extend that, so no clocks need agree. */
async function isAllowed(user) {
  return (await graft.kv.increment(`rate/${user}`, 1, { ttlMs: WINDOW_MS })) <= LIMIT;
}

const user = process.argv[2] ?? "alice";
try {
  for (let request = 0; request < 4; request++) console.log((await isAllowed(user)) ? "allowed" : "refused");
} catch (error) {
  // SIGINT or SIGTERM has closed the client.
  if (error.code !== "CLIENT_CLOSED") throw error;
} finally {
  await graft.close();
}
