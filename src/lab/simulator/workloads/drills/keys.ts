/**
 * The drills of the store: single calls, a key's TTL, the ephemeral key of a client that closes, and large writes that
 * queue on the leader (docs/store.md).
 */
import type { Drill, DrillClient } from "./drill.ts";
import { transferBound } from "./leadership.ts";

/** A TTL begins with the leader's next entry of time, and keys that expire close together share an entry. */
const TTL_ROUNDING_MS = 50 + 10;
/** A TTL lasts about 1% longer, to allow for the drift of clocks. */
const TTL_FACTOR = 1 / 0.99;

/** Each value exceeds the window of a leader that has been idle, so that most writers must queue. */
const LARGE_BYTES = 9000;
const WRITERS = 5;

/** Resolves to a list that receives the type of each change of the drill's key. */
async function watch(drill: Drill, { graft }: DrillClient): Promise<string[]> {
  const seen: string[] = [];
  const follow = async (): Promise<void> => {
    for await (const batch of graft.kv.watch({ prefix: drill.name }))
      seen.push(...(batch.type === "reset" ? [batch] : batch.changes).map(({ type }) => type));
  };
  const hasEnded = drill.track(follow());
  await drill.until("the start of a watch", () => hasEnded() || seen.length > 0);
  return seen;
}

export async function calls(drill: Drill): Promise<void> {
  const { clientMs, commitMs, roundTripMs, readMs } = drill.steps;
  const client = await drill.connect();
  const { kv } = client.graft;
  const seen = await watch(drill, client);
  const messages = { "the request and its answer": 2 * clientMs };
  await drill.settle();
  for (let puts = 1; puts <= 2; puts++) {
    await drill.within("a small write", { ...messages, "the commit": commitMs }, drill.track(kv.put(drill.name, "")));
    await drill.within("a watched change", { "the push": clientMs, "a new stream": readMs }, () => seen.length > puts);
    await drill.within(
      "a read",
      { ...messages, "two heartbeat rounds": 2 * roundTripMs },
      drill.track(kv.get(drill.name)),
    );
  }
}

export async function clientClose(drill: Drill): Promise<void> {
  const { clientMs, commitMs, readMs } = drill.steps;
  const seen = await watch(drill, await drill.connect());
  const { graft } = await drill.connect();
  await drill.until("an ephemeral write", drill.track(graft.kv.put(drill.name, "", { ephemeral: true })));
  await drill.settle();
  drill.track(graft.close());
  const bound = { "giving the lease back": clientMs + commitMs, "the watch": clientMs + readMs };
  await drill.within("the end of a closed client's lease", bound, () => seen.includes("delete"));
}

export async function keyTtl(drill: Drill): Promise<void> {
  const { site, steps, rng } = drill;
  const client = await drill.connect();
  const seen = await watch(drill, client);
  const ttlMs = Math.ceil(site.timing.electionTimeoutMaxMs * rng.scaled(0.2, 3));
  await drill.settle();
  await drill.until("a write with a TTL", drill.track(client.graft.kv.put(drill.name, "", { ttlMs })));
  const bound = {
    "the TTL and 1%": drill.timerMs(TTL_FACTOR * ttlMs),
    rounding: TTL_ROUNDING_MS,
    "two entries of time": 2 * steps.commitMs,
    "the watch": steps.clientMs + steps.readMs,
  };
  const writtenMs = drill.nowMs;
  const hasExpired = () => seen.includes("delete");
  if (drill.followers.length === 0 || rng.chance(0.6))
    return drill.within("the expiry of a key with a TTL", bound, hasExpired);
  await drill.sleep(0.8 * ttlMs);
  const change = {
    ...transferBound(drill),
    "the no-op": steps.commitMs,
    "the time that was not logged": unloggedMs(drill),
  };
  drill.transfer();
  await drill.within("the expiry of a key under a new leader", { ...bound, ...change }, hasExpired, writtenMs);
}

/** A leader logs the time after a quarter of its term so far, but at intervals of 100 ms to 10 s. */
function unloggedMs({ leader: { state, host } }: Drill): number {
  const termMs = state?.role.name === "leader" && host !== null ? host.clock.nowMs() - state.role.electedAtMs : 0;
  return Math.min(10_000, Math.max(100, termMs / 4));
}

export async function largeWrites(drill: Drill): Promise<void> {
  const { clientMs, commitMs, byteMs } = drill.steps;
  const writers: DrillClient[] = [];
  while (writers.length < WRITERS) writers.push(await drill.connect());
  await drill.settle();
  const writes = writers.map(({ graft }) => drill.track(graft.kv.put(drill.name, new Uint8Array(LARGE_BYTES))));
  // A value reaches the leader, leaves it once for each other node, and reaches that node.
  const linkMs = (drill.site.nodes + 1) * LARGE_BYTES * byteMs;
  const bound = {
    "the request and its answer": 2 * clientMs,
    [`${WRITERS} commits`]: WRITERS * commitMs,
    "their bytes": WRITERS * linkMs,
  };
  await drill.within("a queued large write", bound, () => writes.every((isDone) => isDone()));
}
