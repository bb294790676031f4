/**
 * The feature level lets a cluster be upgraded one node at a time.
 *
 * An old node skips a command that it does not understand and carries on, so its state would silently diverge. New
 * kinds of entries are therefore used only after the leader has raised the cluster's level. Every member reports the
 * level that it agrees to. When all members, learners included, have reported a higher level, the leader appends a
 * configuration with that level.
 *
 * Every member counts as agreeing to FEATURE_LEVEL_FLOOR, even if it is absent. A cluster is below that level only from
 * the start on an old data folder until its first leader has committed the raise.
 *
 * Invariant: a node never stores or applies anything from a level that it does not understand, even if an old version
 * is started again after it has reported a higher level. Two more rules keep this. A leader marks its messages with the
 * level (`withFeatureLevel`), and an old node drops such messages. The storage marks a data folder in the same write
 * that stores the new level, and an old node refuses to open such a folder.
 *
 * Each level has its own versions of the formats:
 * - Level 1 has frames 1, log segments 2, command envelopes 1 to 3, and snapshot files 2 with data of version 1.
 * - Level 2 adds the leader's frames 2, a level record in the log, envelopes 4 to 6, and snapshot files 3. Snapshot
 *   data has version 2 from the first envelope 5 or 6 on.
 * - Level 3 adds the leader's frames 3, envelope 7, snapshot files 4, and snapshot data of version 3 with
 *   sessions of a namespace.
 * - Level 4 adds the leader's frames 4, envelopes 8, 9 and 12, snapshot files 5, and version 2 of a typed state
 *   machine's snapshot.
 */
import { configurationAt } from "../log.ts";
import type { Body, Message } from "../message.ts";
import type { Progress } from "../progress.ts";
import { configurationIn, type Leader, type ServerState } from "../state.ts";
import { type Configuration, FEATURE_LEVEL_FLOOR, featureLevelOf } from "../types.ts";

/** Returns the highest level that the leader may assume a member to understand. */
const agreedLevelOf = ({ status }: Progress): number => Math.max(FEATURE_LEVEL_FLOOR, status?.featureLevel ?? 0);

/** Returns the configuration that raises the feature level, or null if the members do not all agree to a higher one. */
export function raiseFeatureLevel(state: ServerState, leader: Leader): Configuration | null {
  const configuration = configurationIn(state);
  let { featureLevel } = state.preferences;
  if (featureLevel <= featureLevelOf(configuration)) return null;
  for (const progress of leader.progress.values()) featureLevel = Math.min(featureLevel, agreedLevelOf(progress));
  return featureLevel > featureLevelOf(configuration) ? { ...configuration, featureLevel } : null;
}

/**
 * Returns the level whose features this server may use. An uncommitted raise does not count, because another leader may
 * overwrite it.
 */
export const enabledFeatureLevel = (state: ServerState): number =>
  Math.min(featureLevelOf(configurationAt(state.log, state.commitIndex)), featureLevelOf(configurationIn(state)));

/**
 * The messages that carry a leader's log or keep up its leadership. Votes and acknowledgements stay unmarked, so that a
 * node whose uncommitted raise is about to be overwritten can still answer an old leader.
 */
const LEADER_MESSAGES: ReadonlySet<Body["type"]> = new Set(["heartbeat", "appendEntries", "installSnapshot"] as const);

/** Returns `message` as it must be sent: marked with the feature level, if an older node must not receive it. */
export function withFeatureLevel(state: ServerState, message: Message): Message {
  const featureLevel = featureLevelOf(configurationIn(state));
  if (featureLevel === 1 || !LEADER_MESSAGES.has(message.body.type)) return message;
  const { from, to, term, body } = message;
  return { from, to, term, body, featureLevel };
}
