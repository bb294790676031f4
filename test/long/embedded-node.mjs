// An application that runs a node with `startNode`, for disk-faults.live.release.test.ts. It accepts the flags which
// that test passes to `graft node`, and prints the same lines: the node's start, its log, and the code of its error.
import { parseArgs } from "node:util";
import { startNode } from "graft-ts";

const text = { type: "string" };
const { values } = parseArgs({ options: { data: text, size: text, "snapshot-every": text } });
const print = (line) => process.stdout.write(`${JSON.stringify(line)}\n`);

const node = await startNode({
  cluster: { name: "graft", size: Number(values.size) },
  nats: { servers: process.env.NATS_URL },
  dataDir: values.data,
  snapshotEvery: Number(values["snapshot-every"]),
  onLog: print,
});
node.on("error", ({ code, message }) => print({ type: "error", code, message }));
print({ type: "nodeStarted" });
