/**
 * The port that measures how much CPU time a thread received and waited for. It does not show what the thread did with
 * that time.
 */
export interface ThreadMeter {
  /** Returns the totals since the thread started, or null if the operating system does not report them. */
  read(): ThreadUse | null;
  close(): void;
}

export interface ThreadUse {
  /** The time spent running on a CPU. */
  readonly ranMs: number;
  /** The time spent runnable but waiting for a CPU. */
  readonly waitedMs: number;
}
