/**
 * Writes the core's hard state and entries to storage, and holds back messages until their writes are durable
 * (docs/internals/architecture.md, rule 1).
 *
 * Invariants:
 * - A held message is sent after the sync that covers its write, in the order of the writes.
 * - One write is in progress at a time. Everything that queues up behind it shares the next sync (group commit).
 * - Nothing is sent after a write has failed or the node has stopped.
 * - A notification waits behind any unsynced term or vote, so no observer sees a term or vote that a crash could undo.
 *   It does not wait for entries, because a leader with a slow disk must be able to announce that it has stepped down.
 *
 * When the disk is full, entries and their acknowledgements are withheld until `retry`. Terms and votes do not wait for
 * those entries: storage reserves space for them, and a vote promises nothing about the log (the check of Raft paper
 * §5.4.1 used the longer log in memory). No write is reported as persisted meanwhile, so a node that cannot write its
 * log cannot win an election.
 */

import { isGraftError } from "../../errors.ts";
import type { Effect } from "../core/effect.ts";
import type { Entry } from "../core/entry.ts";
import type { Message } from "../core/message.ts";
import type { HardState, LogPosition } from "../core/types.ts";
import type { Storage, StorageBatch } from "../ports/storage.ts";

export type PersistEffect = Extract<Effect, { type: "persist" }>;

/** A queued write or notification. The queue keeps the order of the core's effects. */
type Waiting = PersistEffect | { readonly type: "notify"; readonly notify: () => void };

export interface PersistHandlers {
  /** Sends a message whose write has become durable. */
  release(message: Message): void;
  persisted(writeId: number): void;
  failed(error: Error): void;
  /** Called after an unexpected exception, which is a bug. Nothing is written or released afterwards. */
  broken(error: unknown): void;
  /** Called when the disk is full. The owner must call `retry` once space may be available. */
  withheld(): void;
}

export class Persister {
  readonly #storage: Pick<Storage, "append">;
  readonly #handlers: PersistHandlers;
  #waiting: Waiting[] = [];
  /** The batch that is being written, or null. */
  #writing: readonly Waiting[] | null = null;
  /**
   * The writes that failed for lack of space. They precede `#waiting`. Empty writes are pruned, so the list does not
   * grow with time.
   */
  #withheld: readonly Waiting[] = [];
  #retrying = false;
  #isStopped = false;
  /** The number of syncs since the node started. */
  syncs = 0;
  /** The latest term and vote that are on disk. */
  durable: HardState;

  constructor(storage: Pick<Storage, "append">, durable: HardState, handlers: PersistHandlers) {
    this.#storage = storage;
    this.durable = durable;
    this.#handlers = handlers;
  }

  add(effect: PersistEffect): void {
    this.#waiting.push(effect);
  }

  /** Calls `notify` once all terms and votes added so far are durable, which may be at once. Calls keep their order. */
  notifyWhenDurable(notify: () => void): void {
    const mustWait = [this.#writing ?? [], this.#withheld, this.#waiting].some((queue) =>
      queue.some((before) => before.type === "notify" || before.hardState !== null),
    );
    if (mustWait) this.#waiting.push({ type: "notify", notify });
    else notify();
  }

  /** Whether writes are withheld for lack of space. It stays true while they are being retried. */
  get withholds(): boolean {
    return this.#withheld.length > 0 || this.#retrying;
  }

