/**
 * The service is the application that a node runs on Raft (`raft/ports/application.ts`). It admits the clients'
 * requests, applies the log to the store and the user's state machine, and answers. This file connects its parts:
 *
 * - `admission.ts` admits or refuses a request, and `requests` tracks it until it is answered.
 * - `apply` applies committed entries, exactly once for each session.
 * - `memory` measures the memory, and raises the alarm.
 * - `typed-machine` is a state machine of `defineMachine`. Its folder `cluster` runs the commands on the leader.
 */
import { GraftError } from "../errors.ts";
import type { Clock } from "../platform/clock.ts";
import type { Logger } from "../platform/log.ts";
import type { Answer } from "../raft/core/effect.ts";
import type { Event } from "../raft/core/event.ts";
import { termAt } from "../raft/core/log.ts";
import type { Heartbeat, HeartbeatAck, Message } from "../raft/core/message.ts";
import type { ServerState } from "../raft/core/state.ts";
import type { Index, NodeId } from "../raft/core/types.ts";
import { type ApplicationDeps, requestIdsOf } from "../raft/driver/driver-deps.ts";
import type { Application, ApplicationHost } from "../raft/ports/application.ts";
import type { SnapshotSupplier } from "../raft/ports/snapshots.ts";
import { Admission } from "./admission.ts";
import { AppliedBlocks } from "./apply/applied-blocks.ts";
import type { Sessions } from "./apply/sessions.ts";
import { type HandlerTimeListener, SlowCalls } from "./apply/slow-calls.ts";
import { hashOf, type StateHash } from "./apply/state-hash.ts";
import { StateMachineHost } from "./apply/state-machine-host.ts";
import { MemoryGuard, type MemoryGuardPorts } from "./memory/memory-guard.ts";
import type { AppliedBlock } from "./ports/applied.ts";
import {
  atOnce,
  type ClientListener,
  type ClientRequest,
  type ClientResponse,
  type Enqueue,
  type Respond,
} from "./ports/client-listener.ts";
import type { ApplyObserver } from "./ports/divergence.ts";
import type { MemoryUsage } from "./ports/memory.ts";
import type { Coordinator, CoordinatorHost, OperatorHost } from "./ports/store.ts";
import { ClientIds } from "./requests/client-ids.ts";
import { commitLatencyMs } from "./requests/commit-latency.ts";
import { PendingProposals, refused, STOPPED } from "./requests/pending-proposals.ts";
import { createTypedParts, type TypedOptions, type TypedParts } from "./typed-machine/cluster/typed-parts.ts";

export interface ServiceDeps {
  readonly state: ServerState;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly log: Logger;
  /** Returns 16 random bytes in hex. */
  readonly randomHex: () => string;
  readonly listener: ClientListener;
  readonly sessions: Sessions;
  /** Creates the coordinator of the store in `sessions`. */
  readonly coordinator: (host: CoordinatorHost) => Coordinator;
  /** Present if the user's state machine is a typed one. */
  readonly typed?: TypedOptions | undefined;
  readonly onHandlerTime?: HandlerTimeListener | undefined;
  /** Called with the digest of each block of entries that this node has applied completely. */
  readonly onBlock?: ((block: AppliedBlock) => void) | undefined;
  /** Sees the result of each applied entry. If absent, the node does not compare its replica with the others. */
  readonly applyObserver?: ApplyObserver | undefined;
  /** If absent, the node neither measures its memory nor raises the memory alarm. */
  readonly memory?: MemoryGuardPorts | undefined;
}

/** The parts that exist before the driver does, because its snapshots need the state machine. */
interface ApplyParts {
  readonly requests: PendingProposals;
  readonly host: StateMachineHost;
  readonly slowCalls: SlowCalls | null;
}

/** Returns what a driver needs in order to run the service. */
export function serviceFor(deps: ServiceDeps): ApplicationDeps<Service> {
  const { state, clock, sessions, onBlock, applyObserver } = deps;
  const nextRequestId = requestIdsOf(state);
  const requests = new PendingProposals(state.appliedIndex, nextRequestId);
  const blocks = onBlock === undefined ? null : new AppliedBlocks(state.appliedIndex, onBlock);
  const slowCalls = sessions.hasOwnMachine ? new SlowCalls({ ...deps, stateMachine: sessions }) : null;
  const host = new StateMachineHost(sessions, requests, state.appliedIndex, clock, blocks, applyObserver, slowCalls);
  return {
    stateMachine: host,
    nextRequestId,
    application: (raft) => new Service(deps, { requests, host, slowCalls }, raft),
  };
}

