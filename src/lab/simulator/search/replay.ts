/**
 * Replays the steps of a recording through this program's core.
 *
 * A replay either matches bit for bit or reports the first difference. Each step must produce the recorded effects or
 * exception, each chunk must begin in the state in which the previous one ended, and the final state must match. The
 * replay stops at the first difference, because later ones could merely result from it.
 */

import { checksum } from "../../../lib/operations/diagnostics/recorder/flight-recorder.ts";
import {
  hashOfState,
  type RecordedStep,
  type Recording,
} from "../../../lib/operations/diagnostics/recorder/recording.ts";
import { ValueWriter } from "../../../lib/operations/diagnostics/recorder/value-writer.ts";
import type { Effect } from "../../../lib/raft/core/effect.ts";
import { captureBeforeStep, checkState, checkStep } from "../../../lib/raft/core/invariants.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import { step } from "../../../lib/raft/core/step.ts";

export interface ReplayedStep extends RecordedStep {
  /** The step's number on the recording node, from 1. */
  readonly number: number;
  /** The effects in the replay, or null if the step threw. */
  readonly now: readonly Effect[] | null;
  readonly error: Error | null;
}

/** "effects" and "exception" concern the step itself. "state" concerns the core's state after the step. */
export type DifferenceKind = "effects" | "exception" | "state";

export interface ReplayDifference {
  readonly kind: DifferenceKind;
  /** null if no step was replayed. */
  readonly step: ReplayedStep | null;
}

export interface Replayed {
  /** The number of replayed steps. */
  readonly steps: number;
  /** null if the replay matched bit for bit. */
  readonly difference: ReplayDifference | null;
  /** The first invariant violation, which may also have occurred in the recorded run. */
  readonly broken: { readonly step: number; readonly message: string } | null;
  readonly stateHash: string;
}

export function replay(
  { header, chunks }: Recording,
  onStep: (step: ReplayedStep) => void = () => undefined,
): Replayed {
  const run = new Replay(header.firstStep, onStep);
  for (const { state, steps } of chunks) if (!run.goesOnWith(state, steps)) break;
  return run.end(header.stateHash);
}

class Replay {
  readonly #onStep: (step: ReplayedStep) => void;
  #next: number;
  #state: ServerState | null = null;
  #last: ReplayedStep | null = null;
  #steps = 0;
  #difference: ReplayDifference | null = null;
  #broken: Replayed["broken"] = null;

  constructor(firstStep: number, onStep: (step: ReplayedStep) => void) {
    this.#next = firstStep;
    this.#onStep = onStep;
  }

  /** Replays one chunk. Returns false once there is a difference. */
  goesOnWith(state: ServerState, steps: readonly RecordedStep[]): boolean {
    if (this.#state !== null && hashOfState(this.#state) !== hashOfState(state)) this.#differs("state");
    this.#state = state;
    const writer = new ValueWriter();
    for (const recorded of steps) if (this.#difference === null) this.#take(state, recorded, writer);
    return this.#difference === null;
  }

  end(stateHash: string): Replayed {
    const found = this.#state === null ? "" : hashOfState(this.#state);
    if (found !== stateHash) this.#differs("state");
    return {
      steps: this.#steps,
      difference: this.#difference,
      broken: this.#broken,
      stateHash: found,
    };
  }

  #take(state: ServerState, recorded: RecordedStep, writer: ValueWriter): void {
    const before = captureBeforeStep(state);
    const taken = attempt(() => step(state, recorded.event, recorded.nowMs));
    const number = this.#next++;
    this.#steps += 1;
    this.#last = { ...recorded, number, now: taken.value, error: taken.error };
    this.#compare(recorded, taken.value, writer);
    const { error } = taken.error === null ? attempt(() => check(before, state)) : taken;
    if (error !== null) this.#broken ??= { step: number, message: error.message };
    this.#onStep(this.#last);
  }

  #compare(recorded: RecordedStep, now: readonly Effect[] | null, writer: ValueWriter): void {
    if ((recorded.effects === null) !== (now === null)) this.#differs("exception");
    else if (now !== null && checksum(writer, now) !== recorded.effects) this.#differs("effects");
  }

  #differs(kind: DifferenceKind): void {
    this.#difference ??= { kind, step: this.#last };
  }
}

function check(before: ReturnType<typeof captureBeforeStep>, state: ServerState): void {
  checkStep(before, state);
  checkState(state);
}

function attempt<T>(work: () => T): { readonly value: T | null; readonly error: Error | null } {
  try {
    return { value: work(), error: null };
  } catch (error) {
    return { value: null, error: error instanceof Error ? error : new Error(String(error)) };
  }
}
