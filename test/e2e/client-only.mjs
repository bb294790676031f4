/**
 * A process that is only a client. It closes the client while a watch, two elections and a lock request are open,
 * prints a report, and must then exit by itself. The test holds the lock "held", and names the server in NATS_URL.
 */
import { Session } from "node:inspector";
import { connect } from "graft-ts";

let workers = 0;
process.on("worker", () => workers++);

function loadedScripts() {
  const urls = [];
  const session = new Session();
  session.connect();
  session.on("Debugger.scriptParsed", ({ params }) => urls.push(params.url));
  session.post("Debugger.enable");
  session.disconnect();
  return urls;
}

const graft = await connect({ cluster: "graft", signal: new AbortController().signal, ttlMs: 600_000 });

let elected;
const isElected = new Promise((resolve) => (elected = resolve));
const work = ({ signal }) => {
  elected();
  return new Promise((resolve) => signal.addEventListener("abort", resolve));
};
const drain = async (iterable) => {
  for await (const _ of iterable);
};
const open = Promise.allSettled([
  drain(graft.kv.watch()),
  drain(graft.election("job").observe()),
  graft.election("job").run(work),
  graft.election("job").run(work),
  graft.locks.request("held", () => {}),
]);
await isElected;
await graft.kv.put("ephemeral", "x", { ephemeral: true });
const [{ waiterCount }] = await graft.locks.query();
await graft.close();

const outcomes = (await open).map(({ status, reason }) => reason?.code ?? status);
process.stdout.write(`${JSON.stringify({ waiterCount, outcomes, workers, scripts: loadedScripts() })}\n`);
