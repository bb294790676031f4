/**
 * The moments of a replica at which a fault can hit, and the aims by which a fault finds its moment.
 *
 * The mistakes of an application show in windows of milliseconds, and each seed has other delays. A fault therefore
 * does not wait for a time. It has an aim, such as "a call of bank.pay while the schedule billing runs", and counts the
 * moments that match that aim.
 */
import type { ServiceTally } from "./tally.ts";

/** What the services of one name share in a run. */
export interface ServiceState {
  readonly tally: ServiceTally;
  /** The end of the latest outage, in the time of the application. */
  downUntilMs: number;
}

/** A call of a service that has not left its replica yet. A fault that hits it sets `fault`. */
export interface OutgoingCall {
  readonly service: ServiceState;
  fault?:
    | { readonly type: "requestLost" | "replyLost" }
    | { readonly type: "requestLate"; readonly afterTimeoutMs: number };
}

export interface ReplicaMoment {
  /**
   * What the replica does, such as "writes" or "calls bank.pay". It holds no key or argument,
   * because those may be random.
   */
  readonly step: string;
  /** The ids of the work that the replica is running. */
  readonly work: readonly string[];
  readonly call?: OutgoingCall | undefined;
}

/** The step of each command that a client sends for a write of the application, or while work is running. */
export const WRITE_STEP = "writes";

/** These aims also match steps that occur only after a fault, such as a retry. */
export const ANY_MOMENT = "any moment";
export const ANY_CALL = "any call";

const NO_WORK = "no work";

/** Returns the aim of the moment's step for each work that is running. */
export const stepAimsOf = ({ step, work }: ReplicaMoment): { readonly work: string; readonly aim: string }[] =>
  (work.length === 0 ? [NO_WORK] : work).map((id) => ({ work: id, aim: `${id}: ${step}` }));

export const generalAimsOf = ({ call }: ReplicaMoment): string[] =>
  call === undefined ? [ANY_MOMENT] : [ANY_MOMENT, ANY_CALL];

/** Timers count as one step if their delays have as many digits, so that a frequent poll does not hide a rare wait. */
export const waitStepOf = (delayMs: number): string => `waits ${String(Math.round(delayMs)).length} digits`;
