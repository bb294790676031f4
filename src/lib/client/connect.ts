/**
 * Clients over NATS, put together from their parts. Law: what was opened is closed, in one call; the link, the time and the
 * dice are the machine's own, unless a simulator hands in others.
 */

import { KvClient } from "../kv/client.ts";
import { connectNats, type NatsOptions } from "../nats/connection.ts";
import { printable } from "../nats/options.ts";
import { proposals, reads } from "../nats/subjects.ts";
import { realClock } from "../platform/real-clock.ts";
import type { Clock } from "../ports/clock.ts";
import type { NatsLink } from "../transport/link-transport.ts";
import { createClientCodec } from "../wire/client-codec.ts";
import { isName } from "../wire/names.ts";
import { invalid } from "./arguments.ts";
import { MembersClient } from "./members-client.ts";
import { createRequester } from "./requester.ts";
import { type CommandClient, type ProposalClient, SessionClient } from "./session-client.ts";
import { SessionPool } from "./session-pool.ts";

const CONCURRENCY_MAX = 1024;

export interface ClientConnectionOptions extends NatsOptions {
  /** Of the cluster. */
  readonly cluster: string;
  /** For each call; after that a command may be UNCERTAIN. Default 5000. Infinity: it is sent again until it is answered. */
  readonly callTimeoutMs?: number;
  /**
   * How many commands may be under way at once, 1 to 1024. Default 1: they are executed in the order of the calls, however
   * many are waiting. More: of two calls that wait at the same time, either may be executed first.
   */
  readonly concurrency?: number;
}

const OPTIONS: Readonly<Record<keyof ClientConnectionOptions, true>> = {
  servers: true,
  cluster: true,
  name: true,
  callTimeoutMs: true,
  concurrency: true,
  timeoutMs: true,
  pingIntervalMs: true,
  user: true,
  pass: true,
  token: true,
  nkeyFile: true,
  credsFile: true,
  tls: true,
  inboxPrefix: true,
};

export interface ClientConnection<Client> {
  readonly client: Client;
  /** What is under way, or comes later, is refused at once: CLIENT_CLOSED, or UNCERTAIN of a command that was sent. */
  close(): Promise<void>;
}

export interface ClientDeps extends Pick<ClientConnectionOptions, "cluster" | "callTimeoutMs" | "concurrency"> {
  /** Closed with the client. */
  readonly link: NatsLink;
  readonly clock: Clock;
  /** From 0 to 1, exclusive. */
  readonly random: () => number;
}

/**
 * A client of the key-value store.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 */
export const connectKv = async (options: ClientConnectionOptions): Promise<ClientConnection<KvClient>> =>
  kvOver(await openLink(options));

/**
 * A client of whatever machine the cluster runs: commands executed exactly once, and reads.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 */
export const connectClient = async (options: ClientConnectionOptions): Promise<ClientConnection<CommandClient>> =>
  clientOver(await openLink(options), (commands) => commands);

/** A client of the key-value store over a link that is there. */
export const kvOver = (deps: ClientDeps): ClientConnection<KvClient> =>
  clientOver(deps, (commands) => new KvClient(commands));

/** A change of members is two commits, and may come while another leader is being elected. */
const MEMBERS_TIMEOUT_MS = 10_000;

/**
 * For whoever looks after a cluster: who its members are and how they do, and to change them. `callTimeoutMs`: default 10,000.
 * @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION
 */
export async function connectMembers(
  options: Omit<ClientConnectionOptions, "concurrency">,
): Promise<ClientConnection<MembersClient>> {
  const { link, cluster, callTimeoutMs: timeoutMs = MEMBERS_TIMEOUT_MS } = await openLink(options);
  const client = new MembersClient({ link, cluster, timeoutMs });
  return {
    client,
    async close() {
      client.close();
      await link.close();
    },
  };
}

async function openLink(options: ClientConnectionOptions): Promise<ClientDeps> {
  checkOptions(options);
  const { cluster, callTimeoutMs, concurrency, ...nats } = options;
  const own = { cluster, link: await connectNats(nats), clock: realClock, random: Math.random };
  return {
    ...own,
    ...(callTimeoutMs === undefined ? {} : { callTimeoutMs }),
    ...(concurrency === undefined ? {} : { concurrency }),
  };
}

/** Checks types at run time too, for JavaScript callers. `connectNats` checks the options of the connection. */
function checkOptions(options: ClientConnectionOptions): void {
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw invalid(
      "options",
      options === null ? "null" : `of type ${typeof options}`,
      "an object with servers and cluster",
    );
  const { cluster, callTimeoutMs = 1, concurrency = 1 } = options;
  if (!isName(cluster)) throw invalid("cluster", printable(cluster), "1 to 64 letters, digits, _ or -");
  if (typeof callTimeoutMs !== "number" || !(callTimeoutMs > 0))
    throw invalid("callTimeoutMs", printable(callTimeoutMs), "ms, above 0");
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX)
    throw invalid("concurrency", printable(concurrency), `1 to ${CONCURRENCY_MAX}`);
  // A warning instead of an error, because a program may pass a larger configuration object.
  const unknown = Object.keys(options).filter((option) => !Object.hasOwn(OPTIONS, option));
  if (unknown.length > 0)
    process.emitWarning(`graft-ts ignores unknown client options: ${unknown.join(", ")}`, {
      code: "GRAFT_UNKNOWN_OPTION",
      detail: `The options are ${Object.keys(OPTIONS).join(", ")}.`,
    });
}

/** A client of whatever machine the cluster runs, over a link that is there. */
export const commandsOver = (deps: ClientDeps): ClientConnection<ProposalClient> =>
  clientOver(deps, (commands) => commands);

function clientOver<Client>(
  { cluster, link, clock, random, callTimeoutMs, concurrency = 1 }: ClientDeps,
  make: (commands: ProposalClient) => Client,
): ClientConnection<Client> {
  const subjects = { propose: proposals(cluster), read: reads(cluster) };
  const requester = createRequester({ link, clusterName: cluster, clock });
  const deps = {
    transport: {
      propose: (bytes: Uint8Array, timeoutMs: number) => requester.request(subjects.propose, bytes, timeoutMs),
      read: (bytes: Uint8Array, timeoutMs: number) => requester.request(subjects.read, bytes, timeoutMs),
      onLeader: (callback: () => void) => requester.onLeader(callback),
      get leaderAnnouncements() {
        return requester.leaderAnnouncements;
      },
    },
    codec: createClientCodec(),
    clock,
    random,
    ...(callTimeoutMs === undefined ? {} : { timeoutMs: callTimeoutMs }),
  };
  const client = make(concurrency === 1 ? new SessionClient(deps) : new SessionPool(deps, concurrency));
  return {
    client,
    async close() {
      requester.close();
      await link.close();
    },
  };
}
