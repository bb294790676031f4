/**
 * Runs `stock-machine.ts` on three nodes and calls it. Start it with `npx tsx examples/stock.ts`, or, from Node
 * 22.18 on, with `node examples/stock.ts`. Node strips no types inside node_modules, so copy both files out of an
 * installed package first.
 */
import { startCluster } from "graft-ts";
import type definition from "./stock-machine.ts";

const cluster = await startCluster({ size: 3, stateMachine: new URL("./stock-machine.ts", import.meta.url) });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => cluster.close());
const graft = await cluster.connect();
const stock = graft.machine<typeof definition>();

await stock.commands.add({ item: "tea", n: 5 });
const left = await stock.commands.take({ item: "tea", n: 2 });
process.stdout.write(`after taking 2: ${left}\n`);
await stock.commands.take({ item: "tea", n: 9 }).catch((error: Error) => process.stdout.write(`${error.message}\n`));
process.stdout.write(`left: ${await stock.queries.left("tea")}\n`);

await graft.close();
await cluster.close();
