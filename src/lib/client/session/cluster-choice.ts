/**
 * The rules that keep a client with one cluster, although others may run under the same name. They are a pure state
 * machine: `stepClusterChoice` takes an event, and returns effects. `cluster-pin.ts` performs them.
 *
 * The client *pins* the id of the first cluster that serves it, and names that id in every message. Any other cluster
 * refuses the message unexecuted. Such a cluster shares the leaders' queue group, and even the direct subject if it
 * uses the same node ids, so a refused message is sent again at once.
 *
 * Invariants:
 * - An id that the application has named never changes.
 * - Otherwise the pin moves only to a cluster that was restored or rescued from the pinned one, so it never moves back.
 *   A cluster whose data was temporary may be left for any other.
 * - The pin moves only after no node of the pinned cluster has answered a roll call, because the other cluster may be a
 *   stray copy. It does not move while that cluster has a rival of its own.
 */
import type { GraftError } from "../../errors.ts";
import type { Responder, ResponseOrigin } from "../../wire/cluster-ids.ts";
import { hasTemporaryData, supersedes } from "../../wire/lineage.ts";
import { ambiguousCluster, clusterBeingReplaced, wrongCluster } from "./cluster-errors.ts";
import { scaledToTimeout } from "./cluster-timing.ts";
import { ROLL_CALL_ROUND_MS } from "./roll-call.ts";

/**
 * With the default timeouts, roll calls must stay unanswered for this long. It lets nodes reconnect after a restart of
 * NATS, which a stray copy may have done sooner.
 */
const SILENCE_MS = 2000;

/**
 * How often a message is sent again at once after another cluster has refused it. NATS chooses between two leaders at
 * random, so the right one misses all copies once in 130,000 times. The caller then tries again after its backoff.
 */
const RESENDS_MAX = 16;

/** Another cluster counts as sharing the subject until this many replies in a row have been no refusal. */
const SHARED_REPLIES = 256;

/** A series of roll calls, which moves the pin if all of them stay unanswered. */
interface RollCalls {
  /** The pinned cluster. */
  readonly clusterId: string;
  /** The other cluster that was heard last. */
  successor: Responder;
  /** Includes the round that is running. */
  roundsLeft: number;
  /** True once the pinned cluster has been heard in any way. A late answer to a roll call counts too. */
  wasHeard: boolean;
}

export interface ClusterChoice {
  readonly cluster: string;
  /** True if the application has named the id. */
  readonly isNamed: boolean;
  /** The pinned id. It is null until a cluster has served the client. */
  id: string | null;
  rollCalls: RollCalls | null;
  /** The other cluster for which the latest roll call was made in vain. */
  stayedDespiteId: string | null;
  /** True from a message that only another cluster has answered, until the client's own cluster is heard again. */
  isOwnClusterSilent: boolean;
  /** Above 0 while another cluster receives a share of the messages. */
  sharedRepliesLeft: number;
}

export type ChoiceEvent =
  /** A cluster has served the client, or has offered to while it had no rival. */
  | { readonly type: "served"; readonly clusterId: string }
  /** A node has said that it leads. `sharesSubject` is true if requests go to a node with the same node id. */
  | { readonly type: "announced"; readonly leader: Responder; readonly sharesSubject: boolean }
  /** A node has answered a roll call. */
  | { readonly type: "present"; readonly clusterId: string }
  /** A message that was sent again `resends` times has got a reply. `origin` is null if the reply names no cluster. */
  | { readonly type: "replied"; readonly origin: ResponseOrigin | null; readonly resends: number }
  /** An operator's request has found only `refuser`. */
  | { readonly type: "refused"; readonly refuser: Responder }
  | { readonly type: "rollCallEnded"; readonly isUnanswered: boolean };

/** What to do about a reply. A reply without such an effect is simply the answer of the client's cluster. */
export type ReplyEffect =
  /** The reply is an answer, and the cluster had been silent, so its leader may have changed. */
  | { readonly type: "findLeader" }
  /** The message was not executed, and the client's own cluster may get the next copy. */
  | { readonly type: "resend" }
  /** The message was not executed, and only the other cluster answers. */
  | { readonly type: "fail"; readonly error: GraftError };

export type ChoiceEffect =
  | ReplyEffect
  /** Make one roll call, and report it with `rollCallEnded`. */
  | { readonly type: "callRoll"; readonly clusterId: string }
  | { readonly type: "moved"; readonly from: string; readonly to: string };

/** Nearly every reply has no effect, so they share this list. */
const NONE: readonly ChoiceEffect[] = [];

/** `clusterId` is the id that the application has named. */
export const newClusterChoice = (cluster: string, clusterId?: string): ClusterChoice => ({
  cluster,
  isNamed: clusterId !== undefined,
  id: clusterId ?? null,
  rollCalls: null,
  stayedDespiteId: null,
  isOwnClusterSilent: false,
  sharedRepliesLeft: 0,
});

/** Before the pin is set, no cluster is foreign. */
export const isForeignCluster = ({ id }: ClusterChoice, clusterId: string): boolean => id !== null && id !== clusterId;

