/** The drills of a change of leader: after a crash, after a freeze, and by a transfer (docs/timing.md). */
import { isCampaigning } from "../../../../lib/raft/core/state.ts";
import type { SimulatedNode } from "../../environment/node.ts";
import type { TimeBound } from "./bounds.ts";
import type { Drill } from "./drill.ts";

/** Rivals may refuse each other once, and again for each split vote that really occurs, up to this number. */
const SPLIT_VOTES_MAX = 3;
/** A new leader waits this much longer than the old lease, for two clocks that drift by 1%. */
const LEASE_FACTOR = 1.02;
/** A leader holds its lease for this share of its length, from the heartbeat that a majority answers. */
const HELD_SHARE = 0.9;

/** No lease is promised if it may end before the answers arrive (docs/reference/timing.md, "The leader's lease"). */
function isLeasePromised({ environment, steps, site }: Drill): boolean {
  return steps.roundTripMs * (1 + site.driftMax) < HELD_SHARE * environment.cluster.configuration().leaseMs;
}

export async function crash(drill: Drill): Promise<void> {
  const { hopMs, roundTripMs } = drill.steps;
  const { heartbeatMs } = drill.site.timing;
  const { areSent, lateMs } = drill.environment.broker.disconnectEvents;
  // Followers probe a leader whose heartbeat is half an interval late.
  const probeMs = drill.timerMs(1.5 * heartbeatMs) + 4 * hopMs;
  const detection: TimeBound =
    areSent && lateMs < probeMs ? { "the disconnect event": lateMs + hopMs } : { "a probe of the leader": probeMs };
  const victim = await failOver(drill, "crash", { ...detection, "the PreVote": roundTripMs }, (leader) => {
    leader.staysDown = true;
    leader.die("kill");
  });
  victim.staysDown = false;
}

export async function freeze(drill: Drill): Promise<void> {
  const { roundTripMs } = drill.steps;
  const detection = {
    "the last heartbeat": roundTripMs / 2,
    "the longest election timeout": drill.timerMs(drill.site.timing.electionTimeoutMaxMs),
    "the PreVote": roundTripMs,
  };
  const victim = await failOver(drill, "freeze", detection, ({ host }) => host?.pause());
  victim.resume();
}

export async function leaderTransfer(drill: Drill): Promise<void> {
  const { graft } = await drill.connect();
  await drill.settle();
  // A leader that still waits for its own lease cannot spare its successor that wait.
  const waivesLease = isLeasePromised(drill) && drill.leader.holdsLease;
  const target = drill.transfer();
  const isWritten = drill.track(graft.kv.put(drill.name, ""));
  await drill.within("a transfer of leadership", transferBound(drill), () => target.isLeader);
  const electedMs = drill.nowMs;
  const lease = { "a heartbeat round": drill.steps.roundTripMs, "the old leader's vote": drill.steps.appendMs };
  if (waivesLease) await drill.within("the leader's lease after a transfer", lease, () => target.holdsLease);
  await drill.within("the first write after a transfer", firstWriteBound(drill), isWritten, electedMs);
}

export const transferBound = ({ steps }: Drill): TimeBound => ({
  "the target's last entries": steps.commitMs,
  TimeoutNow: steps.roundTripMs / 2,
  "the votes": steps.commitMs,
});

const firstWriteBound = ({ steps }: Drill): TimeBound => ({
  "the leader's announcement": steps.clientMs,
  "storing the no-op": steps.appendMs,
  "the write": steps.writeMs,
});

/** Resolves to the leader that `fail` has hit. */
async function failOver(
  drill: Drill,
  fault: string,
  detection: TimeBound,
  fail: (leader: SimulatedNode) => void,
): Promise<SimulatedNode> {
  const { cluster } = drill.environment;
  const { roundTripMs, commitMs } = drill.steps;
  const { graft } = await drill.connect();
  await drill.settle();
  const victim = drill.leader;
  const { term } = cluster;
  const { leaseMs } = cluster.configuration();
  const retryMs = drill.timerMs(2 * drill.site.timing.heartbeatMs) + roundTripMs + commitMs;
  const campaigners = new Set<SimulatedNode>();
  // After a hint, a PreVote may reach the voters just before the answers to their own probes. They stay silent then,
  // and respond when it is repeated.
  let hasHintedPreVote = false;
  const repeatMs = drill.timerMs(drill.site.timing.earlyStartStepMs);
  const isElected = (): boolean => {
    for (const node of cluster.nodes) {
      const role = node.state?.role;
      if (role !== undefined && isCampaigning(role)) campaigners.add(node);
      if (role?.name === "preCandidate" && role.isHinted) hasHintedPreVote = true;
    }
    return (cluster.leader ?? victim) !== victim;
  };
  const splitVotes = (): number => Math.min(SPLIT_VOTES_MAX, Math.max(0, cluster.term - term - 1));
  const election = (): TimeBound => ({
    ...detection,
    "a repeated PreVote": hasHintedPreVote ? repeatMs : 0,
    "the votes": commitMs,
    "the retries of rivals": campaigners.size > 1 ? retryMs * (1 + splitVotes()) : 0,
  });
  fail(victim);
  const isWritten = drill.track(graft.kv.put(drill.name, ""));
  await drill.within(`failover after a ${fault}`, election, isElected);
  const electedMs = drill.nowMs;
  const write = { "a rival's withdrawal": campaigners.size > 1 ? roundTripMs : 0, ...firstWriteBound(drill) };
  await drill.within(`the first write after a ${fault}`, write, isWritten);
  const lease = { "the old lease": drill.timerMs(LEASE_FACTOR * leaseMs), "a heartbeat round": commitMs };
  const holdsLease = (): boolean => cluster.leader?.holdsLease === true;
  if (isLeasePromised(drill)) await drill.within(`the leader's lease after a ${fault}`, lease, holdsLease, electedMs);
  return victim;
}
