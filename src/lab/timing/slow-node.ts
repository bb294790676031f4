/** Finds out whether the long round trips of a cluster all involve one node. Then its link is the thing to repair. */
import type { NodeDelays } from "../../lib/operations/operator/node-delays.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";

export interface SlowNode {
  readonly node: NodeId;
  /** Who has measured the round trips: the leaders during the last hour, or this command just now. */
  readonly measuredBy: "leaders" | "command";
  readonly ms: number;
  /** The longest round trip that does not involve `node`. */
  readonly othersMs: number;
}

/** Scheduling alone causes smaller differences. */
const DIFFERENCE_MS_MIN = 20;
const FACTOR_MIN = 4;
/** Two nodes share their only link, so a long round trip does not show which of them is slow. */
const NODES_MIN = 3;

const isMuchLonger = (ms: number, thanMs: number): boolean =>
  ms >= Math.max(thanMs + DIFFERENCE_MS_MIN, FACTOR_MIN * thanMs);

/**
 * A leader can compare its followers. If it is the slow node itself, all its round trips are long, and so are those on
 * a slow network. `timeRequest` tells these two apart: it returns the round trip from here to a node, or null.
 */
export async function findSlowNode(
  reports: ReadonlyMap<NodeId, NodeDelays>,
  timeRequest: (node: NodeId) => Promise<number | null>,
): Promise<SlowNode | null> {
  const worstMs = Math.max(0, ...[...reports.values()].map(({ rttMs }) => rttMs ?? 0));
  if (worstMs < DIFFERENCE_MS_MIN) return null;
  const follower = slowFollower(reports, worstMs);
  if (follower !== null || reports.size < NODES_MIN) return follower;
  const timed = await Promise.all([...reports.keys()].map(async (node) => ({ node, ms: await timeRequest(node) })));
  const answered = timed.flatMap(({ node, ms }) => (ms === null ? [] : { node, ms: Math.ceil(ms) }));
  const [slowest, next] = answered.sort((a, b) => b.ms - a.ms);
  if (slowest === undefined || next === undefined || answered.length < reports.size) return null;
  // The way from here to NATS is part of every request, so only the difference counts. Without that difference,
  // the worst round trip must be `FACTOR_MIN` times shorter. Otherwise the whole network is slow.
  const explainsWorst = slowest.ms - next.ms >= Math.max(DIFFERENCE_MS_MIN, worstMs * (1 - 1 / FACTOR_MIN));
  return explainsWorst ? { ...slowest, measuredBy: "command", othersMs: next.ms } : null;
}

function slowFollower(reports: ReadonlyMap<NodeId, NodeDelays>, worstMs: number): SlowNode | null {
  const trips = [...reports].flatMap(([leader, { followers }]) => followers.map((trip) => ({ leader, ...trip })));
  for (const { leader, node, laggingRttMs: ms } of trips) {
    // A much longer round trip that no other follower can be compared with may have another cause.
    if (ms === null || isMuchLonger(worstMs, ms)) continue;
    const others = trips.filter((trip) => trip.leader !== node && trip.node !== node);
    if (!others.some((trip) => trip.leader === leader)) continue;
    const othersMs = Math.ceil(Math.max(...others.map((trip) => trip.rttMs)));
    if (isMuchLonger(ms, othersMs)) return { node, measuredBy: "leaders", ms: Math.ceil(ms), othersMs };
  }
  return null;
}