/** Returns the error of a message that only `refuser` has answered. */
export function errorOfRefusal(choice: ClusterChoice, refuser: Responder): GraftError {
  const { cluster, id, stayedDespiteId } = choice;
  const { clusterId, rivalId } = refuser;
  if (id === null) return ambiguousCluster(cluster, [clusterId, rivalId ?? clusterId]);
  const mayMove = mayMoveTo(choice, refuser) && stayedDespiteId !== clusterId;
  return (mayMove ? clusterBeingReplaced : wrongCluster)(cluster, id, clusterId);
}

/** `electionTimeoutMaxMs` is that of the pinned cluster, or 0 if it is unknown. */
export function stepClusterChoice(
  choice: ClusterChoice,
  event: ChoiceEvent,
  electionTimeoutMaxMs: number,
): readonly ChoiceEffect[] {
  switch (event.type) {
    case "served":
      noteServed(choice, event.clusterId);
      return NONE;
    case "announced":
      if (!isForeignCluster(choice, event.leader.clusterId)) return noteOwnCluster(choice);
      if (event.sharesSubject) choice.sharedRepliesLeft = SHARED_REPLIES;
      return considerMove(choice, event.leader, electionTimeoutMaxMs);
    case "present":
      return event.clusterId === choice.id ? noteOwnCluster(choice) : NONE;
    case "replied":
      return handleReply(choice, event.origin, event.resends, electionTimeoutMaxMs);
    case "refused":
      return considerMove(choice, event.refuser, electionTimeoutMaxMs);
    case "rollCallEnded":
      return endRound(choice, event.isUnanswered);
  }
}

function noteServed(choice: ClusterChoice, clusterId: string): void {
  choice.id ??= clusterId;
  if (choice.rollCalls?.clusterId === clusterId) choice.rollCalls.wasHeard = true;
}

function noteOwnCluster(choice: ClusterChoice): readonly ChoiceEffect[] {
  choice.isOwnClusterSilent = false;
  if (choice.rollCalls !== null) choice.rollCalls.wasHeard = true;
  return NONE;
}

function handleReply(
  choice: ClusterChoice,
  origin: ResponseOrigin | null,
  resends: number,
  electionTimeoutMaxMs: number,
): readonly ChoiceEffect[] {
  if (origin === null) return acceptAnswer(choice);
  if (!origin.isFailure) noteServed(choice, origin.clusterId);
  if (!isForeignCluster(choice, origin.clusterId) && origin.rivalId === null) return acceptAnswer(choice);
  choice.sharedRepliesLeft = SHARED_REPLIES;
  if (choice.id !== null && !choice.isOwnClusterSilent && resends < RESENDS_MAX) return [{ type: "resend" }];
  choice.isOwnClusterSilent = true;
  const effects = considerMove(choice, origin, electionTimeoutMaxMs);
  return [...effects, { type: "fail", error: errorOfRefusal(choice, origin) }];
}

function acceptAnswer(choice: ClusterChoice): readonly ChoiceEffect[] {
  if (choice.sharedRepliesLeft > 0) choice.sharedRepliesLeft -= 1;
  if (!choice.isOwnClusterSilent) return NONE;
  choice.isOwnClusterSilent = false;
  return [{ type: "findLeader" }];
}

function mayMoveTo({ id, isNamed }: ClusterChoice, { clusterId, rivalId }: Responder): boolean {
  if (id === null || isNamed || rivalId !== null) return false;
  return hasTemporaryData(id) || supersedes(clusterId, id);
}

function considerMove(choice: ClusterChoice, other: Responder, electionTimeoutMaxMs: number): readonly ChoiceEffect[] {
  const { id, rollCalls } = choice;
  if (rollCalls !== null) rollCalls.successor = other;
  if (rollCalls !== null || id === null || !mayMoveTo(choice, other)) return NONE;
  const silenceMs = hasTemporaryData(id) ? ROLL_CALL_ROUND_MS : scaledToTimeout(SILENCE_MS, electionTimeoutMaxMs);
  const roundsLeft = Math.ceil(silenceMs / ROLL_CALL_ROUND_MS);
  choice.rollCalls = { clusterId: id, successor: other, roundsLeft, wasHeard: false };
  return [{ type: "callRoll", clusterId: id }];
}

function endRound(choice: ClusterChoice, isUnanswered: boolean): readonly ChoiceEffect[] {
  const { rollCalls } = choice;
  if (rollCalls === null) return NONE;
  const { clusterId, successor, wasHeard } = rollCalls;
  const isSilent = isUnanswered && !wasHeard;
  choice.stayedDespiteId = isSilent ? null : successor.clusterId;
  rollCalls.roundsLeft -= 1;
  if (isSilent && rollCalls.roundsLeft > 0) return [{ type: "callRoll", clusterId }];
  choice.rollCalls = null;
  if (!isSilent || !mayMoveTo(choice, successor)) return NONE;
  choice.id = successor.clusterId;
  choice.isOwnClusterSilent = false;
  choice.sharedRepliesLeft = 0;
  return [{ type: "moved", from: clusterId, to: successor.clusterId }];
}
