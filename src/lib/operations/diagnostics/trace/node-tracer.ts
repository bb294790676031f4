/**
 * Records a node's steps and messages for one observer, in the node's own thread. Messages and routine steps are
 * sampled, so the cost does not grow with the load. Changes of role, term and vote are always recorded.
 */
import type { Event } from "../../../raft/core/event.ts";
import { lastPosition } from "../../../raft/core/log.ts";
import type { Message } from "../../../raft/core/message.ts";
import type { ServerState } from "../../../raft/core/state.ts";
import type { StepTracer } from "../../../raft/ports/step-recorder.ts";
import { addDuration, type Measurements, messageView, noMeasurements, Sampler, Stopwatch } from "./sampling.ts";
import type { EntryView, StoreView, TraceRecord, Viewer } from "./views.ts";

export interface TraceRequest {
  /** The time on the tracer's clock that becomes time 0 in the records. */
  readonly originMs: number;
  /** Requests the keys with this prefix, and the locks and leases. Null requests no view of the store. */
  readonly storePrefix: string | null;
  /** The namespace of that view. */
  readonly namespace?: string;
}

export interface NodeTrace {
  readonly records: readonly TraceRecord[];
  readonly entries: readonly EntryView[];
  readonly measurements: Measurements;
  readonly store: StoreView | null;
}

/** The limit of records between two collections. */
const RECORDS_MAX = 600;
const ELECTION_KIND = /^(preVote|vote|timeoutNow)/;

export class NodeTracer implements StepTracer {
  readonly #state: ServerState;
  readonly #viewer: Viewer;
  readonly #sampler = new Sampler();
  readonly #commits = new Stopwatch();
  readonly #syncs = new Stopwatch();
  readonly #nowMs: () => number;
  #wasCollected = false;
  #records: TraceRecord[] = [];
  #measurements = noMeasurements();
  #heartbeatAtMs: number | null = null;
  /** The parts of the state whose changes are always recorded, as they were in the last record. */
  #essentials: readonly unknown[] = [];
  #progress = 0;
  #describedLast = "";

  constructor(state: ServerState, viewer: Viewer, nowMs: () => number) {
    this.#nowMs = nowMs;
    this.#state = state;
    this.#viewer = viewer;
  }

  stepped(event: Event): void {
    const atMs = this.#nowMs();
    const { self, log, commitIndex, appliedIndex } = this.#state;
    const message = event.type === "receive" ? event.message : null;
    this.#measure(message, atMs);
    const isKey = this.#hasEssentialChange();
    const progress = log.entries.length + commitIndex + appliedIndex;
    if (!isKey && message === null && progress === this.#progress) return;
    if (!isKey && !this.#sampler.admits(message?.body.type ?? "step", message?.from.id ?? "")) return;
    this.#progress = progress;
    const received = message === null ? {} : { received: messageView(message) };
    this.#record({ atMs, node: self.id, view: this.#viewer.view(), ...received, ...(isKey ? { isKey } : {}) });
  }

  sent(message: Message): void {
    if (!this.#sampler.admits(message.body.type, `>${message.to}`)) return;
    const sent = messageView(message);
    const isKey = ELECTION_KIND.test(sent.kind);
    this.#record({ atMs: this.#nowMs(), node: sent.from, sent, ...(isKey ? { isKey } : {}) });
  }

  /** Returns what has been recorded since the last call. */
  collect({ originMs, storePrefix, namespace }: TraceRequest): NodeTrace {
    const { self, role, log, writeId } = this.#state;
    const isFirst = !this.#wasCollected;
    if (isFirst) {
      this.#commits.reset(lastPosition(log).index);
      this.#syncs.reset(writeId);
      this.#heartbeatAtMs = null;
      this.#measurements = noMeasurements();
    }
    this.#wasCollected = true;
    const recorded = [...this.#records, { atMs: this.#nowMs(), node: self.id, view: this.#viewer.view() }];
    const measurements = this.#measurements;
    this.#records = [];
    this.#measurements = noMeasurements();
    this.#sampler.nextPeriod();
    // Every entry is in a leader's log first, so followers describe their entries only once.
    const last = JSON.stringify(lastPosition(log));
    const hasNewEntries = isFirst || (role.name === "leader" && last !== this.#describedLast);
    this.#describedLast = last;
    return {
      records: recorded.map((record) => ({ ...record, atMs: Math.round((record.atMs - originMs) * 1000) / 1000 })),
      entries: hasNewEntries ? this.#viewer.entries() : [],
      measurements,
      store: storePrefix === null ? null : this.#viewer.store(storePrefix, namespace),
    };
  }

  /** Whether the node has found a leader and applied its log, or the tracer has no room to wait for that. */
  get hasSeenStart(): boolean {
    const { log, appliedIndex, term, role } = this.#state;
    const last = lastPosition(log);
    const hasApplied = role.name !== "candidate" && term > 0 && last.term === term && appliedIndex >= last.index;
    return hasApplied || this.#records.length === RECORDS_MAX;
  }

  #record(record: TraceRecord): void {
    if (this.#records.length < RECORDS_MAX) this.#records.push(record);
  }

  #measure(message: Message | null, atMs: number): void {
    const { role, log, commitIndex, writeId, durableWriteId } = this.#state;
    const last = log.base.index + log.entries.length;
    if (role.name === "leader") this.#commits.update(last, commitIndex, atMs, this.#measurements.commit);
    else this.#commits.reset(last);
    this.#syncs.update(writeId, durableWriteId, atMs, this.#measurements.sync);
    if (role.name === "leader") this.#heartbeatAtMs = null;
    if (message?.body.type !== "heartbeat") return;
    if (this.#heartbeatAtMs !== null) addDuration(this.#measurements.heartbeatGap, atMs - this.#heartbeatAtMs);
    this.#heartbeatAtMs = atMs;
  }

  /** The core replaces its role object at every change of role or leader. */
  #hasEssentialChange(): boolean {
    const { role, term, votedFor, connected, log, commitIndex } = this.#state;
    const essentials = [
      role,
      term,
      votedFor,
      connected,
      "granted" in role ? role.granted.size : 0,
      role.name === "leader" && commitIndex >= role.firstIndex,
      log.base,
      log.entries.at(-1)?.term,
    ];
    const hasChanged = essentials.some((part, at) => part !== this.#essentials[at]);
    this.#essentials = essentials;
    return hasChanged;
  }
}
