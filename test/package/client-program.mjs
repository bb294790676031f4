// A program that is only a client. It is bundled, and run on other runtimes, against the cluster at NATS_URL.
import assert from "node:assert/strict";
import * as entry from "graft-ts/client";

async function main() {
  const graft = await entry.connect({ cluster: "graft", signal: AbortSignal.timeout(60_000) });
  const key = `programs/${process.pid}`;
  const batches = graft.kv.watch({ prefix: key });
  assert.equal((await batches.next()).value.type, "reset");
  await graft.locks.request(key, ({ kv }) => kv.put(key, "hello"));
  assert.equal((await batches.next()).value.changes[0].key, key);
  assert.equal((await graft.kv.get(key)).string(), "hello");
  await assert.rejects(graft.kv.put("", "no key"), entry.GraftError);
  await graft.close();
  process.stdout.write("the client works\n");
}

void main();
