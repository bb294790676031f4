/**
 * The three states of a run, and how they are stored. The stored form is spread over four fields, and only this file
 * interprets or sets them.
 *
 *   running ──▶ waiting   The tick will begin again, as a new run.
 *      │           │
 *      └──▶ final ◀┘      The tick or the trigger is over. A waiting run becomes final only if it is cancelled.
 */

/** The stored fields that determine the state of a run. Release 0.4.0 stored none of the optional ones. */
export interface StoredRunState {
  readonly dueMs: number;
  readonly outcome: "running" | "succeeded" | "failed";
  readonly isInterrupted?: boolean;
  readonly isFinal?: boolean;
  readonly notBeforeMs?: number | undefined;
}

export type RunResult = "succeeded" | "failed" | "interrupted";

export type RunState =
  /** The start is stored, and the end is not. The runner may have died. */
  | { readonly type: "running" }
  /** The run has failed with retries left, or was interrupted. The next one may begin at `untilMs`. */
  | { readonly type: "waiting"; readonly result: RunResult; readonly untilMs: number }
  | { readonly type: "final"; readonly result: RunResult };

export type EndedState = Exclude<RunState, { readonly type: "running" }>;

/**
 * Decodes the state of a stored run. Release 0.4.0 stored no `isFinal`, so such a run counts as final once the
 * schedule's `nextMs` is no longer the run's tick.
 */
export function runStateOf(run: StoredRunState, nextMs?: number): RunState {
  const result = run.isInterrupted ? "interrupted" : run.outcome;
  if (result === "running") return { type: "running" };
  const isFinal = run.isFinal ?? run.dueMs !== nextMs;
  return isFinal ? { type: "final", result } : { type: "waiting", result, untilMs: run.notBeforeMs ?? 0 };
}

/** Returns the stored form of a run that has ended. `number` is its position in the history. */
export function endedRun<Run extends StoredRunState>(run: Run, state: EndedState, number: number | undefined): Run {
  return {
    ...run,
    outcome: storedOutcomeOf(state),
    isInterrupted: state.result === "interrupted",
    isFinal: state.type === "final",
    number,
    notBeforeMs: state.type === "waiting" ? state.untilMs : undefined,
  };
}

/** Returns the `outcome` to store. An interrupted run is stored as "running" while its tick waits to be repeated. */
function storedOutcomeOf({ type, result }: EndedState): StoredRunState["outcome"] {
  if (result !== "interrupted") return result;
  return type === "waiting" ? "running" : "failed";
}
