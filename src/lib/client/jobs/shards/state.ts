/**
 * The JSON records of a group of shards, and what users see of them. Nothing here reads a clock or the store.
 *
 *   replicas/ID      ephemeral: the shards that a replica offers to take
 *   newcomers/ID     the same for a replica that is not proven yet
 *   plan             for each replica, the positions in its offer that it should own
 *   list             the group's shards, which are thus known when every replica is gone
 *   failures/SHARD   ephemeral: why the shard's work fails at its owner
 *   count            the count in force, if the shards are given as a count (`count-gate.ts`)
 *   counts/ID        ephemeral: the count of a replica, and the count that it waits for
 *
 * The ID of a replica with a count ends in `-of-COUNT`.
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

/** A replica that takes no shards yet, because replicas with another count still run. */
export interface WaitingReplica {
  /** The option `name` of the replica's client. */
  readonly client: string;
  /** The count that the replica was given. */
  readonly count: number;
  /** The count of the replicas that must stop first. */
  readonly waitsFor: number;
}

/** The state of a group of shards. */
export interface ShardsStatus<Shard = string> {
  readonly name: string;
  readonly shards: readonly ShardStatus<Shard>[];
  /** The shards that have no owner. */
  readonly unserved: readonly Shard[];
  /** The shards whose work fails. */
  readonly failing: readonly Shard[];
  /** The replicas that wait for the end of another count. */
  readonly waiting: readonly WaitingReplica[];
}

/** The value of the key `count`. */
export interface Epoch {
  readonly count: number;
  /** The count before this epoch, or null if it is not known. If it equals `count`, earlier claims may stay. */
  readonly replaces: number | null;
}

/** The value of a key `counts/ID`. */
export type CountedReplica = Omit<WaitingReplica, "waitsFor"> & { readonly waitsFor: number | null };

/** Returns the count of a list of numbered shards, which need not have them all. Returns null for a list of names. */
export function countOf(list: readonly unknown[]): number | null {
  const last = list.at(-1);
  return typeof last === "number" ? last + 1 : null;
}

export const replicaIdOf = (randomId: string, count: number | null): string =>
  count === null ? randomId : `${randomId}-of-${count}`;

/** Returns the count in a replica's id, or in a key that ends in that id. */
export const countInId = (id: string): number | null => Number(/-of-(\d+)$/.exec(id)?.[1]) || null;

export const isOfferKey = (groupPrefix: string, key: string): boolean =>
  key.startsWith(`${groupPrefix}replicas/`) || key.startsWith(`${groupPrefix}newcomers/`);

export function parseEpoch(text = ""): Epoch | null {
  const { count, replaces } = Object(jsonOrUndefined(text));
  return Number.isSafeInteger(count) && Number.isSafeInteger(replaces ?? 0)
    ? { count, replaces: replaces ?? null }
    : null;
}

export function parseReplica(text: string): CountedReplica | null {
  const { client, count, waitsFor } = Object(jsonOrUndefined(text));
  const isValid = typeof client === "string" && Number.isSafeInteger(count) && Number.isSafeInteger(waitsFor ?? 0);
  return isValid ? { client, count, waitsFor: waitsFor ?? null } : null;
}

function waitingReplicas(groupPrefix: string, texts: ReadonlyMap<string, string>): WaitingReplica[] {
  const waiting = [...texts].flatMap(([key, text]) => {
    const replica = key.startsWith(`${groupPrefix}counts/`) ? parseReplica(text) : null;
    return replica === null || replica.waitsFor === null ? [] : { ...replica, waitsFor: replica.waitsFor };
  });
  return waiting.sort((a, b) => (a.client < b.client ? -1 : 1));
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
  return { name, shards, unserved, failing, waiting: waitingReplicas(prefix, texts) };
}
