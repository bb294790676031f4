/**
 * Live configuration: the process keeps a copy of the keys under `config/`, and prints it after each change. Start a
 * nats-server and `npx graft-cluster --nats nats://127.0.0.1:4222`, then:
 *
 *     node examples/live-config.js
 *     npx graft-kv put config/limit 10        in another terminal
 */
import { connect } from "graft-ts";

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.once(name, () => graft.close());

let config = new Map();
for await (const batch of graft.kv.watch({ prefix: "config/" })) {
  if (batch.type === "reset") config = new Map(batch.entries.map((entry) => [entry.key, entry.string()]));
  else if (batch.changes.length === 0) continue;
  else
    for (const change of batch.changes) {
      if (change.type === "put") config.set(change.key, change.string());
      else config.delete(change.key);
    }
  console.log(JSON.stringify(Object.fromEntries(config)));
}
