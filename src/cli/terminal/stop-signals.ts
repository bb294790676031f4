/**
 * When to stop, and how hard. Law: the first request stops in good order, a second one at once; what has been asked for is
 * never taken back.
 *
 * npm passes a Ctrl-C on to a script that has already had it from the terminal, so one key press may arrive twice: a signal
 * within `ECHO_MS` of the first is the same request.
 *
 * A reader of the output that goes away ends a run as well. Where the run is a service, that is a failure, unless the same Ctrl-C has
 * ended all of a pipe.
 */
import type { ClusterCommandEnvironment } from "../environment.ts";

const ECHO_MS = 100;

export class StopSignals {
  readonly #nowMs: () => number;
  readonly #release: (() => void)[];
  readonly #onSignal: () => void;
  #firstAtMs: number | null = null;
  #isRequested = false;
  #isReaderGone = false;
  #resolveStop = () => {};
  #resolveKill = () => {};
  /** Resolves when the run should end in good order. */
  readonly stop: Promise<void>;
  /** Resolves when it should end at once. */
  readonly kill: Promise<void>;

  /** `onSignal` is called for the first signal only. */
  constructor(environment: Pick<ClusterCommandEnvironment, "nowMs" | "onSignal">, onSignal: () => void) {
    this.#nowMs = environment.nowMs;
    this.stop = new Promise((resolve) => {
      this.#resolveStop = resolve;
    });
    this.kill = new Promise((resolve) => {
      this.#resolveKill = resolve;
    });
    this.#onSignal = onSignal;
    const listener = () => this.interrupt();
    this.#release = (["SIGINT", "SIGTERM", "SIGHUP"] as const).map((signal) => environment.onSignal(signal, listener));
  }

  /** Asked for by something other than a signal: the time is up, nobody reads the output any more. */
  requestStop(): void {
    this.#isRequested = true;
    this.#resolveStop();
  }

  readerLeft(): void {
    this.#isReaderGone ||= !this.#isRequested;
    this.requestStop();
  }

  /** It ends for want of a reader, and for nothing else. */
  get stoppedForLackOfReader(): boolean {
    return this.#isReaderGone && this.#firstAtMs === null;
  }

  close(): void {
    for (const release of this.#release) release();
  }

  /** As a signal does: a key may be one, or a word. */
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
