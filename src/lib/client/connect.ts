/** Connects a coordination client to a cluster. */

import { randomInt } from "node:crypto";
import { hostname } from "node:os";
import { type GraftError, invalidOption } from "../errors.ts";
import type { NatsClientConnection } from "../nats/client-connection.ts";
import { adoptNats, connectNats, type NatsLink, type NatsOptions } from "../nats/connection.ts";
import type { Logger } from "../platform/log.ts";
import { realClock } from "../platform/real-clock.ts";
import { checkAbortSignals, linkSignals } from "../platform/signals.ts";
import { emitWarning } from "../platform/stderr.ts";
import { explainTimeout } from "../platform/timeouts.ts";
import { CLIENT_NAME_BYTES_MAX, LEASE_TTL_MS_MAX, LEASE_TTL_MS_MIN } from "../store/limits.ts";
import { persist } from "./calls/store-access.ts";
import { type Graft, type GraftOverDeps, graftOver } from "./graft.ts";
import { checkedLogger } from "./monitor/client-log.ts";
import { checkClientOptions, OPTIONS } from "./session/connect.ts";
import { checkedNamespace, checkInboxOwner } from "./session/namespace.ts";
import { simulatedCaller } from "./simulation-seam.ts";
import { checkedFlag, checkedSignal, checkedWhole } from "./values/arguments.ts";
import { checkedText } from "./values/kv-arguments.ts";

/** The options of `connect`. */
export interface ConnectOptions extends Omit<NatsOptions, "servers" | "name"> {
  /** The name of the cluster. */
  readonly cluster: string;
  /**
   * The id of the cluster, as `graft status --json` shows it. No other cluster of that name is then used, not even a
   * restored one. By default the client stays with the first cluster that serves it, and follows it through a restore.
   */
  readonly clusterId?: string | undefined;
  /**
   * The namespace whose keys, locks and elections the client uses. The operator must have created it. The default is
   * `default`, which always exists and alone reaches the cluster's state machine.
   */
  readonly namespace?: string | undefined;
  /** The NATS servers. The default is the environment variable NATS_URL, or else nats://127.0.0.1:4222. */
  readonly servers?: string | readonly string[] | undefined;
  /** A connection of `nats` 2.x or `@nats-io/transport-node` 3.x, instead of `servers`. The client leaves it open. */
  readonly connection?: NatsClientConnection | undefined;
  /** The name under which NATS and other clients see this client. The default is the host's name and the process id. */
  readonly name?: string | undefined;
  /**
   * For how long the client's claims and ephemeral keys outlive its process. From 200 ms;
   * the default is 5000, or five times the cluster's longest election timeout if that is more.
   */
  readonly ttlMs?: number | undefined;
  /**
   * Ends the client's claims as soon as its connection is gone, if somebody waits for them. A client that is merely cut
   * off may learn of that late, so use this only for work that is fenced. It is refused outside the NATS account of the
   * nodes. The default is false.
   */
  readonly releaseOnDisconnect?: boolean | undefined;
  /**
   * The time limit of each call. The default is 5000, or five times the cluster's longest election timeout if that is
   * more. A command that exceeds it may fail with UNCERTAIN.
   */
  readonly callTimeoutMs?: number | undefined;
  /**
   * The most runs of schedules that this client has under way at once, from 1. Further ones wait, or go to other
   * replicas. By default there is no limit.
   */
  readonly maxRuns?: number | undefined;
  /**
   * Receives a line in English for each change of `state` and each lost claim, and never a value. By default those
   * lines are dropped, and the warnings about jobs and listeners become process warnings.
   */
  readonly logger?: Logger | undefined;
  /** Makes `connect` wait until NATS and the cluster are up, or until the signal aborts. */
  readonly signal?: AbortSignal | undefined;
}

const KNOWN = {
  ...OPTIONS,
  connection: true,
  namespace: true,
  ttlMs: true,
  releaseOnDisconnect: true,
  maxRuns: true,
  logger: true,
  signal: true,
} as const;

const RANDOM_RANGE = 2 ** 47;

/** Returns an unpredictable number in [0, 1). */
export const secureRandom = (): number => randomInt(RANDOM_RANGE) / RANDOM_RANGE;

export const warnOfShortTtl = (message: string): void =>
  emitWarning(message, { type: "GraftWarning", code: "GRAFT_SHORT_TTL" });

