/**
 * Runs the formation protocol of `formation.ts`: it delivers messages and timer events, and performs the sends and
 * writes.
 *
 * The protocol receives `saved` only after a write is durable, so no message depends on unsynced state. A member keeps
 * answering for as long as it runs, because another node may still be in doubt about the formation.
 */

import { GraftError, isGraftError } from "../../errors.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import { type Resolvers, withResolvers } from "../../platform/with-resolvers.ts";
import type { Member, NodeId } from "../../raft/core/types.ts";
import { supervised } from "../../raft/driver/driver-errors.ts";
import type { DepartureHost } from "../../raft/ports/departure-host.ts";
import type { Formation } from "../../raft/ports/storage.ts";
import type {
  FormationMessage,
  FormationRequest,
  FormationStore,
  FormationTransport,
  FormationWait,
  FormedBody,
} from "../../wire/formation-types.ts";
import { Departures } from "./departures.ts";
import {
  type CommittedMembership,
  type FormationEffect,
  type FormationEvent,
  type FormationState,
  formationWakesAtMs,
  initialFormation,
  statusMessageOf,
  stepFormation,
} from "./formation.ts";
import { latestClusterOf, memberIdsOf } from "./formation-peers.ts";
import { VOTERS_RECOMMENDED_MAX } from "./formation-waits.ts";

/** The running Raft node, as the formation protocol sees it. */
export interface Participant {
  /** The latest committed configuration and the index of its log entry. */
  readonly membership: CommittedMembership;
  /** Handles a request to join. The node repeats its request until it is a member, so no answer is needed. */
  admit(member: Member, featureLevel: number): void;
  /** If absent, members cannot leave by themselves. */
  readonly departureHost?: DepartureHost;
}

export interface FormationDeps extends FormationRequest {
  /** The highest feature level that the node agrees to. The default is FEATURE_LEVEL_FLOOR. */
  readonly featureLevel?: number;
  readonly clusterName: string;
  readonly self: Member;
  /** The stored formation, or null if the data folder is new. */
  readonly formation: Formation | null;
  readonly store: FormationStore;
  readonly transport: FormationTransport;
  readonly clock: Clock;
  /** Receives the warnings about too many voters, a member that may not leave, and a missing permission. */
  readonly log?: Logger;
  /** Returns 16 random bytes in hex. */
  readonly makeId: () => string;
  /** Returns the Raft node, or null if it does not run yet. */
  readonly participant: () => Participant | null;
  /** Called when the reason for waiting changes. */
  readonly onWait: (on: FormationWait) => void;
  /** Called when the members have removed this node from its cluster. */
  readonly onRemoved: () => void;
}

export class FormationDriver {
  readonly #deps: FormationDeps;
  readonly #state: FormationState;
  readonly #departures: Departures;
  #timer: Timer | null = null;
  #isClosed = false;
  #hasWarnedOfVoters = false;
  #hasWarnedOfRefusal = false;
  #settle: Resolvers<Formation> | null = null;

