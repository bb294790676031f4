/**
 * Live configuration: the process keeps a copy of the keys under `config/`, and prints it after each change. Start
 * `npx graft cluster --port 4222`, then:
 *
 *     node examples/live-config.js
 *     npx graft kv put config/limit 10        in another terminal
 */
import { connect } from "graft-ts";

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

const config = await graft.kv.mirror({ prefix: "config/" });
const print = () =>
  console.log(JSON.stringify(Object.fromEntries([...config].map(([key, entry]) => [key, entry.string()]))));
print();
config.on("change", print);
