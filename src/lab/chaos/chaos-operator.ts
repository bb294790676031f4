/** Acts as the operator for the coordination load: creates and deletes its namespaces, and evicts its clients. */

import { hasCode } from "../../lib/client/calls/store-access.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { connectOperator, type Operator } from "../../lib/operations/manage/operator.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { abortablePause } from "../../lib/platform/signals.ts";
import { outcomeOfError } from "../workload/client-call.ts";

export interface ChaosOperatorOptions {
  readonly cluster: string;
  readonly nats: NatsAccess;
  readonly report: (checker: string, what: string) => void;
}

const CALL_TIMEOUT_MS = 2_000;
const RETRY_MS = 500;

/** Faults or the permissions of NATS may make any call fail, which is no violation. */
export class ChaosOperator {
  readonly #options: ChaosOperatorOptions;
  /** The namespaces of this run that may exist. */
  readonly #namespaces = new Set<string>();
  #operator: Promise<Operator> | null = null;

  constructor(options: ChaosOperatorOptions) {
    this.#options = options;
  }

  /** Resolves to whether the namespace surely exists. */
  async create(namespace: string): Promise<boolean> {
    const error = await this.#call((operator) => operator.createNamespace(namespace));
    if (error === null || hasCode(error, "UNCERTAIN")) this.#namespaces.add(namespace);
    return error === null;
  }

  /**
   * Deletes the namespaces that were created so far, and tries until `signal` aborts. Resolves to those that are left.
   */
  async deleteAll(signal: AbortSignal): Promise<string[]> {
    for (const namespace of [...this.#namespaces])
      while (this.#namespaces.has(namespace) && !signal.aborted) {
        const error = await this.#call((operator) => operator.deleteNamespace(namespace, { signal }), signal);
        if (error === null || hasCode(error, "UNKNOWN_NAMESPACE")) this.#namespaces.delete(namespace);
        else await abortablePause(realClock, RETRY_MS, signal);
      }
    return [...this.#namespaces];
  }

  async evict(namespace: string, client: string): Promise<void> {
    await this.#call(async (operator) => {
      for (const lease of await operator.clients({ namespace, client })) await operator.evict(lease);
    });
  }

  async close(): Promise<void> {
    if (this.#operator !== null) await this.#call((operator) => operator.close());
  }

  /** Resolves to the error of the call, or to null. */
  async #call(call: (operator: Operator) => Promise<void>, signal?: AbortSignal): Promise<unknown> {
    try {
      await call(await this.#connect());
      return null;
    } catch (error) {
      if (error !== signal?.reason)
        outcomeOfError(error, () => this.#options.report("client", `the operator threw ${String(error)}`));
      return error;
    }
  }

  #connect(): Promise<Operator> {
    const { cluster, nats } = this.#options;
    this.#operator ??= connectOperator({ ...nats, cluster, callTimeoutMs: CALL_TIMEOUT_MS }).catch((error: unknown) => {
      this.#operator = null;
      throw error;
    });
    return this.#operator;
  }
}
