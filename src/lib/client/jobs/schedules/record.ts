/**
 * What a client knows of the two keys of one schedule, and the one way to change them.
 *
 * Invariant: a write expects the revisions on which it was decided. Knowledge that is out of date therefore costs only another try.
 */
import { isGraftError } from "../../../errors.ts";
import { hasCode, type Result } from "../../calls/store-access.ts";
import type { Kv } from "../../kv/kv.ts";
import type { KvCondition, KvWrite } from "../../kv/transactions.ts";
import { UNKNOWN_TOKEN } from "../../watch/leaders.ts";
import { type JobDeps, textsUnder } from "../job.ts";
import type { RecordChange } from "./core.ts";
import {
  CHANGED_KEY,
  CONTROLS_PREFIX,
  parseScheduleControl,
  parseScheduleState,
  RUNS_KEPT,
  runsPrefixOf,
  SCHEDULES_PREFIX,
  type ScheduleControl,
  type ScheduleState,
  undamaged,
} from "./state.ts";

type Part = "state" | "control";

export interface KeyVersion {
  /** 0 for an absent key. */
  readonly revision: number;
  readonly text: string | undefined;
}

interface WriteOptions {
  readonly kv?: Pick<Kv, "transact">;
  readonly signal?: AbortSignal | undefined;
  /** Whether the history may gain a key. */
  readonly hasRoom?: boolean;
}

export const ABSENT: KeyVersion = { revision: 0, text: undefined };

/** A full store accepts a write that does not grow, so the state is padded to have room for a run with a short error. */
const STATE_BYTES_MIN = 896;

const padded = (text: string, bytes: number): string => text + " ".repeat(Math.max(0, bytes - Buffer.byteLength(text)));

export class ScheduleRecord {
  readonly name: string;
  /** When this client learned of the latest change of the state, on its monotonic clock. */
  changedAtMs = 0;
  readonly #deps: JobDeps;
  readonly #versions: Record<Part, KeyVersion> = { state: ABSENT, control: ABSENT };
  #state: ScheduleState | undefined;

  constructor(name: string, deps: JobDeps) {
    this.name = name;
    this.#deps = deps;
  }

  /** The schedule's claim has the name of its state. */
  keyOf(part: Part): string {
    return (part === "state" ? SCHEDULES_PREFIX : CONTROLS_PREFIX) + this.name;
  }

  revisionOf(part: Part): number {
    return this.#versions[part].revision;
  }

  /** @throws GraftError INVALID_VALUE */
  get state(): ScheduleState | null {
    const { text } = this.#versions.state;
    if (text === undefined) return null;
    this.#state ??= undamaged(this.keyOf("state"), parseScheduleState(text));
    return this.#state;
  }

