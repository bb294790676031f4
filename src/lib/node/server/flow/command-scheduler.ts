/**
 * Admits the commands of many clients to the log by fair queuing: among namespaces first, and then among their clients.
 *
 * The log is first in, first out, and its entries travel on the same connection as the heartbeats. So a window admits
 * only as many commands as the cluster executes in a short time, whether the network, the disk or the state machine is
 * the bottleneck. The other commands wait here, where a command of another client can pass them. Each client also has a
 * small *allowance* that bypasses the window. A client is *modest* while its commands fit into that allowance.
 *
 * Invariants:
 * - The commands of one client are admitted in the order of their arrival.
 * - When the scheduler refuses a command, it has not admitted that copy of the command.
 * - Commands on allowances may fill the window, but they cannot starve the queue: one queued command may always be in
 *   the log too.
 */

import type { Clock, Timer } from "../../../platform/clock.ts";
import { BATCHED_PATH, type Flight, FlowWindow } from "../../../platform/flow-window.ts";
import { freeIfLarge } from "../../../platform/large-buffers.ts";
import {
  atOnce,
  type ClientRequest,
  failureResponse,
  NOT_LEADER,
  type OnRequest,
  type Respond,
} from "../../../service/ports/client-listener.ts";
import { FairBudget } from "../../../service/requests/fair-budget.ts";
import { copyOf } from "../../../wire/protobuf.ts";
import type { ClientAccount } from "./client-accounts.ts";
import type { Job } from "./fair-queue.ts";
import { NamespaceQueue } from "./namespace-queue.ts";

const WINDOW = { ...BATCHED_PATH, targetMs: 10, bytesMin: 8 * 1024, bytesMax: 8 * 1024 * 1024 };

/**
 * A client's allowance: it may have this cost in the log even if the window is full. So a client with few small
 * commands does not wait in the fair queue.
 */
const ALLOWANCE_COST = 2 * 1024;

/** The limit of all allowances together. It is needed because one sender can pose as many clients. */
export const ALLOWANCES_COST_MAX = 128 * 1024;

/**
 * The fixed cost of a command. A command that arrives alone needs its own frame to every follower, and that frame is
 * larger than a small command.
 */
const FRAME_COST = 256;

/**
 * A second command may follow an oversized one only while commands take less than this. On a slower path, the two would
 * delay the heartbeats for too large a part of the leader's lease.
 */
const SECOND_COMMAND_DELAY_MS_MAX = 60;

/**
 * The most cost that may wait in the queue, for one client and in total. The namespaces share `all`.
 */
export const QUEUED_COST_MAX = { client: 4 * 1024 * 1024, all: 64 * 1024 * 1024 };

/**
 * The fair queue charges one command at most this cost. With a slow disk or state machine, small commands take far
 * longer than their size suggests. Without this cap, the largest command would wait for a thousand small ones from each
 * other client, and time out.
 */
const CHARGED_COST_MAX = 16 * 1024;

/**
 * A command is refused when it has waited for this time plus twice the usual delay, because its client has given the
 * attempt up by then. The queue is searched for such commands every `EXPIRY_INTERVAL_MS`.
 */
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
  /**
   * A command in the log that fills the window by itself. One more command may follow it, so that the connection stays
   * busy while the disks sync.
   */
  #oversized: Flight | null = null;
  /** The number of commands in the log that were admitted by the window, and not on an allowance. */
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

  /** Admits, queues or refuses `command`. Its bytes need to be valid only during this call. */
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

  /**
   * Refuses the commands that have waited too long. A client's later commands are refused along with the expired one,
   * because its session would not execute them out of order.
   */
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

  /**
   * Removes an answered command from the window. Its delay counts as a measurement only if `wasExecuted`. A refusal or
   * a result from the session's cache has not passed through the log, and a retry shares the answer of its first copy.
   */
  #finish(flight: Flight, wasExecuted: boolean): void {
    if (this.#oversized === flight) this.#oversized = null;
    if (wasExecuted) this.#window.acknowledge(flight, this.#clock.nowMs());
    else this.#window.abandon(flight);
    this.#requestTurn();
  }

  /**
   * Admits queued commands in a later turn of the event loop. This cannot happen at once, because answers arrive while
   * the driver is in the middle of its work.
   */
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

/**
 * The most copies that share one answer. Further copies are handled as new commands, so the queue's limits apply to
 * them.
 */
const COPIES_MAX = 8;

/** Returns the key that all copies of a command have in common, or null if the command has no session. */
const keyOf = (client: ClientAccount, command: ClientRequest): string | null =>
  command.type === "propose" && command.clientId !== 0 ? `${client.id} ${command.clientId} ${command.sequence}` : null;

/**
 * Gives the retries of a waiting command the same answer as its first copy. Otherwise each retry would be queued
 * separately, and the first answer would go only to an attempt that the client has already given up.
 */
export class CommandCopies {
  readonly #responders = new Map<string | null, Respond[]>();

  /**
   * Begins to collect the retries of a command that has found the window full. Returns a function that answers all its
   * copies.
   */
  track(client: ClientAccount, command: ClientRequest, respond: Respond): Respond {
    const key = keyOf(client, command);
    if (key === null || this.#responders.has(key)) return respond;
    const responders = [respond];
    this.#responders.set(key, responders);
    return (response) => {
      this.#responders.delete(key);
      for (const each of responders) each(response);
    };
  }

  /** Returns whether `command` is a copy of an unanswered one. If so, `respond` will receive the same answer. */
  joins(client: ClientAccount, command: ClientRequest, respond: Respond): boolean {
    const responders = this.#responders.size === 0 ? undefined : this.#responders.get(keyOf(client, command));
    if (responders === undefined || responders.length >= COPIES_MAX) return false;
    responders.push(respond);
    return true;
  }
}
