/**
 * The operator's client, which lists and changes namespaces, limits and clients. Each change may be
 * sent twice without harm.
 */

import { hasCode } from "../../client/calls/store-access.ts";
import { type LockMode, modeOfLimit } from "../../client/claims/lock-arguments.ts";
import type { LockState } from "../../client/claims/locks.ts";
import { checkedNamespace } from "../../client/session/namespace.ts";
import {
  checkedFlag,
  checkedOptions,
  checkedSignal,
  checkedWhole,
  checkFunction,
} from "../../client/values/arguments.ts";
import { type GraftError, invalidOption, isRecord, lastReasonOf, reasonError } from "../../errors.ts";
import { SharedCall } from "../../platform/shared-call.ts";
import { abortable } from "../../platform/signals.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import type { EntryAge } from "../../store/entry-age.ts";
import {
  CLIENT_NAME_BYTES_MAX,
  NAME_BYTES_MAX,
  NAMESPACE_LIMIT_RANGES,
  type NamespaceLimits,
} from "../../store/limits.ts";
import type { ListedClaim, ListedLock, ListedNamespace } from "../../store/listings.ts";
import type { Check } from "../../wire/json-checks.ts";
import type { RecentClients } from "../client-load.ts";
import { type OperatorChannel, type OperatorOptions, openOperatorChannel } from "../operator/channel.ts";
import type { ClusterStatus } from "../operator/cluster-status.ts";
import { requestStatus } from "../operator/status.ts";
import { type StoreCapacity, storeCapacity } from "./capacity.ts";
import { LeaderRequests } from "./leader-requests.ts";
import {
  type ChangeRequest,
  CLAIM_KINDS,
  type ClientStatus,
  encodeManageMessage,
  isClientStatus,
  isListedLock,
  isListedNamespace,
  type ListRequest,
  listingPageFrom,
  recentClientsFrom,
} from "./messages.ts";

export interface DeleteNamespaceOptions {
  /** Receives what is left of the namespace, several times a second. */
  readonly onProgress?: (left: ListedNamespace) => void;
  /** Ends the wait. A deletion that has begun goes on. */
  readonly signal?: AbortSignal;
}

/** A holder's age counts from its grant, and a waiter's from its request. */
export interface AgedClaim extends EntryAge {
  readonly client: string;
  readonly leaseId: string;
  readonly mode: LockMode;
}

/** A lock, an election or a `once` that is in use. */
export interface LockStatus extends LockState {
  readonly kind: "lock" | "election" | "once";
  readonly holders: readonly (AgedClaim & { readonly fencingToken: number })[];
  readonly waiters: readonly AgedClaim[];
}

const TIMEOUT_MS = 10_000;
const PROGRESS_MS = 200;
/** A node that is down delays `capacity` by this long. */
const STATUS_MS = 1000;

/**
 * Connects the operator's client. `callTimeoutMs` limits each request to the leader, and defaults to 10,000.
 * @throws GraftError INVALID_OPTION, NATS_UNREACHABLE, NATS_REFUSED
 * @example
 * const operator = await connectOperator({ cluster: "billing", servers: "nats://localhost:4222" });
 * console.table(await operator.namespaces(), ["name", "keys", "bytes"]);
 * await operator.close();
 */
export async function connectOperator(options: OperatorOptions): Promise<Operator> {
  return new Operator(await openOperatorChannel(options), options.callTimeoutMs ?? TIMEOUT_MS);
}

/**
 * Manages the namespaces, limits and clients of a cluster. Any call may fail with NO_LEADER, NATS_REFUSED,
 * NATS_UNREACHABLE, FEATURE_NOT_ENABLED or CLIENT_CLOSED, and then nothing was changed. A change may also fail with
 * UNCERTAIN, and can then be repeated.
 * @example
 * await operator.createNamespace("shop", { storeBytes: 256 * 2 ** 20 });
 */
export class Operator {
  readonly #channel: OperatorChannel;
  readonly #requests: LeaderRequests;
  readonly #status = new SharedCall<ClusterStatus>();

  /** Use `connectOperator`. @internal */
  constructor(channel: OperatorChannel, timeoutMs: number) {
    this.#channel = channel;
    this.#requests = new LeaderRequests(channel, timeoutMs);
  }

  /** Returns all namespaces with their use and their limits, ordered by name. */
  async namespaces(): Promise<ListedNamespace[]> {
    return this.#list({ type: "namespaces", after: "" }, isListedNamespace);
  }

