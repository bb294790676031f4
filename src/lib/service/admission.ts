/**
 * Admits or refuses client requests, and collects the admitted ones for the next batch.
 *
 * Invariants:
 * - Requests that arrive together are appended and replicated together.
 * - A command that is refused here was not executed, neither now nor as an earlier copy.
 * - The node admits no more commands than the state machine can execute while their clients still wait.
 * - Until the node has applied the log with which it started, it serves a stale read as a linearizable one. Its state
 *   may be far older than the one from which it answered before the restart.
 */

import type { Clock } from "../platform/clock.ts";
import type { Event, Proposal } from "../raft/core/event.ts";
import { enabledFeatureLevel } from "../raft/core/extensions/feature-level.ts";
import { lastPosition } from "../raft/core/log.ts";
import { UNCOMMITTED_BYTES_MAX, UNCOMMITTED_ENTRIES_MAX } from "../raft/core/propose.ts";
import type { ServerState } from "../raft/core/state.ts";
import { FEATURE_LEVEL_FLOOR } from "../raft/core/types.ts";
import type { SnapshotControl } from "../raft/ports/application.ts";
import {
  encodeEnvelope,
  encodeLeaderCommand,
  encodeLoggedCommand,
  encodeRegistration,
  isForStateMachine,
  type ProposeRequest,
  type WriteRequest,
} from "./apply/envelope.ts";
import { SESSION_EXPIRED } from "./apply/sessions.ts";
import type { StateMachineHost } from "./apply/state-machine-host.ts";
import type { MemoryGuard } from "./memory/memory-guard.ts";
import {
  type ClientRequest,
  type ClientResponse,
  type Enqueue,
  failureResponse,
  isLastResponse,
  type Respond,
} from "./ports/client-listener.ts";
import {
  type Coordinator,
  DEFAULT_NAMESPACE,
  isKvFormat,
  NO_STATE_MACHINE,
  type StoreRead,
  unknownNamespace,
} from "./ports/store.ts";
import type { ClientIds } from "./requests/client-ids.ts";
import { FairBudget } from "./requests/fair-budget.ts";
import { type PendingProposals, refused } from "./requests/pending-proposals.ts";
import type { TypedParts } from "./typed-machine/cluster/typed-parts.ts";
import { looksTyped } from "./typed-machine/recognition.ts";

/** The maximum size of a command together with its session header. */
export const ENVELOPE_BYTES_MAX = 257 * 1024;

/**
 * The maximum total size of waiting queries, which the namespaces share. The core limits the number of reads,
 * but never sees the queries.
 */
export const QUERY_BYTES_MAX = 32 * 1024 * 1024;

const NO_SNAPSHOT =
  "the state machine cannot produce a snapshot and the log is full, so the command was not executed: fix the state machine";

/**
 * Commands are refused once an accepted command has waited this long, which is when its client retries. The log accepts
 * commands faster than a slow state machine executes them. Without a limit, each command would wait longer than the
 * previous one, until none is answered in time.
 */
const EXECUTED_WITHIN_MS = 1_000;

const SLOW_STATE_MACHINE = "the state machine is behind, so the command was not executed: try again later";

const LOG_TOO_LONG =
  "the memory alarm is raised and the log waits for a snapshot, so the command was not executed: try again later";

const diskFull = (leader: string | null): ClientResponse =>
  failureResponse(
    "OVERLOADED",
    "the leader's disk is full, so the command was not executed: try again later",
    false,
    leader,
  );

const RESTORING = failureResponse("OVERLOADED", "the node is loading a snapshot: try again later");

/** The core limits the reads of all namespaces together, and requests for unknown ones must leave room there. */
const NAMESPACE_REFUSALS_MAX = 1024;

const NAMESPACE_IS_NEW = failureResponse(
  "OVERLOADED",
  "this node has only now learned of the namespace: try again",
  false,
  null,
);

const LEVEL_UNSETTLED = failureResponse(
  "NOT_LEADER",
  "the new leader has not settled the feature level yet, so the request was not executed: try again",
  false,
  null,
);

const NOTHING: readonly Event[] = [];

type ReadRequest = Extract<ClientRequest, { type: "read" }>;

/**
 * The feature level that a request needs. A query of the state machine or in the compact format needs none, so a node
 * answers it as a stale read before it has learned what is committed.
 */
function levelOf(request: ClientRequest): number {
  if (request.type !== "read" || request.namespace !== undefined) return FEATURE_LEVEL_FLOOR;
  return request.store === undefined || isKvFormat(request.query) ? 1 : FEATURE_LEVEL_FLOOR;
}

