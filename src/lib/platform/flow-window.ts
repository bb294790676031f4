/**
 * Limits the bytes in flight on a path, such as a socket or the log, to what the path carries in a short time. Whatever
 * is sent after them waits only that long, and the rest stays in a queue where it can be overtaken.
 *
 * The window uses the path model of BBR (Cardwell et al., "BBR: Congestion-Based Congestion Control",
 * 2016), without its pacing:
 *
 *     window = rate × (gain × base delay + targetMs)
 *
 * - The rate is the highest delivery rate of the last few round trips.
 * - The base delay is the delay of the last probe, until a much shorter one is seen. A longer path and a queue both
 *   make acknowledgements late, and only an empty path tells them apart. So a probe (BBR's ProbeRTT) lets the path
 *   drain, and then sends one message alone. Only a window that holds its sender back probes.
 *
 * Invariant: a probe ends after a fixed number of messages at most, whatever their size and whatever else is sent.
 *
 * The window decides only when something is sent, so a wrong estimate costs only time.
 */

export interface FlowWindowOptions {
  /** The delay that queued data may add. */
  readonly targetMs: number;
  /** How many base delays the window covers. */
  readonly gain: number;
  /** The window starts at its minimum. */
  readonly bytesMin: number;
  readonly bytesMax: number;
  /**
   * A larger message may spend most of its delay on a link, which the gain must not multiply. Such a message raises
   * the base delay only as far as `latencyMs`, the owner's estimate for an empty message. Without an estimate, only
   * a probe trusts its delay.
   */
  readonly smallBytesMax: number;
  readonly latencyMs?: () => number;
  /**
   * How often a probe that would raise the base delay sends another message first. The shortest delay
   * counts. The default is 0.
   */
  readonly probeRepeatsMax?: number;
  /** False if one flight stands for many messages. */
  readonly isFlightOneMessage: boolean;
}

/**
 * A write waits for the sync before its own, and a read for the heartbeat round before its own. The
 * third delay is room to grow.
 */
export const BATCHED_PATH = { gain: 3, smallBytesMax: 5 * 1024, isFlightOneMessage: true };

/** Data that has been sent and not acknowledged. */
export interface Flight {
  /** Flights are numbered from 1 in the order of their sending. */
  readonly number: number;
  readonly bytes: number;
  readonly sentAtMs: number;
  /** The total that had been acknowledged when this was sent, and the time of the last acknowledgement. */
  readonly acknowledgedBefore: number;
  readonly acknowledgedAtMs: number;
  /** The time since the sending of the flight that was acknowledged last. */
  readonly sendingMs: number;
}

/** One round trip. It ends when a flight after `afterFlight` is acknowledged. */
interface Round {
  readonly afterFlight: number;
  bytesPerMs: number;
  /** The size of the largest flight that was sent. */
  largestBytes: number;
  /** The window has held its sender back. */
  wasFull: boolean;
}

interface Probe {
  readonly afterFlight: number;
  /** What is still in flight from before the probe. */
  drainingBytes: number;
  /** The first flight after those. Its acknowledgement ends or repeats the probe. */
  flight: Flight | null;
  repeatsLeft: number;
  shortestMs: number;
}

const ROUNDS_KEPT = 8;

/**
 * Syncs vary far more than round trips do. So the base delay may be this many times the shortest delay, and a
 * probe at most halves it.
 */
const JITTER_FACTOR = 8;

/** A window that stays full probes when both have passed. A probe costs about two base delays. */
const PROBE_AFTER = { ms: 3500, rounds: 16 };

/** A delay of this many times the allowed one shows that the path has changed. */
const LATE_FACTOR = 2;

/** Behind large messages every delay can be that long, so it starts a probe at most this often. */
const LATE_PROBE_AFTER_MS = 500;

/** On a path this slow, probes are rare and costly. The owner's estimate then raises the base delay without one. */
const SLOW_PATH_MS = 200;

/** Messages that are sent within this time may travel together. */
const BATCH_MS = 1;

/**
 * A rate limiter lets a short burst through at full speed, so the window grows to at most this
 * many times what was carried.
 */
const GROWTH_MAX = 4;

/** The weight of a new sample in an average. */
const SMOOTHING = 1 / 8;

