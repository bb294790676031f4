/**
 * Says which requests belong on which subject. NATS grants permissions by subject, so these rules
 * decide what each user can do.
 *
 * Invariants:
 * - A request on `.read` in a namespace changes nothing and keeps no lease alive.
 * - A request in a namespace reaches only the built-in store. The state machine belongs to `default`, and so do the
 *   keys that stand in for it in a cluster without one.
 */
import type { ClientRequest } from "../../service/ports/client-listener.ts";
import { DEFAULT_NAMESPACE, isKvFormat } from "../../service/ports/store.ts";
import { priorityOf } from "../../wire/priority.ts";
import { extendedCommands, storeCommands } from "../../wire/store-codec.ts";

export type SubjectKind = "propose" | "read";

/**
 * Returns why a canonical `request` is refused on a subject, or null. `token` is the namespace in
 * the subject, if it has one.
 */
export function subjectProblem(request: ClientRequest, kind: SubjectKind, token: string | null): string | null {
  if (token === DEFAULT_NAMESPACE) return "the namespace default is reached on the subjects without ns.default";
  if (token !== null && !isForNamespaces(request))
    return `the state machine is reached only from the namespace default: in ${token}, use register, submit_extended and store_read`;
  const changes = request.type !== "read" || (token !== null && concernsLease(request.query));
  const proper: SubjectKind = changes ? "propose" : "read";
  return kind === proper ? null : `this request to ${request.type} does not belong on .${kind}, but on .${proper}`;
}

/**
 * Returns why a canonical `request` from another NATS account is refused, or null. No probe of a lease's `presence`
 * reaches that account, so the leader would take the live client for dead.
 */
export function importProblem(request: ClientRequest): string | null {
  if (request.type !== "propose" || isKvFormat(request.command)) return null;
  const target = request.pipelining?.target ?? "machine";
  if (target === "machine") return null;
  return (target === "store" ? storeCommands : extendedCommands).decode(request.command)?.grantLease?.presence
    ? "releaseOnDisconnect works only in the NATS account of the nodes, because their probes do not pass a service import"
    : null;
}

function isForNamespaces(request: ClientRequest): boolean {
  if (request.type === "propose") return request.pipelining?.target === "extended";
  return request.type === "register" || request.store !== undefined;
}

const concernsLease = (query: Uint8Array): boolean => priorityOf(query) !== "bulk";
