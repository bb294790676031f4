/**
 * Checks that no call starves: while the cluster is sound, each call succeeds within a bound that follows
 * from the cluster's delays.
 *
 * Two known limits of the product add to the bound, but only for a call that has met them: a get that is refused behind
 * a mass expiry, and a put that is refused while the leader offers leadership to a failed node.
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
  /** When the leader refused the call as too late, and whether the call had waited behind an expiry. */
  readonly refusals: { readonly atMs: number; readonly wasBehindExpiry: boolean }[];
}

/** The leader refuses a read that has waited this long. */
const READ_WAIT_MS = 500;
/** The longest pause of a client between two attempts. */
const RETRY_PAUSE_MS = 500;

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
  /** When the leader last worked on a mass expiry. */
  #expiryAtMs = Number.NEGATIVE_INFINITY;
  /** From the latest offer to a failed node until clients have retried the writes that it has held up. */
  #offer = { fromMs: 0, untilMs: 0 };

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Returns the function that records the success of the call. */
  begin(client: string, kind: TimedKind): () => void {
    const call: TimedCall = { client, kind, startMs: this.#nowMs(), tookMs: null, refusals: [] };
    this.#calls.push(call);
    return () => {
      call.tookMs ??= this.#nowMs() - call.startMs;
    };
  }

  lost(what: string): void {
    this.#loss = what;
  }

  leaderWorksOnExpiry(): void {
    this.#expiryAtMs = this.#nowMs();
  }

  /** Records that the leader has refused the current get of `client` as too late. */
  getRefusedAsLate(client: string): void {
    const call = this.#calls.findLast((one) => one.client === client && one.kind === "get");
    if (call === undefined || call.tookMs !== null) return;
    const sentAtMs = call.refusals.at(-1)?.atMs ?? call.startMs;
    call.refusals.push({ atMs: this.#nowMs(), wasBehindExpiry: this.#expiryAtMs > sentAtMs });
  }

  /** Records that the leader has begun a transfer to a failed node, and so refuses writes for `timeoutMs`. */
  offeredToFailedNode(timeoutMs: number): void {
    const fromMs = this.#nowMs();
    this.#offer = { fromMs, untilMs: fromMs + timeoutMs + RETRY_PAUSE_MS };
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
    const limitMs = (call: TimedCall): number => bounds[call.kind].longest + this.#excusedMs(call);
    const late = this.#calls.find((call) => (call.tookMs ?? nowMs - call.startMs) > limitMs(call));
    if (late === undefined) return this.#loss;
    const { client, kind, startMs } = late;
    return `the ${kind} of ${client} at ${Math.round(startMs)} ms has not succeeded within ${Math.round(limitMs(late))} ms`;
  }

  /** Returns what the known limits add to the bound of `call`. */
  #excusedMs({ kind, startMs, tookMs, refusals }: TimedCall): number {
    if (kind === "get") return READ_WAIT_MS * refusals.filter(({ wasBehindExpiry }) => wasBehindExpiry).length;
    if (kind !== "put") return 0;
    const endMs = tookMs === null ? this.#nowMs() : startMs + tookMs;
    return Math.max(0, Math.min(endMs, this.#offer.untilMs) - Math.max(startMs, this.#offer.fromMs));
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
