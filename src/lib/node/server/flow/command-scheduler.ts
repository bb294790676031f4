/**
 * Admits the commands of many clients to the log by fair queuing: among namespaces first, and then among their clients.
 *
 * The log is first in, first out, and its entries travel on the same connection as the heartbeats. So only as many commands are
 * admitted as the cluster executes in a short time, whether the line, the disk or the state machine limits that. The others wait
 * here, where the command of another client can pass them.
 *
 * Invariants:
 * - The commands of one client are admitted in the order of their arrival.
 * - A copy of a command that is refused here was never admitted.
 * - The allowances of modest clients may fill the window, but one command from the queue can always be in the log beside them.
 */
import { BATCHED_PATH, type Flight, FlowWindow } from "../../../platform/flow-window.ts";
import { freeIfLarge } from "../../../platform/large-buffers.ts";
import { FairBudget } from "../../../raft/driver/requests/fair-budget.ts";
import {
  atOnce,
  type ClientRequest,
  failureResponse,
  NOT_LEADER,
  type OnRequest,
  type Respond,
} from "../../../raft/ports/client-listener.ts";
import type { Clock, Timer } from "../../../raft/ports/clock.ts";
import { copyOf } from "../../../wire/protobuf.ts";
import type { ClientAccount } from "./client-accounts.ts";
import { CommandCopies } from "./command-copies.ts";
import type { Job } from "./fair-queue.ts";
import { NamespaceQueue } from "./namespace-queue.ts";

const WINDOW = { ...BATCHED_PATH, targetMs: 10, bytesMin: 8 * 1024, bytesMax: 8 * 1024 * 1024 };

/** A client may always have this much in the log, so the small commands of a modest client never wait in the fair queue. */
const ALLOWANCE_COST = 2 * 1024;

/** What all clients together may have in the log by their allowances. Anybody can pose as many clients. */
export const ALLOWANCES_COST_MAX = 128 * 1024;

/** Commands that arrive one by one each take a frame to every follower, which is larger than a small command. */
const FRAME_COST = 256;

/** While commands take longer than this, a second large one would keep heartbeats waiting for too much of the leader's lease. */
const SECOND_COMMAND_DELAY_MS_MAX = 60;

/** The limits of the commands that wait. The namespaces share `all`. A client of version 0.2 has up to 2 MiB in flight. */
export const QUEUED_COST_MAX = { client: 4 * 1024 * 1024, all: 64 * 1024 * 1024 };

/**
 * Where each entry is slow, as with a slow disk or state machine, small commands take far longer than their bytes say. Without this
 * limit the largest command would wait for a thousand of them from each other client, and time out.
 */
const CHARGED_COST_MAX = 16 * 1024;

/** A client has given an attempt up after this time and twice the usual delay. The queue is searched for such commands at intervals. */
export const ADMITTED_WITHIN_MS = 4000;
const EXPIRY_INTERVAL_MS = 500;

/** The most commands that are admitted from the queue in one turn of the event loop. */
const SLICE_COMMANDS_MAX = 2048;

const TOO_MANY = failureResponse("OVERLOADED", "too many commands are waiting for the log: try again later");
const TOO_LATE = failureResponse("OVERLOADED", "the command has waited too long for the log: try again later");

export type ClientCommand = Exclude<ClientRequest, { type: "read" }>;

interface Submitted extends Job {
  readonly client: ClientAccount;
  readonly command: ClientCommand;
  readonly respond: Respond;
}

interface Waiting extends Submitted {
  readonly queuedAtMs: number;
}

export class CommandScheduler {
  readonly #clock: Clock;
  readonly #admit: OnRequest;
  readonly #window: FlowWindow;
  readonly #queue = new NamespaceQueue<Waiting>(CHARGED_COST_MAX);
  readonly #copies = new CommandCopies();
  readonly #queuedCost = new FairBudget(QUEUED_COST_MAX.all);
  readonly #allowances = new FairBudget(ALLOWANCES_COST_MAX);
  /** A command that is larger than the window. The next one may follow it, so that the line is busy while the disks sync. */
  #oversized: Flight | null = null;
  /** The commands in the log that were not admitted on an allowance. */
  #admittedByWindow = 0;
  #isTurnRequested = false;
  #expiryTimer: Timer | null = null;
  /** The total of commands that were refused because too many were waiting, or because they had waited too long. */
  refused = 0;

  /** `latencyMs` estimates the time for the commit of an empty entry. */
  constructor(clock: Clock, admit: OnRequest, latencyMs: () => number = () => 0) {
    this.#window = new FlowWindow({ ...WINDOW, latencyMs });
    this.#clock = clock;
    this.#admit = admit;
  }

  get queued(): number {
    return this.#queue.size;
  }

  /** How long the oldest command in the queue has waited, or 0. */
  get waitMs(): number {
    const nowMs = this.#clock.nowMs();
    return this.#queue.firstJobs.reduce((longestMs, { queuedAtMs }) => Math.max(longestMs, nowMs - queuedAtMs), 0);
  }

