/**
 * The client side of a `RaftNode`. Its commands and reads go to the leader over NATS in a session of their own, like
 * those of any other client. The first call opens the connection.
 */

import { secureRandom, warnOfShortTtl } from "../client/connect.ts";
import { Graft } from "../client/graft.ts";
import { SessionActivity } from "../client/session/activity.ts";
import { type ClientConnection, commandsOver } from "../client/session/connect.ts";
import type { Outcome, ProposalClient } from "../client/session/session-client.ts";
import { clientClosed, GraftError, invalidOption, isGraftError } from "../errors.ts";
import { adoptNats, connectNats, type NatsLink } from "../nats/connection.ts";
import { securityFor } from "../nats/credentials.ts";
import type { NatsAccess } from "../nats/security.ts";
import type { Logger } from "../platform/log.ts";
import { realClock } from "../platform/real-clock.ts";
import type { NodeId } from "../raft/core/types.ts";
import type { Consistency } from "../service/ports/client-listener.ts";
import { DEFAULT_NAMESPACE } from "../service/ports/store.ts";
import { checkedBytes, proposalOf } from "../wire/client-codec.ts";
import type { NatsConnection } from "./environment.ts";

/**
 * The servers to connect to, or a connection of the application, which the node leaves open. Such a connection must not
 * use `noEcho`, and needs `maxReconnectAttempts: -1`.
 */
export type RaftNats = NatsAccess | { readonly connection: NatsConnection };

export interface NodeClientDeps {
  readonly id: NodeId;
  readonly clusterName: string;
  readonly nats: RaftNats;
  /** The node's own timeout stands for the cluster's until a leader has answered. */
  readonly electionTimeoutMaxMs?: number | undefined;
  /** Receives the log lines of `graft`. */
  readonly logger?: Logger;
}

export class NodeClient {
  /** The id of the node's cluster, which is the only one that this client uses. It is set when the node has one. */
  clusterId: string | undefined;
  readonly #deps: NodeClientDeps;
  readonly #activity: SessionActivity;
  #connection: Promise<ClientConnection<ProposalClient>> | null = null;
  #graft: Graft | null = null;
  readonly #stopped = new AbortController();

  constructor(deps: NodeClientDeps) {
    this.#deps = deps;
    this.#activity = new SessionActivity(deps.clusterName, realClock);
    this.#activity.timing.note(deps.electionTimeoutMaxMs);
  }

  /** The coordination client, which shares the connection and the session of `propose`. */
  get graft(): Graft {
    this.#graft ??= this.#openGraft();
    return this.#graft;
  }

  /** The coordination client, if anyone has asked for it. */
  get usedGraft(): Graft | null {
    return this.#graft;
  }

  async propose(command: Uint8Array): Promise<Outcome> {
    const proposal = proposalOf(command);
    return (await this.#commands()).submit(proposal);
  }

  async read(query: Uint8Array, consistency: Consistency = "linearizable"): Promise<Outcome> {
    if (consistency !== "linearizable" && consistency !== "stale")
      throw invalidOption("consistency", consistency, "linearizable, stale");
    const own = Buffer.from(checkedBytes("query", query));
    return (await this.#commands()).query(own, consistency);
  }

  /** Refuses all further calls. Those that wait for the connection end like any other call that is under way. */
  stop(): void {
    this.#stopped.abort(clientClosed());
  }

  async close(): Promise<void> {
    this.#graft?.interruptWork();
    void this.#graft?.close();
    const opened = this.#connection;
    this.#connection = null;
    const connection = await opened?.catch(() => null);
    await connection?.close().catch(() => undefined);
  }

  #openGraft(): Graft {
    const client: ProposalClient = {
      namespace: DEFAULT_NAMESPACE,
      execute: (command) => this.propose(command),
      query: async (...call) => (await this.#commands()).query(...call),
      submit: async (proposal, target, signal) => (await this.#commands()).submit(proposal, target, signal),
      queryStore: async (query, options) => (await this.#commands()).queryStore(query, options),
    };
    const { id: name, clusterName: cluster, logger } = this.#deps;
    return new Graft({
      cluster,
      name,
      onShortTtl: warnOfShortTtl,
      presence: "",
      client,
      activity: this.#activity,
      logger,
      clock: realClock,
      random: secureRandom,
      closeConnection: async () => undefined,
    });
  }

  async #commands(): Promise<ProposalClient> {
    const { signal } = this.#stopped;
    const node = this.#deps.id;
    if (signal.aborted) throw new GraftError("NODE_STOPPED", `${node} is closed`, { node });
    this.#connection ??= openClient(this.#deps, this.clusterId, this.#activity, signal);
    try {
      return (await this.#connection).client;
    } catch (error) {
      this.#connection = null;
      if (isGraftError(error) && !signal.aborted) this.#activity.reachability.setLinkProblem(error);
      throw error;
    }
  }
}

async function openClient(
  { id, clusterName, nats }: NodeClientDeps,
  clusterId: string | undefined,
  activity: SessionActivity,
  signal: AbortSignal,
): Promise<ClientConnection<ProposalClient>> {
  const link = "connection" in nats ? adoptNats(nats.connection) : await connectOwn(id, clusterName, nats, signal);
  return commandsOver({
    cluster: clusterName,
    clusterId,
    name: id,
    link,
    clock: realClock,
    random: Math.random,
    activity,
  });
}

function connectOwn(
  id: NodeId,
  clusterName: string,
  { servers, ...security }: NatsAccess,
  signal: AbortSignal,
): Promise<NatsLink> {
  return connectNats({ ...securityFor(id, security), servers, name: `graft-${clusterName}-${id}-client` }, signal);
}
