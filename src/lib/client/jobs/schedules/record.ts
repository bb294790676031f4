/**
 * A client's cached copy of the two keys of one schedule. Changes of those keys go through this class.
 *
 * Invariant: a write expects the revisions that it was computed from. An outdated copy therefore causes only a conflict
 * and another try.
 */
import { isGraftError } from "../../../errors.ts";
import { errorAfterChange, hasCode, type Result } from "../../calls/store-access.ts";
import type { Kv } from "../../kv/kv.ts";
import { textsUnder } from "../../kv/texts.ts";
import type { KvCondition, KvWrite } from "../../kv/transactions.ts";
import { UNKNOWN_TOKEN } from "../../watch/leaders.ts";
import type { JobDeps } from "../job.ts";
import type { RecordChange } from "./core.ts";
import {
  CHANGED_KEY,
  CONTROLS_PREFIX,
  NO_CONTROL,
  parseScheduleControl,
  RUNS_KEPT,
  runsPrefixOf,
  SCHEDULES_PREFIX,
  type ScheduleState,
  scheduleStateOf,
  undamaged,
} from "./state.ts";

export type RecordPart = "state" | "control";

export interface WriteOptions {
  readonly kv?: Pick<Kv, "transact">;
  readonly signal?: AbortSignal | undefined;
  /** True if the store has room for another key in the history. */
  readonly hasRoom?: boolean;
  readonly onFull?: () => void;
}

type Commit = RecordChange & { readonly others?: KvWrite[]; readonly bytesMin?: number };

const PARTS: readonly RecordPart[] = ["state", "control"];

/**
 * The state is padded to this size, which fits a run with a short error. A full store still accepts a write that does
 * not make a value larger, so the schedule can go on.
 */
const STATE_BYTES_MIN = 896;

export class ScheduleRecord {
  readonly name: string;
  /** The two keys. The key of the state is also the name of the schedule's claim. */
  readonly keys: Readonly<Record<RecordPart, string>>;
  /** The revision of each key when it was last read or written, or 0 if the key is absent. */
  readonly revisions = { state: 0, control: 0 };
  state: ScheduleState | null = null;
  control = NO_CONTROL;
  /** When this client learned of the latest change of the state, on its monotonic clock. */
  changedAtMs = 0;
  protected readonly deps: JobDeps;
  #stateBytes = 0;

  constructor(name: string, deps: JobDeps) {
    this.name = name;
    this.keys = { state: SCHEDULES_PREFIX + name, control: CONTROLS_PREFIX + name };
    this.deps = deps;
  }

  /** @throws GraftError INVALID_VALUE */
  async read(signal?: AbortSignal, parts = PARTS): Promise<void> {
    const { reader, clock } = this.deps.context;
    const entries = await Promise.all(parts.map((part) => reader.get(this.keys[part], { signal })));
    for (const [at, part] of parts.entries()) {
      const entry = entries[at] ?? null;
      if (part === "control") this.control = undamaged(this.keys.control, parseScheduleControl(entry?.string()));
      else {
        this.state = entry && scheduleStateOf(entry);
        this.#stateBytes = entry?.value.length ?? 0;
        if (entry?.revision !== this.revisions.state) this.changedAtMs = clock.nowMs();
      }
      this.revisions[part] = entry?.revision ?? 0;
    }
  }

  readHistory(signal?: AbortSignal): Promise<Map<string, string>> {
    return textsUnder(this.deps.context.reader, runsPrefixOf(this.name), signal);
  }

  async readHolder(signal?: AbortSignal): Promise<Result["leader"]> {
    const observeElection = { name: this.keys.state, knownToken: UNKNOWN_TOKEN };
    return (await this.deps.context.store.query({ observeElection }, { signal })).leader;
  }

  /** Makes all replicas read the state now. If this fails, they learn of the change at their next read. */
  async announce(): Promise<void> {
    const { kv } = this.deps;
    await Promise.allSettled([kv.put(CHANGED_KEY, this.name), kv.delete(CHANGED_KEY)]);
  }

  /** Returns a transaction's conditions that the keys of `parts` still have their cached revisions. */
  unchanged(...parts: RecordPart[]): KvCondition[] {
    return parts.map((part) => {
      const key = this.keys[part];
      const revision = this.revisions[part];
      return revision === 0 ? { key, absent: true } : { key, revision };
    });
  }