  /** The bytes of `command` need to be valid only during this call. */
  submit(client: ClientAccount, command: ClientCommand, respond: Respond): void {
    if (this.#copies.joins(client, command, respond)) return;
    const cost = FRAME_COST + (command.type === "propose" ? command.command.length : 0);
    const isFree = this.#queue.size === 0 && this.#hasRoom;
    const isModest = client.queuedCommandCost === 0 && client.admittedCommandCost + cost <= ALLOWANCE_COST;
    if (isFree) return this.#run({ client, command, respond, expectedCost: cost });
    const answer = this.#copies.track(client, command, respond);
    if (isModest && !this.#allowances.isUsedUp(client.namespace))
      return this.#run({ client, command, respond: answer, expectedCost: cost }, true);
    if (client.queuedCommandCost >= QUEUED_COST_MAX.client || this.#queuedCost.isUsedUp(client.namespace)) {
      this.refused += 1;
      return answer(TOO_MANY);
    }
    client.queuedCommandCost += cost;
    this.#queuedCost.add(client.namespace, cost);
    const copy = command.type === "propose" ? { ...command, command: copyOf(command.command) } : command;
    this.#queue.push({ client, command: copy, respond: answer, expectedCost: cost, queuedAtMs: this.#clock.nowMs() });
    this.#expireLater();
    this.#requestTurn();
  }

  /** Refuses the commands that wait, because this node no longer listens. */
  refuseAll(): void {
    this.#expiryTimer?.cancel();
    this.#expiryTimer = null;
    while (this.#takeNext(({ respond }) => respond(NOT_LEADER)));
  }

  get #hasRoom(): boolean {
    const excusedBytes = this.#window.delayMs < SECOND_COMMAND_DELAY_MS_MAX ? (this.#oversized?.bytes ?? 0) : 0;
    return this.#window.admits(-excusedBytes) || this.#admittedByWindow === 0;
  }

  #takeNext(handle: (waiting: Waiting) => void): boolean {
    return this.#queue.runNext((waiting) => {
      this.#leaveQueue(waiting, handle);
      return waiting.expectedCost;
    });
  }

  #leaveQueue(waiting: Waiting, handle: (waiting: Waiting) => void): void {
    waiting.client.queuedCommandCost -= waiting.expectedCost;
    this.#queuedCost.add(waiting.client.namespace, -waiting.expectedCost);
    handle(waiting);
    if (waiting.command.type === "propose") freeIfLarge(waiting.command.command);
  }

  #expireLater(): void {
    this.#expiryTimer ??= this.#clock.at(this.#clock.nowMs() + EXPIRY_INTERVAL_MS, () => {
      this.#expiryTimer = null;
      this.#expire();
      if (this.#queue.size > 0) this.#expireLater();
    });
  }

  /** A client's later commands are refused with the one that has expired, because its session would not execute them out of order. */
  #expire(): void {
    const expiredAtMs = this.#clock.nowMs() - ADMITTED_WITHIN_MS - 2 * this.#window.delayMs;
    const expired = this.#queue.firstJobs.filter(({ queuedAtMs }) => queuedAtMs <= expiredAtMs);
    for (const waiting of expired.flatMap(({ client }) => this.#queue.remove(client))) {
      this.refused += 1;
      this.#leaveQueue(waiting, ({ respond }) => respond(TOO_LATE));
    }
  }

  #run({ client, command, respond, expectedCost: cost }: Submitted, isOnAllowance = false): void {
    if (isOnAllowance) this.#allowances.add(client.namespace, cost);
    else this.#admittedByWindow += 1;
    const flight = this.#window.send(cost, this.#clock.nowMs());
    if (cost >= this.#window.limitBytes) this.#oversized ??= flight;
    client.admittedCommandCost += cost;
    const { clientId, sequence } = command.type === "propose" ? command : { clientId: 0, sequence: 0 };
    const isRetry = clientId !== 0 && sequence <= (client.admittedSequences.get(clientId) ?? 0);
    if (!isRetry) client.admittedSequences.set(clientId, sequence);
    let isInLog = false;
    const answer: Respond = (response) => {
      if (isOnAllowance) this.#allowances.add(client.namespace, -cost);
      else this.#admittedByWindow -= 1;
      client.admittedCommandCost -= cost;
      if (client.admittedSequences.get(clientId) === sequence) client.admittedSequences.delete(clientId);
      this.#finish(flight, isInLog && !isRetry && response.type === "ok");
      respond(response);
    };
    this.#admit(command, answer, atOnce);
    isInLog = true;
  }

  /** A refusal, or a result that a session has kept, says nothing about the log. Nor does a retry, which shares the answer of its first copy. */
  #finish(flight: Flight, wasExecuted: boolean): void {
    if (this.#oversized === flight) this.#oversized = null;
    if (wasExecuted) this.#window.acknowledge(flight, this.#clock.nowMs());
    else this.#window.abandon(flight);
    this.#requestTurn();
  }

  /** Commands are admitted in a turn of their own, because an answer comes in the middle of the driver's work. */
  #requestTurn(): void {
    if (this.#isTurnRequested || this.#queue.size === 0 || !this.#hasRoom) return;
    this.#isTurnRequested = true;
    this.#clock.afterInput(() => {
      for (let count = 0; count < SLICE_COMMANDS_MAX && this.#queue.size > 0 && this.#hasRoom; count += 1)
        this.#takeNext((waiting) => this.#run(waiting));
      this.#isTurnRequested = false;
      this.#requestTurn();
    });
  }
}
