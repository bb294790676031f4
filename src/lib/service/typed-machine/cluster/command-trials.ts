/**
 * Runs each command of a typed state machine on the leader, just before its outcome is appended. This run is a *trial*.
 *
 * A trial runs on the state at the end of the log (`log-forecast.ts`). Whenever the log may go another way, that state
 * is discarded, and typed commands wait until the last typed entry is applied. The applied state is then the right one.
 *
 * Invariants:
 * - No other outcome is logged before the first one has been applied.
 * - No other outcome comes between the parts of a large one.
 * - When both are slow, trials and applying take turns, so heartbeats wait for only one of them.
 * - A trial never changes the replicated state.
 * - The commands of one session keep their order. Other sessions' commands for the store never wait here.
 */

import type { Clock } from "../../../platform/clock.ts";
import { entryBytes } from "../../../raft/core/entry.ts";
import type { Proposal } from "../../../raft/core/event.ts";
import { lastPosition, slice } from "../../../raft/core/log.ts";
import { UNCOMMITTED_BYTES_MAX, UNCOMMITTED_ENTRIES_MAX } from "../../../raft/core/propose.ts";
import type { Leader, ServerState } from "../../../raft/core/state.ts";
import type { Index, Term } from "../../../raft/core/types.ts";
import {
  type CommandEnvelope,
  commandIn,
  decodeEnvelope,
  encodeEnvelope,
  encodeOutcomeEnvelope,
  encodePartEnvelope,
  isForStateMachine,
  type ProposeRequest,
} from "../../apply/envelope.ts";
import { NOT_NEXT, SESSION_EXPIRED, type Sessions } from "../../apply/sessions.ts";
import type { SlowCalls } from "../../apply/slow-calls.ts";
import type { StateMachineHost } from "../../apply/state-machine-host.ts";
import { type ClientResponse, failureResponse, type Respond } from "../../ports/client-listener.ts";
import type { PendingProposals } from "../../requests/pending-proposals.ts";
import type { OutcomeEntries, OutcomeParts } from "../outcomes.ts";
import type { TypedMachine } from "../typed-machine.ts";
import type { CommandGate } from "./command-gate.ts";
import { LogForecast } from "./log-forecast.ts";
import { OutcomeWindow } from "./outcome-window.ts";
import { SlowOutcomes } from "./slow-outcomes.ts";
import { TrialOrder } from "./trial-order.ts";

/** Trials run for about this long in one turn of the event loop. */
const SLICE_MS = 10;

const REFUSALS_KEPT = 256;

const UNCONFIRMED = failureResponse("NOT_LEADER", "the log has changed since the command was checked: try again");

/** Stands for the command of the first outcome, which no client has sent. */
const NO_COMMAND: ProposeRequest = { type: "propose", clientId: 0, sequence: 0, command: new Uint8Array() };

/** After the first outcome, every node rejects a logged command without reading it. */
const NO_EFFECT: ProposeRequest = { ...NO_COMMAND, command: new TextEncoder().encode("{}") };

const keyOf = ({ clientId, sequence }: ProposeRequest): string => `${clientId} ${sequence}`;

interface TrialDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly machine: TypedMachine;
  readonly requests: PendingProposals;
  readonly host: StateMachineHost;
  readonly sessions: Sessions;
  readonly slowCalls: SlowCalls | null;
  readonly gate: CommandGate;
  readonly isDiskFull: () => boolean;
}

export class CommandTrials {
  readonly #deps: TrialDeps;
  /**
   * The refusals of commands whose trials have failed, by client id and sequence. Without these, each retry of a slow
   * command would block the leader again, and might depose it.
   */
  readonly #refusals = new Map<string, ClientResponse>();
  readonly #window: OutcomeWindow;
  readonly #order = new TrialOrder();
  readonly #slowOutcomes: SlowOutcomes;
  #forecast: LogForecast | null = null;
  #large: LargeOutcome | null = null;
  /** The proposals that the current call of `take` will return. */
  readonly #passed: Proposal[] = [];
  /** No entry after this index changes the typed state. */
  #typedIndex: Index = 0;
  /** The index of the last memory alarm or command of the operator, who may lower the limits of the sessions. */
  #operatorIndex: Index = 0;
  /** True if trials have left the last turn to applying. */
  #isOwedTurn = false;
  #hasTurn = false;

  constructor(deps: TrialDeps) {
    this.#deps = deps;
    this.#window = new OutcomeWindow(deps);
    this.#slowOutcomes = new SlowOutcomes(deps.state.timing);
  }

