/**
 * Clients read and write a few keys, one call at a time. Their history must be linearizable, and
 * each outcome must be true.
 */

import { byteStringOf } from "../../../lib/store/keys/bytes.ts";
import { encodeQuery } from "../../../lib/store/keys/format.ts";
import { KvHistory } from "../../checkers/history.ts";
import type { Rng } from "../../rng.ts";
import { times } from "../../workload/greedy/load-client.ts";
import { pickNode, SimulatedClient } from "./key-client.ts";
import { Loops, type Workload } from "./workload.ts";

const QUERY = encodeQuery({ type: "get", key: byteStringOf("k0") });

export class KeysWorkload extends Loops implements Workload {
  readonly #history = new KvHistory();
  #clients: readonly SimulatedClient[] = [];

  start(): void {
    const { environment, setup, rng } = this.deps;
    const { timing, callTimeoutMs, workloads } = setup;
    const { nodes } = environment.cluster;
    const keys = times(1 + rng.below(4), (at) => `k${at}`);
    // With shorter timeouts, the calls would cost much while a client waits for its own retry timeouts.
    const paceMs = Math.max(300, timing.electionTimeoutMaxMs);
    const thinkMs = paceMs * rng.scaled(0.15, 3);
    const shared = { environment, history: this.#history, nodes, keys, thinkMs, callTimeoutMs };
    // Other workloads replace most of these clients, which limits the cost of a run.
    const names = times(workloads.length > 2 ? 1 : 2 + rng.below(5), (at) => `c${at + 1}`);
    this.#clients = names.map((name) => new SimulatedClient({ ...shared, name, rng: rng.fork(name) }));
    // Of these reads, the checkers examine only the index at which they are served.
    const read = async (): Promise<boolean> => pickNode(rng, nodes, 0.6).read("linearizable", QUERY, () => undefined);
    const pauseMs = paceMs * rng.scaled(0.05, 2.5);
    void this.repeat("a read", read, () => rng.scaled(pauseMs / 30, pauseMs));
  }

  /**
   * Both groups of clients register right after a start from the same log, so their entries tend
   * to get the same indexes.
   */
  onBackup(rng: Rng): () => void {
    const { loop } = this.deps.environment;
    const backupAtMs = loop.nowMs;
    const clients = rng.shuffled(this.#clients);
    for (const client of clients.splice(0, Math.ceil(clients.length / 2))) client.restartSoon();
    return () => {
      this.#history.rollBack(backupAtMs, loop.nowMs);
      for (const client of clients) client.restartSoon();
    };
  }

  override stop(): void {
    super.stop();
    for (const client of this.#clients) client.end();
  }

  override unfinished(): string | null {
    return this.#clients.every(({ isDone }) => isDone) && this.#history.underWay === 0 ? null : "a client waits";
  }

  check(): void {
    this.operations = this.#history.operations().length;
    this.deps.environment.checkers.finish(this.#history.operations());
  }
}
