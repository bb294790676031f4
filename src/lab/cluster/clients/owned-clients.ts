/**
 * The clients that `Cluster.connect` has opened or is opening.
 *
 * Invariant: none of them outlives the cluster. Work that is being drained may still connect, but once the drain is
 * over, pending and later attempts are rejected.
 */

import type { Graft } from "../../../lib/client/graft.ts";
import type { GraftError } from "../../../lib/errors.ts";
import { sharedController } from "../../../lib/platform/signals.ts";

/** Opens a client, and gives up when `closed` aborts. */
type Connect = (closed: AbortSignal) => Promise<Graft>;

export class OwnedClients {
  readonly #clients: Graft[] = [];
  readonly #connecting = new Set<Promise<Graft>>();
  readonly #closed = sharedController();

  /** In the order in which they have connected. Closed clients are included. */
  get all(): readonly Graft[] {
    return this.#clients;
  }

  add(connect: Connect): Promise<Graft> {
    const connecting = this.#connect(connect).finally(() => this.#connecting.delete(connecting));
    this.#connecting.add(connecting);
    return connecting;
  }

  /** Drains and closes all clients. */
  async close(reason: GraftError): Promise<void> {
    await this.#shutDownAll();
    this.#closed.abort(reason);
    await Promise.allSettled(this.#connecting);
    // The drained work may have connected further clients.
    await this.#shutDownAll();
  }

  /** Closes all clients without waiting for their work. */
  kill(reason: GraftError): void {
    this.#closed.abort(reason);
    for (const client of this.#clients) void client.close({ drainMs: 0 });
  }

  async #connect(connect: Connect): Promise<Graft> {
    const { signal } = this.#closed;
    signal.throwIfAborted();
    const client = await connect(signal);
    if (signal.aborted) await client.close();
    signal.throwIfAborted();
    this.#clients.push(client);
    return client;
  }

  async #shutDownAll(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.shutDown()));
  }
}