  /** @throws GraftError INVALID_VALUE */
  get control(): ScheduleControl {
    return undamaged(this.keyOf("control"), parseScheduleControl(this.#versions.control.text));
  }

  set(part: Part, version: KeyVersion): void {
    if (part === "state" && version.text !== this.#versions.state.text) {
      this.#state = undefined;
      this.changedAtMs = this.#deps.context.clock.nowMs();
    }
    this.#versions[part] = version;
  }

  async read(signal?: AbortSignal): Promise<void> {
    await Promise.all([this.readPart("state", signal), this.readPart("control", signal)]);
  }

  async readPart(part: Part, signal?: AbortSignal): Promise<void> {
    const before = this.#versions[part];
    const entry = await this.#deps.context.reader.get(this.keyOf(part), { signal });
    this.#setUnlessChanged(part, before, entry === null ? ABSENT : { revision: entry.revision, text: entry.string() });
  }

  readHistory(signal?: AbortSignal): Promise<Map<string, string>> {
    return textsUnder(this.#deps.context.reader, runsPrefixOf(this.name), signal);
  }

  async readHolder(signal?: AbortSignal): Promise<Result["leader"]> {
    const observeElection = { name: this.keyOf("state"), knownToken: UNKNOWN_TOKEN };
    return (await this.#deps.context.store.query({ observeElection }, { signal })).leader;
  }

  /** Makes all replicas read the state now. If this fails, they learn of the change at their next read. */
  async announce(): Promise<void> {
    const { kv } = this.#deps;
    await Promise.allSettled([kv.put(CHANGED_KEY, this.name), kv.delete(CHANGED_KEY)]);
  }

  /** Returns the conditions that these keys are still as they are known now. */
  unchanged(...parts: Part[]): KvCondition[] {
    return parts.map((part) => {
      const [key, revision] = [this.keyOf(part), this.revisionOf(part)];
      return revision === 0 ? { key, absent: true } : { key, revision };
    });
  }

  /** Returns the value that `write` would store now. */
  textOf(state: ScheduleState): string {
    return padded(JSON.stringify(state), Math.max(STATE_BYTES_MIN, this.#storedBytes));
  }

  /**
   * A run that has just ended also enters the history. In a full store it does not, and the result is "shortened". A conflict may come
   * from an earlier try of the same write, whose answer was lost.
   */
  async write(
    change: RecordChange,
    expect: KvCondition[],
    options: WriteOptions,
  ): Promise<"done" | "shortened" | "conflict"> {
    const control = change.control && JSON.stringify(change.control);
    if (change.state === undefined) return (await this.#commit({ control }, [], expect, options)) ? "done" : "conflict";
    const { state, history } = this.#withHistory(change.state, options.hasRoom === true);
    // If only the key of the state was deleted, the old history is still there.
    const isNew = this.#storedBytes === 0 && state.lastRun === null;
    const others = isNew ? await this.#historyDeletions(options.signal) : history;
    try {
      return (await this.#commit({ state: this.textOf(state), control }, others, expect, options))
        ? "done"
        : "conflict";
    } catch (error) {
      if (isNew || !hasCode(error, "LIMIT_EXCEEDED")) throw error;
      const texts = { state: shortened(state, this.#storedBytes), control };
      return (await this.#commit(texts, [], expect, options)) ? "shortened" : "conflict";
    }
  }

  async remove(signal?: AbortSignal): Promise<void> {
    const keys = [{ delete: this.keyOf("control") }, { delete: this.keyOf("state") }];
    await this.#commit({}, [...(await this.#historyDeletions(signal)), ...keys], [], { signal });
  }

  get #storedBytes(): number {
    return Buffer.byteLength(this.#versions.state.text ?? "");
  }

  async #historyDeletions(signal: AbortSignal | undefined): Promise<KvWrite[]> {
    return [...(await this.readHistory(signal)).keys()].map((key) => ({ delete: key }));
  }

  /** Without room for another key, a run takes the place of the oldest one. */
  #withHistory(state: ScheduleState, hasRoom: boolean): { state: ScheduleState; history: KvWrite[] } {
    const [run, earlier] = [state.lastRun, this.#state?.lastRun];
    if (run?.number === undefined || run === earlier) return { state, history: [] };
    const keyOf = (number: number): string => runsPrefixOf(this.name) + (number % RUNS_KEPT);
    const put = { put: keyOf(run.number), value: JSON.stringify(run) };
    if (run.number === earlier?.number) return { state, history: state.kept === 0 ? [] : [put] };
    const { kept = run.number - 1 } = state;
    if (hasRoom || kept >= RUNS_KEPT)
      return { state: { ...state, kept: Math.min(kept + 1, RUNS_KEPT) }, history: [put] };
    return { state: { ...state, kept }, history: kept > 0 ? [{ delete: keyOf(run.number - kept) }, put] : [] };
  }

  async #commit(
    texts: Partial<Record<Part, string | undefined>>,
    others: KvWrite[],
    expect: KvCondition[],
    { kv = this.#deps.kv, signal }: WriteOptions,
  ): Promise<boolean> {
    const before = { ...this.#versions };
    const parts = (["state", "control"] as const).filter((part) => texts[part] !== undefined);
    const write = [...parts.map((part) => ({ put: this.keyOf(part), value: texts[part] ?? "" })), ...others];
    try {
      const { done, revision } = await kv.transact({ expect, write }, { signal });
      if (done) for (const part of parts) this.#setUnlessChanged(part, before[part], { revision, text: texts[part] });
      return done;
    } catch (error) {
      if (!isGraftError(error) || error.values.limit !== "transactionOperations") throw error;
    }
    // The lowest limit allows one write with one condition. The condition on the other key is then checked by a read.
    await this.read(signal);
    if (expect.length > 1 && JSON.stringify(expect) !== JSON.stringify(this.unchanged("state", "control")))
      return false;
    for (const one of write) {
      const own = expect.filter(({ key }) => "put" in one && key === one.put);
      if (!(await kv.transact({ expect: own, write: [one] }, { signal })).done) return false;
    }
    await this.read(signal);
    return true;
  }

  /** What the watch or another call has brought meanwhile may be newer. */
  #setUnlessChanged(part: Part, before: KeyVersion, version: KeyVersion): void {
    if (this.#versions[part] === before) this.set(part, version);
  }
}

/** Leaves out as much of the errors as it takes to fit into `bytes`. */
function shortened(state: ScheduleState, bytes: number): string {
  const { lastRun } = state;
  for (let error = lastRun?.error ?? null; ; error = error.slice(0, error.length / 2)) {
    const text = JSON.stringify({ ...state, lastError: undefined, lastRun: lastRun && { ...lastRun, error } });
    if (!error || Buffer.byteLength(text) <= bytes) return padded(text, bytes);
  }
}
