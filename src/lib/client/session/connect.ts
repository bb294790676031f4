/**
 * Connects clients to a cluster over NATS. Each connection has one `close` method that releases everything it opened.
 * Clients use the real clock and `Math.random`, unless the simulator passes its own.
 */

import { invalidOption } from "../../errors.ts";
import { typeName } from "../../given-value.ts";
import { connectNats, type NatsOptions } from "../../nats/connection.ts";
import type { NatsLink } from "../../nats/link.ts";
import { NATS_ACCESS_OPTIONS } from "../../nats/option-checks.ts";
import { proposals, reads } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { realClock } from "../../platform/real-clock.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { warnOfIgnored } from "../../platform/unknown-options.ts";
import { REMOVAL_TIMEOUT_MS } from "../../raft/ports/members.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { isClientResponse } from "../../wire/client-batches.ts";
import { createCallerCodec } from "../../wire/client-codec.ts";
import { isName } from "../../wire/names.ts";
import { isRefusedBySimulation, neverSettled } from "../simulation-seam.ts";
import { SessionActivity } from "./activity.ts";
import { KvClient } from "./kv-client.ts";
import { MembersClient } from "./members-client.ts";
import { Requester } from "./requester.ts";
import {
  type CommandClient,
  type ProposalClient,
  SessionClient,
  type SessionClientDeps,
  storeClientOf,
} from "./session-client.ts";

/** The options of `connectClient`, `connectKv` and `connectMembers`. */
export interface ClientConnectionOptions extends NatsOptions {
  /** The name of the cluster. */
  readonly cluster: string;
  /**
   * The id of the cluster, as `graft status --json` shows it. No other cluster of that name is then used, not even a
   * restored one. By default the client stays with the first cluster that serves it, and follows it through a restore.
   */
  readonly clusterId?: string | undefined;
  /**
   * The time limit of each call. A command that exceeds the limit may fail with UNCERTAIN. The default is
   * 5000, or five times the cluster's longest election timeout if that is more. With Infinity, a request is
   * retried until it is answered.
   */
  readonly callTimeoutMs?: number | undefined;
}

export const OPTIONS: Readonly<Record<keyof ClientConnectionOptions, true>> = {
  ...NATS_ACCESS_OPTIONS,
  cluster: true,
  clusterId: true,
  name: true,
  callTimeoutMs: true,
};

/** A client, and the function that closes its connection. */
export interface ClientConnection<Client> {
  readonly client: Client;
  /**
   * Closes the connection. Pending and later calls reject with CLIENT_CLOSED, or with UNCERTAIN if the command was
   * already sent.
   */
  close(): Promise<void>;
}

export interface ClientDeps extends Pick<ClientConnectionOptions, "cluster" | "clusterId" | "callTimeoutMs"> {
  /** The name under which the leader reports the client's load. */
  readonly name?: string | undefined;
  /** The client's namespace. If it is absent, the namespace `default` is used. */
  readonly namespace?: string;
  /** The prefix of the reply subjects, each of which adds one token. The default is a new inbox. */
  readonly inbox?: string;
  /** The link is closed together with the client. */
  readonly link: NatsLink;
  readonly clock: Clock;
  /** Returns a number in [0, 1). */
  readonly random: () => number;
  readonly activity?: SessionActivity;
}

/**
 * Connects a client to the built-in key-value store of a cluster.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 * @example
 * const { client: kv, close } = await connectKv({ servers: "nats://localhost:4222", cluster: "app", name: "web" });
 * await kv.put("greeting", Buffer.from("hello"));
 * await close();
 */
export const connectKv = async (options: ClientConnectionOptions): Promise<ClientConnection<KvClient>> =>
  kvOver(await openLink(options));

/**
 * Connects a client to a cluster that runs any state machine. The client executes commands exactly once, and runs
 * queries.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 * @example
 * const { client, close } = await connectClient({ servers: "nats://localhost:4222", cluster: "app", name: "web" });
 * const { index, result } = await client.execute(Buffer.from("increment"));
 * await close();
 */
export const connectClient = async (options: ClientConnectionOptions): Promise<ClientConnection<CommandClient>> =>
  commandsOver(await openLink(options));

/** Creates a key-value client over an existing link. */
export function kvOver(deps: ClientDeps): ClientConnection<KvClient> {
  const { client, close } = commandsOver(deps);
  return { client: new KvClient(storeClientOf(client)), close };
}

/** The default time limit of `list` and `lead`, which may have to wait for an election. */
const MEMBERS_TIMEOUT_MS = 10_000;