export interface AdmissionDeps {
  readonly state: ServerState;
  readonly clock: Clock;
  readonly requests: PendingProposals;
  readonly clientIds: ClientIds;
  /** Null unless the user's state machine is a typed one. */
  readonly typed: TypedParts | null;
  readonly hasOwnMachine: boolean;
  readonly host: StateMachineHost;
  readonly coordinator: Coordinator;
  readonly isDiskFull: () => boolean;
  /** Null if the node does not measure its memory. */
  readonly memory: MemoryGuard | null;
  readonly snapshots: SnapshotControl;
  /** Returns the leader that was last announced. */
  readonly leader: () => string | null;
  /** Called when a request is waiting for the next batch. */
  readonly onWaiting: () => void;
}

export class Admission {
  readonly #deps: AdmissionDeps;
  readonly #proposals: Proposal[] = [];
  #reads: number[] = [];
  /** The total size of the waiting queries, including those whose reads were already submitted to the core. */
  readonly #queryBytes = new FairBudget(QUERY_BYTES_MAX);
  /** The requests for unknown namespaces whose refusal waits for a quorum. */
  #refusalsWaiting = 0;
  /** True if a command had waited longer than EXECUTED_WITHIN_MS at the last batch. */
  #isStateMachineSlow = false;
  /** The last index of the log with which the node started. It drops if a leader cuts the log shorter than that. */
  #startIndex: number;

  constructor(deps: AdmissionDeps) {
    this.#deps = deps;
    this.#startIndex = lastPosition(deps.state.log).index;
  }

