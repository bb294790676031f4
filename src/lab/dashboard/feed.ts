/**
 * Sends what is known about a cluster to the pages, and keeps a bounded part of it for pages that connect later. The
 * lab and the observer of a running cluster both write to a feed.
 */
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { whyCause } from "../../i18n/why-sentence.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import type { Measurements } from "../../lib/operations/diagnostics/trace/sampling.ts";
import type { EntryView, TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import { FirstCommits } from "./first-commits.ts";
import { GapFinder, touchesGap } from "./gaps.ts";
import { DashboardHistory } from "./history.ts";
import {
  type About,
  type AlarmsMessage,
  type FaultMark,
  type FaultsMessage,
  type GapsMessage,
  type InBothLanguages,
  type JobsMessage,
  KEPT,
  type Leadership,
  type ObservationGap,
  type PageMessage,
  type Sample,
  type StoreMessage,
  type StoryMessage,
  setBounded,
} from "./protocol.ts";
import { SampleBuilder } from "./sample-builder.ts";

/** How often the nodes' records are collected and sent. */
export const FEED_PERIOD_MS = 100;

/** A page that connects receives the records of this recent time, and those of the start and of earlier elections. */
const RECENT_MS = 10_000;
const RECORDS_MAX = 4000;
const ENTRIES_MAX = 200;

export const inBothLanguages = <Value>(of: (language: Language) => Value): InBothLanguages<Value> => ({
  en: of("en"),
  zh: of("zh"),
});

export class Feed {
  readonly history = new DashboardHistory();
  readonly #send: (message: PageMessage) => void;
  readonly #leaderships = new Map<number, Leadership>();
  /** The first leadership is kept for the story of the first election. */
  #firstTerm: number | null = null;
  readonly #faults = new Map<number, FaultMark>();
  readonly #samples = new Map<number, Sample>();
  readonly #entries = new Map<string, EntryView>();
  readonly #latest = new Map<string, PageMessage>();
  readonly #firstCommits = new FirstCommits();
  readonly #gapFinder = new GapFinder();
  readonly #sampleBuilder = new SampleBuilder();
  #unsent: { records: TraceRecord[]; entries: EntryView[] } = { records: [], entries: [] };

  constructor(send: (message: PageMessage) => void) {
    this.#send = send;
  }

  /** The known leaderships, in the order of their terms. */
  get leaderships(): Leadership[] {
    return [...this.#leaderships.values()].sort((a, b) => a.term - b.term);
  }

  get hasLeaderships(): boolean {
    return this.#leaderships.size > 0;
  }

  get faults(): FaultMark[] {
    return [...this.#faults.values()];
  }

  gapsUpTo(nowMs: number): readonly ObservationGap[] {
    return this.#gapFinder.upTo(nowMs);
  }

  /**
   * Returns the messages that bring a new page up to date. The leaderships come first, because a page drops the old
   * records that belong to no election that it knows.
   */
  greeting(nowMs: number): PageMessage[] {
    this.flush(nowMs);
    this.#sendGaps(nowMs);
    const records = this.history.between(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    const trace = { type: "trace", nowMs, records, entries: [...this.#entries.values()] } as const;
    return [...this.leaderships, trace, ...this.faults, ...this.#samples.values(), ...this.#latest.values()];
  }

  /** Sends a message that replaces the previous one of its type, unless the two are equal. */
  set(message: About | AlarmsMessage | FaultsMessage | GapsMessage | JobsMessage | StoreMessage | StoryMessage): void {
    if (JSON.stringify(message) === JSON.stringify(this.#latest.get(message.type))) return;
    this.#latest.set(message.type, message);
    this.#send(message);
  }

  record(records: readonly TraceRecord[], entries: readonly EntryView[] = []): void {
    this.history.add(records);
    this.#unsent.records.push(...records);
    for (const record of records) this.#firstCommits.add(record);
    for (const leadership of this.#leaderships.values()) {
      const firstCommit = this.#firstCommits.of(leadership.term);
      if (firstCommit !== null && firstCommit !== leadership.firstCommit)
        this.#setLeadership({ ...leadership, firstCommit });
    }
    for (const entry of entries) {
      const key = `${entry.term}.${entry.index}`;
      if (!this.#entries.has(key)) this.#unsent.entries.push(entry);
      setBounded(this.#entries, key, entry, ENTRIES_MAX);
    }
  }

  /** `awakeMs` is the time since the measuring node has last slept together with the dashboard, if it ever has. */
  measure(measurements: Measurements, awakeMs = Number.POSITIVE_INFINITY): void {
    this.#sampleBuilder.measure(measurements, awakeMs);
  }

  /** Notes that the cluster is observed now. A gap begins here unless the next call follows within `forMs`. */
  observed(nowMs: number, forMs?: number): void {
    if (this.#isInGap(nowMs)) this.restartSample(nowMs);
    this.#gapFinder.observed(nowMs, forMs);
  }

  /** Sends the new records, and drops old ones. */
  flush(nowMs: number): void {
    this.#send({ type: "trace", nowMs, ...this.#unsent });
    this.#unsent = { records: [], entries: [] };
    if (this.history.size > 3 * RECORDS_MAX) this.#prune(nowMs);
  }

  /** Flushes, and sends a sample once a second. Call this periodically while a page is connected. */
  tick(nowMs: number): void {
    const hasNewViews = this.#unsent.records.some(({ view }) => view !== undefined);
    this.#sendGaps(nowMs);
    this.flush(nowMs);
    if (this.#isInGap(nowMs) || !this.#sampleBuilder.isDue(nowMs, hasNewViews)) return;
    const sample = this.#sampleBuilder.next(nowMs, this.history.nodesAt(nowMs));
    this.#prune(nowMs);
    if (sample === null) return;
    setBounded(this.#samples, nowMs, sample, KEPT.samples);
    this.#send(sample);
  }

  /** Begins a new sample. The views from before a time without traces are too old to compute a rate from. */
  restartSample(nowMs: number): void {
    this.#sampleBuilder.restart(nowMs);
  }

  leaderElected(leader: string, term: number, atMs: number): void {
    const known = this.#leaderships.get(term);
    // A leader that was taken for silent may answer again.
    if (known !== undefined && known.untilMs !== null && known.untilMs < atMs && term === this.leaderships.at(-1)?.term)
      this.#setLeadership({ ...known, untilMs: null });
    if (known !== undefined) return;
    const previous = this.leaderships.findLast((one) => one.term < term);
    if (previous?.untilMs === null) this.#setLeadership({ ...previous, untilMs: atMs });
    this.#firstTerm ??= term;
    const outageFromMs = previous?.untilMs ?? atMs;
    const untilMs = this.leaderships.find((one) => one.term > term)?.fromMs ?? null;
    const unexplained = { why: null, cause: null, steppedDown: null };
    this.#setLeadership({
      type: "leadership",
      term,
      leader,
      fromMs: atMs,
      untilMs,
      outageFromMs,
      firstCommit: this.#firstCommits.of(term),
      ...unexplained,
    });
  }

  leaderLost(leader: string, atMs: number): void {
    const current = this.leaderships.findLast((one) => one.leader === leader && one.untilMs === null);
    if (current !== undefined && current.fromMs <= atMs) this.#setLeadership({ ...current, untilMs: atMs });
  }

  /** `heartbeatMs` is the silence that a working leader leaves between two messages. */
  explain(why: Why, heartbeatMs: number): void {
    const known = this.#leaderships.get(why.term);
    if (known === undefined) return;
    const { silenceMs, askedMs, quorumSilenceMs, steppedDown: reason } = why.evidence;
    const endedMs = this.leaderships.findLast(({ term }) => term < why.term)?.untilMs ?? known.fromMs - askedMs;
    const silentFromMs = silenceMs === null ? endedMs - (quorumSilenceMs ?? 0) : known.fromMs - askedMs - silenceMs;
    // A leader that is seen to end within a heartbeat of its last message has worked until that end.
    const isEndSeen = endedMs < known.fromMs && !touchesGap(this.gapsUpTo(known.fromMs), [endedMs, known.fromMs]);
    const hasWorkedToEnd = isEndSeen && endedMs - silentFromMs < 2 * heartbeatMs;
    const outageFromMs = Math.min(hasWorkedToEnd ? endedMs : silentFromMs, known.fromMs - askedMs);
    const cause = inBothLanguages((language) => whyCause(translatorFor(language), why));
    const steppedDown = reason && inBothLanguages((language) => translatorFor(language)(`cause.${reason}`));
    this.#setLeadership({ ...known, outageFromMs, why, cause, steppedDown });
  }

  fault(mark: FaultMark): void {
    this.#faults.set(mark.id, mark);
    const oldest = this.faults.find(({ untilMs }) => untilMs !== null);
    if (this.#faults.size > KEPT.faults && oldest !== undefined) this.#faults.delete(oldest.id);
    this.#send(mark);
  }

  faultEnded(id: number, atMs: number): void {
    const mark = this.#faults.get(id);
    if (mark !== undefined) this.fault({ ...mark, untilMs: atMs });
  }

  #isInGap(nowMs: number): boolean {
    return this.gapsUpTo(nowMs).at(-1)?.untilMs === null;
  }

  #sendGaps(nowMs: number): void {
    this.set({ type: "gaps", gaps: this.gapsUpTo(nowMs) });
  }

  #setLeadership(leadership: Leadership): void {
    this.#leaderships.set(leadership.term, leadership);
    const oldest = this.leaderships.find(({ term }) => term !== this.#firstTerm);
    if (this.#leaderships.size > KEPT.leaderships && oldest !== undefined) this.#leaderships.delete(oldest.term);
    this.#send(leadership);
  }

  #prune(nowMs: number): void {
    this.history.prune(nowMs - RECENT_MS, this.history.replayIntervals(this.leaderships), RECORDS_MAX);
  }
}
