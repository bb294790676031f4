/**
 * Service discovery: each process announces its address in an ephemeral key, and prints the addresses of all. A process
 * that stops disappears at once, and one that is killed disappears after its TTL. Start
 * `npx graft cluster --port 4222`, then run this in several terminals:
 *
 *     node examples/service-discovery.js 10.0.0.1:8080        then with other addresses
 */
import { connect } from "graft-ts";

const address = process.argv[2] ?? "10.0.0.1:8080";
const graft = await connect({ cluster: "graft", ttlMs: 2000 });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

await graft.kv.put(`services/api/${crypto.randomUUID()}`, address, { ephemeral: true });

const instances = await graft.kv.mirror({ prefix: "services/api/" });
const addresses = () => [...instances.values()].map((entry) => entry.string());
const print = () => console.log(`instances: ${addresses().sort().join(", ")}`);
print();
instances.on("change", print);
