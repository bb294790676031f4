/**
 * Builds and parses the NATS subjects of a cluster (protocol `raft`).
 *
 *     graft.<cluster>.from.<id>.all             broadcast frames of <id>
 *     graft.<cluster>.from.<id>.to.<id>         frames of <id> for one node
 *     graft.<cluster>.from.<id>.applied         digests of the entries that <id> has applied, for comparison
 *     graft.<cluster>.form.<id>                 formation messages of <id>
 *     graft-alive.<cluster>.<id>                only <id> subscribes, so a 503 means that <id> is gone
 *     graft.<cluster>.propose, .read            client requests; leaders and candidates subscribe in a queue group
 *     graft.<cluster>.propose.<id>, .read.<id>  client requests for <id>, after it has announced that it listens
 *     graft.<cluster>.who                       discovery; every node that listens to clients replies
 *     graft.<cluster>.ns.<namespace>.propose    and .read, .propose.<id>, .read.<id>, .who:
 *                                               the same for a namespace's clients
 *     graft-ns.<cluster>.<namespace>.>          the replies and probes to those clients, and nothing else
 *     graft.<cluster>.members                   administration requests to list and change the members
 *     graft.<cluster>.events.<id>               events of <id>: it listens, roll calls, reasons for leader changes
 *     graft.<cluster>.operator.<verb>[.<id>]    the operator's requests, to all nodes or to <id>
 *     graft-operator.<cluster>.<random>         the replies to the operator, which clients may not read
 *     graft.disconnect                          disconnect events, which only the server publishes
 *
 * The sender is part of the subject, so that server permissions can stop one node from impersonating another. Only
 * names that pass `isName` become part of a subject.
 */
import { DEFAULT_NAMESPACE } from "../service/ports/store.ts";
import { checkedName, isName } from "../wire/names.ts";

/** The sender and the receiver that a subject names. */
export interface Addresses {
  readonly cluster: string;
  readonly from: string;
  /** null for a broadcast. */
  readonly to: string | null;
}

export const fromAll = (cluster: string, id: string): string => `${fromOf(cluster, id)}.all`;

export const fromTo = (cluster: string, from: string, to: string): string =>
  `${fromOf(cluster, from)}.to.${checkedName(to)}`;

/** The subject on which `id` publishes digests of the entries that it has applied. */
export const appliedBy = (cluster: string, id: string): string => `${fromOf(cluster, id)}.applied`;

/** Matches the frames and digests of all nodes. Observers subscribe to it. */
export const subscriptionToAllFrom = (cluster: string): string => `graft.${checkedName(cluster)}.from.>`;

/** Returns the sender of an `applied` subject, or null for any other subject. */
export function appliedSender(subject: string): string | null {
  const [graft, , token, id, kind, ...rest] = subject.split(".");
  return graft === "graft" && token === "from" && kind === "applied" && rest.length === 0 && isName(id) ? id : null;
}

/** Matches the broadcasts of all nodes. */
export const subscriptionToAll = (cluster: string): string => `graft.${checkedName(cluster)}.from.*.all`;

/** Matches the frames that are addressed to `id`. */
export const subscriptionToOne = (cluster: string, id: string): string =>
  `graft.${checkedName(cluster)}.from.*.to.${checkedName(id)}`;

/** The subject on which `id` publishes its formation messages. */
export const formationSubject = (cluster: string, id: string): string =>
  `graft.${checkedName(cluster)}.form.${checkedName(id)}`;

/** Matches the formation messages of all nodes. */
export const subscriptionToFormation = (cluster: string): string => `graft.${checkedName(cluster)}.form.*`;

/** Returns the sender of a formation subject, or null for any other subject. */
export const formationSender = (subject: string): string | null => senderOf(subject, "form");

/**
 * Matches everything sent in the name of `id`. With echo turned off, `id` receives here only what another process sent.
 */
export const subscriptionToOwnName = (cluster: string, id: string): string => `${fromOf(cluster, id)}.>`;

/** This subject is outside `graft.>`, so that an observer of `graft.>` is not mistaken for a live node. */
export const liveness = (cluster: string, id: string): string =>
  `graft-alive.${checkedName(cluster)}.${checkedName(id)}`;

/** All clusters share this subject, so a server that maps its disconnect events here needs no cluster names. */
export const DISCONNECTS = "graft.disconnect";

/** In place of a namespace, this makes a subject match all namespaces except `default`. */
export const ANY_NAMESPACE = "*";

function clientRoot(cluster: string, namespace: string): string {
  if (namespace === DEFAULT_NAMESPACE) return `graft.${checkedName(cluster)}`;
  return `graft.${checkedName(cluster)}.ns.${namespace === ANY_NAMESPACE ? namespace : checkedName(namespace)}`;
}

/** The subject on which clients register and propose. */
export const proposals = (cluster: string, namespace = DEFAULT_NAMESPACE): string =>
  `${clientRoot(cluster, namespace)}.propose`;

/** The subject on which clients read. */
export const reads = (cluster: string, namespace = DEFAULT_NAMESPACE): string =>
  `${clientRoot(cluster, namespace)}.read`;

/** The subject on which clients discover the node that listens to them. */
export const whoListens = (cluster: string, namespace = DEFAULT_NAMESPACE): string =>
  `${clientRoot(cluster, namespace)}.who`;

/** Returns the token after `ns` in the subject of a client's request, or null if the subject has no such part. */
export function namespaceTokenOf(subject: string): string | null {
  const at = subject.indexOf(".", "graft.".length);
  if (!subject.startsWith(".ns.", at)) return null;
  const start = at + ".ns.".length;
  return subject.slice(start, subject.indexOf(".", start));
}

