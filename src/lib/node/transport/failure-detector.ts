/**
 * Learns from NATS that the leader is gone, long before an election timeout (docs/internals/architecture.md,
 * Elections). There are two optional sources: the server's disconnect events, and a 503 (no responders) on a subject
 * that only the leader subscribes to.
 *
 * The detector emits only hints. A disconnect event names a connection, and the core decides which node that connection
 * belongs to.
 *
 * A 503 counts only after the source is proven: on the current connection, a probe drew no 503 while the peer's
 * heartbeats arrived. If a peer sends heartbeats and still draws a 503, the source is broken until a later probe proves
 * it again. This happens if the peer may not subscribe, or if its subscription has not crossed a route yet. A missing
 * 503 proves nothing, because an observer may subscribe to all subjects.
 */

import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { connectionName } from "../../nats/link.ts";
import { type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import { DISCONNECTS, liveness } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import type { NodeId, Term } from "../../raft/core/types.ts";
import type { DetectorReport, HintSources } from "../../raft/ports/transport.ts";
import { objectIn } from "../../wire/json.ts";

/** The minimum time between two attempts to prove the 503 source. */
const PROOF_GAP_MS = 1000;
/** The minimum time after the server has refused a probe, because the server logs every refusal. */
const REFUSED_GAP_MS = 60_000;
/** No disconnect event is this large. */
const EVENT_BYTES_MAX = 8192;
const NOTHING = new Uint8Array();

export interface FailureDetectorOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly log: TransportLog;
  readonly sources: HintSources;
  readonly onPeerGone: (id: NodeId) => void;
  readonly onConnectionEnded: (connection: string) => void;
}

/** The peer whose heartbeats arrive. */
interface Watched {
  readonly id: NodeId;
  /** A leader that was really gone returns in a new term, so only a heartbeat of this term contradicts a 503. */
  readonly term: Term;
  status: DetectorReport["noResponders"];
  /** The earliest time for the next attempt to prove the source. */
  nextProofMs: number;
  /** A 503 has arrived since the last heartbeat. */
  isMissed: boolean;
  /** The server refused the latest probe. */
  isRefused: boolean;
}

export class FailureDetector {
  readonly #options: FailureDetectorOptions;
  readonly #inbox: string;
  readonly #logOnce: OnceLog;
  readonly #counters = { connectionsEnded: 0, probes: 0, missed: 0 };
  #watched: Watched | null = null;
  /** Counts this node's connections. The result of a probe on an earlier connection is ignored. */
  #epoch = 0;

  constructor(options: FailureDetectorOptions) {
    const { link, clusterName, nodeId } = options;
    this.#options = options;
    this.#inbox = `${link.newInbox()}.`;
    this.#logOnce = onceLog(options.log);
    const refused = (subject: string) => (reason: string) =>
      this.#logOnce("NATS does not let this node detect failures", subject, { subject, reason });
    link.subscribe(liveness(clusterName, nodeId), () => {}, refused(liveness(clusterName, nodeId)));
    link.subscribe(`${this.#inbox}*`, (frame) => this.#answered(frame), refused("an inbox"));
    if (options.sources.connectionEnds)
      link.subscribe(DISCONNECTS, (frame) => this.#onEvent(frame), refused(DISCONNECTS));
  }

  get report(): DetectorReport {
    return { ...this.#counters, noResponders: this.#watched?.status ?? "unproven" };
  }

  /** Call this when the node's own connection ends or is replaced. */
  reset(): void {
    this.#epoch += 1;
    this.#watched = null;
  }

  handleHeartbeat(id: NodeId, term: Term): void {
    if (this.#watched?.id !== id || this.#watched.term !== term)
      this.#watched = {
        id,
        term,
        status: "unproven",
        nextProofMs: Number.NEGATIVE_INFINITY,
        isMissed: false,
        isRefused: false,
      };
    const watched = this.#watched;
    if (watched.isMissed) this.#contradicted(watched);
    if (watched.status !== "proven") this.#prove(watched);
  }

  /** Probes the liveness subject of `id`, if the source is proven for that peer. */
  probe(id: NodeId): void {
    if (this.#watched?.id === id && this.#watched.status === "proven") this.#sendProbe(id);
  }

  /** Handles a publication that the server refused. If it was a probe, the absence of a 503 proves nothing. */
  refused(subject: string, reason: string): void {
    const watched = this.#watched;
    if (watched === null || subject !== liveness(this.#options.clusterName, watched.id)) return;
    watched.isRefused = true;
    watched.status = "broken";
    watched.nextProofMs = this.#options.clock.nowMs() + REFUSED_GAP_MS;
    this.#logOnce("NATS does not let this node detect failures", subject, { subject, reason });
  }

  #contradicted(watched: Watched): void {
    watched.isMissed = false;
    watched.status = "broken";
    this.#logOnce("NATS reports no responders for a node that sends heartbeats", watched.id, { member: watched.id });
  }

  /** The server sends a 503 before it answers the ping that follows the probe. */
  #prove(watched: Watched): void {
    const { link, clock, sources } = this.#options;
    const nowMs = clock.nowMs();
    if (!sources.noResponders || nowMs < watched.nextProofMs) return;
    watched.nextProofMs = nowMs + PROOF_GAP_MS;
    watched.isRefused = false;
    const epoch = this.#epoch;
    if (!this.#sendProbe(watched.id)) return;
    (link.taken?.() ?? link.flush()).then(
      () => {
        const isSound = !watched.isMissed && !watched.isRefused;
        if (epoch === this.#epoch && watched === this.#watched && isSound) watched.status = "proven";
      },
      () => {}, // The connection was lost.
    );
  }

  #sendProbe(id: NodeId): boolean {
    const { link, clusterName } = this.#options;
    this.#counters.probes += 1;
    return link.publish(liveness(clusterName, id), NOTHING, `${this.#inbox}${this.#epoch}-${id}`);
  }

  #answered({ subject, isNoResponders }: LinkFrame): void {
    const watched = this.#watched;
    if (!isNoResponders || watched === null || subject !== `${this.#inbox}${this.#epoch}-${watched.id}`) return;
    this.#counters.missed += 1;
    watched.isMissed = true;
    if (watched.status === "proven") this.#options.onPeerGone(watched.id);
  }

  #onEvent({ bytes }: LinkFrame): void {
    const connection = endedConnection(bytes);
    if (connection === null) return;
    this.#counters.connectionsEnded += 1;
    this.#options.onConnectionEnded(connection);
  }
}

/** Returns the name of the connection in a disconnect event, or null if `bytes` are not such an event. */
function endedConnection(bytes: Uint8Array): string | null {
  const event = objectIn(bytes, EVENT_BYTES_MAX);
  const server = idOf(event?.server);
  const client = idOf(event?.client);
  return typeof server === "string" && typeof client === "number" ? connectionName(server, client) : null;
}

const idOf = (value: unknown): unknown =>
  typeof value === "object" && value !== null && "id" in value ? value.id : undefined;