/**
 * Connects an administration client, which lists and changes the members of a cluster. `callTimeoutMs` defaults to
 * 10,000, and for `remove` to 20,000.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 * @example
 * const { client, close } = await connectMembers({ servers: "nats://localhost:4222", cluster: "app", name: "admin" });
 * console.table((await client.list()).members);
 * await close();
 */
export async function connectMembers(options: ClientConnectionOptions): Promise<ClientConnection<MembersClient>> {
  const { link, cluster, clusterId, callTimeoutMs } = await openLink(options);
  const client = new MembersClient({
    link,
    cluster,
    clusterId,
    timeoutMs: callTimeoutMs ?? MEMBERS_TIMEOUT_MS,
    removalTimeoutMs: callTimeoutMs ?? REMOVAL_TIMEOUT_MS,
  });
  return {
    client,
    async close() {
      client.close();
      await link.close();
    },
  };
}

async function openLink(options: ClientConnectionOptions): Promise<ClientDeps> {
  checkClientOptions(options);
  if (isRefusedBySimulation(realClock)) return neverSettled();
  const { cluster, clusterId, callTimeoutMs, ...nats } = options;
  const link = await connectNats(nats);
  return { cluster, clusterId, name: nats.name, callTimeoutMs, link, clock: realClock, random: Math.random };
}

/** Checks types at run time too, for JavaScript callers. `connectNats` checks the options of the connection. */
export function checkClientOptions(
  options: Pick<ClientConnectionOptions, "cluster" | "clusterId" | "callTimeoutMs">,
  known: Readonly<Record<string, true>> = OPTIONS,
): void {
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw invalidOption("options", typeName(options), "an object with servers and cluster");
  const { cluster, clusterId, callTimeoutMs = 1 } = options;
  if (!isName(cluster)) throw invalidOption("cluster", cluster, "1 to 64 letters, digits, _ or -");
  if (clusterId !== undefined && !isName(clusterId))
    throw invalidOption("clusterId", clusterId, "the id of a cluster, as graft status --json shows it");
  if (typeof callTimeoutMs !== "number" || !(callTimeoutMs > 0))
    throw invalidOption("callTimeoutMs", callTimeoutMs, "ms, above 0");
  if ("connection" in known && Reflect.get(options, "connection") !== undefined)
    for (const option of Object.keys(NATS_ACCESS_OPTIONS))
      if (option !== "servers" && Reflect.get(options, option) !== undefined)
        warnOfIgnored(option, "the given connection has its own settings");
  // This is a warning instead of an error, because a program may pass a larger configuration object.
  const unknown = Object.keys(options).filter((option) => !Object.hasOwn(known, option));
  if (unknown.length > 0)
    emitWarning(`graft-ts ignores unknown client options: ${unknown.join(", ")}`, {
      code: "GRAFT_UNKNOWN_OPTION",
      detail: `The options are ${Object.keys(known).join(", ")}.`,
    });
}

/** Creates a client for any state machine over an existing link. */
export function commandsOver({
  cluster,
  clusterId,
  namespace = DEFAULT_NAMESPACE,
  name,
  inbox,
  link,
  clock,
  random,
  callTimeoutMs,
  activity = new SessionActivity(cluster, clock),
}: ClientDeps): ClientConnection<ProposalClient> {
  const subjects = { propose: proposals(cluster, namespace), read: reads(cluster, namespace) };
  const onMoved = (from: string, to: string): void => activity.onClusterChange(from, to);
  const requester = new Requester({
    link,
    clusterName: cluster,
    namespace,
    name,
    inbox,
    route: activity.route,
    pin: { clusterId, onMoved },
    clock,
    timing: activity.timing,
    onListener: (node) => activity.noteLeader(node),
    isAnswer: isClientResponse,
  });
  activity.reachability.follow(link);
  const deps: SessionClientDeps = {
    transport: {
      cluster,
      namespace: namespace === DEFAULT_NAMESPACE ? undefined : namespace,
      propose: (bytes, timeoutMs, options) => requester.request(subjects.propose, bytes, timeoutMs, options),
      read: (bytes, timeoutMs, options) => requester.request(subjects.read, bytes, timeoutMs, options),
      pingLeader: () => requester.pingLeader(),
      onLeader: (callback) => requester.onLeader(callback),
      get leaderAnnouncements() {
        return requester.leaderAnnouncements;
      },
      get orderedBytesMax() {
        return requester.orderedBytesMax;
      },
    },
    codec: createCallerCodec(),
    clock,
    random,
    activity,
    ...(callTimeoutMs === undefined ? {} : { timeoutMs: callTimeoutMs }),
  };
  return {
    client: new SessionClient(deps),
    async close() {
      requester.close();
      await link.close();
    },
  };
}
