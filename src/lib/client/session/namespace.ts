/** The checks, inboxes and errors of a client whose namespace is not `default`. */
import { type GraftError, invalidOption } from "../../errors.ts";
import type { NatsLink } from "../../nats/link.ts";
import { isNamespaceInbox, namespaceInboxes } from "../../nats/subjects.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { isName } from "../../wire/names.ts";

/** @throws GraftError INVALID_OPTION */
export function checkedNamespace(namespace: unknown = DEFAULT_NAMESPACE): string {
  if (!isName(namespace)) throw invalidOption("namespace", namespace, "1 to 64 letters, digits, _ or -");
  return namespace;
}

/**
 * @throws GraftError INVALID_OPTION if `inboxPrefix` lies among the inboxes of another namespace,
 * where no node would answer
 */
export function checkInboxOwner(cluster: string, namespace: string, inboxPrefix: unknown): void {
  if (typeof inboxPrefix !== "string" || !isNamespaceInbox(`${inboxPrefix}.`)) return;
  const own = namespaceInboxes(cluster, namespace);
  if (namespace === DEFAULT_NAMESPACE)
    throw invalidOption("inboxPrefix", inboxPrefix, "a subject outside graft-ns.>, unless a namespace is given");
  if (!`${inboxPrefix}.`.startsWith(own))
    throw invalidOption("inboxPrefix", inboxPrefix, `a subject under ${own}> or outside graft-ns.>`);
}

/** Returns a unique subject to which nodes send replies for `namespace`. The link's inbox prefix stays part of it. */
export function newInboxIn(link: NatsLink, cluster: string, namespace: string): string {
  const inbox = link.newInbox();
  const own = namespaceInboxes(cluster, namespace);
  return namespace === DEFAULT_NAMESPACE || inbox.startsWith(own) ? inbox : own + inbox;
}

export const machineUnavailable = (namespace: string): GraftError =>
  invalidOption("namespace", namespace, "default, because only that namespace reaches the state machine");

/**
 * The error for a client that reaches the cluster through an import from another NATS account. A node answers a
 * namespace only on that namespace's inboxes, and NATS hides the real inbox of a request that crosses accounts.
 */
export const namespaceImported = (namespace: string): GraftError =>
  invalidOption(
    "namespace",
    namespace,
    "default, because no other namespace is served through an import from another NATS account",
  );
