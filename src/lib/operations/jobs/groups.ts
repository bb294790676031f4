/** Reads one group of shards from a node's own store. */
import { groupPrefixOf, parseShardList, shardsStatusOf } from "../../client/jobs/shards/state.ts";
import { byteStringOf } from "../../store/keys/bytes.ts";
import type { Namespace } from "../../store/namespaces.ts";
import type { StoreState } from "../../store/state.ts";
import { holderOf, keysUnder, type Reading, readText, shortText } from "./reading.ts";
import type { GroupReport, OwnedShards } from "./report.ts";

/**
 * The most shard names that are read for one group. It fits two full lists, which exist while a deployment renames all
 * shards.
 */
const SHARDS_MAX = 8192;
const SHARES_MAX = 24;
const NAMES_MAX = 40;
const FAILURES_MAX = 3;
const OFFERS = ["replicas/", "newcomers/"];

/** Returns the report of the group `name`, or null if none of its records lists a shard. */
export function* readGroup({ name: namespace, state }: Namespace, name: string): Reading<GroupReport | null> {
  const prefix = groupPrefixOf(name);
  const listed = yield* readShardNames(state, prefix);
  if (listed.size === 0) return null;
  const unserved: string[] = [];
  const byClient = new Map<string | null, string[]>([[null, unserved]]);
  const failures: GroupReport["failures"][number][] = [];
  let failing = 0;
  for (const shard of listed) {
    const key = `${prefix}failures/${shard}`;
    const text = yield* readText(state, key);
    const texts = new Map(text === undefined ? [] : [[key, text]]);
    const [{ owner, failure } = {}] = shardsStatusOf(name, [shard], texts, (claim) => holderOf(state, claim)).shards;
    const share = byClient.get(owner?.client ?? null) ?? [];
    share.push(shard);
    byClient.set(owner?.client ?? null, share);
    if (failure && ++failing <= FAILURES_MAX)
      failures.push({ shard: shortText(shard, 40), error: shortText(failure.error, 500) });
  }
  const shares = [...byClient]
    .filter(([, shards]) => shards.length > 0)
    .slice(0, SHARES_MAX)
    .map(shareOf);
  const replicas = OFFERS.reduce((sum, offers) => sum + state.keys.count(byteStringOf(prefix + offers)), 0);
  const counts = { replicas, ...state.shardCounts.of(byteStringOf(prefix)) };
  return { namespace, name, shards: listed.size, unserved: unserved.length, failing, shares, failures, ...counts };
}

const shareOf = ([client, shards]: readonly [string | null, readonly string[]]): OwnedShards => ({
  client: client && shortText(client, 40),
  count: shards.length,
  shards: shortText(shards.slice(0, NAMES_MAX).join(", "), 80),
});

/** Returns the group's shard names from its `list` key and from the replicas' offers, which may differ from it. */
function* readShardNames(state: StoreState, prefix: string): Reading<Set<string>> {
  const names = new Set<string>();
  let previous: string | undefined;
  for (const keys of [[`${prefix}list`], ...OFFERS.map((offers) => keysUnder(state, prefix + offers))])
    for (const key of keys) {
      const text = yield* readText(state, key);
      if (text === undefined || text === previous) continue;
      previous = text;
      for (const shard of parseShardList(text)) if (names.size < SHARDS_MAX) names.add(shard);
    }
  return names;
}
