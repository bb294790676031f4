/**
 * Recovers the log from a folder's segments. Recovery is a function of their bytes, without any I/O.
 *
 * Invariant: recovery yields the state after the last acknowledged batch or after one that was being written, and never
 * an older one. Where it cannot be sure, it says "damaged" and the node stays down: a node that forgot a vote votes
 * twice (§5.2), and one that forgot an entry takes back a commit (§5.4).
 *
 * The log is a chain of segments. All but the last are sealed: each ends with the generation of its successor, whose
 * checkpoint has the next sequence. A batch is written only once the batch before it is durable, so an intact batch of
 * this generation after a broken one means that the broken one was acknowledged: that is damage. With nothing intact
 * after it in the last segment, the broken batch was being written when the power failed: that is a torn tail. Damage
 * to the very last batch cannot be distinguished from a torn tail.
 *
 * A roll makes the new segment's checkpoint durable, then seals (or retires) the previous segment, and only then is
 * anything in the new one acknowledged. So a broken checkpoint after an unsealed segment is a roll that was cut short,
 * and the unsealed segment is complete. After a sealed segment, or with no other segment readable, a broken checkpoint
 * is damage. The chain begins at the oldest generation that the last segment's extent names; other segments are not
 * read.
 */
import type { Entry } from "../raft/core/entry.ts";
import type { LogPosition } from "../raft/core/types.ts";
import { NO_ENTRIES, type SegmentSpan } from "./log-shape.ts";
import { applyBatch, checkpointState, type Extent, type LogState } from "./record.ts";
import { batchAt, decodeSegmentHeader, findBatches, SEGMENT_HEADER_BYTES } from "./segment.ts";
import {
  type Damage,
  type IntactSegment,
  type OtherVersion,
  type ReadableSegment,
  readSegment,
  type SegmentBytes,
  writtenByOtherVersion,
} from "./segment-reading.ts";

/** A segment of the chain. */
export interface FoundSegment extends SegmentSpan {
  readonly name: string;
  readonly size: number;
  /** The offset of the next batch or of the seal. */
  readonly end: number;
  /** The sequence of the segment's last batch. */
  readonly sequence: number;
}

export interface FoundLog {
  /** The chain, oldest first. Appends continue in the last segment. */
  readonly segments: readonly FoundSegment[];
  readonly state: LogState;
  readonly base: LogPosition;
  readonly entries: readonly Entry[];
  readonly tornBytes: number;
}

export type Recovery =
  | { readonly type: "empty" }
  | Damage
  | OtherVersion
  | {
      readonly type: "found";
      readonly log: FoundLog;
      /**
       * This exceeds every generation found in the folder, so the remains of an interrupted roll cannot be mistaken for
       * a new segment.
       */
      readonly nextGeneration: number;
    };

export function recover(segments: readonly SegmentBytes[]): Recovery {
  if (segments.length === 0) return { type: "empty" };
  const readable: ReadableSegment[] = [];
  for (const segment of segments) {
    const header = decodeSegmentHeader(segment.bytes);
    if (header.type === "otherVersion") return writtenByOtherVersion(segment, `format version ${header.version}`);
    if (header.type !== "valid") continue;
    const { generation, size } = header;
    readable.push({ name: segment.name, bytes: segment.bytes.subarray(0, size), generation, size });
  }
  readable.sort((a, b) => b.generation - a.generation);
  const last = findLast(readable, segments);
  if (last.type !== "whole") return last;
  const chain = findChain(last, readable);
  if (!Array.isArray(chain)) return chain;
  const log = replayChain(chain, last);
  if ("type" in log) return log;
  return { type: "found", log, nextGeneration: Math.max(...segments.map(lastGeneration)) + 1 };
}

/** Finds the segment in which the log ends. */
function findLast(
  newestFirst: readonly ReadableSegment[],
  all: readonly SegmentBytes[],
): IntactSegment | Damage | OtherVersion {
  // The first segment gets its name only when it is complete. If no segment is readable, the folder has therefore lost
  // data.
  let verdict: Damage | null = null;
  for (const segment of newestFirst) {
    const reading = readSegment(segment);
    if (reading.type === "whole" && reading.sealedBy === null) return reading;
    if (reading.type === "whole") break;
    if (reading.type !== "unfinished") return reading;
    verdict = { type: "damaged", file: segment.name, offset: SEGMENT_HEADER_BYTES };
  }
  return verdict ?? { type: "damaged", file: newestSegmentName(all), offset: 0 };
}

