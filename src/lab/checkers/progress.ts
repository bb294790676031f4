/**
 * Checks that no call starves: while the cluster is sound, each call succeeds within a bound that follows
 * from the cluster's delays.
 */
import { groupedBy } from "./coordination/events.ts";

/**
 * A `watch` lasts from the answer to a put until the watch shows it, and a `renewal` until a held
 * lock is known to be renewed.
 */
export type TimedKind = "put" | "get" | "watch" | "renewal";

interface TimedCall {
  readonly client: string;
  readonly kind: TimedKind;
  readonly startMs: number;
  /** Null until the call has succeeded. */
  tookMs: number | null;
}

export interface Delays {
  /** The time that the messages of one call take, and one sync. */
  readonly networkMs: number;
  readonly syncMs: number;
  /** The longest spike of latency. */
  readonly spikeMs: number;
  /** The longest indivisible pieces of the other clients' work, added up. */
  readonly loadMs: number;
}

export type WaitBounds = Readonly<Record<TimedKind, { readonly median: number; readonly longest: number }>>;

/**
 * A put waits for the commit before its own, and a get for the heartbeat round before its own. The longest wait allows
 * for a probe of a flow window, and for a new segment of the log, which takes more syncs. Only a put waits for a disk.
 */
export function waitBounds({ networkMs, syncMs, spikeMs, loadMs }: Delays): WaitBounds {
  const slackMs = 250 + 2.5 * spikeMs + 2 * loadMs;
  const get = { median: 3 * networkMs + 30, longest: 5 * networkMs + slackMs };
  const put = { median: 2.2 * (networkMs + syncMs) + 25, longest: 5 * (networkMs + syncMs) + slackMs };
  // The lease itself bounds a renewal.
  return { put, get, watch: get, renewal: { median: Infinity, longest: Infinity } };
}

export class ProgressChecker {
  /** True while the waits are checked, so that clients can call more often. */
  isMeasuring = false;
  readonly #nowMs: () => number;
  #calls: TimedCall[] = [];
  #loss: string | null = null;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Returns the function that records the success of the call. */
  begin(client: string, kind: TimedKind): () => void {
    const call: TimedCall = { client, kind, startMs: this.#nowMs(), tookMs: null };
    this.#calls.push(call);
    return () => {
      call.tookMs ??= this.#nowMs() - call.startMs;
    };
  }

  lost(what: string): void {
    this.#loss = what;
  }

  /** Forgets all calls that have begun so far. */
  restart(isMeasuring: boolean): void {
    this.isMeasuring = isMeasuring;
    this.#calls = [];
    this.#loss = null;
  }

  /** Returns a kind of which no call of `client` has succeeded, or null. */
  unserved(client: string): TimedKind | null {
    const served = this.#calls.filter((call) => call.client === client && call.tookMs !== null);
    return (
      (["put", "get", "watch", "renewal"] as const).find((kind) => !served.some((one) => one.kind === kind)) ?? null
    );
  }

  /** Whether a call with a bound began before `atMs` and has not succeeded. */
  isWaitingSince(atMs: number): boolean {
    return this.#calls.some(({ kind, startMs, tookMs }) => kind !== "renewal" && startMs < atMs && tookMs === null);
  }

  /** Describes a call that has exceeded its bound or a lock that was lost, or returns null. */
  late(bounds: WaitBounds): string | null {
    const nowMs = this.#nowMs();
    const late = this.#calls.find(({ kind, startMs, tookMs }) => (tookMs ?? nowMs - startMs) > bounds[kind].longest);
    if (late === undefined) return this.#loss;
    const { client, kind, startMs } = late;
    return `the ${kind} of ${client} at ${Math.round(startMs)} ms has not succeeded within ${Math.round(bounds[kind].longest)} ms`;
  }

  /** Describes a client whose usual call is too slow, or returns null. */
  slow(bounds: WaitBounds): string | null {
    for (const [name, calls] of groupedBy(this.#calls, ({ kind, client }) => `${kind} of ${client}`)) {
      const waits = calls.flatMap(({ tookMs }) => tookMs ?? []).sort((a, b) => a - b);
      const medianMs = waits[waits.length >> 1] ?? 0;
      const limitMs = bounds[calls[0]?.kind ?? "put"].median;
      if (medianMs > limitMs)
        return `the median ${name} took ${Math.round(medianMs)} ms, and the limit is ${Math.round(limitMs)} ms`;
    }
    return null;
  }
}
