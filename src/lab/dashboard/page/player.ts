/** Decides which moment the page shows: the present, or a moment of the history that is paused or played slowly. */
import type { TraceRecord } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Model } from "./model.ts";
import { type MessageFlight, receiversOf, ScreenSchedule, type Step } from "./schedule.ts";
import { describeStep, isHeartbeat } from "./steps.ts";
import { language } from "./text.ts";

/** A schedule covers this much before and after the moment for which it is built. */
const BEFORE_MS = 1000;
const AFTER_MS = 3000;
/** A schedule is replaced before the moment comes this near to one of its ends, where messages are missing. */
const EDGE_MS = 250;

/** In the live view every message takes this long, and each link shows one message of a kind in each round trip. */
const LIVE_FLIGHT_MS = 450;
const LIVE_FLIGHTS_MAX = 120;

export class Player {
  mode: "live" | "paused" | "playing" = "live";
  speed = 1;
  withHeartbeats = false;
  readonly #model: Model;
  readonly #liveFlights = new Map<string, MessageFlight>();
  #atMs = 0;
  #targetMs = Number.POSITIVE_INFINITY;
  #built: { readonly schedule: ScreenSchedule; readonly key: string } | null = null;
  #advancedAtMs = 0;
  /** True if `stepForward` has begun the current play. */
  #isStepping = false;

  constructor(model: Model) {
    this.#model = model;
  }

  get atMs(): number {
    return this.mode === "live" ? this.#model.liveMs : this.#atMs;
  }

  /** The latest step up to the moment shown, or null in the live view. */
  get step(): Step | null {
    if (this.mode === "live") return null;
    const schedule = this.#schedule();
    const now = schedule.screenTime(this.#atMs);
    return schedule.steps.findLast(({ at }) => at <= now) ?? null;
  }

  /** The messages on their way, each with the share of its way that it has gone. */
  flights(): (MessageFlight & { readonly progress: number })[] {
    const schedule = this.mode === "live" ? null : this.#schedule();
    const now = schedule?.screenTime(this.#atMs) ?? performance.now();
    return (schedule?.flights ?? [...this.#liveFlights.values()])
      .filter(({ start, end }) => start < now && now <= end)
      .map((flight) => ({ ...flight, progress: (now - flight.start) / (flight.end - flight.start) }));
  }

  /** Whether a message of the live view is on its way, or is about to leave. */
  get hasLiveFlights(): boolean {
    return [...this.#liveFlights.values()].some(({ end }) => end > performance.now());
  }

  /** Samples the messages of new records for the live view. A reply leaves when its request has arrived. */
  launch(records: readonly TraceRecord[]): void {
    const now = performance.now();
    for (const [key, { end }] of this.#liveFlights) if (end + LIVE_FLIGHT_MS < now) this.#liveFlights.delete(key);
    for (const record of records) {
      const { sent: message } = record;
      if (message === undefined || record.atMs < this.#model.latestMs - BEFORE_MS) continue;
      const isReply = /(Ack|Response|Refusal)$/.test(message.kind);
      const start = now + (isReply ? LIVE_FLIGHT_MS : 0);
      // Only the heartbeats that are shown get their replies shown.
      const heartbeat = this.#liveFlights.get(`heartbeat ${message.to} ${message.from}`);
      if (message.kind === "heartbeatAck" && (heartbeat?.start ?? 0) < now - LIVE_FLIGHT_MS / 2) continue;
      for (const { to, isLost } of receiversOf(this.#model, record, message)) {
        const key = `${message.kind} ${message.from} ${to}`;
        const isBusy = (this.#liveFlights.get(key)?.end ?? 0) + (isReply ? 0 : LIVE_FLIGHT_MS) > start;
        const limit = isHeartbeat(message) ? LIVE_FLIGHTS_MAX / 2 : LIVE_FLIGHTS_MAX;
        if (!isBusy && this.#liveFlights.size < limit)
          this.#liveFlights.set(key, { message, to, start, end: start + LIVE_FLIGHT_MS, isLost });
      }
    }
  }

  goLive(): void {
    this.mode = "live";
    this.#built = null;
    this.#model.pinned = null;
  }

  seek(atMs: number): void {
    this.mode = "paused";
    this.#atMs = atMs;
    this.#model.pinned = [atMs - AFTER_MS, atMs + AFTER_MS];
  }

  /** Plays from `fromMs`, and pauses at `untilMs`. */
  play(fromMs = this.atMs, untilMs = Number.POSITIVE_INFINITY): void {
    this.seek(fromMs);
    this.mode = "playing";
    this.#targetMs = untilMs;
    this.#isStepping = false;
    this.#advancedAtMs = performance.now();
  }

  /** Plays up to the next step. Returns false if there is none. */
  stepForward(): boolean {
    // A click during a step completes that step first.
    const fromMs = this.mode === "playing" && this.#isStepping ? this.#targetMs : this.atMs;
    const next = this.#model.history.between(fromMs, this.#model.latestMs).find((record) => this.#isStep(record));
    if (next === undefined) this.seek(fromMs);
    else this.play(Math.max(fromMs, next.atMs - EDGE_MS), next.atMs);
    this.#isStepping = true;
    return next !== undefined;
  }

  /** Jumps to the previous step. Returns false if there is none. */
  stepBack(): boolean {
    const { atMs } = this;
    const previous = this.#model.history.between(0, atMs).findLast((one) => one.atMs < atMs && this.#isStep(one));
    this.seek(previous?.atMs ?? atMs);
    return previous !== undefined;
  }

  /** Moves the moment on by the screen time since the last call. */
  advance(): void {
    if (this.mode !== "playing") return;
    const elapsedMs = Math.min(EDGE_MS, performance.now() - this.#advancedAtMs);
    this.#advancedAtMs = performance.now();
    const schedule = this.#schedule();
    const atMs = schedule.realTime(schedule.screenTime(this.#atMs) + elapsedMs * this.speed);
    if (atMs >= this.#targetMs) return this.seek(this.#targetMs);
    if (this.#targetMs === Number.POSITIVE_INFINITY && atMs >= this.#model.liveMs) return this.goLive();
    this.seek(atMs);
    this.mode = "playing";
  }

  #isStep(record: TraceRecord): boolean {
    return describeStep(this.#model.history, record, this.withHeartbeats) !== null;
  }

  #schedule(): ScreenSchedule {
    const atMs = this.#atMs;
    const key = `${language} ${this.withHeartbeats}`;
    const untilMs = Math.min(atMs + AFTER_MS, this.#model.latestMs);
    const built = this.#built?.key === key ? this.#built.schedule : null;
    const covers =
      built !== null && atMs > built.fromMs + EDGE_MS && Math.min(atMs + EDGE_MS, untilMs) <= built.untilMs;
    if (covers) return built;
    const schedule = new ScreenSchedule(this.#model, atMs - BEFORE_MS, untilMs, this.withHeartbeats);
    this.#built = { schedule, key };
    return schedule;
  }
}