  constructor(deps: FormationDeps) {
    this.#deps = deps;
    const { self, size, leaseMs, aim, featureLevel, formation, store } = deps;
    const status = formation === null ? store.record : ({ type: "formed", formation } as const);
    this.#state = initialFormation(self, { size: size ?? 0, leaseMs, aim, featureLevel }, status);
    this.#departures = new Departures({
      ...deps,
      isSupervised: aim === "answer",
      host: () => deps.participant()?.departureHost ?? null,
      announce: (extra) => this.#announce(extra),
    });
  }

  /** See `Departures.leave`. */
  leave(timeoutMs: number): Promise<void> {
    return this.#departures.leave(timeoutMs);
  }

  /**
   * Resolves once this node belongs to a cluster and the formation is in its log.
   * @throws GraftError CLUSTER_FULL, CLUSTER_SUPERVISED, DUPLICATE_ID, NATS_REFUSED, NATS_UNREACHABLE or
   * STORAGE_FAILED; NODE_STOPPED if `close` is called first.
   */
  async run(): Promise<Formation> {
    if (this.#isClosed) throw this.#stopped();
    // A message can decide the outcome before the server has confirmed the subscription.
    this.#settle = withResolvers();
    const formed = this.#settle.promise;
    formed.catch(() => undefined);
    await this.#deps.transport.start(
      (message) => this.#receive(message),
      (error) => this.#onRefused(error),
      (sender) => this.#onKeyMismatch(sender),
    );
    this.#step({ type: "wake" });
    this.#resolveIfFormed();
    return formed;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#departures.close();
    this.#deps.transport.close();
    this.#settle?.reject(this.#stopped());
  }

  #resolveIfFormed(): void {
    const { formation } = this.#deps;
    if (formation !== null) this.#settle?.resolve(formation);
  }

  #stopped(): GraftError {
    const { id: node } = this.#deps.self;
    return new GraftError("NODE_STOPPED", `${node} was closed before it had joined a cluster`, { node });
  }

  #receive(message: FormationMessage): void {
    this.#step({ type: "receive", message });
    const { status } = this.#state;
    const { body } = message;
    if (this.#isClosed || status.type !== "formed" || body.type !== "formed") return;
    if (body.clusterId === status.formation.clusterId) this.#departures.receive(message, body);
  }

  #announce(extra: Partial<FormedBody>): void {
    // Step first, so that the message holds the latest committed members.
    this.#step({ type: "wake" });
    const message = statusMessageOf(this.#state);
    if (!this.#isClosed && message.body.type === "formed")
      this.#deps.transport.send({ ...message, body: { ...message.body, ...extra } });
  }

  #step(event: FormationEvent): void {
    if (this.#isClosed) return;
    const { clock, makeId, participant } = this.#deps;
    const context = { nowMs: clock.nowMs(), freshId: makeId(), membership: participant()?.membership ?? null };
    const effects = stepFormation(this.#state, event, context);
    for (const effect of effects) this.#perform(effect);
    if (this.#isClosed) return;
    this.#timer?.cancel();
    const atMs = formationWakesAtMs(this.#state);
    this.#timer = atMs === Number.POSITIVE_INFINITY ? null : clock.at(atMs, () => this.#step({ type: "wake" }));
  }

  #perform(effect: FormationEffect): void {
    const { store, transport, participant, onWait, onRemoved, self } = this.#deps;
    switch (effect.type) {
      case "send":
        return transport.send(effect.message);
      case "save":
        return this.#stepWhenSaved(store.save(effect.record));
      case "form":
        return this.#stepWhenSaved(store.form(effect.formation));
      case "formed":
        return this.#settle?.resolve(effect.formation);
      case "admit":
        return participant()?.admit(effect.member, effect.featureLevel);
      case "waits":
        this.#warnOfTooManyVoters(effect.on);
        return onWait(effect.on);
      case "removed":
        this.#resolveIfFormed(); // The removal is reported through `onRemoved`, and not as a failed formation.
        if (this.#departures.confirm()) return this.close();
        this.close();
        return onRemoved();
      case "full":
        return this.#fail(this.#refusal(effect.members));
      case "duplicateId":
        return this.#fail(duplicateId(self.id));
    }
  }

  /**
   * Builds the error for a node that the cluster does not accept. A joining node is refused only by a supervised
   * cluster.
   */
  #refusal(members: readonly Member[]): GraftError {
    const { aim, clusterName, self } = this.#deps;
    if (aim === "join") return supervised(clusterName);
    const cluster = latestClusterOf(this.#state);
    if (cluster?.isClosed === true) return clusterFull(clusterName, self.id, members, "supervised");
    const wasMember = cluster !== undefined && memberIdsOf(cluster).has(self.id);
    return clusterFull(clusterName, self.id, members, wasMember ? "dataLost" : "notMember");
  }

  #warnOfTooManyVoters(on: FormationWait): void {
    if (on.type !== "admission" || on.tooManyVoters === undefined || this.#hasWarnedOfVoters) return;
    this.#hasWarnedOfVoters = true;
    this.#deps.log?.warn(
      { voters: on.tooManyVoters, recommendedMax: VOTERS_RECOMMENDED_MAX },
      "this join makes more than seven voters: a stopped node counts towards the majority until it is removed, so remove members before scaling down",
    );
  }

  #stepWhenSaved(write: Promise<void>): void {
    write.then(
      () => this.#step({ type: "saved" }),
      (error: unknown) => this.#fail(error),
    );
  }

  /** A member only answers other nodes, so it can keep running when NATS refuses formation messages. */
  #onRefused(error: Error): void {
    if (this.#state.status.type !== "formed") return this.#fail(error);
    if (this.#hasWarnedOfRefusal || !isGraftError(error) || error.code !== "NATS_REFUSED") return;
    this.#hasWarnedOfRefusal = true;
    this.#deps.log?.warn(
      error.values,
      "NATS does not let this node publish on its formation subject, so joining and leaving may fail: graft nats-config prints the permissions",
    );
  }

  #onKeyMismatch(sender: NodeId): void {
    if (this.#state.status.type !== "formed") this.#step({ type: "keyMismatch", sender });
  }

  #fail(error: unknown): void {
    this.#settle?.reject(error);
    this.close();
  }
}

export const namesOf = (members: readonly Member[]): string => members.map(({ id }) => id).join(", ");

export function clusterExists(cluster: string, names: string): GraftError {
  const message = `a cluster named ${cluster} already runs on these servers (${names}): give this one another name`;
  return new GraftError("CLUSTER_EXISTS", message, { cluster, members: names });
}

function clusterFull(
  cluster: string,
  node: string,
  members: readonly Member[],
  reason: "dataLost" | "notMember" | "supervised",
): GraftError {
  const names = namesOf(members);
  const messages = {
    dataLost:
      `${node} is a member of the cluster ${cluster} (${names}), but its data is gone: its data folder is empty. ` +
      "If the data still exists, start the node on that folder. Otherwise start it with `join: true` while a majority of the members runs",
    notMember: `${node} is not a member of the cluster ${cluster} (${names}): start it with \`join: true\` to add it`,
    supervised: `one program runs all nodes of the cluster ${cluster} (${names}): add ${node} there, or use another cluster name`,
  };
  return new GraftError("CLUSTER_FULL", messages[reason], { cluster, node, members: names, reason });
}

function duplicateId(node: string): GraftError {
  const message = `another process runs as ${node}, on another data folder: give each node its own \`id\` (the default is the name of its data folder)`;
  return new GraftError("DUPLICATE_ID", message, { node, reason: "newFolder" });
}