/**
 * Connects to a cluster, for its key-value store, locks and elections. Without `signal`, NATS must be up, but the
 * cluster need not be. Inside a replica of `simulate`, it returns a client of the simulated cluster.
 * @throws GraftError INVALID_OPTION, NATS_REFUSED; NATS_UNREACHABLE, or with `signal` the reason of that signal
 * @example
 * const graft = await connect({ cluster: "billing", servers: "nats://localhost:4222" });
 * await graft.locks.request("invoice/42", () => pay(42));
 * await graft.close();
 */
export function connect(options: ConnectOptions): Promise<Graft> {
  return connectWith(options, graftOver);
}

/**
 * Checks the options, opens the connection, and lets `assemble` make the client of them. `cancel` ends the call as
 * `options.signal` does, but does not make it wait for NATS or the cluster.
 */
export async function connectWith(
  options: ConnectOptions,
  assemble: typeof graftOver,
  cancel?: AbortSignal,
  callersOptions: Readonly<Record<string, true>> = {},
): Promise<Graft> {
  checkAbortSignals();
  checkClientOptions(options, { ...KNOWN, ...callersOptions });
  const {
    cluster,
    clusterId,
    namespace,
    connection,
    ttlMs,
    releaseOnDisconnect,
    callTimeoutMs,
    maxRuns,
    logger,
    signal,
    ...nats
  } = options;
  const { name = `${hostname()}:${process.pid}` } = nats;
  checkedText("name", name, 0, CLIENT_NAME_BYTES_MAX);
  checkedSignal(signal);
  if (connection !== undefined && nats.servers !== undefined)
    throw invalidOption("servers", nats.servers, "either servers or connection");
  const settings = {
    cluster,
    clusterId,
    namespace: checkedNamespace(namespace),
    name,
    ...checkedClientSettings(options),
    onShortTtl: warnOfShortTtl,
    onUnnoticed: ({ message, code }: GraftError) => emitWarning(message, { type: "GraftWarning", code }),
    ...(callTimeoutMs === undefined ? {} : { callTimeoutMs }),
  };
  checkInboxOwner(cluster, settings.namespace, nats.inboxPrefix);
  const servers = nats.servers ?? (process.env.NATS_URL || "nats://127.0.0.1:4222");
  // A simulation has defaults of its own for the options that were left out.
  let graft = simulatedCaller()?.connect({ ...settings, name: nats.name, releaseOnDisconnect }) as Graft | undefined;
  const ended = linkSignals(signal, cancel);
  const openLink = (access: NatsOptions): Promise<NatsLink> =>
    signal === undefined ? connectNats(access, cancel) : waitForNats(cluster, access, ended.signal);
  try {
    if (graft === undefined) {
      const link = connection === undefined ? await openLink({ ...nats, servers, name }) : adoptNats(connection);
      graft = assemble({ ...settings, link, clock: realClock, random: secureRandom });
    }
    if (signal !== undefined) await graft.reachCluster(ended.signal);
    return graft;
  } catch (error) {
    await graft?.close();
    throw error;
  } finally {
    ended.unlink();
  }
}

async function waitForNats(cluster: string, options: NatsOptions, signal: AbortSignal): Promise<NatsLink> {
  let cause: unknown = "NATS has not answered";
  const attempt = async (): Promise<NatsLink> => {
    const link = await connectNats(options, signal).catch((error: unknown) => {
      if (!signal.aborted) cause = error;
      throw error;
    });
    if (signal.aborted) await link.close(); // Nobody waits for the link any more.
    return link;
  };
  try {
    return await persist(attempt, realClock, signal);
  } catch (error) {
    explainTimeout(error, signal, `a connection to the cluster ${cluster}`, cause);
    throw error;
  }
}

type ClientSettings = Required<Pick<GraftOverDeps, "ttlMs" | "releaseOnDisconnect" | "maxRuns" | "logger">>;

/** Checks the options that a simulated client has too. */
export const checkedClientSettings = ({ ttlMs, maxRuns, ...given }: Partial<ConnectOptions>): ClientSettings => ({
  ttlMs: ttlMs === undefined ? undefined : checkedWhole("ttlMs", ttlMs, LEASE_TTL_MS_MIN, LEASE_TTL_MS_MAX),
  releaseOnDisconnect: checkedFlag("releaseOnDisconnect", given.releaseOnDisconnect),
  maxRuns: maxRuns === undefined ? undefined : checkedWhole("maxRuns", maxRuns, 1, Number.MAX_SAFE_INTEGER),
  logger: checkedLogger(given.logger),
});
