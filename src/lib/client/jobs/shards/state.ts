/**
 * The JSON records of a group of shards, and what users see of them. Nothing here reads a clock or the store.
 *
 *   replicas/ID      ephemeral: the shards that a replica offers to take
 *   newcomers/ID     the same for a replica that is not proven yet
 *   plan             for each replica, the positions in its offer that it should own
 *   list             the group's shards, which are thus known when every replica is gone
 *   failures/SHARD   ephemeral: why the shard's work fails at its owner
 */
import { jsonOrUndefined } from "../../../platform/json.ts";
import { arrayOrEmpty, escapedName, isTime, JOBS_PREFIX } from "../records.ts";

export const SHARDS_PREFIX = `${JOBS_PREFIX}shards/`;

/** The group's keys and claims begin with this. */
export const groupPrefixOf = (name: string): string => `${SHARDS_PREFIX}${escapedName(name)}/`;

/** The replica that holds the claim of a shard. */
export interface ShardOwner {
  /** The option `name` of the owner's client. */
  readonly client: string;
  readonly fencingToken: number;
}

/** The latest failure of a shard's work. It is shown until the work has run for 10 s, has returned, or has moved. */
export interface ShardFailure {
  /** The option `name` of the owner's client. */
  readonly client: string;
  /** The number of failures in a row. */
  readonly failures: number;
  /** The first 500 characters of the message of a failure and of its causes. */
  readonly error: string;
  readonly at: Date;
}

/** The state of one shard. */
export interface ShardStatus<Shard = string> {
  readonly shard: Shard;
  readonly owner: ShardOwner | null;
  readonly failure: ShardFailure | null;
}

/** The state of a group of shards. */
export interface ShardsStatus<Shard = string> {
  readonly name: string;
  readonly shards: readonly ShardStatus<Shard>[];
  /** The shards that have no owner. */
  readonly unserved: readonly Shard[];
  /** The shards whose work fails. */
  readonly failing: readonly Shard[];
}

export const parseShardList = (text: string): string[] =>
  arrayOrEmpty(jsonOrUndefined(text)).flatMap((shard) => (typeof shard === "object" ? [] : String(shard)));

function parseFailure(text: string | undefined): ShardFailure | null {
  if (text === undefined) return null;
  const { client, failures, error, atMs } = Object(jsonOrUndefined(text));
  const isValid =
    typeof client === "string" && typeof error === "string" && Number.isSafeInteger(failures) && isTime(atMs);
  return isValid ? { client, failures, error, at: new Date(atMs) } : null;
}

export function shardsStatusOf<Shard>(
  name: string,
  list: readonly Shard[],
  texts: ReadonlyMap<string, string>,
  ownerOf: (claim: string) => ShardOwner | null,
): ShardsStatus<Shard> {
  const prefix = groupPrefixOf(name);
  const shards = list.map((shard) => ({
    shard,
    owner: ownerOf(prefix + shard),
    failure: parseFailure(texts.get(`${prefix}failures/${shard}`)),
  }));
  const unserved = shards.filter(({ owner }) => owner === null).map(({ shard }) => shard);
  const failing = shards.filter(({ failure }) => failure !== null).map(({ shard }) => shard);
  return { name, shards, unserved, failing };
}
