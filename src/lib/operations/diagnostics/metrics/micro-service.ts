/**
 * Exposes a node as a NATS micro service (NATS ADR-32), so that generic NATS tools can discover the node and read its
 * request statistics. The node answers `$SRV.PING`, `$SRV.INFO` and `$SRV.STATS`, each also with the service name, or
 * the name and id, appended.
 *
 * The service only replies, and only to inbox subjects. If the server refuses the subscriptions, the node logs that
 * once and carries on.
 *
 * The service name is `graft-<cluster>`, and the service id is the node id. Every node lists the endpoints `propose`
 * and `read`, and `data.open` shows whether this node currently serves them.
 */

import type { LinkFrame, NatsLink } from "../../../nats/link.ts";
import { type OnceLog, onceLog, type TransportLog } from "../../../nats/log.ts";
import { LEADERS, mayReplyTo, proposals, reads } from "../../../nats/subjects.ts";
import type { Clock, WallClock } from "../../../platform/clock.ts";
import { DEFAULT_NAMESPACE } from "../../../service/ports/store.ts";
import type { EndpointTally, MeteredListener } from "./metered-listener.ts";

export interface NatsServiceOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: string;
  /** The program's version, in semver format. */
  readonly version: string;
  readonly listener: MeteredListener;
  readonly clock: Clock & WallClock;
  readonly log: TransportLog;
}

const TYPE = "io.nats.micro.v1.";
const NS_PER_MS = 1_000_000;

/** Subscribes to the service subjects. The subscriptions end when the link closes. */
export function startNatsService(options: NatsServiceOptions): void {
  const service = new Service(options);
  service.listen("PING", () => service.ping());
  service.listen("INFO", () => service.info());
  service.listen("STATS", () => service.stats());
}

class Service {
  readonly #options: NatsServiceOptions;
  readonly #logOnce: OnceLog;
  readonly #identity: object;
  readonly #name: string;
  readonly #startedAtMs: number;

  constructor(options: NatsServiceOptions) {
    const { clusterName, nodeId, version, clock, log } = options;
    this.#options = options;
    this.#logOnce = onceLog(log);
    this.#name = `graft-${clusterName}`;
    this.#identity = { name: this.#name, id: nodeId, version, metadata: { cluster: clusterName, node: nodeId } };
    this.#startedAtMs = clock.wallMs();
  }

  listen(verb: string, answer: () => object): void {
    const { link, clusterName, nodeId } = this.#options;
    const refused = (reason: string): void =>
      this.#logOnce("NATS does not let this node answer as a service", "", { verb, reason });
    const onFrame = ({ reply }: LinkFrame): void => {
      if (mayReplyTo(clusterName, DEFAULT_NAMESPACE, reply)) link.publish(reply, Buffer.from(JSON.stringify(answer())));
    };
    for (const subject of [`$SRV.${verb}`, `$SRV.${verb}.${this.#name}`, `$SRV.${verb}.${this.#name}.${nodeId}`])
      link.subscribe(subject, onFrame, refused);
  }

  ping(): object {
    return { type: `${TYPE}ping_response`, ...this.#identity };
  }

  info(): object {
    const description = `node ${this.#options.nodeId} of the Raft cluster ${this.#options.clusterName}`;
    const endpoints = this.#endpoints().map(([endpoint]) => endpoint);
    return { type: `${TYPE}info_response`, ...this.#identity, description, endpoints };
  }

  stats(): object {
    const endpoints = this.#endpoints().map(([endpoint, tally]) => ({ ...endpoint, ...this.#statistics(tally) }));
    const started = new Date(this.#startedAtMs).toISOString();
    return { type: `${TYPE}stats_response`, ...this.#identity, started, endpoints };
  }

  #endpoints(): readonly (readonly [object, EndpointTally])[] {
    const { clusterName, listener } = this.#options;
    return [
      [{ name: "propose", subject: proposals(clusterName), queue_group: LEADERS }, listener.proposals],
      [{ name: "read", subject: reads(clusterName), queue_group: LEADERS }, listener.reads],
    ];
  }

  #statistics({ requests, answered, errors, lastError, totalMs }: EndpointTally): object {
    const totalNs = Math.round(totalMs * NS_PER_MS);
    return {
      num_requests: requests,
      num_errors: errors,
      last_error: lastError,
      processing_time: totalNs,
      average_processing_time: answered === 0 ? 0 : Math.round(totalNs / answered),
      data: { open: this.#options.listener.isOpen },
    };
  }
}
