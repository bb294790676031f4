/**
 * A node of backup-cost.alone.release.test.ts. It prints its process id, and a line whenever it gains or loses the
 * lease.
 */
import { once } from "node:events";
import { startNode } from "../../dist/index.js";

const print = (line) => process.stdout.write(`${line}\n`);
const node = await startNode({ ...JSON.parse(process.argv[2]), logLevel: "silent" });
print(process.pid);
await node.run(async ({ signal }) => {
  print("gained");
  await once(signal, "abort");
  print("lost");
});
