/**
 * Shards: the running copies divide 30 mailboxes evenly, and each prints what it takes and gives up. Start
 * `npx graft cluster --port 4222`, then start and stop this in several terminals:
 *
 *     node examples/shards.js
 */
import { once } from "node:events";
import { connect } from "graft-ts";

const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());

let owned = 0;
await graft.shards("mailboxes", 30).run(async ({ shard, signal }) => {
  console.log(`took mailbox ${shard}, and has ${++owned}`);
  await once(signal, "abort"); // Real work serves the mailbox until this signal aborts.
  console.log(`gave up mailbox ${shard}, and has ${--owned}`);
});
