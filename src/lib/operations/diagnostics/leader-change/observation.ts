/**
 * Defines the observations that a node reports when leadership changes. An observation holds only what the node itself
 * measured or did, and `explain.ts` draws the conclusions. Observations are plain values that travel as JSON.
 *
 * Points in time (`atMs`) use the wall clock, because nodes may run on different hosts. Durations use each node's
 * monotonic clock.
 */
import type { Cause, RoleName } from "../../../raft/core/effect.ts";
import type { NodeId, Term, TransferBy } from "../../../raft/core/types.ts";

export type { TransferBy };

/**
 * Why a node's thread made no progress:
 * - `paused`: the thread neither ran nor waited for a CPU.
 * - `blocked`: the thread ran other code.
 * - `starved`: the thread waited for a CPU.
 * - `stood`: the platform cannot distinguish these cases.
 */
export type StallKind = "paused" | "blocked" | "starved" | "stood";

export interface Stall {
  readonly kind: StallKind;
  /** The time at which the stall ended. */
  readonly atMs: number;
  readonly forMs: number;
}

/** The node's health during the HEALTH_WINDOW_MS before the observation. */
export interface NodeHealth {
  /** The longest stalls, oldest first. */
  readonly stops: readonly Stall[];
  /** How long the pending disk write has taken so far, or null if none is pending. */
  readonly diskOwesMs: number | null;
  /** The duration of the slowest sync. */
  readonly syncMaxMs: number;
  /** The time of the last disconnect from NATS, or null if there was none in the window. */
  readonly natsLostAtMs: number | null;
  /** The number of reconnects since the node started. */
  readonly reconnects: number;
  readonly connected: boolean;
  readonly diskFull: boolean;
}

/** What the thread of a leader did just before the leader stepped down. */
export interface ThreadLoad {
  /** The length of the interval, which covers the time without an answer from a majority or from the disk. */
  readonly overMs: number;
  /** The time spent on clients' requests and on replicating them, without the time in which entries were applied. */
  readonly clientsMs: number;
  /** The time for which garbage collection stopped the thread. */
  readonly collectingMs: number;
  /** How much of its memory budget the node used. */
  readonly memoryPercent: number;
}

export const HEALTH_WINDOW_MS = 30_000;

/** The signal that made a node suspect its leader before the election timeout had elapsed. */
export type Hint = "connectionEnded" | "noResponders";

interface ObservationOrigin {
  readonly node: NodeId;
  /** A random id that is new for each start of the node. */
  readonly boot: string;
  readonly atMs: number;
}

export type Observation =
  /** The node has started. */
  | (ObservationOrigin & { readonly type: "started" })
  /** The node has won the election for `term`. */
  | (ObservationOrigin & {
      readonly type: "leads";
      readonly term: Term;
      /** Why the node campaigned. */
      readonly campaign: Cause;
      /** The most recent leader that the node has known since it started, which may be the node itself. */
      readonly previous: { readonly node: NodeId; readonly term: Term } | null;
      /** The term of the last entry that an earlier leader wrote into the node's log, or 0 if there is none. */
      readonly lastLedTerm: Term;
      /**
       * How long that leader had been silent when the campaign began. Null if the node never had contact, or was that
       * leader.
       */
      readonly silenceMs: number | null;
      readonly hint: Hint | null;
      /** The time from the start of the campaign to the election. It is long if no voter answered. */
      readonly askedMs: number;
      readonly health: NodeHealth;
    })
  /** The node was the leader of `term` and has stepped down. */
  | (ObservationOrigin & {
      readonly type: "lost";
      readonly term: Term;
      readonly cause: Cause;
      /** The code of the error that stopped the node, or null. */
      readonly errorCode: string | null;
      /** The time since the node sent the latest heartbeat round that a majority answered. */
      readonly quorumSilenceMs: number | null;
      /** The other voters that were still answering at that round. */
      readonly answering: readonly NodeId[];
      /** The other nodes that have announced their shutdown since that round. Absent from the previous release. */
      readonly stopped?: readonly NodeId[];
      /** The last transfer of this term in which the node has told its target to campaign. */
      readonly transfer: { readonly to: NodeId; readonly by: TransferBy } | null;
      /** The round-trip time to NATS at that moment, or null if it was not measured. */
      readonly natsEchoMs: number | null;
      /** What the node's thread was busy with. It is added when the observation is first emitted. */
      readonly load?: ThreadLoad;
      readonly health: NodeHealth;
    })
  /** The node followed `leader` in `term` and no longer does. */
  | (ObservationOrigin & {
      readonly type: "missed";
      readonly leader: NodeId;
      readonly term: Term;
      readonly role: RoleName;
      readonly cause: Cause;
      readonly silenceMs: number | null;
      readonly hint: Hint | null;
      readonly health: NodeHealth;
    })
  /** The node reports that it stops, or its supervisor that its worker has ended. `code` is the error code, or null. */
  | (ObservationOrigin & {
      readonly type: "ended";
      readonly how: "crashed" | "closed";
      readonly code: string | null;
    });

export type Leads = Extract<Observation, { type: "leads" }>;
export type Lost = Extract<Observation, { type: "lost" }>;
export type Ended = Extract<Observation, { type: "ended" }>;
export type Missed = Extract<Observation, { type: "missed" }>;

/** Whether the observation shows that its node has ended, or was about to. */
export function isEnd(one: Observation): boolean {
  if (one.type === "lost" && one.transfer?.by === "shutdown") return true;
  return one.type === "ended" || ((one.type === "missed" || one.type === "lost") && one.cause === "closed");
}
