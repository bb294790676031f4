/**
 * The rules of the watchdog, a process that starts the program of `graft lock` and ends it in time.
 *
 * The watchdog is a process of its own, because `graft` may be killed or stopped while it holds the claim. `graft`
 * keeps sending a deadline, and the watchdog needs no further message to enforce it.
 *
 * Invariants:
 * - The program's process group gets SIGKILL by the last deadline, and SIGTERM `graceMs` before that.
 * - The watchdog reports the end only when the whole group is gone or has been sent SIGKILL. `graft` releases the claim
 *   after that report.
 */

/**
 * A moment on the host's monotonic clock, which all processes share, and on the wall clock. Only the wall clock
 * advances while the host sleeps.
 */
export interface ClockReading {
  readonly monotonicMs: number;
  readonly wallMs: number;
}

export const readClocks = (): ClockReading => ({
  monotonicMs: Number(process.hrtime.bigint()) / 1e6,
  wallMs: Date.now(),
});

export const later = ({ monotonicMs, wallMs }: ClockReading, byMs: number): ClockReading => ({
  monotonicMs: monotonicMs + byMs,
  wallMs: wallMs + byMs,
});

export interface Program {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The file descriptors that the program gets besides the standard streams. */
  readonly descriptors: readonly number[];
  /** The time between SIGTERM and SIGKILL. */
  readonly graceMs: number;
}

export type WatchdogRequest =
  | { readonly type: "run"; readonly program: Program }
  | { readonly type: "deadline"; readonly deadline: ClockReading }
  | { readonly type: "signal"; readonly signal: NodeJS.Signals }
  | { readonly type: "lost" };

export type ProgramEnd =
  | { readonly type: "exited"; readonly code: number }
  /** A signal without a name, such as a real-time signal, is given by its number. */
  | { readonly type: "signalled"; readonly signal: NodeJS.Signals | number }
  /** `reason` is an error code such as ENOENT. */
  | { readonly type: "notStarted"; readonly reason: string };

export type WatchdogReport =
  | { readonly type: "started"; readonly pid: number }
  /** `end` is null if the program was never started. `wasLost` means that the watchdog cut the program short. */
  | {
      readonly type: "ended";
      readonly end: ProgramEnd | null;
      readonly wasLost: boolean;
      /** The program has exited by itself before other processes of its group, which were then stopped. */
      readonly leftProcesses: boolean;
    };

export interface WatchdogDeps {
  now(): ClockReading;
  /**
   * Starts the program as the leader of a new process group, and calls `onEnd` later. Returns null if it cannot start.
   */
  spawn(program: Program, onEnd: (end: ProgramEnd) => void): number | null;
  /** Returns false if the group has no process left. Signal 0 only checks that. */
  signalGroup(pid: number, signal: NodeJS.Signals | 0): boolean;
  /** Whether the group has a process that is no zombie. Only the warning depends on it. */
  hasLiveProcess(pid: number): boolean;
  /** Calls `check` after this time, instead of at the time that was set before. */
  wakeAfter(afterMs: number): void;
  report(report: WatchdogReport): void;
}

/** The signals that `graft` passes on to the program. */
export const FORWARDED_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGUSR1", "SIGUSR2", "SIGWINCH"] as const;

/** How often the wall clock is read, so that a host that has slept is noticed. */
const CLOCK_POLL_MS = 250;
/** No event tells that a process group is empty. */
const GROUP_POLL_MS = 10;
/**
 * A process at the other end of a pipe may exit just after the program. It gets this long before
 * it counts as left behind.
 */
const LINGER_MS = 100;

/** Sends a signal to a process group, and returns false if the group has no process left. */
export function signalGroup(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-pid, signal);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}

export class Watchdog {
  readonly #deps: WatchdogDeps;
  #program: Program | null = null;
  #deadline: ClockReading | null = null;
  #phase: "waiting" | "running" | "terminating" | "killed" | "done" = "waiting";
  #pid: number | null = null;
  #end: ProgramEnd | null = null;
  /** It is set when the program exits by itself. */
  #lingerEnd: ClockReading | null = null;
  /** When the grace period ends. It is set together with SIGTERM. */
  #graceEnd: ClockReading | null = null;
  #wasLost = false;
  #leftProcesses = false;
  #wasAskedToTerminate = false;

