/** `Graft`, the coordination client that `connect`, `node.client` and `cluster.connect` return. */

import { isRecord } from "../errors.ts";
import { within } from "../platform/deadline.ts";
import { explainTimeout } from "../platform/timeouts.ts";
import { checkOptionNames } from "../platform/unknown-options.ts";
import type { Clock } from "../raft/ports/clock.ts";
import type { LinkWatcher } from "../raft/ports/nats-link.ts";
import { encodeQuery } from "../store/keys/format.ts";
import type { MachineDefinition } from "../store/machine/definition.ts";
import { ClientContext, type LeaseSettings } from "./context.ts";
import { Election } from "./election.ts";
import { EphemeralKeys } from "./ephemeral-keys.ts";
import { Kv } from "./kv.ts";
import { checkedKey } from "./kv-arguments.ts";
import { Limits } from "./limits.ts";
import { Locks } from "./locks.ts";
import { type MachineClient, machineClient } from "./machine.ts";
import { type OnceOptions, once } from "./once.ts";
import { type ClientDeps, commandsOver } from "./session/connect.ts";
import { CALL_TIMEOUT_MS, type ProposalClient, storeClientOf } from "./session/session-client.ts";
import { hasCode, StoreAccess } from "./store-access.ts";
import { checkedDrainMs, type GrantedWork, WorkRunner } from "./work.ts";

export const LEASE_TTL_MS = 5000;
/** The first reads of `reachCluster` give up early, so that a signal with a short timeout already has a cause to report. */
const FIRST_READ_MS = 100;

export interface GraftDeps extends LeaseSettings {
  readonly cluster: string;
  readonly client: ProposalClient;
  readonly clock: Clock;
  /** Returns a number in [0, 1). Lease ids are drawn from it. */
  readonly random: () => number;
  readonly watchConnection?: (watcher: LinkWatcher) => void;
  readonly closeConnection: () => Promise<void>;
}

/** The options of `Graft.close`. */
export interface ClientCloseOptions {
  /** How long to wait from now for all running work, in ms from 0 to 3,600,000. It replaces the `drainMs` of each call. */
  readonly drainMs?: number;
}

/**
 * A client of a cluster: its key-value store, locks and elections. It has no disk and no vote.
 * @example
 * await using graft = await connect({ cluster: "billing" });
 * await graft.once("report/2026-12-26", sendReport);
 */
export class Graft {
  readonly kv: Kv;
  readonly locks: Locks;
  readonly limits: Limits;
  readonly #deps: GraftDeps;
  readonly #context: ClientContext;
  readonly #runner: WorkRunner;
  /** Reaches the state machine and the store until the client is closed. */
  readonly #client: ProposalClient;
  #unsettledCommands = 0;
  /** Called when no command is left unsettled. */
  #onSettled = (): void => {};
  /** The number of commands that have succeeded. */
  #answers = 0;
  #closing: Promise<void> | null = null;
  #isClosed = false;

