/** Names the rights that one set of NATS permissions has and another lacks, such as writing to a namespace. */
import {
  clientPermissions,
  type NatsPermissions,
  nodePermissions,
  operatorPermissions,
} from "../../../lib/operations/nats-config/permissions.ts";
import type { Direction } from "./logins.ts";
import { type NatsConfigMessage, natsConfigText as text } from "./text.ts";

interface Right {
  readonly description: NatsConfigMessage;
  /** All subjects that come with the right. */
  readonly permissions: NatsPermissions;
}

export const NO_PERMISSIONS: NatsPermissions = { publish: [], subscribe: [] };

const DIRECTIONS: readonly Direction[] = ["publish", "subscribe"];

/** These match the subjects that stand for a right, after the prefix `graft.<cluster>.`. */
const CLIENT_SUBJECT = /^(?:ns\.(?<namespace>[\w-]+)\.)?(?<verb>propose|read)$/;
const NODE_SUBJECT = /^from\.(?<id>[\w-]+)\.>$/;
const OPERATOR_SUBJECT = "operator.>";

/** Describes what `permissions` allow and `others` do not. Subjects that belong to no such right are listed. */
export function rightsOnlyIn(
  permissions: NatsPermissions,
  others: NatsPermissions,
  cluster: string,
): NatsConfigMessage[] {
  const extra = {
    publish: notCovered(permissions.publish, others.publish),
    subscribe: notCovered(permissions.subscribe, others.subscribe),
  };
  const rights = rightsOf(extra.publish, cluster);
  const remaining = DIRECTIONS.flatMap((direction) => {
    const explained = rights.flatMap((right) => right.permissions[direction]);
    const subjects = notCovered(extra[direction], explained);
    return subjects.length === 0 ? [] : [text(`right.${direction}`, { subjects: subjects.join(", ") })];
  });
  return [...rights.map(({ description }) => description), ...remaining];
}

/** Returns the same permissions for a cluster of another name. */
export function inCluster({ publish, subscribe }: NatsPermissions, from: string, to: string): NatsPermissions {
  const renamed = (subject: string): string =>
    subject.replace(/^(graft(?:-\w+)?)\.([\w-]+)\./, (prefix, root, name) =>
      name === from ? `${root}.${to}.` : prefix,
    );
  return { publish: publish.map(renamed), subscribe: subscribe.map(renamed) };
}

function rightsOf(published: readonly string[], cluster: string): Right[] {
  const prefix = `graft.${cluster}.`;
  const subjects = published.filter((subject) => subject.startsWith(prefix)).map((one) => one.slice(prefix.length));
  const rights = namespaceRights(subjects, cluster);
  for (const subject of subjects) {
    const id = NODE_SUBJECT.exec(subject)?.groups?.id;
    if (id !== undefined)
      rights.push({ description: text("right.node", { id }), permissions: nodePermissions(cluster, id) });
    if (subject === OPERATOR_SUBJECT)
      rights.push({ description: text("right.operator"), permissions: operatorPermissions(cluster) });
  }
  return rights;
}

function namespaceRights(subjects: readonly string[], cluster: string): Right[] {
  const accessByNamespace = new Map<string, "read" | "write" | "readWrite">();
  for (const subject of subjects) {
    const { namespace = "default", verb } = CLIENT_SUBJECT.exec(subject)?.groups ?? {};
    if (verb === undefined) continue;
    const access = verb === "read" ? "read" : "write";
    accessByNamespace.set(namespace, accessByNamespace.has(namespace) ? "readWrite" : access);
  }
  return [...accessByNamespace].map(([namespace, access]) => ({
    description: text(`right.${access}`, { namespace }),
    permissions: clientPermissions(cluster, namespace, access === "read"),
  }));
}

function notCovered(subjects: readonly string[], allowed: readonly string[]): string[] {
  const exact = new Set(allowed);
  return [...new Set(subjects)].filter((one) => !exact.has(one) && !allowed.some((pattern) => covers(pattern, one)));
}

/** Returns whether `pattern` matches all that `subject` matches. Both may have wildcards. */
function covers(pattern: string, subject: string): boolean {
  const wanted = pattern.split(".");
  const tokens = subject.split(".");
  for (const [index, token] of tokens.entries()) {
    if (wanted[index] === ">") return true;
    if (wanted[index] !== token && (wanted[index] !== "*" || token === ">")) return false;
  }
  return wanted.length === tokens.length;
}
