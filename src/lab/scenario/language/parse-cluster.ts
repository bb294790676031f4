/**
 * Parses the first line of a scenario. Inconsistent options are refused here, where the error can name a line.
 *
 *   cluster of 5, election timeout 500ms..1s, heartbeat 100ms, lease 450ms, snapshot every 20 entries, network cloud
 */
import { DEFAULT_TIMING, timingProblem } from "../../../lib/raft/core/types.ts";
import type { TokenCursor } from "./cursor.ts";
import { type Names, needCount, needNode, needNumber, needTime, needTimes } from "./keywords.ts";
import type { RangeName } from "./limits.ts";
import { SiteOptions } from "./parse-sites.ts";
import { NETWORKS, type ScenarioCluster } from "./syntax.ts";

/**
 * The default lease duration, as a fraction of the minimum election timeout. A real node has less, but
 * existing files rely on this.
 */
const LEASE_SHARE = 0.9;

type Draft = { -readonly [Key in keyof ScenarioCluster]: ScenarioCluster[Key] } & { leaseGiven: boolean };

const draftOf = (size: number): Draft => ({
  size,
  isSelfFormed: false,
  electionTimeoutMs: [DEFAULT_TIMING.electionTimeoutMinMs, DEFAULT_TIMING.electionTimeoutMaxMs],
  heartbeatMs: DEFAULT_TIMING.heartbeatMs,
  leaseMs: 0,
  leaseGiven: false,
  snapshotEvery: 10_000,
  keepEntries: null,
  batchEntries: null,
  segmentBytes: null,
  chunkBytes: null,
  network: "lan",
  seed: null,
  priorities: new Map(),
});

export function needClusterOptions(cursor: TokenCursor, names: Names): ScenarioCluster {
  const draft = draftOf(needNumber(cursor, "size"));
  const sites = new SiteOptions(cursor, names);
  while (cursor.take(",")) needOption(cursor, names, draft, sites);
  const layout = sites.layoutFor(draft.size);
  if (layout !== null) draft.layout = layout;
  const { leaseGiven, ...options } = draft;
  const [minMs] = options.electionTimeoutMs;
  return leaseGiven ? options : { ...options, leaseMs: Math.floor(minMs * LEASE_SHARE) };
}

function needOption(cursor: TokenCursor, names: Names, draft: Draft, sites: SiteOptions): void {
  const { next } = cursor;
  if (cursor.takeAll("election", "timeout")) draft.electionTimeoutMs = needTimes(cursor);
  else if (cursor.take("heartbeat")) draft.heartbeatMs = needTime(cursor, "heartbeatInterval");
  else if (cursor.take("lease")) needLease(cursor, draft);
  else if (cursor.take("network")) draft.network = cursor.needOneOf(NETWORKS);
  else if (cursor.take("seed")) draft.seed = needNumber(cursor, "seed");
  else if (cursor.takeAll("formed", "by", "themselves")) draft.isSelfFormed = true;
  else if (cursor.take("priority")) needPriority(cursor, names, draft);
  else if (!sites.take()) needSize(cursor, draft);
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = draft.electionTimeoutMs;
  const { heartbeatMs } = draft;
  const problem = timingProblem({ ...DEFAULT_TIMING, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs });
  const isForLater = cursor.next.text === ",";
  if (problem !== null && !isForLater) cursor.fail(problem === "heartbeatTooSlow" ? "heartbeat" : "timeouts", next);
  if (draft.leaseMs >= electionTimeoutMinMs && !isForLater) cursor.fail("lease", next);
}

/** Parses a size limit. Scenarios set small limits so that a short run reaches them. */
function needSize(cursor: TokenCursor, draft: Draft): void {
  if (cursor.takeAll("snapshot", "every")) draft.snapshotEvery = needCount(cursor, "entries");
  else if (cursor.take("keep")) draft.keepEntries = needCount(cursor, "entries");
  else if (cursor.take("batches")) draft.batchEntries = needCountOf(cursor, "entries");
  else if (cursor.take("segments")) draft.segmentBytes = needCountOf(cursor, "bytes", "segmentBytes");
  else if (cursor.take("pieces")) draft.chunkBytes = needCountOf(cursor, "bytes");
  else cursor.fail();
}

function needCountOf(cursor: TokenCursor, unit: string, range?: RangeName): number {
  cursor.need("of");
  return Math.max(1, needCount(cursor, unit, range));
}

/** `lease 450ms`, `lease none` */
function needLease(cursor: TokenCursor, draft: Draft): void {
  draft.leaseGiven = true;
  draft.leaseMs = cursor.take("none") ? 0 : needTime(cursor);
}

/** `priority n2 5` */
function needPriority(cursor: TokenCursor, names: Names, draft: Draft): void {
  const node = needNode(cursor, names);
  draft.priorities = new Map([...draft.priorities, [node, needNumber(cursor)]]);
}
