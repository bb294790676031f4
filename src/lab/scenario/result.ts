/** The result of a scenario, and the ways in which one of its lines can fail. */
import { type ScenarioAnswer, type ScenarioNode, UnsupportedAction } from "./backend.ts";
import type { ClientView } from "./clients/named-client.ts";
import { UnresolvedName } from "./conditions.ts";
import type { ScenarioWarning } from "./warnings.ts";

export interface ActualState {
  readonly nodes: readonly ScenarioNode[];
  /** Absent if the scenario has no named clients. */
  readonly clients?: readonly ClientView[];
}

export type ScenarioFailure = {
  readonly line: number;
  /** The statement, as written. */
  readonly text: string;
  /** The time since the scenario began. */
  readonly atMs: number;
} & (
  | ({ readonly type: "notTrue" } & ActualState)
  | ({ readonly type: "notInTime"; readonly withinMs: number } & ActualState)
  /** `answer` is null if none arrived in time. `code` is present if the request should have failed with it. */
  | {
      readonly type: "answer";
      readonly withinMs: number;
      readonly answer: ScenarioAnswer | null;
      readonly code?: string;
    }
  /** The request should have failed, with `code` unless that is null. */
  | { readonly type: "noFailure"; readonly code: string | null; readonly answer: ScenarioAnswer }
  | {
      readonly type: "value";
      readonly key: string;
      readonly expected: readonly (string | null)[];
      readonly value: string | null;
    }
  | { readonly type: "found"; readonly checker: string; readonly what: string }
  | { readonly type: "nobody"; readonly node: string }
  | { readonly type: "refused"; readonly reason: string }
  | { readonly type: "onlySimulated" }
);

export interface ScenarioResult {
  /** null if the scenario passed. */
  readonly failure: ScenarioFailure | null;
  /** In the order of their lines. Warnings are about a pass, so a scenario that failed has none. */
  readonly warnings: readonly ScenarioWarning[];
}

/** A failure without its place in the scenario. */
export type LineProblem = ScenarioFailure extends infer One
  ? One extends ScenarioFailure
    ? Omit<One, "line" | "text" | "atMs">
    : never
  : never;

/** Thrown to end the play. */
export class LineFailed extends Error {
  readonly problem: LineProblem;

  constructor(problem: LineProblem) {
    super(problem.type);
    this.name = "LineFailed";
    this.problem = problem;
  }
}

export const failedWith = (failure: ScenarioFailure): ScenarioResult => ({ failure, warnings: [] });

/** Throws the error again unless it means that a line has failed. */
export function lineProblemOf(error: unknown): LineProblem {
  if (error instanceof LineFailed) return error.problem;
  if (error instanceof UnresolvedName) return { type: "nobody", node: error.node };
  if (error instanceof UnsupportedAction) return { type: "refused", reason: error.message };
  throw error;
}
