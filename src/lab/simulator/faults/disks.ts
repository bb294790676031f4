/**
 * Disk faults: a disk is slow, failing, full, lost or corrupted. No more copies are lost or damaged at a time than the
 * other nodes can restore. A node that refuses to start returns by the documented procedure, with a new folder and a
 * membership change.
 */
import { decodeSegmentHeader, findBatches } from "../../../lib/storage/segment.ts";
import { isSegmentName } from "../../../lib/storage/segment-file.ts";
import { SNAPSHOT_NAME, UNFINISHED_SNAPSHOT_NAME } from "../../../lib/storage/snapshots.ts";
import { diskError } from "../environment/disk.ts";
import { cutLink } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { type FaultTable, type FaultTools, mendDisk } from "./tools.ts";

interface Place {
  readonly path: string;
  /** The prefix of the file in which any byte may be damaged. */
  readonly bytes: Buffer;
}

const SNAPSHOT_NAMES = [SNAPSHOT_NAME, UNFINISHED_SNAPSHOT_NAME];

/** Most single bits lie in data that no client reads again, where no checker would see that damage has spread. */
const DECAYED_BITS = 8;

export function diskFaults(tools: FaultTools): FaultTable {
  const { rng, cluster, loop } = tools;

  function failDisk(node: SimulatedNode, fail: NonNullable<SimulatedNode["files"]["failOperation"]>): void {
    const { files } = node;
    files.failOperation = fail;
    loop.after(tools.durationMs(), () => {
      if (files.failOperation === fail) mendDisk(node);
    });
  }

  function failSync(victim: SimulatedNode): void {
    failDisk(victim, ({ type }) => {
      if (type !== "sync") return null;
      victim.mayFail = true;
      return diskError("EIO");
    });
  }

  /**
   * Fails either the writes to new files or all writes with ENOSPC. Part of a failed write may reach the disk. The node
   * should keep running.
   */
  function fillDisk(victim: SimulatedNode): string {
    const isHard = rng.chance(0.5);
    victim.files.landedOfFailed = ({ bytes }) => rng.below(bytes + 1);
    failDisk(victim, ({ type, path }) => {
      if (type !== "write" || !(isHard || path.endsWith(".new"))) return null;
      victim.metFullDisk = true;
      // If even preallocated space cannot be written, the node may be unable to finish a segment. It then stops, as for
      // a failing disk.
      victim.mayFail ||= !path.endsWith(".new");
      return diskError("ENOSPC");
    });
    return `${victim.id}${isHard ? ", for whatever is written" : ""}`;
  }

  function loseDisk(): string | null {
    if (!cluster.canSpareADisk()) return null;
    const victim = rng.pick(cluster.voters());
    victim.die("power");
    // The disk may only have seemed lost, so `old-hosts.ts` can bring it back.
    cluster.replaceHost(victim);
    return victim.id;
  }

  /**
   * Cuts the power of an expendable voter and flips one bit on its disk. `placeOf` returns where the bit may be, or
   * null if there is nothing to damage.
   */
  function flipBit(placeOf: (victim: SimulatedNode) => Place | null): string | null {
    if (!cluster.canSpareADisk()) return null;
    const victim = rng.pick(cluster.voters());
    victim.die("power");
    const place = placeOf(victim);
    if (place === null) return `${victim.id}, and nothing to damage`;
    victim.isDamaged = true;
    return flipBitIn(victim, place);
  }

  function flipBitIn({ files }: SimulatedNode, { path, bytes }: Place): string {
    const at = rng.below(bytes.length);
    files.corrupt(path, at, Uint8Array.of((bytes[at] ?? 0) ^ (1 << rng.below(8))));
    return `${path} at ${at}`;
  }

  /**
   * Flips bits in the files of a running voter now and then. A follower is cut off at first, so that a snapshot is sent
   * meanwhile. In the end the voter is killed, and its next start checks the files that nothing has read.
   */
  function decayDisk(): string | null {
    const { leader } = cluster;
    if (leader === null || !cluster.canSpareADisk()) return null;
    const voters = cluster.voters();
    const laggard = rng.pick(voters.filter((voter) => voter !== leader));
    const victim = voters.includes(leader) && rng.chance(0.7) ? leader : laggard;
    const { instance } = victim;
    const forMs = tools.timeoutsMs(2, 8);
    const endsAtMs = loop.nowMs + forMs;
    tools.applyRules([cutLink(null, laggard.id)], forMs / 2);
    victim.isDamaged = true;
    const decay = (): void => {
      if (victim.instance !== instance) return;
      if (tools.isCalm || loop.nowMs >= endsAtMs) return victim.die("kill");
      // The last batch may not be durable yet, so the one before it may still become the last.
      const places = rng.chance(0.02) ? [segmentOf(victim, 2)] : SNAPSHOT_NAMES.map((name) => snapshotOf(victim, name));
      for (const place of places)
        for (let bit = 0; bit < DECAYED_BITS && place !== null; bit += 1) flipBitIn(victim, place);
      loop.after(tools.timing.heartbeatMs * rng.scaled(0.1, 1), decay);
    };
    decay();
    return `${victim.id}, while ${laggard.id} lags`;
  }

  const snapshotOf = ({ id, files }: SimulatedNode, name = SNAPSHOT_NAME): Place | null => {
    const path = `/data/${id}/${name}`;
    const bytes = files.names(`/data/${id}`).includes(name) ? files.contents(path) : null;
    return bytes === null || bytes.length === 0 ? null : { path, bytes };
  };

  /**
   * Picks a segment, without its last `spared` batches. Damage to the last batch cannot be distinguished from a torn
   * write (`storage/recovery.ts`), so its acknowledged entries would be lost silently.
   */
  const segmentOf = ({ id, files }: SimulatedNode, spared = 1): Place | null => {
    const found = files.names(`/data/${id}`).flatMap((name) => {
      if (!isSegmentName(name)) return [];
      const path = `/data/${id}/${name}`;
      const bytes = files.contents(path);
      const end = lastBatchesAt(bytes, spared);
      return end === null ? [] : [{ path, bytes: bytes.subarray(0, end) }];
    });
    return found.length === 0 ? null : rng.pick(found);
  };

  return {
    slowDisk: tools.onVictim((victim) => tools.stickDisk(victim, tools.durationMs())),
    failingSync: tools.onVictim(failSync),
    fullDisk: tools.onVictim(fillDisk),
    lostDisk: loseDisk,
    damagedSnapshot: () => flipBit(snapshotOf),
    damagedLog: () => flipBit(segmentOf),
    decayingDisk: decayDisk,
  };
}

/**
 * Returns the offset of the last `count` batches of the segment's current generation, or null if no batch precedes
 * them.
 */
function lastBatchesAt(segment: Buffer, count: number): number | null {
  const header = decodeSegmentHeader(segment);
  if (header.type !== "valid") return null;
  const batches = [...findBatches(segment, 0)].filter(({ generation }) => generation === header.generation);
  const positions = batches.map(({ position }) => position).sort((a, b) => a - b);
  return positions.length <= count ? null : (positions.at(-count) ?? null);
}
