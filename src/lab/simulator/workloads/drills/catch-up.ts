/** The drill of a follower that has missed entries. It catches up at about the speed of its link (docs/timing.md). */
import { cutLink } from "../../environment/link-conditions.ts";
import type { TimeBound } from "./bounds.ts";
import { type Drill, PATIENCE_MS } from "./drill.ts";

/** An entry, or a chunk of a snapshot, may travel in a message of its own. */
const HEADER_BYTES = 400;
const WINDOW_BYTES_MIN = 4096;
const CHUNKS_PER_ROUND = 8;
const RESEND_HEARTBEATS = 3;
const PUTS_MAX = 40;

/** The rounds that `amount` takes if the first one carries `first`, and each later one twice as much. */
const doublingRounds = (amount: number, first: number): number =>
  amount <= 0 ? 0 : 1 + doublingRounds(amount - first, 2 * first);

export async function laggingFollower(drill: Drill): Promise<void> {
  const { environment, site, steps, rng } = drill;
  const { graft } = await drill.connect({ callTimeoutMs: Math.ceil(PATIENCE_MS + PUTS_MAX * steps.writeMs) });
  await drill.settle();
  const follower = rng.pick(drill.followers);
  const appliedIndex = (): number => follower.state?.appliedIndex ?? 0;
  const cut = cutLink(null, follower.id);
  environment.conditions.begin(cut);
  // With tiny segments or chunks, large values would measure only those.
  const value = new Uint8Array(Math.min(site.sizes.segmentBytes, site.sizes.chunkBytes) > 100_000 ? 4000 : 100);
  const puts = Array.from({ length: rng.between(2, PUTS_MAX) }, () => graft.kv.put(drill.name, value));
  const writes = { [`${puts.length} writes`]: puts.length * steps.writeMs };
  await drill.until("writing without a follower", drill.track(Promise.all(puts)), writes);
  environment.conditions.end(cut);
  const { state } = drill.leader;
  const { lastIndex } = environment.checkers.ledger;
  const hadIndex = appliedIndex();
  // The leader may still be saving the snapshot that replaces the missed entries.
  const bound = (): TimeBound => ({
    ...entriesBound(drill, lastIndex - hadIndex, value.length),
    ...(state?.snapshot && state.log.base.index > hadIndex && snapshotBound(drill, state.snapshot.bytes)),
  });
  await drill.within("a follower's catching up", bound, () => appliedIndex() >= lastIndex);
}

function entriesBound(drill: Drill, entries: number, valueBytes: number): TimeBound {
  const { site, steps } = drill;
  const bytes = entries * (valueBytes + HEADER_BYTES);
  const rounds = Math.max(
    doublingRounds(bytes, WINDOW_BYTES_MIN),
    doublingRounds(entries, 2 * site.sizes.batchEntries),
  );
  return {
    "the heartbeat that shows the loss": drill.timerMs(site.timing.heartbeatMs) + steps.roundTripMs,
    "a probe of the log": steps.commitMs,
    [`${entries} entries`]: rounds * steps.commitMs + 2 * bytes * steps.byteMs,
  };
}

function snapshotBound(drill: Drill, bytes: number): TimeBound {
  const { site, steps } = drill;
  const chunks = Math.ceil(bytes / site.sizes.chunkBytes);
  const rounds = doublingRounds(bytes, WINDOW_BYTES_MIN) + Math.ceil(chunks / CHUNKS_PER_ROUND);
  return {
    "repeating a lost chunk": drill.timerMs(RESEND_HEARTBEATS * site.timing.heartbeatMs),
    [`a snapshot of ${bytes} bytes`]: rounds * steps.roundTripMs + 2 * (bytes + chunks * HEADER_BYTES) * steps.byteMs,
    "installing it": 2 * steps.syncMs + steps.commitMs,
  };
}
