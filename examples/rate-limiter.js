/**
 * A rate limiter that all replicas share: each user may make five requests in a window. Start
 * `npx graft cluster --port 4222`, then run this in several terminals at once:
 *
 *     node examples/rate-limiter.js alice               makes four requests
 *     node examples/rate-limiter.js alice refund        gives one back
 *     node examples/rate-limiter.js alice reset         begins a new window
 */
import { connect } from "graft-ts/client";

const LIMIT = 5;
const WINDOW_MS = Number(process.env.WINDOW_MS ?? 10_000);

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

// The write that creates the counter sets its TTL, and later ones do not extend that, so no clocks need agree.
const count = (user, by) => graft.kv.increment(`rate/${user}`, by, { ttlMs: WINDOW_MS });

const isAllowed = async (user) => (await count(user, 1)) <= LIMIT;
const refund = (user) => count(user, -1);
const reset = (user) => graft.kv.delete(`rate/${user}`);

const [user = "alice", action] = process.argv.slice(2);
try {
  if (action === "refund") console.log(`the count is ${await refund(user)}`);
  else if (action === "reset") await reset(user);
  else for (let request = 0; request < 4; request++) console.log((await isAllowed(user)) ? "allowed" : "refused");
} catch (error) {
  // SIGINT or SIGTERM has closed the client.
  if (error.code !== "CLIENT_CLOSED") throw error;
} finally {
  await graft.close();
}