export class Service implements Application {
  /** True from a client's request until a batch leaves no request waiting. */
  isBusy = false;
  readonly #deps: ServiceDeps;
  readonly #raft: ApplicationHost;
  readonly #requests: PendingProposals;
  readonly #host: StateMachineHost;
  readonly #memory: MemoryGuard | null;
  readonly #coordinator: Coordinator;
  /** Null unless the user's state machine is a typed one. */
  readonly #typed: TypedParts | null;
  readonly #admission: Admission;

  constructor(deps: ServiceDeps, parts: ApplyParts, raft: ApplicationHost) {
    const { state, clock, log, sessions } = deps;
    const { requests, host } = parts;
    const { snapshots, isDiskFull, requestBatch } = raft;
    this.#deps = deps;
    this.#raft = raft;
    this.#requests = requests;
    this.#host = host;
    this.#memory =
      deps.memory === undefined
        ? null
        : new MemoryGuard({
            ...deps.memory,
            state,
            snapshots,
            log,
            onCollection: (gc) => raft.leaderChanges?.collected(gc),
          });
    this.#coordinator = deps.coordinator({
      leadingTerm: () =>
        state.role.name === "leader" && host.appliedIndex >= state.role.firstIndex ? state.term : null,
      appliedIndex: () => host.appliedIndex,
      // A new leader's commit index may be far too low until it has committed an entry of its own term (§8).
      isCaughtUp: () =>
        termAt(state.log, state.appliedIndex) === state.term &&
        (state.role.name === "leader" || state.applyLag?.isReplaying === false),
      requestPoll: requestBatch,
    });
    this.#typed =
      deps.typed === undefined
        ? null
        : createTypedParts({ ...deps.typed, ...parts, ...raft, state, clock, log, sessions });
    this.#admission = new Admission({
      state,
      clock,
      requests,
      host,
      snapshots,
      isDiskFull,
      coordinator: this.#coordinator,
      memory: this.#memory,
      typed: this.#typed,
      hasOwnMachine: sessions.hasOwnMachine,
      clientIds: new ClientIds(deps.clusterId, deps.randomHex),
      leader: raft.announcedLeader,
      onWaiting: requestBatch,
    });
  }

  // Clients and the operator send requests.

  /** Handles a request from a local or remote client. `respond` is called exactly once, possibly synchronously. */
  request(request: ClientRequest, respond: Respond, enqueue: Enqueue = atOnce): void {
    const raft = this.#raft;
    if (raft.isStopping()) return respond(STOPPED);
    this.isBusy = true;
    const timed: Enqueue = (serve, refuse, bytes) => enqueue(() => raft.runGuarded(serve), refuse, bytes);
    raft.runGuarded(() => this.#admission.request(request, respond, timed));
  }

  get operatorHost(): OperatorHost {
    const ifLeading = (respond: Respond, serve: () => void): void =>
      !this.#raft.isStopping() && this.#deps.state.role.name === "leader"
        ? serve()
        : respond(refused("notLeader", null));
    return {
      // A follower's read is confirmed too, but a follower knows no deadlines of leases and no load.
      confirmLeader: (respond) => ifLeading(respond, () => this.#admission.readIndex(respond)),
      logCommand: (command, respond) => ifLeading(respond, () => this.#admission.logCommand(command, respond)),
    };
  }

  /**
   * Supplies the snapshot for a backup, on a leader or a follower. It holds every write that was acknowledged before it
   * was requested, because it covers the index of a linearizable read (thesis 6.4). A node that is cut off, or a leader
   * that was deposed, supplies none.
   */
  get snapshotSupplier(): SnapshotSupplier {
    const { snapshots } = this.#raft;
    return {
      get writtenBytes() {
        return snapshots.writtenBytes;
      },
      pinCurrent: async () => {
        const read = await new Promise<ClientResponse>((respond) =>
          this.#raft.isStopping() ? respond(STOPPED) : this.#admission.readIndex(respond),
        );
        if (read.type === "ok") return snapshots.pinCovering(read.index);
        throw new GraftError(read.code === "NODE_STOPPED" ? read.code : "NOT_LEADER", read.message);
      },
    };
  }

  /** Null if the node does not measure its memory. */
  get memory(): MemoryUsage | null {
    return this.#memory?.usage ?? null;
  }

  /** Returns the other members that hold up a typed command. Only a leader knows any. */
  holdingUp(command: string): NodeId[] {
    const { role } = this.#deps.state;
    return role.name === "leader" ? (this.#typed?.gate.holdingUp(role, command) ?? []) : [];
  }

  /** The index that the replicated state belongs to, or null while a snapshot is being restored. */
  get stateIndex(): number | null {
    return this.#host.restoring === null ? this.#host.appliedIndex : null;
  }

  /** Returns a hash of the replicated state. The hash is equal on all nodes that have applied the same entries. */
  stateHash(): Promise<StateHash> {
    return hashOf(this.#host, this.#deps.clock);
  }

  // The driver runs a batch.

  beginBatch(): void {
    this.#host.beginTurn();
    this.#typed?.trials.beforeBatch();
  }

  takeEvents(nowMs: number): readonly Event[] {
    return this.#admission.take(nowMs);
  }

  takeLateEvent(nowMs: number): Event | null {
    return this.#admission.takeLeaderCommands(nowMs);
  }

  endBatch(nowMs: number): void {
    this.#requests.expire(nowMs);
    this.#typed?.comparison.poll();
    this.#typed?.earlyQueries.poll();
    this.#typed?.trials.afterBatch();
    this.#admission.afterBatch();
    this.isBusy &&= this.#requests.waiting > 0;
  }

  get wakeAtMs(): number {
    return Math.min(this.#requests.expiresAtMs, this.#coordinator.wakeAtMs);
  }

  /** A restart or a new member would run logged typed commands again, with handlers that may have changed since. */
  get obsoleteIndex(): Index {
    return this.#typed?.machine.commandsEndIndex ?? 0;
  }

  // The driver reports what has happened, and asks for the service's part of a message.

  answer(requestId: number, answer: Answer): void {
    this.#requests.answer(requestId, answer, this.#raft.announcedLeader());
  }

  setServing(isServing: boolean): void {
    const { listener, state, clock } = this.#deps;
    if (!isServing) return listener.close();
    listener.open(
      (request, respond, enqueue) => this.request(request, respond, enqueue),
      () => commitLatencyMs(state, clock.nowMs()),
    );
  }

  leadershipLost(leader: NodeId | null): void {
    this.#requests.leadershipLost(leader, this.#admission.reads);
  }

  hear(message: Message): void {
    this.#typed?.members.hear(message);
  }

  withOwnFields(message: Message): Message {
    const { body } = message;
    if (body.type === "heartbeat") return { ...message, body: this.#completedHeartbeat(body) };
    return body.type === "heartbeatAck" ? { ...message, body: this.#completedAck(body) } : message;
  }

  #completedHeartbeat(heartbeat: Heartbeat): Heartbeat {
    const { role } = this.#deps.state;
    if (role.name !== "leader" || !this.#typed?.gate.knowsAllMembers(role)) return heartbeat;
    return { ...heartbeat, ...this.#typed.members.heartbeatFields(role) };
  }

  #completedAck(ack: HeartbeatAck): HeartbeatAck {
    if (ack.status === undefined) return ack;
    const status = {
      ...ack.status,
      ...(this.#memory !== null && { memoryPercent: this.#memory.lastPercent }),
      ...this.#typed?.members.statusFields(),
      ...this.#typed?.comparison.statusFields(ack.status),
    };
    // A node whose state has not prevailed reports the priority 0, so that leadership does not return to it.
    return { ...ack, status, priority: this.#typed?.comparison.yieldsPriority === true ? 0 : ack.priority };
  }

  get memoryPercent(): number {
    return this.memory?.budgetPercent ?? 0;
  }

  start(): void {
    this.#deps.applyObserver?.start();
  }

  close(): void {
    this.#deps.applyObserver?.close();
    this.#memory?.close();
    this.#requests.close();
    this.#coordinator.poll(); // The node no longer leads, so this refuses the held queries.
  }
}
