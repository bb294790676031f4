/**
 * Leader election: one of the running copies works, and each prints who that is. A leader that stops is replaced at
 * once, and one that is killed after its TTL. Start `npx graft cluster --port 4222`, then start and stop this in
 * several terminals:
 *
 *     node examples/leader-election.js alice        then with other names
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts";

const me = process.argv[2] ?? `process ${process.pid}`;
const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

const election = graft.election("mailer");

/** The next candidate is elected as soon as this returns, so it works until its signal aborts. */
async function lead({ signal, fencingToken, kv }) {
  console.log(`${me} starts work with fencing token ${fencingToken}`);
  try {
    while (!signal.aborted) {
      // The cluster refuses this write if another process has been elected, even if this one was frozen meanwhile.
      await kv.put("mailer/last-worker", me);
      await sleep(1000, undefined, { signal });
    }
  } finally {
    console.log(`${me} stops work`);
  }
}

async function printLeaders() {
  for await (const leader of election.observe()) console.log(`the leader is ${leader?.value ?? "nobody"}`);
}

await Promise.all([election.run(lead, { value: me }), printLeaders()]);
