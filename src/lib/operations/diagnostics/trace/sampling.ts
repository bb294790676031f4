/** Summarizes Raft messages for the dashboard, samples them when there are too many, and accumulates durations. */
import type { Message } from "../../../raft/core/message.ts";
import type { MessageView } from "./views.ts";

export function messageView({ from: { id: from }, to, term, body }: Message): MessageView {
  const base = { kind: body.type, from, to, term, index: 0 };
  switch (body.type) {
    case "preVoteRequest":
      return { ...base, term: body.nextTerm, index: body.last.index };
    case "preVoteResponse":
      return { ...base, term: body.nextTerm, ok: body.granted };
    case "voteRequest":
    case "installSnapshot":
      return { ...base, index: body.last.index };
    case "voteResponse":
      return { ...base, ok: body.granted };
    case "heartbeat":
    case "heartbeatAck":
      return { ...base, index: body.round };
    case "appendEntries":
      return { ...base, index: body.prev.index, count: body.entries.length };
    case "appendAck":
      return { ...base, index: body.matchIndex, ok: true };
    case "appendRefusal":
      return { ...base, index: body.prevIndex, ok: false };
    case "snapshotAck":
      return { ...base, index: body.lastIndex, ok: true };
    default:
      return base;
  }
}

/** These kinds grow with the load. The kinds of elections and repairs are rare, and get a larger allowance. */
const FREQUENT = new Set<string>([
  "heartbeat",
  "heartbeatAck",
  "appendEntries",
  "appendAck",
  "readIndexRequest",
  "readIndexResponse",
  "step",
]);

/** The bursts that pass, and the allowance that each new period adds. */
const FREQUENT_BURST = 6;
const FREQUENT_PER_PERIOD = 1;
const RARE_BURST = 12;

/**
 * A token bucket for each kind of message on each link. A quiet cluster is traced completely, and a busy one thinly.
 */
export class Sampler {
  readonly #used = new Map<string, Map<string, number>>();

  admits(kind: string, link: string): boolean {
    const used = this.#used.get(kind) ?? new Map<string, number>();
    const count = used.get(link) ?? 0;
    if (count >= (FREQUENT.has(kind) ? FREQUENT_BURST : RARE_BURST)) return false;
    this.#used.set(kind, used.set(link, count + 1));
    return true;
  }

  nextPeriod(): void {
    for (const [kind, used] of this.#used)
      for (const [link, count] of used)
        if (FREQUENT.has(kind) && count > FREQUENT_PER_PERIOD) used.set(link, count - FREQUENT_PER_PERIOD);
        else used.delete(link);
  }
}

export interface Durations {
  count: number;
  sumMs: number;
  maxMs: number;
}

export type Measurements = Readonly<Record<"commit" | "sync" | "heartbeatGap", Durations>>;

const none = (): Durations => ({ count: 0, sumMs: 0, maxMs: 0 });

export const noMeasurements = (): Measurements => ({ commit: none(), sync: none(), heartbeatGap: none() });

export function addDuration(durations: Durations, sumMs: number, count = 1, maxMs = sumMs): void {
  durations.count += count;
  durations.sumMs += sumMs;
  durations.maxMs = Math.max(durations.maxMs, maxMs);
}

/** Times one item at a time through a pipeline, such as an entry from its append to its commit. */
export class Stopwatch {
  #begun = 0;
  #item = 0;
  #startedAtMs: number | null = null;

  /** `begun` and `done` are the numbers of the last item that has entered the pipeline and left it. */
  update(begun: number, done: number, nowMs: number, into: Durations): void {
    if (this.#startedAtMs !== null && done >= this.#item) {
      addDuration(into, nowMs - this.#startedAtMs);
      this.#startedAtMs = null;
    }
    // Only an item that enters now has a known start.
    if (this.#startedAtMs === null && begun > this.#begun && begun > done) {
      this.#item = begun;
      this.#startedAtMs = nowMs;
    }
    this.#begun = begun;
  }

  /** Forgets the item that is being timed, and ignores the items up to `begun`. */
  reset(begun: number): void {
    this.#begun = begun;
    this.#startedAtMs = null;
  }
}