/** Returns the segments from the oldest needed one to `last`. */
function findChain(
  last: IntactSegment,
  newestFirst: readonly ReadableSegment[],
): IntactSegment[] | Damage | OtherVersion {
  const oldest = extentOf(last).oldest;
  const chain: IntactSegment[] = [last];
  let next = last;
  for (const segment of newestFirst) {
    if (segment.generation >= last.segment.generation || segment.generation < oldest) continue;
    const reading = readSegment(segment);
    if (reading.type === "unfinished") return { type: "damaged", file: segment.name, offset: SEGMENT_HEADER_BYTES };
    if (reading.type !== "whole") return reading;
    // An interrupted roll can leave a segment without its seal, but only the one before the last.
    const isCut = reading.sealedBy === null && next === last;
    const found = isCut ? withoutRefused(reading, next.firstSequence) : reading;
    if (!(isCut || found.sealedBy === next.segment.generation) || found.sequence + 1 !== next.firstSequence)
      return { type: "damaged", file: segment.name, offset: found.end };
    chain.unshift(found);
    next = found;
  }
  if (next.segment.generation === oldest) return chain;
  return { type: "damaged", file: next.segment.name, offset: 0 };
}

/**
 * Drops a batch that was refused for lack of disk space although all its bytes were written. The batch that took its
 * place starts the next segment and has the same sequence.
 */
function withoutRefused(reading: IntactSegment, sequence: number): IntactSegment {
  const kept = sequence - reading.firstSequence;
  const refused = kept > 0 ? reading.batches[kept] : undefined;
  if (refused === undefined) return reading;
  return { ...reading, batches: reading.batches.slice(0, kept), sequence: sequence - 1, end: refused.position };
}

/** Returns the extent that the segment's latest batches state. The checkpoint always states one. */
function extentOf({ segment, batches }: IntactSegment): Extent {
  let extent: Extent = { base: { index: 0, term: 0 }, oldest: segment.generation };
  for (const { records } of batches) {
    if (records.extent !== null) extent = records.extent;
    if (records.restartFrom !== null) extent = { ...extent, base: records.restartFrom };
  }
  return extent;
}

/** Builds the log from the batches of the chain. */
function replayChain(chain: readonly IntactSegment[], last: IntactSegment): FoundLog | Damage {
  const { base } = extentOf(last);
  const state = stateOf(last);
  if (state === null) return { type: "damaged", file: last.segment.name, offset: SEGMENT_HEADER_BYTES };
  const live = liveRuns(chain, base);
  const entries: Entry[] = [];
  const lastIndexes = chain.map(() => NO_ENTRIES);
  for (const run of live) {
    const [first] = run.entries;
    if (first?.index !== base.index + entries.length + 1)
      return { type: "damaged", file: chain[run.at]?.segment.name ?? "", offset: run.position };
    for (const entry of run.entries) entries.push(entry);
    lastIndexes[run.at] = base.index + entries.length;
  }
  const segments = chain.map(({ segment: { name, size, generation }, end, sequence }, i) => {
    return { name, size, generation, end, sequence, lastIndex: lastIndexes[i] ?? NO_ENTRIES };
  });
  return { segments, state, base, entries, tornBytes: last.tornBytes };
}

interface LiveRun {
  readonly entries: readonly Entry[];
  /** The position of the run's segment in the chain. */
  readonly at: number;
  readonly position: number;
}

/**
 * Returns, in order, the entries after `base` that no later batch has replaced. The chain is read backwards: a replaced
 * entry may have been in a segment that is gone, so reading forwards could meet gaps.
 */
function liveRuns(chain: readonly IntactSegment[], base: LogPosition): LiveRun[] {
  const runs: LiveRun[] = [];
  let replacedFrom = Number.POSITIVE_INFINITY;
  for (let at = chain.length - 1; at >= 0; at--) {
    for (const { records, position } of (chain[at]?.batches ?? []).toReversed()) {
      const first = records.entries[0]?.index ?? replacedFrom;
      const entries = records.entries.filter(({ index }) => index > base.index && index < replacedFrom);
      if (entries.length > 0) runs.push({ entries, at, position });
      replacedFrom = Math.min(replacedFrom, first);
      if (records.restartFrom !== null) return runs.reverse();
    }
  }
  return runs.reverse();
}

function stateOf({ batches: [checkpoint, ...later] }: IntactSegment): LogState | null {
  const begun = checkpoint === undefined ? null : checkpointState(checkpoint.records);
  return begun === null ? null : later.reduce((state, { records }) => applyBatch(state, records), begun);
}

/**
 * Returns the highest generation found in the segment, or 0. Only an interrupted roll can leave a generation above that
 * of the active segment, and a roll writes only a header and the first batch.
 */
function lastGeneration({ bytes }: SegmentBytes): number {
  const header = decodeSegmentHeader(bytes);
  const first = batchAt(bytes, SEGMENT_HEADER_BYTES);
  return Math.max(header.type === "valid" ? header.generation : 0, first?.generation ?? 0);
}

/** Returns the name of the segment that was written last. The damage is reported there if no header is readable. */
function newestSegmentName(segments: readonly SegmentBytes[]): string {
  let name = "";
  let last = -1;
  for (const segment of segments) {
    for (const { generation } of [{ generation: 0 }, ...findBatches(segment.bytes, 0)]) {
      if (generation > last) {
        last = generation;
        name = segment.name;
      }
    }
  }
  return name;
}
