/**
 * Passes the signals of `graft` on to its program, which is in another session and gets none from the terminal.
 *
 * Under npx one Ctrl-C may arrive twice (see terminal/stop-signals.ts), and programs such as terraform abandon their
 * clean stop at a second SIGINT. So a SIGINT within `ECHO_MS` of the last forwarded SIGINT is dropped.
 */
import { ECHO_MS } from "../../terminal/stop-signals.ts";
import { FORWARDED_SIGNALS } from "./watchdog.ts";

export interface RelayEnvironment {
  nowMs(): number;
  onSignal(signal: NodeJS.Signals, listener: () => void): () => void;
}

export interface RelayListener {
  forward(signal: NodeJS.Signals): void;
  /** Ctrl-Z is ignored, because it would stop the renewals but not the program. */
  onIgnoredSuspend(): void;
}

/** Returns a function that ends the relay. */
export function relaySignals({ nowMs, onSignal }: RelayEnvironment, listener: RelayListener): () => void {
  let echoEndsAtMs = Number.NEGATIVE_INFINITY;
  const relay = (signal: NodeJS.Signals): void => {
    if (signal === "SIGINT") {
      if (nowMs() < echoEndsAtMs) return;
      echoEndsAtMs = nowMs() + ECHO_MS;
    }
    listener.forward(signal);
  };
  const releases = FORWARDED_SIGNALS.map((signal) => onSignal(signal, () => relay(signal)));
  releases.push(onSignal("SIGTSTP", () => listener.onIgnoredSuspend()));
  return () => {
    for (const release of releases) release();
  };
}
