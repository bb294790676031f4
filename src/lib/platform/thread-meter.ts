/**
 * Reads a thread's CPU time and run-queue time from Linux (`schedstat`: "time spent on the cpu, time spent waiting on a
 * runqueue", in ns). The meter measures the thread that opens it. On a system without that file, `read` returns null.
 */
import { closeSync, openSync, readSync } from "node:fs";

/** Measures how much CPU time a thread received and waited for, but not what the thread did with that time. */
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

const FILE = "/proc/thread-self/schedstat";
const NS_PER_MS = 1e6;

export function openThreadMeter(): ThreadMeter {
  let file = opened();
  const buffer = Buffer.alloc(128);
  return {
    read(): ThreadUse | null {
      if (file === null) return null;
      try {
        const length = readSync(file, buffer, 0, buffer.length, 0);
        const [ran, waited] = buffer.toString("latin1", 0, length).split(" ").map(Number);
        if (ran === undefined || waited === undefined || Number.isNaN(ran + waited)) return null;
        return { ranMs: ran / NS_PER_MS, waitedMs: waited / NS_PER_MS };
      } catch {
        return null;
      }
    },
    close() {
      if (file !== null) closeSync(file);
      file = null;
    },
  };
}

function opened(): number | null {
  try {
    return openSync(FILE, "r");
  } catch {
    return null;
  }
}
