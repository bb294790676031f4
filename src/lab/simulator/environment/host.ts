/**
 * A simulated process on a host, with its own monotonic clock and wall clock. The process runs one callback at a time.
 * While it is paused, both clocks advance. While its host is suspended, only the wall clock advances.
 *
 * Callbacks that become due during a pause run on resumption, in the order of Node's event loop: expired timers, then
 * input, then `afterInput` callbacks. A dead process never runs another callback.
 *
 * True time is the time of the simulation's event loop. It stands still during a callback, so `work` models the cost of
 * computing: it moves the process's clocks ahead of true time. The process's messages and its next callback then wait
 * until true time has caught up.
 */
import type { Clock, Timer, WallClock } from "../../../lib/platform/clock.ts";
import type { EventLoop, Scheduled } from "./event-loop.ts";

/** The first reading of a monotonic clock. It is not 0, because a real one begins at an arbitrary number. */
const CLOCK_BEGINS_MS = 1_000;
const WALL_BEGAN_MS = 1_700_000_000_000;

/**
 * The time that a node's work takes. `call` is the cost of applying a command, answering a query or encoding a message,
 * and `byte` is added for each byte of it. `key` is the cost of one step of a long scan. Such a step costs as much as
 * dozens of real keys, so that a small simulated store keeps a node as busy as a large real one.
 */
export const COST_MS = { call: 0.005, byte: 0.000_002, key: 0.1 };
/** The least work that delays the next callback. Each delay costs an event, and most work is shorter than this. */
const BUSY_MS_MIN = 0.1;

const PHASES = ["timer", "input", "afterInput"] as const;
type Phase = (typeof PHASES)[number];

export interface HostOptions {
  readonly loop: EventLoop;
  /** The speed of the monotonic clock relative to true time: 1 plus or minus the drift. Default: 1. */
  readonly clockRate?: number;
  /** The factor for the costs of calls and bytes in `COST_MS`. Without it, work takes no time at all. */
  readonly cpuFactor?: number | undefined;
  /**
   * Called after each timer or `afterInput` callback, possibly before promises have settled. It is not called after
   * input, which is only queued and does not change the server's state.
   */
  readonly onTurn?: () => void;
  /** Wraps each callback of the process, for example to run it in an asynchronous context. */
  readonly enter?: (callback: () => void) => void;
}

export class Host {
  readonly #options: HostOptions;
  /** When the current clock rate took effect: in true time without suspensions, and on the host's monotonic clock. */
  #rateFrom: { readonly trueTimeMs: number; readonly clockMs: number };
  #clockRate: number;
  /** The slew in progress: since when, in true time without suspensions, and the clock's rate before it. */
  #slew: { readonly fromMs: number; readonly usualRate: number } | null = null;
  /** For each timer that has not fired, a function that schedules it anew. */
  readonly #timers = new Set<() => void>();
  readonly #waiting: Record<Phase, (() => void)[]> = { timer: [], input: [], afterInput: [] };
  #isAlive = true;
  #isPaused = false;
  /** The true time at which the host was suspended, or null if it is awake. */
  #asleepSinceMs: number | null = null;
  /** The total duration of past suspensions. */
  #sleptMs = 0;
  /** The offset of the wall clock from true time. */
  #wallOffMs = 0;
  /** When the process will have finished its work so far, in true time without suspensions. */
  #busyUntilMs = 0;
  /** The callbacks that wait until the process has finished its work. */
  readonly #queued: (readonly [Phase, () => void])[] = [];

  constructor(options: HostOptions) {
    this.#options = options;
    this.#rateFrom = { trueTimeMs: options.loop.nowMs, clockMs: CLOCK_BEGINS_MS };
    this.#clockRate = options.clockRate ?? 1;
  }

