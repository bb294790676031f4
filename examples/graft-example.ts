/**
 * Leader election among three processes, as in the example of nats-io/graft. Go nodes can replace some of the
 * processes.
 *
 *     nats-server                                  in one terminal
 *     node dist/examples/graft-example.js 1        in three others, with 1, 2 and 3
 *
 * Without nats-server, `npx graft cluster --port 4222` serves as the server.
 *
 * Each process logs its id, state, state changes and errors to `graft-<n>.log` in the temporary folder, and its state,
 * the leader and the term once a second. Ctrl-C stops a process gracefully. Its vote stays in `graft-example-<n>`
 * beside the log, so that it cannot vote twice.
 */
import { appendFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isGraftError, startNode } from "graft-ts";

const [number = "1"] = process.argv.slice(2);
if (!/^[1-9]\d?$/.test(number)) {
  process.stderr.write("usage: node dist/examples/graft-example.js NUMBER\n");
  process.exit(2);
}
const logFile = join(tmpdir(), `graft-${number}.log`);

function log(text: string): void {
  const line = `${new Date().toISOString()}  ${text}\n`;
  appendFileSync(logFile, line);
  process.stdout.write(line);
}

const node = await startNode({
  protocol: "graft",
  cluster: { name: "zy_cluster", size: 3 },
  nats: { servers: process.env.NATS_URL ?? "nats://127.0.0.1:4222" },
  dataDir: join(tmpdir(), `graft-example-${number}`),
}).catch((error: unknown) => {
  if (!isGraftError(error)) throw error;
  process.stderr.write(`${error.message}\n`);
  if (error.code === "NATS_UNREACHABLE")
    process.stderr.write("Start a server in another terminal: nats-server, or npx graft cluster --port 4222\n");
  process.exit(1);
});
log(`id ${node.id}, logging to ${logFile}`);
// A node starts as a follower, and one that stays a follower has no change to report.
log(`state ${node.state}, term ${node.term}`);

node.on("stateChange", ({ from, to, term, cause }) => log(`state ${from} -> ${to}, term ${term} (${cause})`));
node.on("error", (error) => log(`error ${error.code}: ${error.message}`));

const everySecond = setInterval(() => {
  const leader = node.leader ?? "none";
  log(`${node.state}: leader ${leader}, term ${node.term}${node.isLeader() ? ", that is this node" : ""}`);
}, 1000);

node.on("stopped", () => clearInterval(everySecond));
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => void node.close());