  /** Whether typed commands must wait. A new leader has tried none of the entries before its no-op. */
  get isWaiting(): boolean {
    const { state, host, machine, gate } = this.#deps;
    if (state.role.name !== "leader") return false;
    if (this.#large !== null || !machine.hasOutcomes) return true;
    if (host.appliedIndex < state.role.firstIndex || !gate.hasAnnouncements(state.role)) return true;
    return (this.#forecast?.isUsable !== true && !this.#isCaughtUp) || !this.#window.hasRoom;
  }

  /** Whether `take` has entries to return even if no proposal waits. */
  get hasOwnEntries(): boolean {
    return (this.#large !== null || this.#isFirstOutcomeDue) && this.#logHasRoom && this.#window.hasRoom;
  }

  /** Call this after `beginTurn` of the host. */
  beforeBatch(): void {
    if (this.#isOwedTurn) this.#deps.host.endTurn();
    this.#hasTurn = this.#isOwedTurn;
    this.#isOwedTurn = false;
  }

  /**
   * Call this at the end of each batch. The log may be shorter than expected, because the core can refuse proposals.
   */
  afterBatch(): void {
    const { log, role } = this.#deps.state;
    this.#typedIndex = Math.min(this.#typedIndex, lastPosition(log).index);
    if (role.name !== "leader" || this.#isCaughtUp) this.#forecast = null;
    this.#dropLostOutcome();
    this.#slowOutcomes.forget(({ clientId, sequence }) => this.#deps.sessions.outcomeOf(clientId, sequence) !== null);
  }

  /**
   * Returns the proposals that the leader must append at once. Those that cannot be decided yet stay in
   * `waiting`, oldest first.
   */
  take(leader: Leader, waiting: Proposal[]): Proposal[] {
    const { clock, host, requests, gate } = this.#deps;
    const startRefusal = gate.startRefusal(leader);
    const yields = !this.#hasTurn && host.needsTurn;
    const endsMs = clock.nowMs() + SLICE_MS;
    const heldClients = new Set<number>();
    const isHeld = ({ clientId }: ProposeRequest): boolean =>
      heldClients.has(clientId) || (clientId !== 0 && clientId === this.#large?.request.command.clientId);
    this.#passOwnEntries(endsMs);
    const decoded = waiting.splice(0).map((proposal) => ({ proposal, envelope: decodeEnvelope(proposal.command) }));
    let isTurnOver = false;
    for (const { proposal, envelope } of this.#order.beginTurn(decoded, (one) => commandIn(one.envelope)?.clientId)) {
      // A request that has expired meanwhile was answered as not executed.
      if (requests.openSinceMs(proposal.requestId) === null) continue;
      const command = commandIn(envelope);
      if (command === null || !(isForStateMachine(command) || isHeld(command))) this.#pass(proposal, envelope);
      else if (startRefusal !== null && isForStateMachine(command))
        requests.refuse(proposal.requestId, host.outcomeOf(command) ?? startRefusal);
      else if (isTurnOver || yields || this.isWaiting) {
        waiting.push(proposal);
        if (command.clientId !== 0) heldClients.add(command.clientId);
      } else {
        this.#decide(leader, proposal, command);
        isTurnOver = clock.nowMs() >= endsMs;
      }
    }
    waiting.sort((one, other) => one.requestId - other.requestId);
    if (waiting.length === 0) this.#order.reset();
    if (isTurnOver) host.endTurn();
    this.#isOwedTurn = yields && waiting.length > 0 && !this.isWaiting;
    return this.#passed.splice(0);
  }

  /**
   * Returns whether a new command of `clientId` would queue behind commands that have been held up
   * since before `cutoffMs`.
   */
  wouldBeLate(clientId: number, waiting: readonly Proposal[], cutoffMs: number): boolean {
    for (const { requestId, command: bytes } of waiting) {
      const sinceMs = this.#deps.requests.openSinceMs(requestId);
      if (sinceMs === null) continue;
      if (sinceMs >= cutoffMs) return false;
      const command = commandIn(decodeEnvelope(bytes));
      if (command === null) continue;
      if (this.#order.heldUpSinceMs(clientId, { clientId: command.clientId, sinceMs }) < cutoffMs) return true;
    }
    return false;
  }

  get #isCaughtUp(): boolean {
    return this.#deps.host.appliedIndex >= this.#typedIndex;
  }

  /** A first outcome that is logged and not yet applied may still take effect. */
  get #isFirstOutcomeDue(): boolean {
    const { state, machine, gate } = this.#deps;
    if (state.role.name !== "leader" || machine.hasOutcomes) return false;
    return this.#isCaughtUp && gate.mayLogFirstOutcome(state.role);
  }

  /** Whether the core would accept one more entry after those that have passed. */
  get #logHasRoom(): boolean {
    const { role, commitIndex } = this.#deps.state;
    if (role.name !== "leader" || role.transfer !== null || this.#deps.isDiskFull()) return false;
    const bytes = this.#passed.reduce(
      (sum, { command }) => sum + entryBytes({ type: "command", index: 0, term: 0, command }),
      role.uncommittedBytes,
    );
    return bytes < UNCOMMITTED_BYTES_MAX && this.#lastIndex - commitIndex < UNCOMMITTED_ENTRIES_MAX;
  }

  /** The index of the last entry, once the proposals that have passed are appended. */
  get #lastIndex(): Index {
    return lastPosition(this.#deps.state.log).index + this.#passed.length;
  }

  /** Begins the first outcome if it is due, and goes on with a large one. */
  #passOwnEntries(endsMs: number): void {
    const { clock, machine, requests, state } = this.#deps;
    this.#dropLostOutcome();
    if (this.#large === null && this.hasOwnEntries) {
      this.#forecast = null;
      const requestId = requests.openCommand(clock.nowMs(), () => {}, null);
      this.#passOutcome({ requestId, command: NO_COMMAND, result: new Uint8Array() }, machine.firstOutcome(state.term));
    }
    while (this.#large !== null && this.hasOwnEntries) {
      const { request } = this.#large;
      const next = this.#large.next(clock.nowMs());
      if (next instanceof Uint8Array) {
        this.#large = null;
        this.#passOutcome(request, next);
      } else {
        this.#passed.push(next);
        this.#count(next, request.command.clientId, 0);
      }
      if (clock.nowMs() >= endsMs) return;
    }
  }

  #dropLostOutcome(): void {
    const { state, requests } = this.#deps;
    if (this.#large === null || (state.role.name === "leader" && !this.#large.isLost(state.term))) return;
    requests.refuse(this.#large.request.requestId, UNCONFIRMED);
    this.#large = null;
    this.#forecast = null;
  }

  #decide(leader: Leader, proposal: Proposal, command: ProposeRequest): void {
    const { host, gate, requests, sessions } = this.#deps;
    const known =
      host.outcomeOf(command) ?? this.#refusals.get(keyOf(command)) ?? gate.lateRefusal(leader, command.command);
    if (known !== null) return requests.refuse(proposal.requestId, known);
    if (this.#forecast === null || this.#isCaughtUp) this.#forecast = this.#newForecast();
    if (this.#forecast.isNext(command)) return this.#try(proposal, command, this.#forecast);
    // The client sends this command again once an earlier one is answered, so the refusal needs no confirmation.
    const isEarly = command.sequence > (command.pipelining?.floor ?? command.sequence);
    if (isEarly && sessions.sessionOf(command.clientId) !== undefined)
      return requests.refuse(proposal.requestId, NOT_NEXT);
    this.#refuseOnceConfirmed(proposal, this.#forecast, () =>
      sessions.sessionOf(command.clientId) === undefined ? SESSION_EXPIRED : (host.outcomeOf(command) ?? NOT_NEXT),
    );
  }

  #try(proposal: Proposal, command: ProposeRequest, forecast: LogForecast): void {
    const { clock, machine, slowCalls, state } = this.#deps;
    const { run } = forecast;
    let outcome = this.#slowOutcomes.recall(command, run);
    if (outcome === null) {
      const startMs = clock.nowMs();
      const tried = run.run(command.command);
      const tookMs = clock.nowMs() - startMs;
      this.#order.charge(command.clientId, startMs, startMs + tookMs);
      slowCalls?.tried(command, tookMs);
      // A slow trial may cost this node its leadership, and each successor too, so its entry may never commit.
      const isSlow = tookMs > state.timing.heartbeatMs;
      if ("problem" in tried) return this.#refuseFailed(proposal, command, forecast, tried.problem, isSlow);
      if (isSlow)
        this.#slowOutcomes.remember(command, tried, machine.handlerOf("command", command.command) ?? "", tookMs);
      outcome = tried;
    }
    const request = { requestId: proposal.requestId, command, result: outcome.result };
    this.#passOutcome(request, run.append(outcome, state.term));
  }

  #passOutcome(request: OutcomeRequest, entries: OutcomeEntries): void {
    const { clock, host, requests, state } = this.#deps;
    const { requestId, command, result } = request;
    if (!(entries instanceof Uint8Array)) {
      requests.resetAge(requestId, clock.nowMs());
      this.#large = new LargeOutcome(request, entries, state.term, requests);
      return;
    }
    const proposal = { requestId, command: encodeOutcomeEnvelope(command, entries) };
    this.#pass(proposal, command, result);
    this.#count(proposal, command.clientId, command.command.length);
    this.#typedIndex = this.#lastIndex;
    if (host.appliedIndex < this.#operatorIndex) this.#forecast = null;
    if (this.#forecast?.mayExpire(command, this.#lastIndex, host.appliedIndex)) this.#forecast = null;
  }

  /** The time that an entry takes on the way to the followers counts against its client, as that of a trial does. */
  #count(entry: Proposal, clientId: number, commandBytes: number): void {
    const costMs = this.#window.add(entry, commandBytes);
    if (costMs === 0) return;
    const nowMs = this.#deps.clock.nowMs();
    this.#order.charge(clientId, nowMs - costMs, nowMs);
  }

  #refuseFailed(
    proposal: Proposal,
    command: ProposeRequest,
    forecast: LogForecast,
    problem: string,
    isSlow: boolean,
  ): void {
    const response = failureResponse("INVALID_REQUEST", `${problem}. The leader has not logged it`);
    const refusal = (): ClientResponse => this.#remember(command, response);
    if (isSlow) this.#deps.requests.refuse(proposal.requestId, refusal());
    else this.#refuseOnceConfirmed(proposal, forecast, refusal);
  }

  #pass(proposal: Proposal, envelope: CommandEnvelope | null, result?: Uint8Array): void {
    const forecast = this.#forecast;
    this.#passed.push(proposal);
    if (envelope?.type === "logged") this.#operatorIndex = this.#lastIndex;
    if (forecast?.add(envelope, this.#lastIndex, result) !== true) return;
    this.#deps.requests.observe(proposal.requestId, ({ type }) => {
      if (type === "error") forecast.isWrong = true;
    });
  }

  /**
   * A refusal rests on entries that may never commit, and this node may be deposed already. So an entry without effect
   * takes the command's place, and the client is refused when that entry is applied.
   */
  #refuseOnceConfirmed({ requestId }: Proposal, forecast: LogForecast, refusal: () => ClientResponse): void {
    const { clock, requests } = this.#deps;
    const respond: Respond = ({ type }) => {
      forecast.isWrong ||= type === "error";
      requests.refuse(requestId, forecast.isWrong ? UNCONFIRMED : refusal());
    };
    const command = encodeEnvelope(NO_EFFECT);
    this.#passed.push({ requestId: requests.openCommand(clock.nowMs(), respond, null), command });
    this.#typedIndex = this.#lastIndex;
  }

