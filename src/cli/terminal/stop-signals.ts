/**
 * Turns signals into stop requests. The first signal requests a graceful stop, and the second an immediate one. A
 * request cannot be withdrawn.
 *
 * npm forwards Ctrl-C to a script that has already received it from the terminal, so one key press may arrive twice. A
 * signal within `ECHO_MS` of the first therefore counts as the same request.
 *
 * A run also ends when its output loses its reader. For a service that is a failure, unless one Ctrl-C has ended the
 * whole pipeline.
 */
import type { StoppableEnvironment } from "../environment.ts";

export const STOP_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export const ECHO_MS = 100;

export class StopSignals {
  readonly #nowMs: () => number;
  readonly #release: (() => void)[];
  readonly #onSignal: () => void;
  #firstAtMs: number | null = null;
  #isRequested = false;
  #isReaderGone = false;
  #resolveStop = () => {};
  #resolveKill = () => {};
  /** Resolves when the run should end gracefully. */
  readonly stop: Promise<void>;
  /** Resolves when the run should end immediately. */
  readonly kill: Promise<void>;

  /** `onSignal` is called for the first signal only. */
  constructor(environment: Pick<StoppableEnvironment, "nowMs" | "onSignal">, onSignal: () => void) {
    this.#nowMs = environment.nowMs;
    this.stop = new Promise((resolve) => {
      this.#resolveStop = resolve;
    });
    this.kill = new Promise((resolve) => {
      this.#resolveKill = resolve;
    });
    this.#onSignal = onSignal;
    const listener = () => this.interrupt();
    this.#release = STOP_SIGNALS.map((signal) => environment.onSignal(signal, listener));
  }

  /** Requests a graceful stop without a signal, for example because the time is up. */
  requestStop(): void {
    this.#isRequested = true;
    this.#resolveStop();
  }

  readerLeft(): void {
    this.#isReaderGone ||= !this.#isRequested;
    this.requestStop();
  }

  /** Whether the run ends only because its output has no reader. */
  get stoppedForLackOfReader(): boolean {
    return this.#isReaderGone && this.#firstAtMs === null;
  }

  close(): void {
    for (const release of this.#release) release();
  }

  /** Acts like a signal. The prompt calls this for Ctrl-C in raw mode and for `quit`. */
  interrupt(): void {
    const nowMs = this.#nowMs();
    if (this.#firstAtMs === null) {
      this.#firstAtMs = nowMs;
      this.requestStop();
      this.#onSignal();
    } else if (nowMs - this.#firstAtMs >= ECHO_MS) {
      this.#resolveKill();
    }
  }
}
