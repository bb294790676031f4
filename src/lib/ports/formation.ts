/**
 * How nodes that run as processes of their own agree on being a cluster: what they say, and what they must not forget. Law:
 * a stance is said only once it is durable, so what was said is never taken back by a crash; and a proposal has an id that is
 * never used a second time, so what is said of it stays true for ever.
 */
import type { Index, Member, NodeId } from "../core/types.ts";
import type { Formation } from "./storage.ts";

/** A cluster that is yet to be. */
export interface FormationProposal {
  /** Of the cluster, should it be formed: 16 random bytes in hex. */
  readonly clusterId: string;
  readonly proposer: Member;
  /** Its first voters, the proposer among them, by id. */
  readonly members: readonly Member[];
  readonly leaseMs: number;
}

/** What an unformed node keeps beside its log. Whoever has a formation in the log is formed, whatever stands here. */
export type FormationRecord =
  | { readonly type: "free" }
  /** It said yes, which binds until the proposer says what became of it. */
  | { readonly type: "bound"; readonly proposal: FormationProposal }
  | { readonly type: "proposing"; readonly proposal: FormationProposal };

export type FormationBody =
  | { readonly type: "free" }
  /** In no cluster, and wants to be taken in by the one that there is: it neither proposes one nor says yes. `changeIndex`: the highest that it heard. */
  | {
      readonly type: "joining";
      readonly changeIndex: Index;
      /** The highest feature level that the sender understands. Absent means level 1. */
      readonly featureLevel?: number;
    }
  /** The yes itself; said to all, for its proposer. */
  | { readonly type: "bound"; readonly clusterId: string; readonly proposer: Member }
  | { readonly type: "proposing"; readonly proposal: FormationProposal }
  | FormedBody
  /** Of a proposal of the sender's own: it never was formed, and never will be. */
  | { readonly type: "abandoned"; readonly clusterId: string };

/**
 * Who is of a cluster, as is committed there, by the entry at `changeIndex`. `isClosed`: a supervisor alone says who that is, and
 * nobody joins by asking.
 */
export interface FormedBody {
  readonly type: "formed";
  readonly clusterId: string;
  /** They vote. */
  readonly members: readonly Member[];
  readonly learners: readonly Member[];
  readonly isClosed: boolean;
  readonly changeIndex: Index;
  /** The sender asks the leader to remove it. */
  readonly isLeaving?: true;
  /** The leader refuses this member's request to leave. */
  readonly mustStay?: NodeId;
}

/**
 * What a node is there for. `form`: to be of a new cluster; `join`: to be taken in by the one that there is; `answer`: it is formed
 * by a supervisor, and tells others of that.
 */
export type FormationAim = "form" | "join" | "answer";

/** What a node is asked to be of. */
export interface FormationRequest {
  readonly aim: FormationAim;
  /** null: it is not asked to form anything; allowed only where it is formed, or joins. */
  readonly size: number | null;
  readonly leaseMs: number;
}

/** Said to all who listen. */
export interface FormationMessage {
  readonly from: Member;
  /** Of the cluster that it is to be, or the lease of the one it is of; only who asks for the same comes together. */
  readonly size: number;
  readonly leaseMs: number;
  readonly body: FormationBody;
}

export interface FormationStore {
  /** As it was found; "free" where there is none. Durable. */
  readonly record: FormationRecord;
  /** Resolves once it is durable. One at a time. @throws GraftError STORAGE_FAILED, after which nothing is known. */
  save(record: FormationRecord): Promise<void>;
  /** Into the log. @throws GraftError STORAGE_FAILED */
  form(formation: Formation): Promise<void>;
}

export interface FormationTransport {
  /**
   * Subscribes; resolves once the server knows of it. `onRefused`: it does not take what this node says (NATS_REFUSED).
   * @throws GraftError NATS_REFUSED, NATS_UNREACHABLE
   */
  start(onMessage: (message: FormationMessage) => void, onRefused: (error: Error) => void): Promise<void>;
  /** Dropped while disconnected. */
  send(message: FormationMessage): void;
  close(): void;
}

/** What the start of a node is waiting for. */
export type FormationWait =
  /** Too few are there. */
  | { readonly type: "members"; readonly known: readonly NodeId[]; readonly size: number }
  /** A node that is to be of another size, or another lease, and so of another cluster. */
  | { readonly type: "unlike"; readonly node: NodeId; readonly size: number; readonly leaseMs: number }
  /** Somebody else proposes, and has to say what becomes of it. `bound`: this node said yes. `heard`: it was heard lately. */
  | { readonly type: "proposer"; readonly proposer: NodeId; readonly bound: boolean; readonly heard: boolean }
  /** A proposal of its own: their yes is missing. */
  | { readonly type: "answers"; readonly from: readonly NodeId[] }
  /** It has asked to be taken in: by the leader of these members. None: no cluster was heard yet. */
  | {
      readonly type: "admission";
      readonly members: readonly NodeId[];
      /** The number of voters after the join. Present only if this join makes it more than seven. */
      readonly tooManyVoters?: number;
    }
  /** It was taken in, and votes once it has caught up. */
  | { readonly type: "catchUp" }
  /** It has restarted, and is applying its log up to `commitIndex`. Reported once a second. */
  | { readonly type: "replay"; readonly appliedIndex: Index; readonly commitIndex: Index };
