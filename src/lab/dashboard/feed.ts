/**
 * Sends what is known about a cluster to the pages, and keeps a bounded part of it for pages that connect later. The
 * lab and the observer of a running cluster both write to a feed.
 */
import type { Language } from "../../i18n/language.ts";
import { translatorFor } from "../../i18n/messages.ts";
import { whyCause } from "../../i18n/why-sentence.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import {
  addDuration,
  type Durations,
  type Measurements,
  noMeasurements,
} from "../../lib/operations/diagnostics/trace/sampling.ts";
import type { EntryView, TraceRecord } from "../../lib/raft/ports/trace.ts";
import { DashboardHistory, electionIntervals } from "./history.ts";
import {
  type About,
  type AlarmsMessage,
  type FaultMark,
  type InBothLanguages,
  type JobsMessage,
  KEPT,
  type Leadership,
  type MeanAndMax,
  type PageMessage,
  type Sample,
  type StoreMessage,
  type StoryMessage,
  setBounded,
} from "./protocol.ts";

/** How often the nodes' records are collected and sent. */
export const FEED_PERIOD_MS = 100;

const SAMPLE_MS = 1000;
/** A page that connects receives the records of this recent time, and those of earlier elections. */
const RECENT_MS = 10_000;
const RECORDS_MAX = 4000;
const ENTRIES_MAX = 200;
/** No cluster commits this fast. An index that grows faster has skipped ahead in a restore. */
const COMMITS_PER_SECOND_MAX = 1_000_000;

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
  #unsent: { records: TraceRecord[]; entries: EntryView[] } = { records: [], entries: [] };
  #measurements = noMeasurements();
  #sampled: { readonly atMs: number; readonly commit: number; readonly last: number } | null = null;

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

  /** Returns the messages that bring a new page up to date. */
  greeting(nowMs: number): PageMessage[] {
    this.flush(nowMs);
    const records = this.history.between(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    const trace = { type: "trace", nowMs, records, entries: [...this.#entries.values()] } as const;
    return [trace, ...this.leaderships, ...this.faults, ...this.#samples.values(), ...this.#latest.values()];
  }

  /** Sends a message that replaces the previous one of its type, unless the two are equal. */
  set(message: About | AlarmsMessage | JobsMessage | StoreMessage | StoryMessage): void {
    if (JSON.stringify(message) === JSON.stringify(this.#latest.get(message.type))) return;
    this.#latest.set(message.type, message);
    this.#send(message);
  }

  record(records: readonly TraceRecord[], entries: readonly EntryView[] = []): void {
    this.history.add(records);
    this.#unsent.records.push(...records);
    for (const entry of entries) {
      const key = `${entry.term}.${entry.index}`;
      if (!this.#entries.has(key)) this.#unsent.entries.push(entry);
      setBounded(this.#entries, key, entry, ENTRIES_MAX);
    }
  }

  measure(measurements: Measurements): void {
    for (const name of ["commit", "sync", "heartbeatGap"] as const) {
      const { sumMs, count, maxMs } = measurements[name];
      addDuration(this.#measurements[name], sumMs, count, maxMs);
    }
  }

  /** Sends the new records, and drops old ones. */
  flush(nowMs: number): void {
    this.#send({ type: "trace", nowMs, ...this.#unsent });
    this.#unsent = { records: [], entries: [] };
    if (this.history.size > 3 * RECORDS_MAX) this.#prune(nowMs);
  }

  /** Flushes, and sends a sample once a second. Call this periodically while a page is connected. */
  tick(nowMs: number): void {
    this.flush(nowMs);
    const before = this.#sampled;
    if (before !== null && nowMs - before.atMs < SAMPLE_MS) return;
    const views = this.history.nodesAt(nowMs).flatMap(({ view, isDown }) => (isDown || view === null ? [] : [view]));
    const commit = Math.max(before?.commit ?? 0, ...views.map((view) => view.commit));
    const leader = views.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term)[0];
    const measured = this.#measurements;
    this.#measurements = noMeasurements();
    this.#sampled = views.length === 0 && before === null ? null : { atMs: nowMs, commit, last: leader?.last ?? 0 };
    this.#prune(nowMs);
    if (before === null) return;
    const commitsPerSecond = Math.round(((commit - before.commit) * 1000) / (nowMs - before.atMs));
    if (commitsPerSecond > COMMITS_PER_SECOND_MAX) return;
    const sample: Sample = {
      type: "sample",
      atMs: nowMs,
      commitsPerSecond,
      commit: meanAndMax(measured.commit),
      sync: meanAndMax(measured.sync),
      heartbeatGap: meanAndMax(measured.heartbeatGap),
      isStalled: before.last > before.commit && commit === before.commit,
    };
    setBounded(this.#samples, nowMs, sample, KEPT.samples);
    this.#send(sample);
  }

  /** Begins a new sample. The views from before a time without pages are too old to compute a rate from. */
  restartSample(): void {
    this.#sampled = null;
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
    const hasWorkedToEnd = endedMs < known.fromMs && endedMs - silentFromMs < 2 * heartbeatMs;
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

  #setLeadership(leadership: Leadership): void {
    this.#leaderships.set(leadership.term, leadership);
    const oldest = this.leaderships.find(({ term }) => term !== this.#firstTerm);
    if (this.#leaderships.size > KEPT.leaderships && oldest !== undefined) this.#leaderships.delete(oldest.term);
    this.#send(leadership);
  }

  #prune(nowMs: number): void {
    this.history.prune(nowMs - RECENT_MS, electionIntervals(this.leaderships), RECORDS_MAX);
  }
}

const rounded = (ms: number): number => Math.round(ms * 100) / 100;

const meanAndMax = ({ count, sumMs, maxMs }: Durations): MeanAndMax =>
  count === 0 ? null : [rounded(sumMs / count), rounded(maxMs)];
