/**
 * The built-in store and its coordinator without Raft, in virtual time. A command is applied as soon as it is issued.
 */

import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { StoreCoordinator } from "../../../../src/lib/node/server/coordinator/coordinator.ts";
import { atOnce, type ClientResponse, type ReadSender } from "../../../../src/lib/service/ports/client-listener.ts";
import { DEFAULT_NAMESPACE } from "../../../../src/lib/service/ports/store.ts";
import { limitList, type NamespaceLimits } from "../../../../src/lib/store/limits.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import {
  type Decoded,
  type ExtendedCommand,
  extendedCommands,
  type LoggedStoreCommand,
  loggedCommands,
  type StoreQuery,
  type StoreResult,
  storeQueries,
  storeResults,
} from "../../../../src/lib/wire/store-codec.ts";

export const leaseId = (name: string): string => name.padEnd(16, "-");

export const snapshotOf = (store: Store): Buffer => Buffer.concat([...store.snapshot()]);

export async function storeFrom(snapshot: Uint8Array): Promise<Store> {
  const store = new Store();
  await store.restore(
    (async function* () {
      for (let at = 0; at < snapshot.length; at += 101) yield snapshot.subarray(at, at + 101);
    })(),
  );
  return store;
}

export interface Read {
  /** The response to the read, or null while the leader keeps the read waiting. */
  response: ClientResponse | null;
  result: Decoded<StoreResult> | null;
}

export class StoreLeader {
  nowMs = 0;
  /** The term in which the node leads, or null if it is a follower. */
  term: number | null = 1;
  index = 0;
  /** Gives the index of the next entry for a namespace. */
  nextIndex: (namespace: string) => number = () => ++this.index;
  /** Stands for the state of the application's state machine. */
  machineState: unknown = {};
  readonly store: Store;
  readonly coordinator: StoreCoordinator;
  /** The namespace of each command that the coordinator has issued. */
  readonly issued: string[] = [];
  readonly logged: { level: string; message: string; values: object }[] = [];
  readonly probed: string[] = [];
  /**
   * Counts the clock readings, as a measure of work: the coordinator reads the clock once for each namespace it visits.
   */
  clockReadings = 0;
  #draws = 0;

  constructor({ store = new Store(), storedIndex = 0, sameHistoryIds = false } = {}) {
    this.store = store;
    const line = (level: string) => (values: object, message: string) => this.logged.push({ level, message, values });
    const link = {
      payloadBytesMax: 2 ** 20,
      newInbox: () => "_INBOX.leader",
      subscribe: () => ({ drain: () => {} }),
      publish: (subject: string) => this.probed.push(subject),
    };
    const nowMs = (): number => {
      this.clockReadings += 1;
      return this.nowMs;
    };
    this.coordinator = new StoreCoordinator({
      store,
      storedIndex,
      clusterName: "c",
      machineState: () => this.machineState,
      host: {
        leadingTerm: () => this.term,
        appliedIndex: () => this.index,
        isCaughtUp: () => true,
        requestPoll: () => {},
      },
      link: link as unknown as NatsLink,
      clock: { nowMs },
      randomHex: () => String(sameHistoryIds ? 7 : ++this.#draws).padStart(8, "0"),
      log: { debug: line("debug"), info: line("info"), warn: line("warn"), error: line("error") },
    });
  }

  operator(command: LoggedStoreCommand): Decoded<StoreResult> | null {
    const result = this.store.applyLoggedCommand(loggedCommands.encode(command), ++this.index);
    this.settle();
    return storeResults.decode(result);
  }

  create(namespace: string, limits: Partial<NamespaceLimits> = {}): Decoded<StoreResult> | null {
    return this.operator({ createNamespace: { namespace, limits: limitList(limits) } });
  }

  execute(namespace: string, command: ExtendedCommand): Decoded<StoreResult> | null {
    return storeResults.decode(this.executeBytes(namespace, extendedCommands.encode(command)));
  }

  executeBytes(namespace: string, command: Uint8Array): Uint8Array {
    const result = this.store.applyExtendedCommand(command, this.nextIndex(namespace), namespace);
    this.settle();
    return result;
  }

  put(namespace: string, key: string, value = "v", ttlMs = 0): Decoded<StoreResult> | null {
    return this.execute(namespace, { transaction: { writes: [{ key, value: Buffer.from(value), ttlMs }] } });
  }

  /** Grants `client` a lease of one second, and lets it claim the lock "job". */
  claim(namespace: string, client: string, presence = ""): Decoded<StoreResult> | null {
    this.execute(namespace, { grantLease: { id: leaseId(client), ttlMs: 1000, client, presence } });
    return this.execute(namespace, { acquire: { lease: { id: leaseId(client) }, claim: 1, name: "job" } });
  }

  renew(namespace: string, client: string): Read {
    return this.read(namespace, { renewLease: { lease: { id: leaseId(client) } } });
  }

  read(namespace: string, query: StoreQuery | Uint8Array, waitMs = 0, sender?: ReadSender): Read {
    const read: Read = { response: null, result: null };
    const bytes = query instanceof Uint8Array ? query : storeQueries.encode(query);
    const options = { namespace, waitMs, isLinearizable: true, enqueue: atOnce, sender };
    this.coordinator
      .open(bytes, options, (response) => {
        read.response = response;
        read.result = response.type === "ok" ? storeResults.decode(response.result) : null;
      })
      .serve();
    if (this.coordinator.wakeAtMs <= this.nowMs) this.settle();
    return read;
  }

  /** Asks the coordinator once for the commands that are due, applies them, and returns their number. */
  poll(): number {
    const commands = this.coordinator.poll();
    for (const { command, isLogged, respond } of commands) {
      const namespace = (isLogged && loggedCommands.decode(command)?.namespaceCommand?.namespace) || DEFAULT_NAMESPACE;
      const index = this.nextIndex(namespace);
      if (isLogged) this.store.applyLoggedCommand(command, index);
      else this.store.applyLeaderCommand(command, index);
      this.issued.push(namespace);
      respond({ type: "ok", index, result: new Uint8Array() });
    }
    return commands.length;
  }

  /** Applies the coordinator's due commands until it has no more work at the current time. */
  settle(): void {
    while (this.poll() > 0 || this.coordinator.wakeAtMs <= this.nowMs);
  }

  /** Advances time in steps of 10 ms, and runs the coordinator whenever its wake-up time has come. */
  pass(ms: number): void {
    for (let left = ms; left > 0; left -= 10) {
      this.nowMs += 10;
      if (this.coordinator.wakeAtMs <= this.nowMs) this.settle();
    }
  }

  /** Returns a new leader of a later term, whose store is loaded from a snapshot of this leader's store. */
  async successor(): Promise<StoreLeader> {
    const next = new StoreLeader({ store: await storeFrom(snapshotOf(this.store)) });
    Object.assign(next, { nowMs: this.nowMs, index: this.index });
    next.settle();
    return next;
  }
}
