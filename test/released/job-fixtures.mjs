/** The part of `write-fixtures.mjs` that saves the keys of a group of shards whose count has changed. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { until } from "./capture.mjs";

/** The count 4 has replaced the count 2, and the replica `web-3` waits with the count 8. */
export async function writeShardCounts({ release, target }) {
  const cluster = await release.startCluster({ name: "jobs", size: 1 });
  const { servers } = (await cluster.access()).nats;

  async function startReplica(name, count) {
    const graft = await release.connect({ servers, cluster: "jobs", name });
    const shards = graft.shards("users", count);
    void shards.run(({ signal }) => signal.aborted || once(signal, "abort"));
    const serves = async () => {
      const status = await shards.status();
      return status.shards.filter(({ owner }) => owner?.client === name).length === count;
    };
    const waits = async () => (await shards.status()).waiting.some(({ client }) => client === name);
    return { graft, serves, waits };
  }

  const first = await startReplica("web-1", 2);
  await until(first.serves);
  await first.graft.close();
  const second = await startReplica("web-2", 4);
  await until(second.serves);
  await until((await startReplica("web-3", 8)).waits);
  const { items } = await second.graft.kv.list({ prefix: "_graft/" });
  const records = Object.fromEntries(items.map(({ key, value }) => [key, Buffer.from(value).toString()]));
  writeFileSync(target, `${JSON.stringify(records, null, 2)}\n`);
}
