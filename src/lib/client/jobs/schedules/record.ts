/**
 * What a client knows of the two keys of one schedule, and the one way to change them.
 *
 * Invariant: a write expects the revisions on which it was decided. Knowledge that is out of date therefore costs only another try.
 */
import { onAbort } from "../../calls/signals.ts";
import { hasCode } from "../../calls/store-access.ts";
import type { Kv } from "../../kv/kv.ts";
import type { KvCondition, KvWrite } from "../../kv/transactions.ts";
import type { JobDeps } from "../job.ts";
import {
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

export type Part = "state" | "control";

interface Version {
  /** 0 for an absent key. */
  readonly revision: number;
  readonly text: string | undefined;
}

export interface RecordChange {
  readonly state?: ScheduleState | undefined;
  readonly control?: ScheduleControl | undefined;
}

export const ABSENT: Version = { revision: 0, text: undefined };

/** A full store accepts a write that does not grow, so the state is padded to have room for a run with a short error. */
const STATE_BYTES_MIN = 768;
const SHORT_ERROR_BYTES = 80;

const padded = (text: string, bytes: number): string => text + " ".repeat(Math.max(0, bytes - Buffer.byteLength(text)));

export class ScheduleRecord {
  readonly name: string;
  /** When this client learned of the latest change of the state, on its monotonic clock. */
  changedAtMs = 0;
  readonly #deps: JobDeps;
  readonly #versions: Record<Part, Version> = { state: ABSENT, control: ABSENT };
  readonly #listeners = new Set<() => void>();
  #state: ScheduleState | undefined;
  #control: ScheduleControl | undefined;

  constructor(name: string, deps: JobDeps) {
    this.name = name;
    this.#deps = deps;
  }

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
    this.#control ??= undamaged(this.keyOf("control"), parseScheduleControl(this.#versions.control.text));
    return this.#control;
  }

  set(part: Part, version: Version): void {
    if (part === "state" && version.text !== this.#versions.state.text) {
      this.#state = undefined;
      this.changedAtMs = this.#deps.context.clock.nowMs();
    }
    if (part === "control") this.#control = undefined;
    this.#versions[part] = version;
  }

  notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }

  /** Calls `action` once, at the first change after which `condition` holds or a key is damaged. Returns a function that cancels this. */
  when(condition: () => boolean, action: () => void): () => void {
    const listener = (): void => {
      try {
        if (!condition()) return;
      } catch {
        // The caller meets the damage itself, at its next read.
      }
      this.#listeners.delete(listener);
      action();
    };
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Resolves at the next change, after `waitMs`, or when `signal` aborts. */
  changed(waitMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.#deps.context;
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const wake = (): void => {
        this.#listeners.delete(wake);
        timer?.cancel();
        cancel();
        resolve();
      };
      const timer = Number.isFinite(waitMs) ? clock.at(clock.nowMs() + Math.max(waitMs, 1), wake) : null;
      const cancel = onAbort(signal, wake);
      this.#listeners.add(wake);
    });
  }

  async read(signal?: AbortSignal): Promise<void> {
    const readPart = async (part: Part): Promise<void> => {
      const before = this.#versions[part];
      const entry = await this.#deps.kv.get(this.keyOf(part), { signal });
      this.#setUnlessChanged(
        part,
        before,
        entry === null ? ABSENT : { revision: entry.revision, text: entry.string() },
      );
    };
    await Promise.all([readPart("state"), readPart("control")]);
    this.notify();
  }

  /** Returns the conditions that these keys are still as they are known now. */
  unchanged(...parts: Part[]): KvCondition[] {
    return parts.map((part) => {
      const [key, revision] = [this.keyOf(part), this.revisionOf(part)];
      return revision === 0 ? { key, absent: true } : { key, revision };
    });
  }

  /** Returns the value that `write` would store now. */
  textOf(state: ScheduleState, bytesMin = STATE_BYTES_MIN): string {
    return padded(JSON.stringify(state), Math.max(bytesMin, Buffer.byteLength(this.#versions.state.text ?? "")));
  }

  /**
   * A run that has just ended also enters the history. In a full store it does not, and the result is "shortened". A conflict may come
   * from an earlier try of the same write, whose answer was lost.
   */
  async write(
    { state, control }: RecordChange,
    expect: KvCondition[],
    kv: Pick<Kv, "transact">,
    signal?: AbortSignal,
  ): Promise<"done" | "shortened" | "conflict"> {
    const before = { ...this.#versions };
    const transact = async (
      stored: ScheduleState | undefined,
      history: KvWrite[],
      bytesMin?: number,
    ): Promise<boolean> => {
      const puts: [Part, string][] = stored === undefined ? [] : [["state", this.textOf(stored, bytesMin)]];
      if (control !== undefined) puts.push(["control", JSON.stringify(control)]);
      const write = [...puts.map(([part, value]) => ({ put: this.keyOf(part), value })), ...history];
      const { done, revision } = await kv.transact({ expect, write }, { signal });
      if (!done) return false;
      for (const [part, text] of puts) this.#setUnlessChanged(part, before[part], { revision, text });
      if (this.revisionOf("state") === revision) this.#state ??= stored;
      this.notify();
      return true;
    };
    try {
      return (await transact(state, this.#historyOf(state))) ? "done" : "conflict";
    } catch (error) {
      if (state === undefined || before.state === ABSENT || !hasCode(error, "LIMIT_EXCEEDED")) throw error;
      return (await transact(shortened(state), [], 0)) ? "shortened" : "conflict";
    }
  }

  #historyOf(state: ScheduleState | undefined): KvWrite[] {
    const run = state?.lastRun;
    if (run?.number === undefined || run === this.#state?.lastRun) return [];
    return [{ put: runsPrefixOf(this.name) + (run.number % RUNS_KEPT), value: JSON.stringify(run) }];
  }

  /** What the watch has brought meanwhile may be newer. If it is older, the watch brings the rest too. */
  #setUnlessChanged(part: Part, before: Version, version: Version): void {
    if (this.#versions[part] === before) this.set(part, version);
  }
}

function shortened(state: ScheduleState): ScheduleState {
  const short = (error: string | null | undefined): string | null => {
    let text = error?.slice(0, SHORT_ERROR_BYTES) ?? null;
    while (text !== null && Buffer.byteLength(JSON.stringify(text)) > SHORT_ERROR_BYTES) text = text.slice(0, -1);
    return text;
  };
  const { lastRun, lastError } = state;
  return { ...state, lastError: short(lastError), lastRun: lastRun && { ...lastRun, error: short(lastRun.error) } };
}
