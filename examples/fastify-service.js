/**
 * A Fastify service that is ready only while it reaches the cluster, and finishes its requests before it exits. Start
 * `npx graft cluster --port 4222`, install fastify, then:
 *
 *     PORT=3000 node examples/fastify-service.js
 *     curl localhost:3000/readyz
 *     curl -X POST localhost:3000/invoices/42/pay
 */
import { setTimeout as sleep } from "node:timers/promises";
import Fastify from "fastify";
import { connect, isGraftError } from "graft-ts/client";

const app = Fastify({ logger: true });
const graft = await connect({ cluster: "graft", logger: app.log });

// A restart would not bring the cluster back, so liveness does not depend on it.
app.get("/livez", async () => "ok");

app.get("/readyz", async (_, reply) => {
  try {
    await graft.ping({ signal: AbortSignal.timeout(2000) });
  } catch {
    reply.code(503);
  }
  return { state: graft.state };
});

app.post("/invoices/:id/pay", (request) => {
  const invoice = `invoice/${request.params.id}`;
  return graft.locks.request(invoice, { signal: AbortSignal.timeout(30_000) }, async ({ lost, kv }) => {
    if (await kv.get(`${invoice}/paid`)) return { paid: "earlier" };
    // Stands for the call to a payment provider. It needs `invoice` as an idempotency key, because the next holder pays
    // again if this process dies before the write below.
    await sleep(200, undefined, { signal: lost });
    await kv.put(`${invoice}/paid`, new Date().toISOString());
    return { paid: "now" };
  });
});

app.setErrorHandler((error, _, reply) => {
  if (isGraftError(error)) reply.code(error.code === "INVALID_OPTION" ? 400 : 503);
  else if (error.name === "TimeoutError") reply.code(503);
  throw error;
});

// Fastify stops listening, waits for the running requests, and then runs `onClose`. The requests can use
// the client to their end.
app.addHook("onClose", () => graft.close());
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => app.close());

// A connection that is kept alive after its last request would hold the shutdown up.
app.addHook("onSend", async (_, reply) => {
  if (!app.server.listening) reply.header("connection", "close");
});

await app.listen({ host: process.env.HOST ?? "127.0.0.1", port: Number(process.env.PORT ?? 3000) });