  /** The ids of the reads that have not been submitted to the core yet. */
  get reads(): ReadonlySet<number> {
    return new Set(this.#reads);
  }

  /** Handles a client request. `respond` gets exactly one last response, possibly synchronously. */
  request(request: ClientRequest, respond: Respond, enqueue: Enqueue): void {
    const { clientIds } = this.#deps;
    const refusal = this.#levelRefusal(levelOf(request));
    if (refusal !== null) return respond(refusal);
    if (request.namespace !== undefined && !this.#deps.host.hasNamespace(request.namespace))
      return this.#refuseNamespace(request.namespace, respond);
    if (request.type === "read") return this.#admitRead(request, respond, enqueue);
    if (request.type === "register")
      return this.#admitCommand(request, respond, () => encodeRegistration(clientIds.draw(), request.namespace));
    if (isForStateMachine(request)) this.#admitForMachine(request, respond);
    else this.#admitInSession(request, respond);
  }

  /** Every leader raises the cluster to the floor at once, so the client need only try again. */
  #levelRefusal(level: number): ClientResponse | null {
    const { state, leader } = this.#deps;
    if (enabledFeatureLevel(state) >= level) return null;
    return state.role.name === "leader" ? LEVEL_UNSETTLED : refused("notLeader", leader());
  }

  #admitForMachine(request: ProposeRequest, respond: Respond): void {
    const { typed, hasOwnMachine } = this.#deps;
    const { command, sequence, pipelining } = request;
    if (!hasOwnMachine && looksTyped(command)) return respond(failureResponse("INVALID_REQUEST", NO_STATE_MACHINE));
    if (typed === null || !isKvFormat(command)) return this.#admitInSession(request, respond);
    // The clients of a cluster of keys must go on working when the cluster gets a typed state machine.
    this.#admitInSession(
      { ...request, pipelining: { floor: pipelining?.floor ?? sequence, target: "store" } },
      respond,
    );
  }

  #admitInSession(request: ProposeRequest, respond: Respond): void {
    const { clientIds } = this.#deps;
    if (request.clientId === 0) return this.#admitCommand(request, respond);
    const clientId = clientIds.sessionIdOf(request.clientId);
    if (clientId === null) return respond(SESSION_EXPIRED);
    this.#admitCommand(clientId === request.clientId ? request : { ...request, clientId }, respond);
  }

  /**
   * A new leader may not have applied the creation of the namespace yet, and a deposed one never will.
   * So the refusal is a read.
   */
  #refuseNamespace(name: string, respond: Respond): void {
    const { host, leader } = this.#deps;
    if (this.#refusalsWaiting >= NAMESPACE_REFUSALS_MAX) return respond(refused("overloaded", leader()));
    this.#refusalsWaiting += 1;
    this.readIndex((response) => {
      this.#refusalsWaiting -= 1;
      if (response.type === "error") return respond(response);
      respond(host.hasNamespace(name) || host.restoring !== null ? NAMESPACE_IS_NEW : unknownNamespace(name));
    });
  }

  /** `request.clientId` must be the session id that the log uses (see `ClientIds.sessionIdOf`). */
  #admitCommand(
    request: WriteRequest,
    respond: Respond,
    encode: (request: WriteRequest) => Uint8Array = encodeEnvelope,
  ): void {
    const { requests, host, isDiskFull, snapshots, clock, leader } = this.#deps;
    if (requests.joins(request, respond)) return;
    const outcome = host.outcomeOf(request);
    if (outcome !== null) return respond(outcome);
    const refusal = this.#typedRefusal(request);
    if (refusal !== null) return respond(refusal);
    if (isDiskFull()) return respond(diskFull(leader()));
    if ((this.#isStateMachineSlow && host.isBehind) || this.#wouldBeLate(request))
      return respond(failureResponse("OVERLOADED", SLOW_STATE_MACHINE, false, leader()));
    if (snapshots.isOverdue) {
      snapshots.takeOverdue(clock.nowMs());
      return respond(failureResponse("OVERLOADED", NO_SNAPSHOT, false, leader()));
    }
    if (request.type === "propose" && this.#deps.memory?.defers(request.command.length) === true)
      return respond(failureResponse("OVERLOADED", LOG_TOO_LONG, false, leader()));
    const command = encode(request);
    if (command.length > ENVELOPE_BYTES_MAX) {
      const message = `the command has ${command.length} bytes, but the limit is ${ENVELOPE_BYTES_MAX}`;
      return respond(failureResponse("TOO_LARGE", message));
    }
    this.#proposals.push({ requestId: requests.openCommand(clock.nowMs(), respond, request), command });
    this.#deps.onWaiting();
  }

  #typedRefusal(request: WriteRequest): ClientResponse | null {
    const { typed } = this.#deps;
    if (typed === null || request.type !== "propose" || !isForStateMachine(request)) return null;
    return typed.gate.refusal(request.command);
  }

  #wouldBeLate(request: WriteRequest): boolean {
    const { typed, clock } = this.#deps;
    if (typed === null || request.type !== "propose" || !isForStateMachine(request)) return false;
    return typed.trials.wouldBeLate(request.clientId, this.#proposals, clock.nowMs() - EXECUTED_WITHIN_MS);
  }

  #admitRead(asked: ReadRequest, respond: Respond, enqueue: Enqueue): void {
    const hasReplayed = this.#deps.host.appliedIndex >= this.#startIndex;
    const request: ReadRequest = hasReplayed ? asked : { ...asked, consistency: "linearizable" };
    const { consistency, query, namespace = DEFAULT_NAMESPACE } = request;
    const { requests, clock, leader, typed, onWaiting } = this.#deps;
    const isEarly = typed?.earlyQueries.mustWait === true && request.store === undefined && !isKvFormat(query);
    if (consistency === "stale" && !isEarly)
      return this.#serve(this.#openRead(request, respond, enqueue), respond, enqueue);
    if (this.#queryBytes.isUsedUp(namespace)) return respond(refused("overloaded", leader()));
    this.#queryBytes.add(namespace, query.length);
    const answer: Respond = (response) => {
      if (isLastResponse(response)) this.#queryBytes.add(namespace, -query.length);
      respond(response);
    };
    const read = this.#openRead(request, answer, enqueue);
    const serve = (): void => this.#serve(read, answer, enqueue);
    const admit = (): void => {
      if (read.needsQuorum && consistency !== "stale")
        this.#reads.push(requests.openRead(clock.nowMs(), answer, serve));
      else serve();
      onWaiting();
    };
    if (!isEarly) return admit();
    typed.earlyQueries.hold(admit, answer);
    onWaiting();
  }

  /**
   * Admits a linearizable read without a query. The index in its response covers every write that
   * was acknowledged before.
   */
  readIndex(respond: Respond): void {
    const { requests, clock, host } = this.#deps;
    const serve = (): void => respond({ type: "ok", index: host.appliedIndex, result: new Uint8Array() });
    this.#reads.push(requests.openRead(clock.nowMs(), respond, serve));
    this.#deps.onWaiting();
  }

  /**
   * Admits a LoggedCommand of the operator. It goes first, because the operator may be about to evict the
   * client that fills the log.
   */
  logCommand(command: Uint8Array, respond: Respond): void {
    const { clock } = this.#deps;
    const tooEarly = this.#levelRefusal(FEATURE_LEVEL_FLOOR);
    if (tooEarly !== null) return respond(tooEarly);
    this.#logFirst(command, respond, clock.nowMs());
    this.#deps.onWaiting();
  }

  #openRead(request: ReadRequest, respond: Respond, enqueue: Enqueue): StoreRead {
    const { consistency, query, store, sender, namespace = DEFAULT_NAMESPACE } = request;
    const { host, coordinator } = this.#deps;
    const { waitMs = 0, creditBytes = 0 } = store ?? {};
    const options = { namespace, waitMs, creditBytes, isLinearizable: consistency !== "stale", enqueue, sender };
    if (store !== undefined) return coordinator.open(query, options, respond);
    // The coordinator answers queries in the compact format too, and lets them wait for a backlog.
    const serve = (): void =>
      host.isQueryBehindBacklog && isKvFormat(query)
        ? coordinator.open(query, options, respond).serve()
        : respond(host.query(query));
    return { needsQuorum: true, serve };
  }

  /** Call this once the applied state is recent enough for the read. */
  #serve(read: StoreRead, respond: Respond, enqueue: Enqueue): void {
    const { host, coordinator, onWaiting } = this.#deps;
    enqueue(() => {
      if (host.restoring !== null) return respond(RESTORING);
      const wakeAtMs = read.mayBeHeld ? coordinator.wakeAtMs : 0;
      read.serve();
      // The fair queue may call this between two batches, and only a batch sets the timer for a query that is now held.
      if (read.mayBeHeld && coordinator.wakeAtMs < wakeAtMs) onWaiting();
    }, respond);
  }

  /**
   * Returns the event that appends the commands of the coordinator, or null if none is due. The caller must give it
   * to the core at once: the commands are valid only in the current term.
   */
  takeLeaderCommands(nowMs: number): Event | null {
    const { coordinator, requests, isDiskFull } = this.#deps;
    const proposals: Proposal[] = [];
    for (const { command, isLogged, respond } of coordinator.poll())
      if (isDiskFull()) respond(diskFull(null));
      else
        proposals.push({
          requestId: requests.openCommand(nowMs, respond, null),
          command: isLogged ? encodeLoggedCommand(command) : encodeLeaderCommand(command),
        });
    return proposals.length === 0 ? null : { type: "propose", proposals };
  }

  /** Returns the events that submit the new requests to the core. */
  take(nowMs: number): readonly Event[] {
    this.#pollMemory(nowMs);
    const { requests, host } = this.#deps;
    this.#isStateMachineSlow = host.isBehind && nowMs - requests.oldestCommandMs > EXECUTED_WITHIN_MS;
    const requestIds = this.#reads;
    const isIdle =
      this.#proposals.length === 0 && requestIds.length === 0 && this.#deps.typed?.trials.hasOwnEntries !== true;
    if (isIdle || this.#shouldHold(nowMs)) return NOTHING;
    const proposals = this.#takeProposals();
    this.#reads = [];
    const events: Event[] = [];
    if (proposals.length > 0) events.push({ type: "propose", proposals });
    if (requestIds.length > 0) events.push({ type: "readIndex", requestIds });
    return events;
  }

  /** The core of any other node than the leader refuses all proposals, so none need wait there. */
  #takeProposals(): Proposal[] {
    const { typed, state, clock, requests } = this.#deps;
    if (typed === null || state.role.name !== "leader") return this.#proposals.splice(0);
    const proposals = typed.trials.take(state.role, this.#proposals);
    const nowMs = clock.nowMs();
    // The wait behind other trials says nothing about the backlog of the log.
    for (const { requestId } of proposals) requests.resetAge(requestId, nowMs);
    return proposals;
  }

  /** Requests another batch if a typed state machine can go on with the proposals that it has held back. */
  afterBatch(): void {
    const { typed, state, onWaiting } = this.#deps;
    this.#startIndex = Math.min(this.#startIndex, lastPosition(state.log).index);
    if (typed === null) return;
    const mayGoOn = this.#proposals.length > 0 && state.role.name !== "candidate" && !typed.trials.isWaiting;
    if (mayGoOn || typed.trials.hasOwnEntries) onWaiting();
  }

  /** The alarm goes before the clients' commands, which would otherwise take all the space for uncommitted entries. */
  #pollMemory(nowMs: number): void {
    const due = this.#deps.memory?.poll(nowMs) ?? null;
    if (due !== null) this.#logFirst(due.command, due.respond, nowMs);
  }

  #logFirst(command: Uint8Array, respond: Respond, nowMs: number): void {
    const { requests, isDiskFull } = this.#deps;
    if (isDiskFull()) return respond(diskFull(null));
    const requestId = requests.openCommand(nowMs, respond, null);
    this.#proposals.unshift({ requestId, command: encodeLoggedCommand(command) });
  }

  /**
   * A candidate holds requests back, within limits. The election ends soon, and the node then accepts or refuses them.
   */
  #shouldHold(nowMs: number): boolean {
    const { state, requests } = this.#deps;
    if (state.role.name !== "candidate" || nowMs >= requests.expiresAtMs) return false;
    const bytes = this.#proposals.reduce((sum, { command }) => sum + command.length, 0);
    return bytes < UNCOMMITTED_BYTES_MAX && this.#proposals.length < UNCOMMITTED_ENTRIES_MAX;
  }
}
