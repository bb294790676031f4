/**
 * Notices when a node has lacked a committed entry on its disk for too long. Such a follower cannot take another's
 * place in the majority, so it is not ready. The monitor only reads the core's state, and has no part in elections.
 */
import { lastPosition } from "../../raft/core/log.ts";
import type { ServerState } from "../../raft/core/state.ts";
import type { Index } from "../../raft/core/types.ts";

const SAMPLE_EVERY_MS = 100;
const LAG_MS_MAX = 5_000;

/**
 * Equally slow disks do not sync in step, so any of them may be a whole sync behind the majority, or more while it
 * starts a segment. A lag is therefore also excused up to this multiple of the time that the commit itself took.
 */
const COMMIT_TIMES_MAX = 2;

/** An entry that this node knows of and has not stored. */
interface Sample {
  readonly index: Index;
  readonly seenAtMs: number;
  /** When the entry must be on disk. Null until the entry is committed. */
  dueAtMs: number | null;
}

/** A follower that lacks entries has a low commit index of its own, so the leader's counts if the follower knows it. */
export const knownCommitIndex = ({ commitIndex, applyLag }: ServerState): Index =>
  Math.max(commitIndex, applyLag?.targetIndex ?? 0);

export class DiskLagMonitor {
  readonly #state: ServerState;
  /** In the order of their indexes. A sample is dropped once its entry is stored, overdue or truncated. */
  #samples: Sample[] = [];
  #sampleAtMs = Number.NEGATIVE_INFINITY;
  #overdueIndex: Index = 0;

  constructor(state: ServerState) {
    this.#state = state;
  }

  get isLagging(): boolean {
    return this.#state.log.durableIndex < this.#overdueIndex;
  }

  /** Call this after each batch of steps. Heartbeats cause enough of those, so the monitor needs no timer. */
  poll(nowMs: number): void {
    if (nowMs < this.#sampleAtMs) return;
    this.#sampleAtMs = nowMs + SAMPLE_EVERY_MS;
    const { log } = this.#state;
    const commitIndex = knownCommitIndex(this.#state);
    const lastIndex = Math.max(lastPosition(log).index, commitIndex);
    if (lastIndex > (this.#samples.at(-1)?.index ?? 0))
      this.#samples.push({ index: lastIndex, seenAtMs: nowMs, dueAtMs: null });
    const settledIndex = Math.max(log.durableIndex, this.#overdueIndex);
    this.#samples = this.#samples.filter(({ index }) => index > settledIndex && index <= lastIndex);
    for (const sample of this.#samples) {
      if (sample.index > commitIndex) return;
      sample.dueAtMs ??= nowMs + Math.max(LAG_MS_MAX, COMMIT_TIMES_MAX * (nowMs - sample.seenAtMs));
      if (nowMs > sample.dueAtMs) this.#overdueIndex = sample.index;
    }
  }
}