  #remember(command: ProposeRequest, refusal: ClientResponse): ClientResponse {
    if (this.#refusals.size >= REFUSALS_KEPT) this.#refusals.clear();
    if (command.clientId !== 0) this.#refusals.set(keyOf(command), refusal);
    return refusal;
  }

  /** All typed entries must be applied. The entries after them can still advance sessions. */
  #newForecast(): LogForecast {
    const { host, machine, sessions, state } = this.#deps;
    const forecast = new LogForecast(machine.beginRun(), sessions);
    const firstIndex = host.appliedIndex + 1;
    for (const [offset, entry] of [...slice(state.log, firstIndex), ...this.#passed].entries())
      if ("command" in entry) forecast.add(decodeEnvelope(entry.command), firstIndex + offset);
    return forecast;
  }
}

/** The request that an outcome answers. */
interface OutcomeRequest {
  readonly requestId: number;
  readonly command: ProposeRequest;
  readonly result: Uint8Array;
}

/** An outcome that the leader is logging in parts, as fast as `outcome-window.ts` lets them pass. */
class LargeOutcome {
  readonly request: OutcomeRequest;
  readonly #parts: OutcomeParts;
  readonly #term: Term;
  readonly #requests: PendingProposals;
  #hasLostPart = false;

  constructor(request: OutcomeRequest, parts: OutcomeParts, term: Term, requests: PendingProposals) {
    this.request = request;
    this.#parts = parts;
    this.#term = term;
    this.#requests = requests;
  }

  /** Whether the outcome can no longer take effect in `term`, or its client was told that it never will. */
  isLost(term: Term): boolean {
    return this.#hasLostPart || term !== this.#term || this.#requests.openSinceMs(this.request.requestId) === null;
  }

  /** Returns the proposal of the next part, or the bytes of the outcome itself once all parts have been taken. */
  next(nowMs: number): Proposal | Uint8Array {
    const { done, value } = this.#parts.next();
    if (done === true) return value;
    this.#requests.resetAge(this.request.requestId, nowMs);
    const requestId = this.#requests.openCommand(
      nowMs,
      ({ type }) => {
        this.#hasLostPart ||= type === "error";
      },
      null,
    );
    return { requestId, command: encodePartEnvelope(value) };
  }
}
