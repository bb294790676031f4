/** Works out the users of a NATS server for a cluster's nodes, clients and operator. It does no I/O. */
import { invalidOption, isRecord } from "../../errors.ts";
import { optionalOptions } from "../../platform/optional-options.ts";
import { checkedStoreOptions } from "../../platform/unknown-options.ts";
import { isName } from "../../wire/names.ts";
import { clientPermissions, type NatsPermissions, nodePermissions, operatorPermissions } from "./permissions.ts";
import { configurationText } from "./text.ts";

/** The access of one NATS user to one namespace. */
export interface NamespaceAccess {
  /** The namespace, or "default". */
  readonly namespace: string;
  /** The user can only read, watch and observe. */
  readonly readOnly?: boolean;
  /**
   * The default is the name of the namespace, followed by `-reader` if the user can only read. A user that is named
   * here may occur several times, or be a node or the operator, and then has all those permissions.
   */
  readonly user?: string;
}

export interface NatsConfigOptions {
  /** The name of the cluster. The default is "graft". */
  readonly cluster?: string;
  /** The ids of the nodes, which are also the names of their users. The default is n1, n2 and n3. */
  readonly nodes?: readonly string[];
  /** The users of the applications. The default is the user `client` of the namespace `default`. */
  readonly clients?: readonly NamespaceAccess[];
  /** The name of the operator's user. The default is "admin". */
  readonly operator?: string;
  /** How the users log in. The default is "nkey". */
  readonly login?: "nkey" | "password";
}

export interface NatsUser extends NatsPermissions {
  readonly name: string;
  /** The variable from which the server takes the user's public nkey or password. */
  readonly variable: string;
}

export interface NatsConfig {
  /** The accounts and users, in the format of a nats-server's configuration file. It holds no secret. */
  readonly text: string;
  readonly users: readonly NatsUser[];
}

export const DEFAULT_NODES: readonly string[] = ["n1", "n2", "n3"];
export const DEFAULT_CLIENTS: readonly NamespaceAccess[] = [{ namespace: "default", user: "client" }];

/** The most nodes, and the most entries of `clients`. */
const NATS_USERS_MAX = 10_000;

const NAME = "1 to 64 letters, digits, _ or -";

/** Permissions for a user. `isNamed` is false if the user's name was derived from a namespace. */
interface Role extends NatsPermissions {
  readonly user: string;
  readonly isNamed: boolean;
}

/**
 * Returns the accounts and permissions of a nats-server on which no user can speak as another, or read the
 * replies of another namespace.
 * @throws GraftError INVALID_OPTION
 * @example
 * const { text } = natsConfig({
 *   cluster: "billing", clients: [{ namespace: "shop" }, { namespace: "shop", readOnly: true }]
 * });
 * console.log(text);
 */
export function natsConfig(options?: NatsConfigOptions): NatsConfig {
  const given = optionalOptions("options", options, "an object");
  const {
    cluster = "graft",
    nodes = DEFAULT_NODES,
    clients = DEFAULT_CLIENTS,
    operator = "admin",
    login = "nkey",
  } = checkedStoreOptions("natsConfig", given, ["cluster", "nodes", "clients", "operator", "login"]);
  checkName("cluster", cluster);
  checkName("operator", operator);
  if (login !== "nkey" && login !== "password") throw invalidOption("login", login, '"nkey" or "password"');
  checkList("nodes", nodes, 1);
  checkList("clients", clients, 0);
  for (const id of nodes) checkName("nodes", id);
  const twice = [...nodes, operator].sort().find((name, at, all) => name === all[at + 1]);
  if (twice !== undefined) throw invalidOption("nodes", twice, "a different name for each node and for the operator");
  const roles = [
    ...nodes.map((id) => ({ user: id, isNamed: true, ...nodePermissions(cluster, id) })),
    ...Array.from(clients, (access) => clientRole(cluster, access)),
    { user: operator, isNamed: true, ...operatorPermissions(cluster) },
  ];
  const users = usersOf(roles, login);
  return { text: configurationText(cluster, users, login), users };
}

function checkName(option: string, name: unknown): void {
  if (!isName(name)) throw invalidOption(option, name, NAME);
}

function checkList(option: string, list: unknown, lengthMin: number): void {
  if (!Array.isArray(list) || list.length < lengthMin || list.length > NATS_USERS_MAX)
    throw invalidOption(option, list, `an array of ${lengthMin} to ${NATS_USERS_MAX} entries`);
}

function clientRole(cluster: string, access: NamespaceAccess): Role {
  if (!isRecord(access as unknown)) throw invalidOption("clients", access, "objects with a namespace");
  checkedStoreOptions("natsConfig", access, ["namespace", "readOnly", "user"]);
  const { namespace, readOnly = false, user } = access;
  checkName("namespace", namespace);
  if (typeof readOnly !== "boolean") throw invalidOption("readOnly", readOnly, "true or false");
  if (user !== undefined) checkName("user", user);
  return {
    user: user ?? (readOnly ? `${namespace}-reader` : namespace),
    isNamed: user !== undefined,
    ...clientPermissions(cluster, namespace, readOnly),
  };
}

/**
 * Two roles share a user only on request. Otherwise a namespace called `admin` would get the operator's permissions.
 */
function usersOf(roles: readonly Role[], login: string): NatsUser[] {
  const byVariable = new Map<string, Role>();
  for (const role of roles) {
    const variable = `GRAFT_${login}_${role.user}`.toUpperCase().replaceAll("-", "_");
    const other = byVariable.get(variable);
    if (other !== undefined && !(other.user === role.user && other.isNamed && role.isNamed))
      throw invalidOption("user", role.user, "a name that differs from all other users in more than case, _ and -");
    byVariable.set(variable, {
      ...role,
      publish: [...new Set([...(other?.publish ?? []), ...role.publish])],
      subscribe: [...new Set([...(other?.subscribe ?? []), ...role.subscribe])],
    });
  }
  return [...byVariable].map(([variable, { user, publish, subscribe }]) => ({
    name: user,
    variable,
    publish,
    subscribe,
  }));
}