  /** Use `connect`. @internal */
  constructor(deps: GraftDeps) {
    const { cluster, clock, random } = deps;
    this.#deps = deps;
    this.#client = this.#untilClosed(deps.client);
    const store = new StoreAccess(this.#client, clock);
    const context = new ClientContext(store, clock, random, deps);
    const kvDeps = { cluster, context, client: storeClientOf(this.#client), ephemeralKeys: new EphemeralKeys(context) };
    this.#context = context;
    this.#runner = new WorkRunner(context, (claim) => new Kv(kvDeps, claim));
    this.kv = new Kv(kvDeps, null);
    this.locks = new Locks(context, this.#runner);
    this.limits = new Limits(store);
    deps.watchConnection?.({
      onDown: () => {
        if (deps.presence !== "") context.disconnected();
      },
      onEnded: () => context.connectionEnded(),
    });
  }

  /**
   * Returns the election of that name. Elections, locks and `once` have separate names.
   * @example
   * await graft.election("mailer").run(({ signal }) => sendMails(signal));
   */
  election(name: string): Election;
  election(name: string, options?: unknown): Election {
    // These are options of `run`. Without `signal`, for example, the campaign would never end.
    checkOptionNames("election", options, [], ["signal", "value", "drainMs"]);
    return new Election(name, this.#context, this.#runner);
  }

  /**
   * Lets one of all callers run `work` for this name. The others wait until it is complete, and get `ran: false`. If the work throws or
   * its process dies, the next caller runs it, so it runs at least once.
   * @throws what `work` throws; GraftError LOCK_LOST if the claim was lost before the completion was recorded; the errors of
   * `locks.request`
   * @example
   * const { ran } = await graft.once("report/2026-12-26", sendReport, { keepMs: 86_400_000 });
   */
  once(name: string, work: GrantedWork<unknown>, options?: OnceOptions): Promise<{ readonly ran: boolean }> {
    return once({ context: this.#context, runner: this.#runner }, name, work, options);
  }

  /**
   * Returns the commands and queries of the cluster's typed state machine. Only the type of its definition is needed.
   * @example
   * const stock = graft.machine<typeof definition>();
   * await stock.commands.take({ item: "tea", n: 2 });
   */
  machine<Definition extends MachineDefinition>(): MachineClient<Definition> {
    return machineClient(this.#client);
  }

  /**
   * Ends all waiting, aborts the running work and waits for it (at most `drainMs`, by default 10 s), releases all claims and ephemeral keys
   * at once, and closes the connection. Work that calls this is not waited for. May be called more than once.
   * @throws GraftError INVALID_OPTION, and the client stays open
   * @example
   * process.once("SIGTERM", () => graft.close());
   */
  async close(options?: ClientCloseOptions): Promise<void> {
    // `close` is also used as a listener, which receives the name of a signal or an event.
    const given: ClientCloseOptions = isRecord(options) ? options : {};
    checkOptionNames("close", given, ["drainMs"]);
    const drainMs = given.drainMs === undefined ? null : checkedDrainMs(given.drainMs);
    this.#closing ??= Promise.resolve().then(() => this.#close());
    this.beginDrain();
    if (drainMs !== null) this.#runner.limitDrain(drainMs);
    await this.#closing;
  }

  /** The first step of `close`. Reads and writes still work afterwards. @internal */
  beginDrain(): void {
    this.#runner.exemptCaller();
    this.#context.beginClosing();
  }

  /** Resolves when the cluster has a leader that a majority confirms. @internal */
  async reachCluster(signal: AbortSignal): Promise<void> {
    const query = encodeQuery({ type: "get", key: checkedKey("-") });
    let cause: unknown = "it has not answered";
    let timeoutMs = FIRST_READ_MS;
    const read = async (): Promise<void> => {
      try {
        await this.#client.queryStore(query, { signal, ...(timeoutMs < CALL_TIMEOUT_MS ? { timeoutMs } : {}) });
      } catch (error) {
        // An answer that refuses the read proves as much as one that serves it.
        if (hasCode(error, "FEATURE_NOT_ENABLED")) return;
        if (!signal.aborted) cause = error;
        timeoutMs *= 2;
        throw error;
      }
    };
    try {
      await this.#context.store.persist(read, signal);
    } catch (error) {
      explainTimeout(error, signal, `a leader of the cluster ${this.#deps.cluster}`, cause);
      throw error;
    }
  }

  /** Calls `close`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    const { clock, closeConnection } = this.#deps;
    await this.#runner.drained();
    // What follows the drained work, such as the release of its claim, is submitted in this turn.
    await new Promise<void>((resolve) => clock.afterInput(resolve));
    void this.#context.revokeLease();
    this.#isClosed = true;
    const settled = new Promise<void>((resolve) => {
      this.#onSettled = resolve;
      if (this.#unsettledCommands === 0) resolve();
    });
    // A long queue of writes is waited for as long as the cluster keeps answering them.
    for (let answers = -1; answers < this.#answers; ) {
      answers = this.#answers;
      if ((await within(settled, CALL_TIMEOUT_MS, clock)) !== "late") break;
    }
    await closeConnection();
  }

  #untilClosed(client: ProposalClient): ProposalClient {
    const open = (): ProposalClient => {
      if (this.#isClosed) throw this.#context.closed.reason;
      return client;
    };
    // An async function that returns a promise without awaiting it takes two more microtasks.
    return {
      execute: (command, options) => this.#counted(() => open().execute(command, options)),
      submit: (proposal, target, signal) => this.#counted(() => open().submit(proposal, target, signal)),
      query: async (query, consistency, options) => await open().query(query, consistency, options),
      queryStore: async (query, options) => await open().queryStore(query, options),
    };
  }

  async #counted<T>(send: () => Promise<T>): Promise<T> {
    this.#unsettledCommands += 1;
    try {
      const outcome = await send();
      this.#answers += 1;
      return outcome;
    } finally {
      if (--this.#unsettledCommands === 0) this.#onSettled();
    }
  }
}

export interface GraftOverDeps extends Omit<ClientDeps, "concurrency"> {
  readonly ttlMs?: number;
  readonly name?: string;
  readonly releaseOnDisconnect?: boolean;
}

/** Creates the client over an existing link, which is closed with it. */
export function graftOver(deps: GraftOverDeps): Graft {
  const { cluster, link, clock, random, ttlMs = LEASE_TTL_MS, name = "", releaseOnDisconnect = false } = deps;
  const { client, close: closeConnection } = commandsOver(deps);
  const watchConnection = (watcher: LinkWatcher): void => link.watch(watcher);
  const common = { cluster, client, clock, random, ttlMs, name, watchConnection, closeConnection };
  if (!releaseOnDisconnect) return new Graft({ ...common, presence: "" });
  // The subscription is all that the leader's probes look for.
  const presence = link.newInbox();
  link.subscribe(
    presence,
    () => {},
    () => {},
  );
  return new Graft({ ...common, presence });
}
