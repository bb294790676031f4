/**
 * The supervisor's side of the embedded broker's links: the names of its connections, and their
 * faults. Both outlast a restart.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { within } from "../../../lib/platform/deadline.ts";
import type { BrokerLinkFaults, BrokerLinkMessage, BrokerWorkerData } from "../../broker/protocol.ts";
import type { BrokenLink } from "../../faults/routes.ts";

/** Beyond this many names, the one that connected longest ago is forgotten. */
const NAMES_MAX = 10_000;
/** A paused broker does not answer. It applies the faults when it resumes. */
const ACKNOWLEDGE_MS = 2_000;

export class BrokerLinks {
  readonly #names = new Set<string>();
  readonly #unacknowledged: (() => void)[] = [];
  #faults: BrokerLinkFaults = { delays: new Map(), partitions: [] };
  #port: MessagePort | null = null;
  onBroken: (link: BrokenLink) => void = () => undefined;

  /**
   * The names under which clients have connected. The port is read first, so a client that has
   * just connected is included.
   */
  get names(): readonly string[] {
    const receive = () => (this.#port === null ? undefined : receiveMessageOnPort(this.#port));
    for (let next = receive(); next !== undefined; next = receive()) this.#handle(next.message);
    return [...this.#names];
  }

  /** Returns what the worker of a new broker needs. */
  attach(): NonNullable<BrokerWorkerData["links"]> {
    const { port1: own, port2: port } = new MessageChannel();
    this.#port = own;
    own.on("message", (message: BrokerLinkMessage) => this.#handle(message));
    own.once("close", () => {
      if (this.#port === own) this.#port = null;
      for (const resolve of this.#unacknowledged.splice(0)) resolve();
    });
    own.unref();
    return { faults: this.#faults, port };
  }

  async setFaults(faults: BrokerLinkFaults): Promise<void> {
    this.#faults = faults;
    if (this.#port === null) return;
    this.#port.postMessage(faults);
    await within(new Promise<void>((resolve) => this.#unacknowledged.push(resolve)), ACKNOWLEDGE_MS);
  }

  #handle(message: BrokerLinkMessage): void {
    if (message.type === "faultsSet") return this.#unacknowledged.shift()?.();
    if (message.type === "broken") return this.onBroken(message.link);
    this.#names.delete(message.name);
    this.#names.add(message.name);
    const [oldest = ""] = this.#names;
    if (this.#names.size > NAMES_MAX) this.#names.delete(oldest);
  }
}