  constructor(deps: WatchdogDeps) {
    this.#deps = deps;
  }

  handle(request: WatchdogRequest): void {
    if (request.type === "run") this.#program = request.program;
    if (request.type === "deadline") this.#deadline = request.deadline;
    if (request.type === "lost") this.#lose();
    if (request.type === "signal") this.#forward(request.signal);
    this.check();
  }

  /**
   * Handles the death of `graft`. If `graft` had been sent SIGTERM before, then its supervisor has already granted a
   * grace period. That supervisor may be an outer `graft lock`, whose claim is about to pass on.
   */
  orphaned(): void {
    if (this.#wasAskedToTerminate) this.#deadline = this.#deps.now();
    this.handle({ type: "lost" });
  }

  /** Does what is due, and sets the time of the next check. */
  check(): void {
    const graceMs = this.#program?.graceMs ?? 0;
    // After an outage a claim may be granted with little time left. The program then waits for the next renewal.
    if (this.#phase === "waiting" && this.#program !== null && this.#msUntil(this.#deadline) > graceMs)
      this.#start(this.#program);
    if (this.#phase === "running") {
      const spareMs = this.#msUntil(this.#deadline) - graceMs;
      if (spareMs <= 0) this.#lose();
      else if (this.#end === null) this.#deps.wakeAfter(Math.min(spareMs, CLOCK_POLL_MS));
      else this.#awaitRestOfGroup(spareMs);
    }
    if (this.#phase === "terminating") {
      const leftMs = Math.min(this.#msUntil(this.#deadline), this.#msUntil(this.#graceEnd));
      if (this.#end !== null && !this.#signal(0)) this.#finish();
      else if (leftMs <= 0) this.#kill();
      else this.#deps.wakeAfter(Math.min(leftMs, GROUP_POLL_MS));
    }
    // The rest of a killed group runs no more code. It may stay as zombies, if the init process
    // of a container reaps none.
    if (this.#phase === "killed" && this.#end !== null) this.#finish();
  }

  #start(program: Program): void {
    this.#phase = "running";
    this.#pid = this.#deps.spawn(program, (end) => {
      this.#end = end;
      if (this.#wasAskedToTerminate || end.type !== "exited") this.#terminate();
      else this.#lingerEnd = later(this.#deps.now(), LINGER_MS);
      this.check();
    });
    if (this.#pid !== null) this.#deps.report({ type: "started", pid: this.#pid });
  }

  #awaitRestOfGroup(spareMs: number): void {
    if (!this.#signal(0)) this.#finish();
    else if (this.#msUntil(this.#lingerEnd) > 0) this.#deps.wakeAfter(Math.min(spareMs, GROUP_POLL_MS));
    else {
      this.#leftProcesses = this.#pid !== null && this.#deps.hasLiveProcess(this.#pid);
      this.#terminate();
    }
  }

  #forward(signal: NodeJS.Signals): void {
    this.#wasAskedToTerminate ||= signal === "SIGTERM";
    if (this.#phase !== "waiting") this.#signal(signal);
    else if (signal !== "SIGWINCH") {
      this.#end = { type: "signalled", signal };
      this.#finish();
    }
  }

  #lose(): void {
    if (this.#end === null) this.#wasLost = true;
    if (this.#phase === "waiting") this.#finish();
    else this.#terminate();
  }

  #terminate(): void {
    if (this.#phase !== "running") return;
    this.#phase = "terminating";
    this.#graceEnd = later(this.#deps.now(), this.#program?.graceMs ?? 0);
    this.#signal("SIGTERM");
  }

  #kill(): void {
    this.#phase = "killed";
    this.#signal("SIGKILL");
  }

  #finish(): void {
    this.#phase = "done";
    this.#deps.report({ type: "ended", end: this.#end, wasLost: this.#wasLost, leftProcesses: this.#leftProcesses });
  }

  #signal(signal: NodeJS.Signals | 0): boolean {
    return this.#pid !== null && this.#phase !== "done" && this.#deps.signalGroup(this.#pid, signal);
  }

  #msUntil(time: ClockReading | null): number {
    const { monotonicMs, wallMs } = this.#deps.now();
    return time === null ? 0 : Math.min(time.monotonicMs - monotonicMs, time.wallMs - wallMs);
  }
}