export class FlowWindow {
  readonly #options: FlowWindowOptions;
  #limitBytes: number;
  #flights = 0;
  #inFlightBytes = 0;
  #acknowledgedBytes = 0;
  #acknowledgedAtMs: number | null = null;
  #acknowledgedSentAtMs: number | null = null;
  #baseMs: number | null = null;
  /** The shortest delay since the base delay was measured. Only a low `latencyMs` keeps the base delay below it. */
  #shortestMs = 0;
  #averageMs = 0;
  #round: Round = { afterFlight: 0, bytesPerMs: 0, largestBytes: 0, wasFull: false };
  /** The rounds before the current one, the newest first. */
  #rounds: Round[] = [];
  #probe: Probe | null = null;
  /** A flight that happened to find the path empty, and shares no batch with the next one. It is as good as a probe. */
  #lone: Flight | null = null;
  #probedAtMs = 0;
  #roundsSinceProbe = 0;
  /** Caps the delay that the window covers. An owner lowers it while it knows that the delay is a queue. */
  allowedMsMax = Number.POSITIVE_INFINITY;

  constructor(options: FlowWindowOptions) {
    this.#options = options;
    this.#limitBytes = options.bytesMin;
  }

  get limitBytes(): number {
    return this.#limitBytes;
  }

  /** The usual time until data is acknowledged. */
  get delayMs(): number {
    return Math.max(this.#averageMs, this.#baseMs ?? 0);
  }

  /** The size of the largest recent message, or 0 if flights are not messages. */
  get messageBytes(): number {
    return this.#options.isFlightOneMessage
      ? Math.max(this.#round.largestBytes, this.#rounds[0]?.largestBytes ?? 0)
      : 0;
  }

  get isEmpty(): boolean {
    return this.#inFlightBytes === 0;
  }

  get isProbing(): boolean {
    return this.#probe !== null;
  }

  /**
   * Returns whether one more message of any size may be sent, with `extraBytes` counted as in flight. Call this only if
   * there is a message, because the window notes that it has held one back.
   */
  admits(extraBytes = 0): boolean {
    const probe = this.#probe;
    if (probe !== null) return probe.drainingBytes === 0 && probe.flight === null && extraBytes <= 0;
    const hasRoom = this.#inFlightBytes + extraBytes < this.#limitBytes;
    if (!hasRoom) this.#round.wasFull = true;
    return hasRoom;
  }

  /** Counts `bytes` as in flight, until the result is given to `acknowledge` or `abandon`. */
  send(bytes: number, nowMs: number): Flight {
    this.#inFlightBytes += bytes;
    this.#round.largestBytes = Math.max(this.#round.largestBytes, bytes);
    const flight = {
      number: ++this.#flights,
      bytes,
      sentAtMs: nowMs,
      acknowledgedBefore: this.#acknowledgedBytes,
      acknowledgedAtMs: this.#acknowledgedAtMs ?? nowMs,
      sendingMs: nowMs - (this.#acknowledgedSentAtMs ?? nowMs),
    };
    if (this.#inFlightBytes === bytes) this.#lone = flight;
    else if (this.#lone !== null && nowMs - this.#lone.sentAtMs < BATCH_MS) this.#lone = null;
    if (this.#probe?.drainingBytes === 0) this.#probe.flight ??= flight;
    return flight;
  }

  /** `bytes` is what the path has really carried, if the flight's size was an estimate. */
  acknowledge(flight: Flight, nowMs: number, bytes = flight.bytes): void {
    const tookMs = nowMs - flight.sentAtMs;
    this.#baseMs ??= this.#baseFrom(bytes, tookMs);
    const allowedBeforeMs = this.#allowedMs;
    const isLate = tookMs > LATE_FACTOR * allowedBeforeMs;
    this.#averageMs += (tookMs - this.#averageMs) * SMOOTHING;
    this.#measureBase(flight, bytes, nowMs, isLate);
    this.abandon(flight);
    this.#acknowledgedBytes += bytes;
    this.#acknowledgedAtMs = nowMs;
    this.#acknowledgedSentAtMs = flight.sentAtMs;
    const carriedBytes = this.#acknowledgedBytes - flight.acknowledgedBefore;
    // Acknowledgements can arrive in a burst, so the data counts as no faster than it was sent.
    const carriedInMs = Math.max(nowMs - flight.acknowledgedAtMs, flight.sendingMs, 0.01);
    const bytesPerMs = this.#measureRate(flight, carriedBytes / carriedInMs, isLate);
    const allowedMs = this.#allowedMs;
    const ceiling = Math.max((this.#limitBytes * allowedMs) / allowedBeforeMs, GROWTH_MAX * carriedBytes);
    const { bytesMin, bytesMax } = this.#options;
    // The sender may exceed the window by one message, so the size of one is left out.
    const wantedBytes = Math.min(bytesPerMs * allowedMs - this.messageBytes, ceiling, bytesMax);
    this.#limitBytes = Math.max(bytesMin, wantedBytes);
  }

  /** Ends a flight whose delay says nothing about the path. */
  abandon(flight: Flight): void {
    this.#inFlightBytes -= flight.bytes;
    const probe = this.#probe;
    if (probe !== null && flight.number <= probe.afterFlight) probe.drainingBytes -= flight.bytes;
    if (probe?.flight === flight) probe.flight = null;
  }

  /**
   * Whether the window holds its sender back because `latencyMs` explains only a part of the delay. The
   * estimate may be outdated.
   */
  get needsEstimate(): boolean {
    return this.#round.wasFull && this.#shortestMs > (this.#baseMs ?? 0) + this.#options.targetMs;
  }

  /** Raises the base delay as far as a new `latencyMs` explains the delay, without waiting for the next probe. */
  estimateChanged(): void {
    if (this.#baseMs !== null)
      this.#baseMs = Math.max(this.#baseMs, Math.min(this.#shortestMs, this.#options.latencyMs?.() ?? 0));
  }

  get #allowedMs(): number {
    return Math.min(this.allowedMsMax, this.#options.gain * (this.#baseMs ?? 0) + this.#options.targetMs);
  }

  #measureBase(flight: Flight, bytes: number, nowMs: number, isLate: boolean): void {
    const tookMs = nowMs - flight.sentAtMs;
    const probe = this.#probe;
    if (probe !== null && flight.number > probe.afterFlight) probe.shortestMs = Math.min(probe.shortestMs, tookMs);
    this.#baseMs = Math.min(this.#baseMs ?? tookMs, JITTER_FACTOR * tookMs);
    if (flight === probe?.flight && probe.repeatsLeft > 0 && probe.shortestMs > this.#baseMs) {
      probe.repeatsLeft -= 1;
      return;
    }
    const measuredMs = this.#baseShownBy(flight, bytes, tookMs);
    this.#shortestMs = measuredMs === null ? Math.min(this.#shortestMs, tookMs) : tookMs;
    if (measuredMs !== null) return this.#endProbe(measuredMs, nowMs);
    const knownMs = tookMs > SLOW_PATH_MS ? Math.min(tookMs, this.#options.latencyMs?.() ?? 0) : 0;
    if (knownMs > Math.max(SLOW_PATH_MS, this.#baseMs)) return this.#endProbe(knownMs, nowMs);
    if (probe === null && this.#isProbeDue(nowMs, isLate))
      this.#probe = {
        afterFlight: this.#flights,
        drainingBytes: this.#inFlightBytes,
        flight: null,
        repeatsLeft: this.#options.probeRepeatsMax ?? 0,
        shortestMs: Infinity,
      };
  }

  /** Returns null unless the flight has had the path to itself. */
  #baseShownBy(flight: Flight, bytes: number, tookMs: number): number | null {
    const probe = this.#probe;
    if (probe === null) return flight === this.#lone ? this.#baseFrom(bytes, tookMs) : null;
    return flight === probe.flight ? (this.#baseFrom(bytes, probe.shortestMs) ?? probe.shortestMs) : null;
  }

  #isProbeDue(nowMs: number, isLate: boolean): boolean {
    if (!this.#round.wasFull) return false;
    if (isLate) return nowMs - this.#probedAtMs >= LATE_PROBE_AFTER_MS;
    const isBaseOld = nowMs - this.#probedAtMs >= PROBE_AFTER.ms && this.#roundsSinceProbe >= PROBE_AFTER.rounds;
    return isBaseOld && this.#rounds[0]?.wasFull === true;
  }

  #baseFrom(bytes: number, tookMs: number): number | null {
    const { smallBytesMax, latencyMs } = this.#options;
    if (Math.max(bytes, this.messageBytes) <= smallBytesMax) return tookMs;
    return latencyMs === undefined ? null : Math.min(tookMs, latencyMs());
  }

  #endProbe(baseMs: number, nowMs: number): void {
    this.#baseMs = Math.max(baseMs, (this.#baseMs ?? 0) / 2);
    this.#probe = null;
    this.#probedAtMs = nowMs;
    this.#roundsSinceProbe = 0;
  }

  /**
   * Adds a sample, and returns the highest recent rate. When the path has changed, the rates of a full window are
   * forgotten, because they were the capacity of the old path. The others were the sender's demand, which goes on
   * at once on a longer path.
   */
  #measureRate(flight: Flight, bytesPerMs: number, isLate: boolean): number {
    if (flight.number > this.#round.afterFlight) {
      if (this.#rounds.unshift(this.#round) > ROUNDS_KEPT) this.#rounds.pop();
      this.#round = { afterFlight: this.#flights, bytesPerMs: 0, largestBytes: 0, wasFull: false };
      this.#roundsSinceProbe += 1;
    }
    if (isLate) for (const round of this.#rounds) if (round.wasFull) round.bytesPerMs = 0;
    this.#round.bytesPerMs = Math.max(this.#round.bytesPerMs, bytesPerMs);
    return this.#rounds.reduce((highest, round) => Math.max(highest, round.bytesPerMs), this.#round.bytesPerMs);
  }
}
