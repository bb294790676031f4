/**
 * The driver of protocol `graft`. It feeds events from its inbox to `stepElection` and performs the effects.
 *
 * It follows the rules of `driver/driver.ts`:
 *
 * - The time is sampled after the batch is taken from the inbox.
 * - The deadline is checked after all queued events, so that a pause does not start an election.
 * - A held message is sent only after the save that it depends on.
 * - An exception in the election logic is a broken invariant, and stops the node.
 *
 * The application's hooks are called here, which keeps the election logic pure: `grantVote` when a vote request
 * arrives, and `currentState` when one is sent. A hook that throws loses one vote but does not stop the node.
 */

import { GraftError } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import type { Cause, RoleStatus } from "../../raft/core/effect.ts";
import type { NodeId } from "../../raft/core/types.ts";
import { duplicateId, withErrorCode } from "../../raft/driver/driver-errors.ts";
import { type EventBatch, Inbox } from "../../raft/driver/inbox.ts";
import { BallotWriter } from "./ballot-writer.ts";
import { electionStatusOf, restsOnNamedVotes, stepElection } from "./election.ts";
import type { GraftReport } from "./election-report.ts";
import { brokenInvariant, electionSnapshot } from "./invariants.ts";
import type { Ballot, BallotStore, ElectionMessage, ElectionTransport } from "./ports.ts";
import type { ElectionEffect, ElectionEvent } from "./protocol.ts";
import type { ElectionState } from "./state.ts";

/**
 * Lets the application report the progress of its own state, so that the most up-to-date node is elected. Both hooks
 * must be synchronous.
 *
 * @example
 * ```ts
 * let version = 0; // the application's own progress
 * const hooks: PositionHooks = {
 *   currentState: () => Buffer.from(String(version)),
 *   grantVote: (position) => Number(Buffer.from(position).toString()) >= version,
 * };
 * const node = await startNode({
 *   protocol: "graft", cluster: { name: "jobs", size: 3 }, nats: { servers }, dataDir, hooks
 * });
 * ```
 */
export interface PositionHooks {
  /** Returns this node's position. Only the `grantVote` hooks of the other nodes interpret the bytes. */
  currentState(): Uint8Array;
  /** Returns true if a candidate at `position` is at least as up to date as this node and may have its vote. */
  grantVote(position: Uint8Array): boolean;
}

export interface ElectionObserver {
  onStatusChange(from: RoleStatus, to: RoleStatus, cause: Cause): void;
  /** Reports an error after which the node keeps running. */
  onError(error: GraftError): void;
  /** Called once, after the node has released its folder and connection. `error` is null after `close`. */
  onStopped(error: GraftError | null): void;
}

export interface ElectionDeps {
  readonly state: ElectionState;
  readonly clusterName: string;
  readonly ballot: Ballot;
  readonly store: BallotStore;
  readonly transport: ElectionTransport;
  readonly clock: Clock;
  readonly hooks: PositionHooks;
  readonly observer: ElectionObserver;
}

export class ElectionDriver {
  readonly #deps: ElectionDeps;
  readonly #writer: BallotWriter;
  readonly #startedAtMs: number;
  readonly #tally = { sent: 0, heard: 0, electionsWon: 0, anonymousVotes: 0, rivalries: 0 };
  #announced: RoleStatus;
  #lastCause: Cause | null = null;
  readonly #inbox: Inbox<ElectionEvent>;
  /** Updated immediately, before the election logic receives the event. */
  #connected = false;
  #stopping: Promise<void> | null = null;

