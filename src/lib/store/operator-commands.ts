/** Executes the operator's commands: it creates and deletes namespaces, sets their limits and evicts clients. */
import { isName } from "../wire/names.ts";
import {
  ChangeKind,
  type Decoded,
  type DeleteNamespace,
  type EvictClient,
  type LoggedStoreCommand,
  type NamespaceChange,
  RefusalCode,
  type StoreResult,
} from "../wire/store-codec.ts";
import type { EmitStoreEvent } from "./events.ts";
import {
  limitList,
  NAMESPACE_LIMIT_RANGES,
  NAMESPACES_MAX,
  type NamedLimit,
  type NamespaceLimits,
  NEW_NAMESPACE_LIMITS,
  withLimits,
} from "./limits.ts";
import type { Namespace, Namespaces } from "./namespaces.ts";
import { checkRange, invalid, leaseExpired, limitRefusal, Refused } from "./refusal.ts";

export interface OperatorContext {
  readonly namespaces: Namespaces;
  readonly revision: number;
  readonly emit: EmitStoreEvent;
}

export function executeOperatorCommand(
  context: OperatorContext,
  command: Decoded<LoggedStoreCommand> | null,
): StoreResult {
  if (command?.createNamespace) return create(context, command.createNamespace);
  if (command?.deleteNamespace) return beginDeletion(context, command.deleteNamespace);
  if (command?.setNamespaceLimits) return setNamespaceLimits(context, command.setNamespaceLimits);
  if (command?.evictClient) return evict(context, command.evictClient);
  throw invalid("command", "unknown", "a LoggedCommand");
}

function create(
  { namespaces, revision, emit }: OperatorContext,
  { namespace: name, limits }: Decoded<NamespaceChange>,
): StoreResult {
  if (!isName(name)) throw invalid("namespace", name, "1 to 64 letters, digits, _ or -");
  const existing = namespaces.get(name);
  if (existing !== null)
    throw refusalOf(existing.isDeleting ? RefusalCode.NAMESPACE_DELETING : RefusalCode.NAMESPACE_EXISTS, name);
  if (namespaces.size > NAMESPACES_MAX) throw limitRefusal("namespaces", namespaces.size, NAMESPACES_MAX);
  checkLimitChanges(limits, NAMESPACE_LIMIT_RANGES);
  const namespace = namespaces.add(name, revision);
  namespace.state.setLimits(withLimits(NEW_NAMESPACE_LIMITS, limits));
  // After a restore, the new namespace shares the pause of `default`. The original cluster may have had a namespace of
  // this name, with holders that are still at work.
  const { pausedMs } = namespaces.default.state;
  if (pausedMs > 0) namespace.state.queues.pause(pausedMs);
  namespaces.changed(namespace);
  emit({ type: "created", namespace: name, limits: namespace.limits });
  return limitsResult(namespace);
}

/**
 * Marks a namespace as being deleted. The leader completes the deletion (`Namespaces.applyLeaderCommand`). Deleting the
 * namespace again meanwhile is not an error.
 */
function beginDeletion(
  { namespaces, emit }: OperatorContext,
  { namespace: name, id }: Decoded<DeleteNamespace>,
): StoreResult {
  const namespace = existingNamespace(namespaces, name);
  if (id !== 0 && id !== namespace.id) throw refusalOf(RefusalCode.UNKNOWN_NAMESPACE, name);
  if (namespace === namespaces.default) throw invalid("namespace", name, "a namespace other than default");
  if (namespace.isDeleting) return {};
  const { state } = namespace;
  namespace.isDeleting = true;
  state.history = null;
  namespaces.changed(namespace);
  emit({ type: "deleting", namespace: name, leases: state.leases.size, keys: state.keys.size });
  return {};
}

function setNamespaceLimits(
  { namespaces, emit }: OperatorContext,
  { namespace: name, limits }: Decoded<NamespaceChange>,
): StoreResult {
  const namespace = existingNamespace(namespaces, name);
  if (namespace.isDeleting) throw refusalOf(RefusalCode.NAMESPACE_DELETING, name);
  checkLimitChanges(limits, NAMESPACE_LIMIT_RANGES);
  changeLimits(namespace, limits, "operator", emit);
  return limitsResult(namespace);
}

/**
 * Marks a lease as evicted, and with `now` ends it at once. Evicting a client again is not an error while its lease
 * exists.
 */
function evict(
  { namespaces, revision, emit }: OperatorContext,
  { namespace: name, leaseId, now }: Decoded<EvictClient>,
): StoreResult {
  const namespace = existingNamespace(namespaces, name);
  const lease = namespace.state.leases.get(leaseId);
  if (lease === null) throw leaseExpired();
  if (lease.isEvicted && !now) return {};
  lease.isEvicted = true;
  if (now) namespace.state.endLeases([leaseId], ChangeKind.EXPIRED, revision);
  namespaces.changed(namespace);
  emit({ type: "evicted", namespace: name, client: lease.client, now });
  return {};
}

/** Refuses a change that is out of range, or that names a limit which is not in `ranges`. */
export function checkLimitChanges(
  changes: readonly NamedLimit[],
  ranges: Readonly<Record<string, readonly [number, number]>>,
): void {
  for (const { name, value } of changes) {
    const range = Object.hasOwn(ranges, name) ? ranges[name] : undefined;
    if (range === undefined) throw invalid("limit", name, Object.keys(ranges).join(", "));
    checkRange(name, value, ...range);
  }
}

/** Applies `changes`, which the caller must have checked. Lowering a limit removes nothing that already exists. */
export function changeLimits(
  namespace: Namespace,
  changes: readonly NamedLimit[],
  by: "client" | "operator",
  emit: EmitStoreEvent,
): void {
  const before = namespace.limits;
  const after = withLimits(before, changes);
  namespace.state.setLimits(after);
  const names = (Object.keys(after) as (keyof NamespaceLimits)[]).filter((name) => after[name] !== before[name]);
  const changedOf = (limits: NamespaceLimits): Partial<NamespaceLimits> =>
    Object.fromEntries(names.map((name) => [name, limits[name]]));
  if (names.length > 0)
    emit({ type: "limits", namespace: namespace.name, by, from: changedOf(before), to: changedOf(after) });
}

function existingNamespace(namespaces: Namespaces, name: string): Namespace {
  const namespace = namespaces.get(name);
  if (namespace === null) throw refusalOf(RefusalCode.UNKNOWN_NAMESPACE, name);
  return namespace;
}

const refusalOf = (code: RefusalCode, name: string): Refused => new Refused({ code, name: "namespace", value: name });

const limitsResult = ({ limits, state }: Namespace): StoreResult => ({
  limits: { limits: limitList(limits), usedBytes: state.bytes },
});