  /**
   * Returns the use and the limits of one namespace.
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async namespace(name: string): Promise<ListedNamespace> {
    const [found] = await this.#list({ type: "namespace", namespace: checkedName(name) }, isListedNamespace);
    if (found === undefined) throw notUnderstood();
    return found;
  }

  /**
   * Creates a namespace. It is no error if the namespace exists and has the given limits.
   * @throws GraftError NAMESPACE_EXISTS, LIMIT_EXCEEDED
   */
  async createNamespace(name: string, limits?: Partial<NamespaceLimits>): Promise<void> {
    const wanted = checkedLimits(limits);
    await this.#change({ type: "create", namespace: checkedName(name), limits: wanted }).catch(
      async (error: unknown) => {
        if (!hasCode(error, "NAMESPACE_EXISTS")) throw error;
        // An earlier copy of the request may have created it, so a failure here leaves the outcome open.
        const found = await this.namespace(name).catch(
          failAs("the namespace exists, but its limits could not be read"),
        );
        const isSame = Object.entries(wanted).every(([limit, value]) => Reflect.get(found.limits, limit) === value);
        if (found.isDeleting || !isSame) throw error;
      },
    );
  }

  /**
   * Deletes a namespace with all its data, and resolves when nothing is left. Its clients are refused at once, and
   * their leases run out before the keys are removed.
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async deleteNamespace(name: string, options?: DeleteNamespaceOptions): Promise<void> {
    const { onProgress, signal } = checkedOptions("options", options, ["onProgress", "signal"]);
    if (onProgress !== undefined) checkFunction("onProgress", onProgress);
    if (checkedName(name) === DEFAULT_NAMESPACE)
      throw invalidOption("namespace", name, "a namespace other than default");
    checkedSignal(signal)?.throwIfAborted();
    const unlessAborted = <T>(step: Promise<T>): Promise<T> => abortable(step, signal);
    // The id keeps a second copy of the request from deleting a newer namespace of this name.
    const { id } = await unlessAborted(this.namespace(name));
    await unlessAborted(this.#change({ type: "delete", namespace: name, id }).catch(nullIfUnknown));
    for (;;) {
      const reading = this.namespace(name).catch(nullIfUnknown).catch(failAs("the deletion has begun, and goes on"));
      const left = await unlessAborted(reading);
      if (left?.id !== id) return;
      onProgress?.(left);
      await unlessAborted(this.#requests.sleep(PROGRESS_MS));
    }
  }

  /**
   * Changes the given limits of a namespace, which may be "default". What already exceeds a new limit stays.
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async setLimits(name: string, limits: Partial<NamespaceLimits>): Promise<void> {
    if (!isRecord(limits as unknown)) throw invalidOption("limits", limits, "an object with the limits to change");
    await this.#change({ type: "setLimits", namespace: checkedName(name), limits: checkedLimits(limits) });
  }

  /** Compares the sum of all quotas with the memory of the nodes. */
  async capacity(): Promise<StoreCapacity> {
    const namespaces = await this.namespaces();
    const { nodes } = await this.#status.join(() => requestStatus(this.#channel, STATUS_MS));
    return storeCapacity(namespaces, nodes);
  }

  /**
   * Returns the clients that have a lease, ordered by namespace and name. The options select a
   * namespace and a client's name.
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async clients(options?: { readonly namespace?: string; readonly client?: string }): Promise<ClientStatus[]> {
    const { namespace, client } = checkedOptions("options", options, ["namespace", "client"]);
    const name = client === undefined ? null : checkedString("client", client, CLIENT_NAME_BYTES_MAX);
    const clientsOf = (each: string): Promise<ClientStatus[]> =>
      this.#list({ type: "clients", namespace: each, client: name, after: "" }, isClientStatus);
    if (namespace !== undefined) return clientsOf(checkedName(namespace));
    const lists: ClientStatus[][] = [];
    for (const each of await this.namespaces())
      if (each.leases > 0) lists.push((await clientsOf(each.name).catch(nullIfUnknown)) ?? []);
    return lists.flat();
  }

  /**
   * Returns the clients that have used the leader in the last 10 to 20 seconds, with or without a lease, the busiest
   * first. The option selects a namespace.
   * @throws GraftError UNKNOWN_NAMESPACE; INVALID_REQUEST if the leader runs 0.18.0 or older
   */
  async recentClients(options?: { readonly namespace?: string }): Promise<RecentClients> {
    const { namespace } = checkedOptions("options", options, ["namespace"]);
    const request = { type: "recentClients", namespace: namespace === undefined ? null : checkedName(namespace) };
    const clients = recentClientsFrom(await this.#requests.send(encodeManageMessage(request), "read"));
    if (clients === null) throw notUnderstood();
    return clients;
  }

  /**
   * Evicts a client that `clients` has returned: its lease is renewed no more, and runs out. With `now` the lease ends
   * at once, which is safe only for fenced work. It is no error if the lease has already ended.
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async evict(
    client: { readonly namespace: string; readonly leaseId: string },
    options?: { readonly now?: boolean },
  ): Promise<void> {
    if (!isRecord(client as unknown)) throw invalidOption("client", client, "an object with namespace and leaseId");
    const now = checkedFlag("now", checkedOptions("options", options, ["now"]).now);
    const leaseId = checkedString("leaseId", client.leaseId, CLIENT_NAME_BYTES_MAX);
    await this.#change({ type: "evict", namespace: checkedName(client.namespace), leaseId, now });
  }

  /**
   * Returns the locks, elections and `once` names that are in use in one namespace, with the age of each claim. The
   * default namespace is "default".
   * @throws GraftError UNKNOWN_NAMESPACE
   */
  async locks(options?: { readonly namespace?: string; readonly prefix?: string }): Promise<LockStatus[]> {
    const { namespace = DEFAULT_NAMESPACE, prefix = "" } = checkedOptions("options", options, ["namespace", "prefix"]);
    const query = { namespace: checkedName(namespace), prefix: checkedString("prefix", prefix, NAME_BYTES_MAX) };
    const { pausedMs } = await this.namespace(namespace);
    const lists: LockStatus[][] = [];
    for (const kind of CLAIM_KINDS) {
      const locks = await this.#list({ type: "locks", ...query, kind, after: "" }, isListedLock);
      lists.push(locks.map((lock) => ({ kind, ...lockStatus(lock), ...(pausedMs > 0 && { pausedMs }) })));
    }
    return lists.flat();
  }

  /**
   * Closes the connection. Calls that are under way fail with CLIENT_CLOSED, or with UNCERTAIN if a change was sent.
   */
  close(): Promise<void> {
    return this.#requests.close();
  }

  async #list<Item>(first: ListRequest, isItem: Check<Item>): Promise<Item[]> {
    const items: Item[] = [];
    for (let request: object = first; ; ) {
      const page = listingPageFrom(await this.#requests.send(encodeManageMessage(request), "read"), isItem);
      if (page === null) throw notUnderstood();
      items.push(...page.items);
      if (page.next === null) return items;
      request = { ...first, after: page.next };
    }
  }

  async #change(request: ChangeRequest): Promise<void> {
    await this.#requests.send(encodeManageMessage(request), "change");
  }
}

