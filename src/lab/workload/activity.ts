/**
 * What the activities of the coordination workload share. An activity is one thing that a client does again and again.
 * The simulator and chaos runs use the same activities.
 */

import { hasCode, isTemporary } from "../../lib/client/calls/store-access.ts";
import type { Graft } from "../../lib/client/graft.ts";
import type { ErrorCode } from "../../lib/errors.ts";
import type { CoordinationEvent, PutCalled, SeenChange } from "../checkers/coordination/events.ts";
import type { KvOutcome } from "../checkers/history.ts";
import type { Rng } from "../rng.ts";
import { outcomeOfError } from "./client-call.ts";

export interface WorkloadProcess {
  /** Unique in a run. The client gives it to its leases. */
  readonly name: string;
  readonly rng: Rng;
  readonly graft: Graft;
  readonly releasesOnDisconnect: boolean;
  /** True once the process has begun to close its client. */
  readonly isClosing: boolean;
  /** The number of work functions that are running. */
  working: number;
  /** Work does not return by itself before this true time, so that a fault meets a holder for as long as it lasts. */
  busyUntilMs: number;
  /** Returns a text that no other call returns, in any process. */
  newId(): string;
  /** Resolves after `forMs` on the process's clock, or as soon as `signal` aborts. */
  sleep(forMs: number, signal?: AbortSignal): Promise<void>;
}

export type WorkloadPut = Omit<PutCalled, "type" | "atMs" | "client">;

export interface ActivityDeps {
  readonly process: WorkloadProcess;
  /** The beginning of every key and of every name of a claim. */
  readonly prefix: string;
  /** Is called before each put, and returns the function that receives the outcome. */
  readonly beginPut: (put: WorkloadPut) => (outcome: KvOutcome) => void;
  /** Set if the log cannot be read, so that the order of a lock's queue is known only from queries. */
  readonly queues?: {
    requested(lock: string, claim: string): void;
    answered(lock: string, claim: string): void;
  };
  /** Whether the namespace may have been absent at some time since the process started. */
  readonly hasMetDeletion?: () => boolean;
  /** The TTL of the clients' leases. The durations of work are drawn around it. */
  readonly ttlMs: number;
  /** Aborts when the faults have ended. */
  readonly calm: AbortSignal;
  readonly nowMs: () => number;
  readonly record: (event: CoordinationEvent) => void;
  readonly report: (checker: string, what: string) => void;
}

export interface Activity {
  /** Does the thing once, and resolves to whether it succeeded. After the faults, it must succeed once more. */
  step(): Promise<boolean>;
  /** After all steps of all clients: describes what has not settled yet, or returns null. `entries` are the store's. */
  missing?(entries: ReadonlyMap<string, SeenChange>): string | null;
}

export type CreateActivity<Deps = ActivityDeps> = (deps: Deps) => Activity;

/** The reason with which the workload aborts its own signals. */
export const GIVEN_UP = new Error("the caller has given up");

const EXPECTED: readonly ErrorCode[] = ["LOCK_LOST", "LEASE_EXPIRED", "FEATURE_NOT_ENABLED", "CLIENT_CLOSED"];

export const isExplainedByFaults = (error: unknown): boolean =>
  isTemporary(error) || EXPECTED.some((code) => hasCode(error, code));

/** Reports an error that no fault explains. Returns false, the result of a step that failed. */
export function failed({ process, report, hasMetDeletion }: ActivityDeps, error: unknown): false {
  if (hasCode(error, "UNKNOWN_NAMESPACE") && hasMetDeletion?.()) return false;
  if (error !== GIVEN_UP && !isExplainedByFaults(error)) report("client", `${process.name} threw ${String(error)}`);
  return false;
}

/** Calls `follow` again whenever the deletion of the namespace has ended it. */
export async function acrossDeletions(deps: ActivityDeps, follow: () => Promise<void>): Promise<void> {
  for (;;) {
    try {
      return await follow();
    } catch (error) {
      if (!hasCode(error, "UNKNOWN_NAMESPACE")) throw error;
      failed(deps, error);
    }
    await deps.process.sleep(deps.ttlMs / 2);
  }
}

/** Makes a put through `call`, and records it. Resolves to its revision, or to null if it failed. */
export async function recordedPut(
  deps: ActivityDeps,
  put: WorkloadPut,
  call: () => Promise<number>,
): Promise<number | null> {
  const { process, beginPut, nowMs, record } = deps;
  record({ type: "put", atMs: nowMs(), client: process.name, ...put });
  const end = beginPut(put);
  try {
    const revision = await call();
    end({ type: "done", revision });
    return revision;
  } catch (error) {
    failed(deps, error);
    end(outcomeOfError(error, () => undefined));
    return null;
  }
}

/** Repeats an activity until a step succeeds after the faults, or until the process closes. */
export async function repeatActivity(activity: Activity, deps: ActivityDeps): Promise<void> {
  const { process, ttlMs, calm } = deps;
  for (;;) {
    await process.sleep(ttlMs * process.rng.scaled(0.05, 1.5), calm);
    if (process.isClosing) return;
    const succeeded = await activity.step().catch((error: unknown) => failed(deps, error));
    if (!calm.aborted) continue;
    if (succeeded) return;
    await process.sleep(ttlMs / 4);
  }
}
