/**
 * Disk faults: a disk is slow, failing, full, lost or corrupted. No more copies are lost or damaged at a time than the
 * other nodes can restore. A node that refuses to start returns by the documented procedure, with a new folder and a
 * membership change.
 */
import { decodeSegmentHeader, findBatches } from "../../../lib/storage/segment.ts";
import { isSegmentName } from "../../../lib/storage/segment-file.ts";
import { diskError } from "../environment/disk.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { type FaultTable, type FaultTools, mendDisk } from "./tools.ts";

interface Place {
  readonly path: string;
  /** The prefix of the file in which any byte may be damaged. */
  readonly bytes: Buffer;
}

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
    const { path, bytes } = place;
    const at = rng.below(bytes.length);
    victim.files.corrupt(path, at, Uint8Array.of((bytes[at] ?? 0) ^ (1 << rng.below(8))));
    victim.isDamaged = true;
    return `${path} at ${at}`;
  }

  const snapshotOf = ({ id, files }: SimulatedNode): Place | null => {
    const path = `/data/${id}/snapshot.dat`;
    return files.names(`/data/${id}`).includes("snapshot.dat") ? { path, bytes: files.contents(path) } : null;
  };

  /**
   * Picks a segment, without its last batch. Damage to the last batch cannot be distinguished from a torn write
   * (`storage/recovery.ts`), so its acknowledged entries would be lost silently.
   */
  const segmentOf = ({ id, files }: SimulatedNode): Place | null => {
    const found = files.names(`/data/${id}`).flatMap((name) => {
      if (!isSegmentName(name)) return [];
      const path = `/data/${id}/${name}`;
      const bytes = files.contents(path);
      const end = lastBatchAt(bytes);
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
  };
}

/**
 * Returns the offset of the last batch of the segment's current generation, or null if there are fewer than two
 * batches.
 */
function lastBatchAt(segment: Buffer): number | null {
  const header = decodeSegmentHeader(segment);
  if (header.type !== "valid") return null;
  const batches = [...findBatches(segment, 0)].filter(({ generation }) => generation === header.generation);
  return batches.length < 2 ? null : Math.max(...batches.map(({ position }) => position));
}