  /** Writes all withheld entries again, ahead of the waiting ones. */
  retry(): void {
    if (this.#writing !== null || this.#withheld.length === 0) return;
    this.#retrying = true;
    this.#waiting = [...this.#withheld, ...this.#waiting];
    this.#withheld = [];
    this.flush();
  }

  /**
   * Writes an empty batch, so that a compaction requested with `Storage.forget` takes effect. No other write may occur
   * while the disk is full. Returns false if a write is in progress, and the caller should try again later.
   */
  writeEmptyBatch(): boolean {
    if (this.#writing !== null || this.#isStopped) return false;
    this.#append(this.#withheld, NOTHING, () => undefined);
    return true;
  }

  /** Starts writing the waiting effects. If a write is in progress, they are written when it finishes. */
  flush(): void {
    this.#guarded(() => this.#flush());
  }

  #flush(): void {
    if (this.#writing !== null || this.#isStopped || this.#waiting.length === 0) return;
    if (this.#withheld.length > 0) return this.#flushTerms();
    const batch = this.#waiting;
    this.#waiting = [];
    const hardState = lastHardState(batch);
    const { entries, restartFrom } = mergedLog(batch);
    if (hardState === null && entries.length === 0 && restartFrom === null) {
      this.#retrying = false;
      return this.#confirm(batch);
    }
    this.#append(batch, { ...NOTHING, hardState, entries, restartFrom }, () => this.#confirm(batch));
  }

  /** Stops for good. A write in progress may still become durable, but it is not reported and no write follows it. */
  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Writes only the term and vote while entries are withheld, and releases the messages that depend on nothing else.
   */
  #flushTerms(): void {
    const batch = [...this.#withheld, ...this.#waiting];
    this.#waiting = [];
    const hardState = lastHardState(batch);
    const confirm = (): void => {
      const left = batch.flatMap((waiting) => this.#releaseTerms(waiting));
      // Each answered heartbeat leaves an empty write. Only the last is kept, because its id confirms all earlier ones.
      this.#withheld = left.filter((write, place) => place === left.length - 1 || holdsAny(write));
    };
    if (hardState === null) return confirm();
    this.#withheld = [];
    this.#append(batch, { ...NOTHING, hardState }, confirm);
  }

  /** Appends `written` to storage. If the disk is full, the effects in `batch` are withheld. */
  #append(batch: readonly Waiting[], written: StorageBatch, confirm: () => void): void {
    this.#writing = batch;
    this.#guarded(() =>
      this.#storage.append(written, (error) => {
        this.#writing = null;
        this.#retrying = false;
        if (this.#isStopped) return;
        if (error !== null) return this.#refused(batch, error);
        this.syncs += 1;
        this.durable = written.hardState ?? this.durable;
        this.#guarded(confirm);
        this.flush();
      }),
    );
  }

  #refused(batch: readonly Waiting[], error: Error): void {
    if (isGraftError(error) && error.code === "DISK_FULL") {
      this.#withheld = batch;
      this.#handlers.withheld();
      return;
    }
    this.#isStopped = true;
    this.#handlers.failed(error);
  }

  /**
   * Catches exceptions. The caller is often an I/O callback, where an exception would end the process and not just the
   * node.
   */
  #guarded(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#isStopped = true;
      this.#handlers.broken(error);
    }
  }

  /** Releases whatever depends only on the term and vote, and returns the rest of the write. */
  #releaseTerms(waiting: Waiting): PersistEffect[] {
    if (waiting.type === "notify") {
      waiting.notify();
      return [];
    }
    for (const message of waiting.release) if (!promisesEntries(message)) this.#handlers.release(message);
    return [{ ...waiting, hardState: null, release: waiting.release.filter(promisesEntries) }];
  }

  #confirm(batch: readonly Waiting[]): void {
    let writeId = 0;
    for (const waiting of batch) {
      if (waiting.type === "notify") waiting.notify();
      else {
        for (const message of waiting.release) this.#handlers.release(message);
        writeId = waiting.writeId;
      }
    }
    if (writeId > 0) this.#handlers.persisted(writeId);
  }
}

const NOTHING: StorageBatch = { formation: null, hardState: null, entries: [], restartFrom: null };

/** Returns whether the message acknowledges log data. All other replies promise at most a term or a vote. */
const promisesEntries = ({ body }: Message): boolean =>
  body.type === "appendAck" || (body.type === "snapshotAck" && body.installed);

const holdsAny = ({ entries, restartFrom, release }: PersistEffect): boolean =>
  entries.length > 0 || restartFrom !== null || release.length > 0;

/** Only the last hard state needs writing, because the term only grows and a vote never changes within its term. */
function lastHardState(batch: readonly Waiting[]): HardState | null {
  let last: HardState | null = null;
  for (const waiting of batch) if (waiting.type === "persist") last = waiting.hardState ?? last;
  return last;
}

/**
 * Merges the log changes of a batch. Each write replaces all entries from its first index on, and a write with
 * `restartFrom` discards all earlier entries.
 */
function mergedLog(batch: readonly Waiting[]): Pick<StorageBatch, "entries" | "restartFrom"> {
  const [only] = batch;
  if (batch.length === 1 && only?.type === "persist") return only;
  const entries: Entry[] = [];
  let restartFrom: LogPosition | null = null;
  for (const write of batch) {
    if (write.type !== "persist") continue;
    if (write.restartFrom !== null) {
      restartFrom = write.restartFrom;
      entries.length = 0;
    }
    const [first] = write.entries;
    if (first === undefined) continue;
    const kept = first.index - (entries[0]?.index ?? first.index);
    // Most writes replace nothing, and setting `length` is slower than reading it.
    if (kept < entries.length) entries.length = Math.max(0, kept);
    for (const entry of write.entries) entries.push(entry);
  }
  return { entries, restartFrom };
}
