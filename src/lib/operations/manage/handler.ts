/**
 * The node's side of the verb `manage`. Only the leader serves it.
 *
 * Invariants:
 * - A list holds every change that was acknowledged before it was requested, because it follows a linearizable read.
 * - The node encodes each command itself, so a request can log nothing but the four commands of the operator.
 */
import { GraftError, invalidOption, reasonError } from "../../errors.ts";
import { limitExceeded } from "../../limit-errors.ts";
import type { ClientResponse, Respond } from "../../service/ports/client-listener.ts";
import type { OperatorHost } from "../../service/ports/store.ts";
import type { StoredLease } from "../../store/leases.ts";
import { limitList } from "../../store/limits.ts";
import {
  type AgeOf,
  clientPage,
  type ListedClient,
  type ListingPage,
  listedNamespace,
  lockPage,
  namespacePage,
} from "../../store/listings.ts";
import type { Namespace } from "../../store/namespaces.ts";
import type { Store } from "../../store/store.ts";
import {
  type Decoded,
  LockKind,
  type LoggedStoreCommand,
  loggedCommands,
  RefusalCode,
  type StoreRefusal,
  storeResults,
} from "../../wire/store-codec.ts";
import type { ClientUse, RecentClients } from "../client-load.ts";
import type { OperatorHandler } from "../operator/listener.ts";
import {
  type ChangeRequest,
  type ClientStatus,
  encodeManageMessage,
  type ListRequest,
  manageRequestFrom,
} from "./messages.ts";

/** The parts of a running node that the verb needs. */
export interface ManagedNode {
  readonly host: OperatorHost;
  readonly store: Store;
  readonly coordinator: {
    readonly ageOf: AgeOf;
    watcherCountIn(namespace: Namespace): number;
    leaseDeadlineMs(lease: StoredLease, namespace: Namespace): number | null;
  };
  useOfLease(namespace: string, leaseId: string): ClientUse | null;
  recentClients(namespace: string | null): RecentClients;
  nowMs(): number;
}

const KINDS = { lock: LockKind.LOCK, election: LockKind.ELECTION, once: LockKind.ONCE } as const;

/** `running` returns null until the node has started. */
export const manageHandler =
  (running: () => ManagedNode | null): OperatorHandler =>
  async (bytes, reply) => {
    const request = manageRequestFrom(bytes);
    if (request === null)
      throw reasonError("INVALID_REQUEST", "not a request to list or change namespaces, limits or clients");
    const node = running();
    if (node === null) throw new GraftError("NOT_LEADER", "the node has not started");
    reply(encodeManageMessage(isChange(request) ? await change(node, request) : await list(node, request)));
  };

const isChange = (request: ListRequest | ChangeRequest): request is ChangeRequest =>
  ["create", "setLimits", "delete", "evict"].includes(request.type);

async function list(node: ManagedNode, request: ListRequest): Promise<ListingPage<object> | RecentClients> {
  const { host, store, coordinator } = node;
  // A listing must not show half of a large change.
  do await resultOf((respond) => host.confirmLeader(respond));
  while (!store.backlog.isEmpty);
  const ageOf: AgeOf = (revision) => coordinator.ageOf(revision);
  if (request.type === "namespaces")
    return namespacePage(store.namespaces, request.after, (each) => coordinator.watcherCountIn(each));
  if (request.namespace === null) return node.recentClients(null);
  const namespace = store.namespaces.get(request.namespace);
  if (namespace === null) throw noSuchNamespace(request.namespace);
  if (request.type === "recentClients") return node.recentClients(namespace.name);
  if (request.type === "namespace")
    return { items: [listedNamespace(namespace, coordinator.watcherCountIn(namespace))], next: null };
  if (request.type === "locks") return lockPage(namespace, { ...request, kind: KINDS[request.kind] }, ageOf);
  const { items, next } = clientPage(namespace, request, ageOf);
  return { items: items.map((client) => clientStatus(node, namespace, client)), next };
}

function clientStatus(node: ManagedNode, namespace: Namespace, client: ListedClient): ClientStatus {
  const lease = namespace.state.leases.get(client.leaseId);
  const deadlineMs = lease && node.coordinator.leaseDeadlineMs(lease, namespace);
  const leftMs = deadlineMs === null ? null : Math.max(0, Math.round(deadlineMs - node.nowMs()));
  return { ...client, leftMs, load: node.useOfLease(namespace.name, client.leaseId) };
}

async function change({ host }: ManagedNode, request: ChangeRequest): Promise<object> {
  const command = loggedCommands.encode(commandOf(request));
  const refusal = storeResults.decode(await resultOf((respond) => host.logCommand(command, respond)))?.refusal ?? null;
  // An eviction has its effect if the lease has ended, and an earlier copy of the request may have ended it.
  if (refusal !== null && refusal.code !== RefusalCode.LEASE_EXPIRED) throw errorOfRefusal(refusal, request);
  return {};
}

function commandOf(request: ChangeRequest): LoggedStoreCommand {
  const { namespace } = request;
  switch (request.type) {
    case "create":
      return { createNamespace: { namespace, limits: limitList(request.limits) } };
    case "setLimits":
      return { setNamespaceLimits: { namespace, limits: limitList(request.limits) } };
    case "delete":
      return { deleteNamespace: { namespace, id: request.id } };
    case "evict":
      return { evictClient: { namespace, leaseId: request.leaseId, now: request.now } };
  }
}

async function resultOf(ask: (respond: Respond) => void): Promise<Uint8Array> {
  const response = await new Promise<ClientResponse>(ask);
  if (response.type === "ok") return response.result;
  const { code, message: reason, mayHaveExecuted, nodes } = response;
  const values = { reason, ...(nodes === undefined ? {} : { nodes }) };
  throw new GraftError(mayHaveExecuted || code === "OUT_OF_ORDER" ? "UNCERTAIN" : code, reason, values);
}

function errorOfRefusal(
  { code, name, value, allowed }: Decoded<StoreRefusal>,
  { type, namespace }: ChangeRequest,
): GraftError {
  if (code === RefusalCode.INVALID) return invalidOption(name, value, allowed);
  if (code === RefusalCode.LIMIT_EXCEEDED) return limitExceeded(name, Number(value), Number(allowed));
  if (type !== "create") return noSuchNamespace(namespace);
  const reason = code === RefusalCode.NAMESPACE_DELETING ? "deleting" : "otherLimits";
  const state = reason === "deleting" ? "is still being deleted" : "exists already";
  return new GraftError("NAMESPACE_EXISTS", `the namespace ${namespace} ${state}`, { namespace, reason });
}

const noSuchNamespace = (namespace: string): GraftError =>
  new GraftError("UNKNOWN_NAMESPACE", `the namespace ${namespace} does not exist, or is being deleted`, { namespace });
