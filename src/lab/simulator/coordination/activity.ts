/** What the activities of the coordination workload share. An activity is one thing that a client does again and again. */
import { type ErrorCode, isGraftError } from "../../../lib/errors.ts";
import type { CoordinationEvent, PutCalled } from "../../checkers/coordination/events.ts";
import type { History } from "../../checkers/history.ts";
import { outcomeOfError } from "../../scenario/client-call.ts";
import type { ClientProcess } from "./process.ts";
import type { StoreRecord } from "./store-record.ts";

export interface ActivityDeps {
  readonly process: ClientProcess;
  readonly store: StoreRecord;
  /** The outcomes of puts, which are compared with the log. */
  readonly puts: History;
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
  /** After all steps of all clients: describes what has not settled yet, or returns null. */
  missing?(): string | null;
}

export type CreateActivity = (deps: ActivityDeps) => Activity;

/** The reason with which the workload aborts its own signals. */
export const GIVEN_UP = new Error("the caller has given up");

const EXPECTED: readonly ErrorCode[] = [
  ...(["NO_LEADER", "TIMED_OUT", "OVERLOADED", "UNCERTAIN", "SESSION_EXPIRED"] as const),
  ...(["LOCK_LOST", "LEASE_EXPIRED", "FEATURE_NOT_ENABLED", "CLIENT_CLOSED"] as const),
];

/** Reports an error that no fault explains. Returns false, the result of a step that failed. */
export function failed({ process, report }: ActivityDeps, error: unknown): false {
  if (error !== GIVEN_UP && !(isGraftError(error) && EXPECTED.includes(error.code)))
    report("client", `${process.name} threw ${String(error)}`);
  return false;
}

/** Makes a put through `call`, and records it. Resolves to its revision, or to null if it failed. */
export async function recordedPut(
  deps: ActivityDeps,
  put: Omit<PutCalled, "type" | "atMs" | "client">,
  call: () => Promise<number>,
): Promise<number | null> {
  const { process, puts, nowMs, record } = deps;
  record({ type: "put", atMs: nowMs(), client: process.name, ...put });
  const id = puts.begin(process.name, put.key, { type: "put", value: put.value }, nowMs());
  try {
    const revision = await call();
    puts.end(id, { type: "done", revision }, nowMs());
    return revision;
  } catch (error) {
    failed(deps, error);
    puts.end(
      id,
      outcomeOfError(error, () => undefined),
      nowMs(),
    );
    return null;
  }
}
