/** The methods with which a test breaks a client of its application. */
import { checkedKey } from "../../../lib/client/values/kv-arguments.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { checkOptionNames } from "../../../lib/platform/unknown-options.ts";
import type { LastingClientFault } from "../../faults/fault.ts";
import type { Inject } from "../cluster-node.ts";
import { asOptions, type Duration, durationOf, type FaultOptions, injectOptions } from "../faults/fault-api.ts";
import type { WriteFault } from "./failing-writes.ts";

/** @internal */
export interface ClusterClientDeps {
  readonly inject: Inject;
  readonly expire: () => Promise<void>;
  readonly failNextWrite: (fault: WriteFault) => void;
}

/**
 * Injects faults into the clients of one name. A fault that lasts ends after `forMs`, by default
 * 60 s, or with `Cluster.heal`.
 * @example
 * const graft = await cluster.connect({ name: "worker" });
 * await cluster.client("worker").isolate("5s");
 */
export class ClusterClient {
  readonly name: string;
  readonly #deps: ClusterClientDeps;

  /** Use `Cluster.client`. @internal */
  constructor(name: string, deps: ClusterClientDeps) {
    this.name = name;
    this.#deps = deps;
  }

  /**
   * Makes the client's connection silent. What was sent meanwhile arrives when the fault ends.
   * @example await cluster.client("worker").isolate("5s");
   */
  isolate(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#inject({ type: "isolate" }, forMs, options);
  }

  /**
   * Delays the client's traffic by `ms` in each direction.
   * @example await cluster.client("worker").delay(200, { forMs: "10s" });
   */
  async delay(ms: Duration, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#inject({ type: "delay", ms: durationOf("ms", ms) }, forMs, options);
  }

  /**
   * Ends the client's lease now. `lost` aborts, and then the next holder starts.
   * @example await cluster.client("worker").expire();
   */
  expire(): Promise<void> {
    return this.#deps.expire();
  }

  /**
   * Ends the client's lease without telling it, as if its process had been frozen. Its work goes on while a successor
   * starts, and its fenced writes are refused. Each call hits the clients of this name that are open at that moment.
   * @example await cluster.client("worker").pause();
   */
  pause(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#inject({ type: "pause" }, forMs, options);
  }

  /**
   * Makes the client's next write to the store or the state machine fail with UNCERTAIN. `executed` says
   * whether the write is made. With `key`, the fault waits for a write to that key. The timeline names the write.
   * @example await cluster.client("worker").failNextWrite({ executed: true, key: "outbox/17" });
   */
  async failNextWrite(options: { readonly executed: boolean; readonly key?: string | undefined }): Promise<void> {
    checkOptionNames("failNextWrite", options, ["executed", "key"]);
    const executed: unknown = isRecord(options) ? options.executed : undefined;
    if (typeof executed !== "boolean") throw invalidOption("executed", executed, "the boolean true or false");
    const { key } = options;
    if (key !== undefined) checkedKey(key);
    this.#deps.failNextWrite({ executed, key: key ?? null });
  }

  async #inject(how: LastingClientFault, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#deps.inject({ type: "ofClient", client: this.name, how }, injectOptions(asOptions(forMs), options));
  }
}