function lockStatus(lock: ListedLock): Omit<LockStatus, "kind"> {
  const aged = ({ token: _, limit, ...claim }: ListedClaim): AgedClaim => ({ ...claim, mode: modeOfLimit(limit) });
  const holders = lock.holders.map((claim) => ({ ...aged(claim), fencingToken: claim.token }));
  return { ...lock, holders, waiters: lock.waiters.map(aged) };
}

/** The name is required, so that no change falls to `default` by mistake. */
const checkedName = (name: unknown): string => checkedNamespace(name ?? null);

function checkedString(option: string, text: unknown, bytesMax: number): string {
  if (typeof text === "string" && Buffer.byteLength(text) <= bytesMax) return text;
  throw invalidOption(option, text, `a string of at most ${bytesMax} bytes`);
}

function checkedLimits(limits: Partial<NamespaceLimits> | undefined): Record<string, number> {
  const names = Object.keys(NAMESPACE_LIMIT_RANGES) as (keyof NamespaceLimits)[];
  const given = checkedOptions("limits", limits, names);
  return Object.fromEntries(
    names.flatMap((name) => {
      const value = given[name];
      return value === undefined ? [] : [[name, checkedWhole(name, value, ...NAMESPACE_LIMIT_RANGES[name])]];
    }),
  );
}

function nullIfUnknown(error: unknown): null {
  if (hasCode(error, "UNKNOWN_NAMESPACE")) return null;
  throw error;
}

/** For a read that follows a change. Its own error would say that nothing was changed. */
const failAs =
  (situation: string) =>
  (cause: unknown): never => {
    throw reasonError("UNCERTAIN", `${situation}: ${lastReasonOf(cause)}`, { cause });
  };

const notUnderstood = (): GraftError => reasonError("INVALID_REQUEST", "the leader's answer was not understood");
