/**
 * Three processes, of which one works at a time. If that process stops, another takes over. Start a nats-server, then
 * run this in three terminals:
 *
 *     node examples/one-at-a-time.js n1        then with n2, and with n3
 */
import { setTimeout as sleep } from "node:timers/promises";
import { startNode } from "graft-ts";

const id = process.argv[2] ?? "n1";
const node = await startNode({
  cluster: { name: "billing", size: 3 },
  nats: { servers: process.env.NATS_URL ?? "nats://127.0.0.1:4222" },
  dataDir: `data/billing/${id}`,
});

for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => node.close());

await node.run(async ({ signal, fencingToken }) => {
  while (!signal.aborted) {
    process.stdout.write(`${id} works, fencing token ${fencingToken}\n`);
    await sleep(1000, undefined, { signal });
  }
});
