/**
 * The recent trace records of all nodes, which answer what each node's state was at any moment. The server keeps one
 * history for pages that connect later, and each page keeps its own.
 *
 * Invariant: after `prune`, the number of records is bounded, however long the cluster has run.
 */
import type { NodeView, TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import type { Leadership } from "./protocol.ts";

export type TimeRange = readonly [fromMs: number, untilMs: number];

/** Returns the term of an entry, or null if the view does not show it. */
export const shownTermAt = ({ terms, last }: NodeView, index: number): number | null =>
  index > last ? null : (terms.findLast(([first]) => first <= index)?.[1] ?? null);

export interface NodeAt {
  readonly id: string;
  readonly isDown: boolean;
  /** The node is down only because its first start is still under way. */
  readonly isStarting: boolean;
  /** Only a replay sets this. It goes on showing a removed node, whereas the dashboard drops it. */
  readonly isRemoved?: boolean;
  /** The last known state, which for a node that is down is what its disk holds. Null if none is known. */
  readonly view: NodeView | null;
  /** When `view` was recorded. */
  readonly viewAtMs: number;
}

/** An election is replayed from at most this long before its end. */
const ELECTION_MS_MAX = 3000;
/** A leader's own record of its win lies within this time after the report of its election. */
const WIN_RECORDED_MS = 1000;
const ELECTIONS_KEPT = 8;
const MARGIN_MS = 300;
/** The times of records are rounded to this. */
const RESOLUTION_MS = 0.001;

/** Returns the number of records up to and including the time `atMs`. */
function countUpTo(records: readonly TraceRecord[], atMs: number): number {
  let low = 0;
  for (let high = records.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if ((records[middle]?.atMs ?? 0) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns the record at which a node began the round of pre-votes that `records` end in, if they end in one. A node
 * that starts before the others asks in vain several times.
 */
function lastPreVote(records: readonly TraceRecord[]): TraceRecord | undefined {
  const from = records.findLastIndex(({ view }) => view !== undefined && view.role !== "preCandidate") + 1;
  return records.slice(from).findLast(({ node, view, isKey }) => isKey && view?.votes.every((id) => id === node));
}

export const byName = new Intl.Collator("en", { numeric: true }).compare;

export class DashboardHistory {
  #byNode = new Map<string, TraceRecord[]>();

  get size(): number {
    return [...this.#byNode.values()].reduce((sum, { length }) => sum + length, 0);
  }

  add(records: readonly TraceRecord[]): void {
    for (const record of records) {
      const own = this.#byNode.get(record.node);
      if (own !== undefined) own.splice(countUpTo(own, record.atMs), 0, record);
      else this.#byNode = new Map([...this.#byNode.set(record.node, [record])].sort(([a], [b]) => byName(a, b)));
    }
  }

  /** Returns the members at `atMs`, sorted by id. */
  nodesAt(atMs: number): NodeAt[] {
    return [...this.#byNode].flatMap(([id, records]) => {
      let at = countUpTo(records, atMs) - 1;
      const latest = records[at];
      if (latest === undefined || latest.status === "removed") return [];
      while (at > 0 && records[at]?.view === undefined) at -= 1;
      const { view = null, atMs: viewAtMs } = records[at] ?? latest;
      return [{ id, isDown: latest.status !== undefined, isStarting: latest.status === "starting", view, viewAtMs }];
    });
  }

  /** Returns the state of a node just before one of its records. */
  viewBefore({ node, atMs }: TraceRecord): NodeView | null {
    const records = this.#byNode.get(node) ?? [];
    let at = countUpTo(records, atMs) - 2;
    while (at > 0 && records[at]?.view === undefined && records[at]?.status === undefined) at -= 1;
    return records[at]?.view ?? null;
  }

  /** Returns the records after `fromMs` and up to `untilMs`, in the order of time. */
  between(fromMs: number, untilMs: number): TraceRecord[] {
    return [...this.#byNode.values()]
      .flatMap((records) => records.slice(countUpTo(records, fromMs), countUpTo(records, untilMs)))
      .sort((a, b) => a.atMs - b.atMs);
  }

  /**
   * Returns the moments of an election, or null if its messages were not recorded. It begins with the failure of the
   * old leader, and ends when the new leader has committed its first entry. The moments come from the winner's own
   * records, because a busy host reports the election late.
   */
  election({ leader, term, fromMs, outageFromMs, firstCommit }: Leadership): ElectionMoments | null {
    const records = this.#byNode.get(leader) ?? [];
    const own = records.slice(0, countUpTo(records, fromMs + WIN_RECORDED_MS));
    const first = (role: string): TraceRecord | undefined =>
      own.find(({ view }) => view?.role === role && view.term === term);
    const candidate = first("candidate");
    const won = first("leader");
    if (candidate === undefined || won === undefined) return null;
    const preVoteMs = (lastPreVote(own.slice(0, own.indexOf(candidate))) ?? candidate).atMs;
    return {
      startMs: Math.min(Math.max(outageFromMs, won.atMs - ELECTION_MS_MAX), preVoteMs) - 1,
      preVoteMs,
      candidateMs: candidate.atMs,
      wonMs: won.atMs,
      endMs: firstCommit?.isDone ? firstCommit.atMs : won.atMs,
    };
  }

  /**
   * Returns the intervals that stay available for a replay: the first election, the latest ones, and the cluster's
   * start, which is all the time before the first election.
   */
  replayIntervals(leaderships: readonly Leadership[]): TimeRange[] {
    const elections = leaderships
      .filter((_, at) => at === 0 || at >= leaderships.length - ELECTIONS_KEPT)
      .map((leadership): TimeRange => {
        // The winner's records may arrive after those of its voters.
        const reported = { startMs: leadership.fromMs - ELECTION_MS_MAX, endMs: leadership.fromMs };
        const { startMs, endMs } = this.election(leadership) ?? reported;
        return [startMs - MARGIN_MS, endMs + MARGIN_MS];
      });
    return [...elections, [Number.NEGATIVE_INFINITY, elections[0]?.[0] ?? Number.POSITIVE_INFINITY]];
  }

  /** Returns the last moment before any node campaigns for the first leadership. */
  beforeFirstCampaign({ preVoteMs }: ElectionMoments): number {
    const first = this.between(0, preVoteMs).find(({ view }) => view !== undefined && view.role !== "follower");
    return (first?.atMs ?? preVoteMs) - RESOLUTION_MS;
  }

  /**
   * Keeps at most `countMax` of the records since `sinceMs`, and as many of the older ones. An older record is kept if
   * it lies in one of the `pinned` intervals, or if it is a node's last state before such an interval.
   */
  prune(sinceMs: number, pinned: readonly TimeRange[], countMax: number): void {
    const share = Math.ceil(countMax / this.#byNode.size);
    for (const [id, records] of this.#byNode) {
      const cut = Math.max(countUpTo(records, sinceMs), records.length - share);
      const kept = new Set<number>();
      const keep = (from: number, until: number): void => {
        let viewAt = from - 1;
        while (viewAt > 0 && records[viewAt]?.view === undefined) viewAt -= 1;
        kept.add(viewAt).add(from - 1);
        const isCrowded = until - from > share / pinned.length;
        for (let at = from; at < until && kept.size < share; at += 1)
          if (!isCrowded || records[at]?.isKey === true || records[at]?.status !== undefined) kept.add(at);
      };
      for (const [fromMs, untilMs] of pinned)
        keep(Math.min(cut, countUpTo(records, fromMs)), Math.min(cut, countUpTo(records, untilMs)));
      keep(cut, cut);
      const remaining = records.filter((_, at) => at >= cut || kept.has(at));
      if (cut === records.length && records.at(-1)?.status === "removed" && remaining.length <= 2)
        this.#byNode.delete(id);
      else this.#byNode.set(id, remaining);
    }
  }
}

export interface ElectionMoments {
  readonly startMs: number;
  /** When the winner last asked for pre-votes. It equals `candidateMs` if the winner skipped the pre-vote. */
  readonly preVoteMs: number;
  readonly candidateMs: number;
  readonly wonMs: number;
  readonly endMs: number;
}
