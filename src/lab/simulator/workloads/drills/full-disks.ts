/**
 * The drill of disks that fill up one after another, until no majority has space (docs/recovery.md, "The disk is
 * full"). The leader must stay, serve reads and renew leases. It must give way once the others have space again.
 */
import { writeError } from "../../../faults/disk-errors.ts";
import type { SimulatedNode } from "../../environment/node.ts";
import { mendDisk } from "../../faults/tools.ts";
import { requestLock } from "./claims.ts";
import type { Drill, DrillClient } from "./drill.ts";

/** The disks stay full for this many TTLs of the lock's holder, each of at least two election timeouts. */
const FULL_TTLS = 3;
const READS_PER_TTL = 3;

export async function fullDisks(drill: Drill): Promise<void> {
  const { site, steps, rng } = drill;
  const { cluster } = drill.environment;
  const ttlMs = Math.ceil(Math.max(400, 2 * site.timing.electionTimeoutMaxMs, 4 * (steps.readMs + steps.writeMs)));
  const holder = await drill.connect({ ttlMs });
  const lock = await requestLock(drill, holder);
  await drill.until("the grant of a lock", lock.isGranted);
  const firstWriter = await drill.connect();
  const secondWriter = await drill.connect();
  await drill.settle();

  const { leader } = drill;
  const { term } = cluster;
  const hasLeft = (): boolean => cluster.term !== term || !leader.isLeader;
  const withSpace = rng.below(Math.floor(cluster.voters().length / 2) + 1);
  const followers = rng.shuffled(drill.followers).slice(withSpace);
  // The followers need a heartbeat, a test of the disk and two more heartbeats before the leader's patience ends.
  const noticeMs = 3 * steps.writeMs + 4 * heartbeatRoundMs(drill);
  const isLeaderFirst = rng.below(2) === 0 && noticeMs < site.timing.electionTimeoutMaxMs;
  const order = isLeaderFirst ? "first" : "last";
  if (isLeaderFirst) {
    await fill(drill, [leader], firstWriter, hasLeft);
    await drill.sleep(steps.writeMs);
    // No entry reaches the followers any more, so only the leader's heartbeats can make them notice.
    for (const node of followers) fillDisk(node);
  } else {
    await fill(drill, followers, firstWriter, hasLeft);
    await drill.sleep(heartbeatRoundMs(drill));
    await fill(drill, [leader], secondWriter, hasLeft);
  }
  await drill.sleep(heartbeatRoundMs(drill));

  // While a majority still had space, the leader may have begun to hand over to a higher priority.
  const role = leader.state?.role;
  if (!hasLeft() && role?.name === "leader" && role.transfer === null) {
    for (let reads = 0; reads < FULL_TTLS * READS_PER_TTL; reads += 1) {
      await drill.sleep(ttlMs / READS_PER_TTL);
      if (hasLeft()) throw new Error(`${leader.id} has given up leadership although no majority has space`);
      if (lock.isLost()) throw new Error("a lock was lost while disks were full");
      const isRead = drill.track(holder.graft.kv.get(drill.name));
      const what = `a read with ${followers.length + 1} full disks (the leader's ${order})`;
      await drill.within(what, { "the read": steps.readMs }, isRead);
    }
    for (const node of followers) mendDisk(node);
    await drill.until("the hand-over to a majority that has space", () => (cluster.leader ?? leader) !== leader);
  }
  for (const node of [leader, ...followers]) mendDisk(node);
  await drill.until("a write after space was freed", drill.track(holder.graft.kv.put(drill.name, "")));
}

function fillDisk({ files }: SimulatedNode): void {
  files.failOperation = ({ path, data }) => (data === undefined ? null : writeError({ full: true }, path, data));
}

/** Resolves when the nodes know that their disks are full. */
async function fill(
  drill: Drill,
  nodes: readonly SimulatedNode[],
  { graft }: DrillClient,
  isCalledOff: () => boolean,
): Promise<void> {
  for (const node of nodes) fillDisk(node);
  // A node learns it from a write that fails. The client may be refused, or wait until there is space.
  graft.kv.put(drill.name, "").catch(() => {});
  await drill.until("a failed write", () => isCalledOff() || nodes.every(({ state }) => state?.disk.isFull));
}

const heartbeatRoundMs = (drill: Drill): number =>
  drill.timerMs(drill.site.timing.heartbeatMs) + drill.steps.roundTripMs;
