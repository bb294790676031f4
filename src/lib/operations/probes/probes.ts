/**
 * The liveness probe, the readiness probe and the metrics of one node. They live in the application's thread and
 * ask the Raft thread for a sample each time, so they notice when that thread hangs. They exist before the node
 * does, and they never reject.
 */
import { type ErrorCode, isGraftError } from "../../errors.ts";
import { within } from "../../platform/deadline.ts";
import { emitWarning } from "../../platform/stderr.ts";
import type { NotReadyReason } from "../operator/node-status.ts";
import type { Health, NodeSample } from "./sample.ts";

/** The functions need no `this`, so they can be passed on as they are. */
export interface Probes {
  /** See `RaftNode.health`. */
  health(): Promise<Health>;
  /** See `RaftNode.metrics`. */
  metrics(): Promise<string>;
  /**
   * A request listener for `node:http`. It serves `/livez`, `/readyz` and `/metrics`, and answers
   * any other path with 404.
   */
  handler(request: ProbeRequest, response: ProbeResponse): void;
}

/** The part of an `IncomingMessage` that the handler reads. */
export interface ProbeRequest {
  readonly method?: string | undefined;
  readonly url?: string | undefined;
}

/** The part of a `ServerResponse` that the handler calls. */
export interface ProbeResponse {
  writeHead(status: number, headers: Record<string, string>): unknown;
  end(body: string): unknown;
}

/**
 * Creates probes for the option `probes` of `startNode`. They answer at once, whereas `startNode` resolves
 * only when the cluster has formed. They follow the node that they were last given to, so they can be used
 * again after a failed start.
 * @example
 * const probes = createProbes();
 * createServer(probes.handler).listen(9464);
 * const node = await startNode({ cluster: { name: "jobs", size: 3 }, nats: { servers }, dataDir, probes });
 */
export const createProbes = (): Probes => new NodeProbes();

/** A Raft thread that does not answer within this time counts as hung. */
const ANSWER_MS = 2000;

/** A start that fails with one of these codes says nothing against the process, and a restart would not help. */
const NATS_ERRORS: readonly (ErrorCode | null)[] = ["NATS_UNREACHABLE", "NATS_REFUSED", "NATS_PAYLOAD_TOO_SMALL"];

interface Reading {
  readonly health: Health;
  readonly sample: NodeSample | null;
}

const healthOf = (reason: NotReadyReason | null, error: ErrorCode | null = null): Health => ({
  live: reason !== "stopped" && reason !== "unresponsive",
  ready: reason === null,
  reason,
  error,
});

const withoutSample = (reason: NotReadyReason, error: ErrorCode | null = null): Reading => ({
  health: healthOf(reason, error),
  sample: null,
});

/** One node, from the beginning of its start to its stop. */
export class ProbedNode {
  /** True once the application has asked the node to close. */
  isStopping = false;
  /** Resolves to null until the node has opened its folder and its connection. */
  readonly #sample: () => Promise<NodeSample | null>;
  /** Callers share one request, so that requests do not pile up behind a thread that hangs. */
  #reading: Promise<Reading> | null = null;
  #isLate = false;
  #end: Reading | null = null;

  constructor(sample: () => Promise<NodeSample | null>) {
    this.#sample = sample;
  }

  /** Records that the node has stopped, or that its start has failed. Only the first call counts. */
  ended(error: unknown): void {
    const code = isGraftError(error) ? error.code : null;
    this.#end ??= withoutSample(NATS_ERRORS.includes(code) ? "disconnected" : "stopped", code);
  }

  async read(): Promise<Reading> {
    if (this.#end !== null) return this.#end;
    if (this.#isLate) return withoutSample("unresponsive");
    this.#reading ??= this.#request();
    const reading = await this.#reading;
    return this.#end ?? reading;
  }

  async #request(): Promise<Reading> {
    const answer = this.#sample()
      .then(
        (sample) => this.#readingOf(sample),
        () => withoutSample("stopped"),
      )
      .finally(() => {
        this.#reading = null;
        this.#isLate = false;
      });
    let reading = await within(answer, ANSWER_MS);
    // If this thread was blocked, the timer fires before the answer that has been waiting is read.
    if (reading === "late") reading = await within(answer, 10);
    if (reading !== "late") return reading;
    this.#isLate = true;
    return withoutSample("unresponsive");
  }

  #readingOf(sample: NodeSample | null): Reading {
    const reason = sample === null ? "starting" : sample.status.notReady;
    return { health: healthOf(this.isStopping && reason !== "stopped" ? "stopping" : reason), sample };
  }
}

const TEXT = "text/plain; charset=utf-8";
const PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

export class NodeProbes implements Probes {
  node = new ProbedNode(async () => null);

  readonly health = (): Promise<Health> => nodeHealth(this.node);

  readonly metrics = (): Promise<string> => nodeMetrics(this.node);

  readonly handler = ({ method, url = "" }: ProbeRequest, response: ProbeResponse): void => {
    const send = (status: number, type: string, body: string): void => {
      response.writeHead(status, { "content-type": type, "cache-control": "no-store", allow: "GET, HEAD" });
      response.end(body);
    };
    const answer = async (): Promise<void> => {
      const [path] = url.split("?", 1);
      if (path !== "/livez" && path !== "/readyz" && path !== "/metrics")
        return send(404, TEXT, "/livez\n/readyz\n/metrics\n");
      if (method !== "GET" && method !== "HEAD") return send(405, TEXT, "");
      if (path === "/metrics") return send(200, PROMETHEUS_TEXT, await this.metrics());
      const health = await this.health();
      const isWell = path === "/livez" ? health.live : health.ready;
      send(isWell ? 200 : 503, "application/json", `${JSON.stringify(health)}\n`);
    };
    // The application may have answered the request itself meanwhile. That must not end its process.
    answer().catch((error: Error) => emitWarning(error));
  };
}

export const nodeHealth = async (node: ProbedNode): Promise<Health> => (await node.read()).health;

export async function nodeMetrics(node: ProbedNode): Promise<string> {
  const [{ formatMetrics }, { health, sample }] = await Promise.all([import("./prometheus.ts"), node.read()]);
  return formatMetrics(health, sample);
}