  constructor(deps: ElectionDeps) {
    this.#deps = deps;
    this.#inbox = new Inbox(deps.clock, (batch) => this.#handleBatch(batch));
    this.#startedAtMs = deps.clock.nowMs();
    this.#announced = electionStatusOf(deps.state);
    this.#writer = new BallotWriter(deps.store, deps.ballot, {
      release: (message) => this.#send(message),
      saved: (writeId, ballot) => this.#push({ type: "persisted", writeId, ballot }),
      notSaved: (error) => this.#notSaved(error),
      failed: (error) => this.#fail(withErrorCode(error, "STORAGE_FAILED")),
    });
  }

  /** Resolves once the node is subscribed. */
  async start(): Promise<void> {
    await this.#deps.transport.start({
      onMessage: (message) => this.#receive(message),
      onConnected: () => {
        this.#connected = true;
        this.#push({ type: "connected" });
      },
      onDisconnected: (reason) => {
        this.#connected = false;
        this.#deps.observer.onError(
          new GraftError("NATS_LOST", `the connection to NATS was lost: ${reason}`, { reason }),
        );
        this.#push({ type: "disconnected" });
      },
      onEnded: (error) => this.#fail(withErrorCode(error, "INVARIANT_BROKEN")),
    });
    this.#deps.store.onLost?.((error) => this.#fail(withErrorCode(error, "STORAGE_FAILED")));
  }

  /** The status that was last announced. Its term is always durable. */
  get status(): RoleStatus {
    return this.#announced;
  }

  /**
   * Returns false as soon as the node knows that it has lost leadership, even before that is announced. Also returns
   * false if no heartbeat was sent for the minimum election timeout, because the others may have elected a new leader
   * by then.
   */
  isLeader(): boolean {
    const { role, timing } = this.#deps.state;
    if (!this.#connected || role.name !== "leader" || this.#announced.role !== "leader") return false;
    return this.#deps.clock.nowMs() < role.heartbeatSentAtMs + timing.electionTimeoutMinMs;
  }

  report(): Omit<GraftReport, "eventsDropped"> {
    const { state, clusterName, transport, clock } = this.#deps;
    const { role, self: id, size } = state;
    const { sent, heard, ...tally } = this.#tally;
    const leads = role.name === "leader" && this.#connected && this.#announced.role === "leader" ? role : null;
    const contactMs = clock.nowMs() - state.leaderContactAtMs;
    return {
      protocol: "graft",
      id,
      clusterName,
      size,
      ...this.#announced,
      votedFor: this.#writer.durable.votedFor,
      connected: this.#connected,
      guardsOff: ["preVote", "checkQuorum", "lease", "namedVotes"],
      promise: leads === null ? null : restsOnNamedVotes(size, leads) ? "onePerTerm" : "nothing",
      votes: leads === null ? null : { named: [...leads.named], anonymous: leads.anonymous },
      ...tally,
      heartbeats: { sent, heard },
      lastContactMs: leads === null && Number.isFinite(contactMs) ? contactMs : null,
      lastCause: this.#lastCause,
      saves: this.#writer.saves,
      traffic: { ...transport.counters },
      uptimeMs: clock.nowMs() - this.#startedAtMs,
    };
  }

  /** Stops the node and releases its connection and folder. The term and vote stay on disk. */
  close(): Promise<void> {
    return this.#stop(null);
  }

  #receive(message: ElectionMessage): void {
    if (message.type === "heartbeat") this.#tally.heard += 1;
    if (message.type === "voteResponse" && message.voter === null && message.granted) this.#tally.anonymousVotes += 1;
    this.#push({ type: "receive", message, acceptable: true });
  }

  #push(event: ElectionEvent): void {
    this.#inbox.push(event);
  }

  #handleBatch({ events, nowMs, firedAtMs }: EventBatch<ElectionEvent>): void {
    try {
      for (const event of events) this.#step(this.#withVoteDecision(event), nowMs);
      if (firedAtMs !== null && this.#deps.state.wakeAtMs <= firedAtMs) this.#step({ type: "wake" }, nowMs);
      this.#inbox.wakeAt(this.#deps.state.wakeAtMs, nowMs);
      this.#writer.flush();
    } catch (error) {
      this.#fail(withErrorCode(error, "INVARIANT_BROKEN"));
    }
  }

  /**
   * Calls `grantVote` for a vote request. A request with an old term or our own id is refused regardless, so the hook
   * is skipped.
   */
  #withVoteDecision(event: ElectionEvent): ElectionEvent {
    if (event.type !== "receive" || event.message.type !== "voteRequest") return event;
    const { term, candidate, position } = event.message;
    const { state, hooks } = this.#deps;
    if (term < state.term || candidate === state.self) return event;
    return { ...event, acceptable: this.#callHook(() => hooks.grantVote(position)) === true };
  }

  /** If the hook throws, reports HOOK_FAILED and returns null. */
  #callHook<T>(hook: () => T): T | null {
    try {
      return hook();
    } catch (error) {
      this.#deps.observer.onError(withErrorCode(error, "HOOK_FAILED"));
      return null;
    }
  }

  #step(event: ElectionEvent, nowMs: number): void {
    const { state } = this.#deps;
    if (this.#stopping !== null) return;
    const before = electionSnapshot(state);
    const effects = stepElection(state, event, nowMs);
    const broken = brokenInvariant(before, state);
    if (broken !== null) throw new Error(`invariant ${broken} is broken in term ${state.term}`);
    for (const effect of effects) this.#perform(effect);
  }

  #perform(effect: ElectionEffect): void {
    switch (effect.type) {
      case "send":
        return this.#send(effect.message);
      case "persist":
        return this.#writer.add(effect.writeId, effect.ballot, effect.release);
      case "announce":
        return this.#writer.runWhenDurable(() => this.#announce(effect.to, effect.cause));
      case "twoLeaders":
        return this.#reportTwoLeaders(effect.term, effect.leader, effect.other);
      case "duplicateId":
        return this.#fail(duplicateId(this.#deps.state.self));
    }
  }

  #reportTwoLeaders(term: number, leader: NodeId, other: NodeId): void {
    this.#tally.rivalries += 1;
    const message = `${leader} and ${other} both lead term ${term}: a node has voted twice, or more nodes run than cluster.size allows`;
    this.#deps.observer.onError(new GraftError("TWO_LEADERS", message, { term, leader, other }));
  }

  /** After a failed save, the term in memory is ahead of the disk. Only the durable term is announced. */
  #announce(now: RoleStatus, cause: Cause): void {
    const { term } = this.#writer.durable;
    const to = now.term <= term ? now : { role: now.role, term, leader: null };
    const from = this.#announced;
    if (from.role === to.role && from.term === to.term && from.leader === to.leader) return;
    this.#announced = to;
    this.#lastCause = cause;
    if (to.role === "leader" && from.role !== "leader") this.#tally.electionsWon += 1;
    this.#deps.observer.onStatusChange(from, to, cause);
  }

  #send(message: ElectionMessage): void {
    const { transport, hooks } = this.#deps;
    if (message.type === "heartbeat") this.#tally.sent += 1;
    if (message.type !== "voteRequest") return transport.send(message);
    const position = this.#callHook(() => bytesOnly(hooks.currentState()));
    // A request without a position could win the vote of a more up-to-date node, so this election is skipped.
    if (position !== null) this.#callHook(() => transport.send({ ...message, position }));
  }

  /** The node may have been a leader that stepped down. That change is announced with the durable term. */
  #notSaved(error: unknown): void {
    this.#deps.observer.onError(withErrorCode(error, "STATE_NOT_SAVED"));
    this.#push({ type: "persistFailed" });
    this.#announce({ role: "follower", term: this.#deps.state.term, leader: null }, "diskFailed");
  }

  #fail(error: GraftError): void {
    void this.#stop(error);
  }

  #stop(error: GraftError | null): Promise<void> {
    if (this.#stopping !== null) return this.#stopping;
    this.#stopping = Promise.resolve().then(() => this.#releaseResources(error));
    this.#inbox.stop();
    const { state, clock } = this.#deps;
    for (const effect of stepElection(state, { type: "stop" }, clock.nowMs()))
      if (effect.type === "announce") this.#announce(effect.to, effect.cause);
    return this.#stopping;
  }

  /** Waits for a write in progress before the folder is unlocked. */
  async #releaseResources(error: GraftError | null): Promise<void> {
    const { transport, store, observer } = this.#deps;
    const ends = [transport.close(), this.#writer.stop().then(() => store.close())];
    for (const end of await Promise.allSettled(ends))
      if (end.status === "rejected") observer.onError(withErrorCode(end.reason, "STORAGE_FAILED"));
    observer.onStopped(error);
  }
}

/** The protobuf encoder would interpret a string as base64. */
function bytesOnly(position: unknown): Uint8Array {
  if (position instanceof Uint8Array) return position;
  throw new TypeError("currentState() must return a Uint8Array");
}