  /**
   * Returns the JSON of `state` as `write` would store it now, padded to `bytesMin` or to the size of the stored value,
   * whichever is larger.
   */
  textOf(state: ScheduleState, bytesMin = STATE_BYTES_MIN): string {
    const text = JSON.stringify(state);
    return text + " ".repeat(Math.max(0, Math.max(bytesMin, this.#stateBytes) - Buffer.byteLength(text)));
  }

  /**
   * Writes `change` if the conditions in `expect` hold. A run that has just ended also enters the history, unless the
   * store is full. Returns false after a conflict. The conflict may be with an earlier try of the same write, whose
   * answer was lost.
   */
  async write(change: RecordChange, expect: KvCondition[], options: WriteOptions): Promise<boolean> {
    if (change.state === undefined) return await this.#commit(change, expect, options);
    // A new state begins with an empty history. Old runs are still stored if somebody deleted only the key of the
    // state.
    if (this.state === null)
      return await this.#commit({ ...change, others: await this.#historyDeletions(options.signal) }, expect, options);
    const { state, history } = this.#withHistory(change.state, options.hasRoom === true);
    return await this.#commit({ ...change, state, others: history }, expect, options).catch((error: unknown) => {
      if (!hasCode(error, "LIMIT_EXCEEDED")) throw error;
      options.onFull?.();
      return this.#commit({ ...change, state: shortened(state, this.#stateBytes), bytesMin: 0 }, expect, options);
    });
  }

  /** Deletes the state, the control and the history, even if they are damaged. Returns whether there was a state. */
  async remove(signal?: AbortSignal): Promise<boolean> {
    const existed = (await this.deps.context.reader.get(this.keys.state, { signal })) !== null;
    const deletions = [{ delete: this.keys.control }, { delete: this.keys.state }];
    await this.#commit({ others: [...(await this.#historyDeletions(signal)), ...deletions] }, [], { signal });
    if (existed) await this.announce();
    return existed;
  }

  async #historyDeletions(signal: AbortSignal | undefined): Promise<KvWrite[]> {
    return [...(await this.readHistory(signal)).keys()].map((key) => ({ delete: key }));
  }

  /**
   * Returns the writes that put the ended `lastRun` into the history, and the state with `kept` updated. If the store
   * has no room for another key, the run replaces the oldest one.
   */
  #withHistory(state: ScheduleState, hasRoom: boolean): { state: ScheduleState; history: KvWrite[] } {
    const run = state.lastRun;
    const earlier = this.state?.lastRun;
    if (run?.number === undefined || run === earlier) return { state, history: [] };
    const keyOf = (number: number): string => runsPrefixOf(this.name) + (number % RUNS_KEPT);
    const put = { put: keyOf(run.number), value: JSON.stringify(run) };
    if (run.number === earlier?.number) return { state, history: state.kept === 0 ? [] : [put] };
    const { kept = run.number - 1 } = state;
    if (hasRoom || kept >= RUNS_KEPT)
      return { state: { ...state, kept: Math.min(kept + 1, RUNS_KEPT) }, history: [put] };
    return { state: { ...state, kept }, history: kept > 0 ? [{ delete: keyOf(run.number - kept) }, put] : [] };
  }

  async #commit(change: Commit, expect: KvCondition[], { kv = this.deps.kv, signal }: WriteOptions): Promise<boolean> {
    const { state, control, others = [], bytesMin } = change;
    const text = state === undefined ? "" : this.textOf(state, bytesMin);
    const write = [...others];
    if (control !== undefined) write.unshift({ put: this.keys.control, value: JSON.stringify(control) });
    if (state !== undefined) write.unshift({ put: this.keys.state, value: text });
    try {
      const { done, revision } = await kv.transact({ expect, write }, { signal });
      if (done && control) {
        this.control = control;
        this.revisions.control = revision;
      }
      if (done && state) {
        this.state = state;
        this.revisions.state = revision;
        this.#stateBytes = Buffer.byteLength(text);
        this.changedAtMs = this.deps.context.clock.nowMs();
      }
      return done;
    } catch (error) {
      if (!isGraftError(error) || error.values.limit !== "transactionOperations") throw error;
    }
    // The transaction exceeded `transactionOperations`. The lowest value of that limit allows one write with one
    // condition, so write the keys one by one, and check the condition on the other key with a read.
    if (expect.length > 1) {
      await this.read(signal);
      if (JSON.stringify(expect) !== JSON.stringify(this.unchanged(...PARTS))) return false;
    }
    let hasWritten = false;
    try {
      for (const one of write) {
        const own = expect.filter(({ key }) => "put" in one && key === one.put);
        if (!(await kv.transact({ expect: own, write: [one] }, { signal })).done) return false;
        hasWritten = true;
      }
      await this.read(signal);
      return true;
    } catch (error) {
      throw hasWritten ? errorAfterChange("some or all keys of the schedule have been written", error) : error;
    }
  }
}

/** Returns `state` without `lastError`, and with the error of `lastRun` cut until the JSON fits into `bytes`. */
function shortened(state: ScheduleState, bytes: number, error = state.lastRun?.error ?? null): ScheduleState {
  const short = { ...state, lastError: null, lastRun: state.lastRun && { ...state.lastRun, error } };
  const fits = Buffer.byteLength(JSON.stringify(short)) <= bytes;
  return fits || !error ? short : shortened(state, bytes, error.slice(0, error.length / 2));
}
