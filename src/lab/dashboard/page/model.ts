/** What the page knows about the cluster. All of it comes from the server's stream, and all of it is bounded. */
import type { EntryView } from "../../../lib/operations/diagnostics/trace/views.ts";
import { DashboardHistory, type NodeAt, type TimeRange } from "../history.ts";
import {
  type About,
  type AlarmsMessage,
  type EventLine,
  type FaultInForce,
  type FaultMark,
  type JobsMessage,
  KEPT,
  type Leadership,
  type ObservationGap,
  type PageMessage,
  type Sample,
  type StoreMessage,
  type StoryMessage,
  setBounded,
} from "../protocol.ts";

/** The page can go back this far, unless a busy cluster fills RECORDS_MAX sooner. */
const RECENT_MS = 120_000;
const RECORDS_MAX = 15_000;
const PRUNE_PERIOD_MS = 5000;
/** A cluster counts as busy if it has exceeded this rate in one of the last samples. */
const BUSY_COMMITS_PER_SECOND = 100;
const BUSY_SAMPLES = 5;
const LINES_MAX = 300;
/** Records are collected ten times a second, so the present is shown this much later. */
const LIVE_DELAY_MS = 200;
/** While the cluster is traced, every running node has a record within this time. */
const RECORDED_WITHIN_MS = 1500;

export class Model {
  readonly history = new DashboardHistory();
  /** False before the server's stream has opened, and while it is silent or has ended. */
  isReceiving = false;
  about: About | null = null;
  store: StoreMessage | null = null;
  story: StoryMessage | null = null;
  alarms: AlarmsMessage["alarms"] = [];
  jobs: JobsMessage | null = null;
  gaps: readonly ObservationGap[] = [];
  faultsInForce: readonly FaultInForce[] = [];
  samples: Sample[] = [];
  /** The lines of the event log, by a number that counts them. */
  readonly lines = new Map<number, EventLine>();
  /** The interval around the moment that is being replayed. Its records are kept. */
  pinned: TimeRange | null = null;
  readonly #leaderships = new Map<number, Leadership>();
  readonly #faults = new Map<number, FaultMark>();
  readonly #entries = new Map<string, EntryView>();
  #lineCount = 0;
  #serverMs = 0;
  #receivedAtMs = 0;
  #prunedAtMs = 0;

  get leaderships(): Leadership[] {
    return [...this.#leaderships.values()].sort((a, b) => a.term - b.term);
  }

  get faults(): FaultMark[] {
    return [...this.#faults.values()];
  }

  /** The time of the latest batch of records. */
  get latestMs(): number {
    return this.#serverMs;
  }

  /** The moment that the live view shows. It stands still if the stream does, and during a gap. */
  get liveMs(): number {
    const gap = this.gaps.at(-1);
    if (gap?.untilMs === null) return gap.fromMs;
    const sinceMs = Math.min(LIVE_DELAY_MS, performance.now() - this.#receivedAtMs);
    return Math.max(0, this.#serverMs + sinceMs - LIVE_DELAY_MS);
  }

  /** Whether the page knows the present: the server observes the cluster, and its messages arrive. */
  get isObserving(): boolean {
    return this.isReceiving && this.gaps.at(-1)?.untilMs !== null;
  }

  get isBusy(): boolean {
    return this.samples.slice(-BUSY_SAMPLES).some(({ commitsPerSecond }) => commitsPerSecond > BUSY_COMMITS_PER_SECOND);
  }

  apply(message: PageMessage): void {
    if (message.type === "about") this.about = message;
    if (message.type === "store") this.store = message;
    if (message.type === "alarms") this.alarms = message.alarms;
    if (message.type === "jobs") this.jobs = message;
    if (message.type === "story") this.story = message;
    if (message.type === "faults") this.faultsInForce = message.faults;
    if (message.type === "gaps") this.gaps = message.gaps;
    if (message.type === "sample") this.samples = [...this.samples, message].slice(-KEPT.samples);
    if (message.type === "line") setBounded(this.lines, ++this.#lineCount, message, LINES_MAX);
    if (message.type === "leadership") this.#setLeadership(message);
    if (message.type === "fault") this.#setFault(message);
    if (message.type !== "trace") return;
    this.#serverMs = message.nowMs;
    this.#receivedAtMs = performance.now();
    this.history.add(message.records);
    for (const entry of message.entries) setBounded(this.#entries, `${entry.term}.${entry.index}`, entry, KEPT.entries);
    if (message.nowMs - this.#prunedAtMs > PRUNE_PERIOD_MS) this.#prune();
  }

  entry(index: number, term: number): EntryView | undefined {
    return this.#entries.get(`${term}.${index}`);
  }

  isRecordedAt(atMs: number): boolean {
    return this.history.between(atMs - RECORDED_WITHIN_MS, atMs).length > 0;
  }

  faultsAt(atMs: number): FaultMark[] {
    return this.faults.filter((fault) => isActiveAt(fault, atMs));
  }

  /** Returns the nodes and the faults of a moment. */
  situationAt(atMs: number): Situation {
    return { nodes: this.history.nodesAt(atMs), faults: this.faultsAt(atMs) };
  }

  /** The first leadership is kept for the story of the first election. */
  #setLeadership(leadership: Leadership): void {
    this.#leaderships.set(leadership.term, leadership);
    const [, oldest] = this.leaderships;
    if (this.#leaderships.size > KEPT.leaderships && oldest !== undefined) this.#leaderships.delete(oldest.term);
  }

  #setFault(mark: FaultMark): void {
    this.#faults.set(mark.id, mark);
    const oldest = this.faults.find(({ untilMs }) => untilMs !== null);
    if (this.#faults.size > KEPT.faults && oldest !== undefined) this.#faults.delete(oldest.id);
  }

  #prune(): void {
    this.#prunedAtMs = this.#serverMs;
    const pinned = [...(this.pinned === null ? [] : [this.pinned]), ...this.history.replayIntervals(this.leaderships)];
    this.history.prune(this.#serverMs - RECENT_MS, pinned, RECORDS_MAX);
  }
}

export const isActiveAt = ({ fromMs, untilMs }: FaultMark, atMs: number): boolean =>
  fromMs <= atMs && (untilMs === null || atMs < untilMs);

/** Returns the running node that leads in the highest term. */
export const shownLeaderOf = (nodes: readonly NodeAt[]): NodeAt | undefined =>
  nodes
    .filter(({ isDown, view }) => !isDown && view?.role === "leader")
    .sort((a, b) => (b.view?.term ?? 0) - (a.view?.term ?? 0))[0];

/** The nodes at one moment, and the faults that are in force then. */
export interface Situation {
  readonly nodes: readonly NodeAt[];
  readonly faults: readonly FaultMark[];
}

/** The cluster at the moment that the page shows. */
export interface Moment extends Situation {
  readonly atMs: number;
  readonly isLive: boolean;
}
