/**
 * An application process that increments a counter while it leads an election. It reads and then writes, so only the
 * election keeps two processes from writing the same count. Its argument is the JSON of the options of `connect`.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts";

const options = JSON.parse(process.argv[2]);
const graft = await connect({ ...options, signal: AbortSignal.timeout(60_000) });
process.once("SIGTERM", () => graft.close());
await graft.kv.put(`replicas/${options.name}`, "", { ephemeral: true });

await graft.election("counter").run(async ({ signal, lost, fencingToken, kv }) => {
  const step = async (isDraining) => {
    const count = ((await kv.get("counter"))?.json().count ?? 0) + 1;
    // A signal from the test most likely arrives here, between the read and the write.
    await sleep(10);
    await kv.put("counter", JSON.stringify({ count, replica: options.name, fencingToken, isDraining }));
    process.stdout.write(`${count}\n`);
  };
  while (!signal.aborted) await step(false);
  if (!lost.aborted) await step(true);
});