const NAMESPACE_INBOXES = "graft-ns.";

/** The prefix of all subjects on which the clients of a namespace receive replies and probes. It ends with a dot. */
export const namespaceInboxes = (cluster: string, namespace: string): string =>
  `${NAMESPACE_INBOXES}${cluster}.${namespace}.`;

export const isNamespaceInbox = (subject: string): boolean => subject.startsWith(NAMESPACE_INBOXES);

/**
 * Half of a server's default `max_control_line`. A server does not announce that limit, and disconnects
 * a client that exceeds it.
 */
export const REPLY_BYTES_MAX = 2048;

/** Finds a space, a control character, the replacement for a byte that was not UTF-8, an empty token or a wildcard. */
const NOT_LITERAL = /[ \p{Cc}\uFFFD]|(?:^|\.)[*>]?(?:\.|$)/u;

/**
 * Returns whether a subject that somebody else has chosen can be published as it arrived. NATS passes any bytes on as a
 * reply subject, and each byte that is not UTF-8 would go back as three.
 */
const isPublishable = (subject: string): boolean =>
  Buffer.byteLength(subject) <= REPLY_BYTES_MAX && !NOT_LITERAL.test(subject);

/**
 * Returns whether a node may publish to a subject that a client of `namespace` has named. NATS checks no permission on
 * a reply subject, so a client could otherwise make a node write into the inboxes of another namespace.
 */
export const mayReplyTo = (cluster: string, namespace: string, subject: string): boolean =>
  isPublishable(subject) &&
  (namespace === DEFAULT_NAMESPACE
    ? isInbox(subject) && !isNamespaceInbox(subject)
    : subject.startsWith(namespaceInboxes(cluster, namespace)));

/**
 * Returns whether a node may answer a client's request. NATS also delivers subjects such as `ns.*.read`,
 * which name no namespace.
 */
export function isAnswerable(cluster: string, { subject, reply }: { subject: string; reply: string }): boolean {
  const token = namespaceTokenOf(subject);
  if (token === null) return mayReplyTo(cluster, DEFAULT_NAMESPACE, reply);
  return isName(token) && reply.startsWith(namespaceInboxes(cluster, token)) && isPublishable(reply);
}

/** NATS gives a request from another account a reply subject of its own, with a prefix that no client may use. */
export const isImported = (reply: string): boolean => reply.startsWith("_R_.") && isPublishable(reply);

/** The subject for requests to list and change the members. */
export const members = (cluster: string): string => `graft.${checkedName(cluster)}.members`;

/** The subject of an operator's request to the node `id`, or to all nodes if `id` is null. */
export const operatorRequest = (cluster: string, verb: string, id: string | null): string =>
  `graft.${checkedName(cluster)}.operator.${checkedName(verb)}${id === null ? "" : `.${checkedName(id)}`}`;

/** Matches the operator's requests to all nodes, and those to `id`. */
export const subscriptionsToOperator = (cluster: string, id: string): string[] => [
  `graft.${checkedName(cluster)}.operator.*`,
  `graft.${checkedName(cluster)}.operator.*.${checkedName(id)}`,
];

/** Returns the verb in the subject of an operator's request. */
export const operatorVerb = (subject: string): string => subject.split(".")[3] ?? "";

/** A subject on which the operator receives replies. It is outside `_INBOX.>`, to which clients may subscribe. */
export const operatorInbox = (cluster: string, token: string): string =>
  `graft-operator.${checkedName(cluster)}.${token}`;

export const isOperatorInbox = (cluster: string, subject: string): boolean =>
  subject.startsWith(operatorInbox(cluster, "")) && isPublishable(subject);

/** The subject on which `id` publishes its events. */
export const events = (cluster: string, id: string): string =>
  `graft.${checkedName(cluster)}.events.${checkedName(id)}`;

/** Returns the variant of `subject` (`proposals` or `reads`) that only `id` receives. */
export const directSubject = (id: string, subject: string): string => `${subject}.${checkedName(id)}`;

/** Returns the sender of an event subject, or null for any other subject. */
export const eventSender = (subject: string): string | null => senderOf(subject, "events");

/** Matches the events of all nodes. */
export const subscriptionToEvents = (cluster: string): string => `graft.${checkedName(cluster)}.events.*`;

/**
 * The queue group for client requests. NATS delivers a request to one member, even if two leaders or duplicate nodes
 * subscribe.
 */
export const LEADERS = "leader";

/**
 * Returns whether a node may ever reply to `subject`. A reply must never land on the cluster's own subjects
 * or on system subjects. The store checks presence subjects with this, so its answers must stay as
 * released. See also `mayReplyTo`.
 */
export const isInbox = (subject: string): boolean => subject !== "" && !/^(graft|graft-alive|\$[^.]*)\./.test(subject);

/** Parses the subject of a frame. Returns null for any other subject. */
export function parseSubject(subject: string): Addresses | null {
  const [graft, cluster, token, from, kind, to, ...rest] = subject.split(".");
  if (graft !== "graft" || token !== "from" || !isName(cluster) || !isName(from) || rest.length > 0) return null;
  if (kind === "all" && to === undefined) return { cluster, from, to: null };
  return kind === "to" && isName(to) ? { cluster, from, to } : null;
}

/** Returns the id in `graft.<cluster>.<token>.<id>`, or null. */
function senderOf(subject: string, token: string): string | null {
  const [graft, , actual, id, ...rest] = subject.split(".");
  return graft === "graft" && actual === token && rest.length === 0 && isName(id) ? id : null;
}

const fromOf = (cluster: string, id: string): string => `graft.${checkedName(cluster)}.from.${checkedName(id)}`;
