// A program that is only a client. It is bundled, and run on other runtimes, against the cluster at NATS_URL.
// For TLS, its arguments are the URL of another server and the file of a certificate authority.
import assert from "node:assert/strict";
import * as entry from "graft-ts/client";

async function main() {
  const [servers, caFile] = process.argv.slice(2);
  const secure = servers === undefined ? {} : { servers, tls: { caFile } };
  const graft = await entry.connect({ cluster: "graft", ...secure, signal: AbortSignal.timeout(60_000) });
  const key = `programs/${process.pid}`;
  const batches = graft.kv.watch({ prefix: key });
  assert.equal((await batches.next()).value.type, "reset");
  await graft.locks.request(key, ({ kv }) => kv.put(key, "hello"));
  assert.equal((await batches.next()).value.changes[0].key, key);
  assert.equal((await graft.kv.get(key)).string(), "hello");
  const large = "spans several reads ".repeat(10_000);
  await graft.kv.put(key, large);
  assert.equal((await graft.kv.get(key)).string(), large);
  await assert.rejects(graft.kv.put("", "no key"), entry.GraftError);
  await graft.close();
  process.stdout.write("the client works\n");
}

void main();