  readonly clock: Clock & WallClock = {
    nowMs: () => this.#nowMs(),
    wallMs: () =>
      Math.floor(WALL_BEGAN_MS + this.#options.loop.nowMs + this.busyMs + this.#wallOffMs + this.#slewedMs()),
    at: (atMs, callback) => this.#timer(atMs, callback),
    afterInput: (callback) => {
      const { loop } = this.#options;
      const run = (): void => this.#run("afterInput", callback);
      loop.at(loop.nowMs, () => (this.busyMs < BUSY_MS_MIN ? run() : loop.after(this.busyMs, run)));
    },
  };

  get isAlive(): boolean {
    return this.#isAlive;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** The time that the process still needs for its work so far. */
  get busyMs(): number {
    return Math.max(0, this.#busyUntilMs - this.#awakeMs());
  }

  /** Keeps the process busy for the cost of one call that handles `bytes` and scans `keys`. */
  work(bytes: number, keys = 0): void {
    const { cpuFactor } = this.#options;
    if (cpuFactor === undefined) return;
    const costMs = cpuFactor * (COST_MS.call + bytes * COST_MS.byte) + keys * COST_MS.key;
    this.#busyUntilMs = Math.max(this.#busyUntilMs, this.#awakeMs()) + costMs;
  }

  /** Delivers external input, such as a frame or a disk completion. */
  input(callback: () => void): void {
    this.#run("input", callback);
  }

  /** Delivers external input after `delayMs`. */
  inputAfter(delayMs: number, callback: () => void): void {
    this.#options.loop.after(delayMs, () => this.#run("input", callback));
  }

  get isSuspended(): boolean {
    return this.#asleepSinceMs !== null;
  }

  pause(): void {
    this.#isPaused = true;
  }

  /** Suspends the whole host, which also stops the monotonic clock. */
  suspend(): void {
    this.#isPaused = true;
    this.#asleepSinceMs ??= this.#options.loop.nowMs;
  }

  /** Moves the wall clock ahead by `aheadMs`. */
  setWall(aheadMs: number): void {
    this.#wallOffMs += aheadMs;
  }

  /** Returns the true time at which the monotonic clock shows `atMs`, assuming no further suspension. */
  trueTimeMs(atMs: number): number {
    return this.#rateFrom.trueTimeMs + this.#sleptMs + (atMs - this.#rateFrom.clockMs) / this.#clockRate;
  }

  /** Changes the speed of the monotonic clock from now on. */
  setClockRate(clockRate: number): void {
    const clockMs = this.#nowMs();
    this.#rateFrom = { trueTimeMs: this.#awakeMs() + this.busyMs, clockMs };
    this.#clockRate = clockRate;
    for (const reschedule of this.#timers) reschedule();
  }

  /** Runs both clocks at `rate`, as time synchronization does while it corrects an error. Null ends that. */
  slew(rate: number | null): void {
    const usualRate = this.#slew?.usualRate ?? this.#clockRate;
    this.#wallOffMs += this.#slewedMs();
    this.#slew = rate === null ? null : { fromMs: this.#awakeMs(), usualRate };
    this.setClockRate(rate ?? usualRate);
  }

  /** Ends a pause or a suspension. */
  resume(): void {
    if (!this.#isPaused) return;
    if (this.#asleepSinceMs !== null) this.#sleptMs += this.#options.loop.nowMs - this.#asleepSinceMs;
    this.#asleepSinceMs = null;
    this.#isPaused = false;
    const { loop } = this.#options;
    for (const phase of PHASES)
      for (const callback of this.#waiting[phase].splice(0)) loop.at(loop.nowMs, () => this.#run(phase, callback));
  }

  die(): void {
    this.#isAlive = false;
    for (const phase of PHASES) this.#waiting[phase].length = 0;
  }

  #run(phase: Phase, callback: () => void): void {
    if (this.#queued.length === 0 && (this.#isPaused || this.busyMs < BUSY_MS_MIN)) this.#call(phase, callback);
    else if (this.#queued.push([phase, callback]) === 1) this.#runQueued();
  }

  #runQueued(): void {
    this.#options.loop.after(this.#isPaused ? 0 : this.busyMs, () => {
      const [next] = this.#queued;
      if (next !== undefined) this.#call(...next);
      this.#queued.shift();
      if (this.#queued.length > 0) this.#runQueued();
    });
  }

  #call(phase: Phase, callback: () => void): void {
    if (!this.#isAlive) return;
    if (this.#isPaused) {
      this.#waiting[phase].push(callback);
      return;
    }
    if (this.#options.enter) this.#options.enter(callback);
    else callback();
    if (phase !== "input") this.#options.onTurn?.();
  }

  #nowMs(): number {
    const awakeMs = Math.max(this.#busyUntilMs, this.#awakeMs());
    return this.#rateFrom.clockMs + (awakeMs - this.#rateFrom.trueTimeMs) * this.#clockRate;
  }

  /** Returns how far the slew in progress has moved the wall clock. */
  #slewedMs(): number {
    return this.#slew === null ? 0 : (this.#awakeMs() - this.#slew.fromMs) * (this.#clockRate - 1);
  }

  /** Returns the current true time minus all suspensions. */
  #awakeMs(): number {
    return (this.#asleepSinceMs ?? this.#options.loop.nowMs) - this.#sleptMs;
  }

  #timer(atMs: number, callback: () => void): Timer {
    let isCancelled = false;
    const fire = (): void => {
      if (isCancelled) return;
      if (this.#nowMs() < atMs) arm();
      else callback();
    };
    // Rounding or a suspension can make the event come before `atMs`. A timer must never fire early, so `fire` then
    // re-arms it.
    let scheduled: Scheduled | null = null;
    const arm = (): void => {
      if (scheduled !== null) scheduled.run = null;
      this.#timers.add(arm);
      scheduled = this.#options.loop.at(this.trueTimeMs(atMs) + 1e-6, () => {
        this.#timers.delete(arm);
        this.#run("timer", fire);
      });
    };
    arm();
    return {
      cancel: () => {
        isCancelled = true;
        this.#timers.delete(arm);
        if (scheduled !== null) scheduled.run = null;
      },
    };
  }
}
