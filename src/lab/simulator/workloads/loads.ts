/**
 * Loads that ordinary applications make. Their sizes are scaled down together with the links and the
 * CPUs, so that a run is cheap.
 */
import { EXPIRED_KEYS_MAX } from "../../../lib/store/state.ts";
import { times } from "../../workload/greedy/load-client.ts";
import { COST_MS } from "../environment/host.ts";
import { CLIENT_HOST, patientTimeoutMs } from "../faults/episodes.ts";
import { Loops, type Workload } from "./workload.ts";

/** Several loops read one large value, and keep the leader's link full. */
export class LargeReads extends Loops implements Workload {
  /** The time for which the value occupies a node's link. */
  readonly delayMs = this.deps.rng.between(15, 40);

  start(): void {
    const { environment, setup, rng } = this.deps;
    const { kv } = environment.connect("reader");
    const value = new Uint8Array(Math.round((setup.nodeRate * this.delayMs) / 1000));
    for (let loop = 4 + rng.below(20); loop >= 0; loop--)
      void this.repeat("a large read", async () => {
        const entry = await kv.get("large");
        if (entry === null) await (loop === 0 ? kv.put("large", value) : environment.sleep(200));
        else if (entry.value.length !== value.length) environment.report("client", "a large value has changed");
      });
  }
}

/** Writers put at a fixed rate, far below the capacity of any link, without waiting for answers. */
export class SteadyWrites extends Loops implements Workload {
  start(): void {
    const { environment, setup, progress, rng } = this.deps;
    const { writers, putsPerSecond, valueBytes } = setup.writes;
    const value = new Uint8Array(valueBytes);
    for (const key of times(writers, (at) => `steady/${at}`)) {
      const { kv } = environment.connect(CLIENT_HOST, { callTimeoutMs: patientTimeoutMs(setup) });
      const put = (): void => {
        if (this.isStopped) return;
        // After faults, a writer may still be working off its backlog when the bystander is served.
        void this.attempt(
          "a steady put",
          kv.put(key, value).then(setup.hasFaults ? null : progress.begin("the writers", "put")),
        );
        environment.loop.after(((1000 * writers) / putsPerSecond) * rng.between(0.5, 1.5), put);
      };
      put();
    }
  }
}

const KEYS_PER_TRANSACTION = 100;

/**
 * Fills a cache with keys that expire together: a small one among the faults, and a large one
 * while progress is checked.
 */
export class MassExpiry extends Loops implements Workload {
  /** One entry finds its keys and removes them. */
  readonly delayMs = 2 * EXPIRED_KEYS_MAX * COST_MS.key;

  start(): void {
    void this.attempt("the first expiry", this.#expire("a/", 5));
  }

  async surge(): Promise<void> {
    await this.attempt("the mass expiry", this.#expire("b/", 30 + this.deps.rng.below(50)));
  }

  async #expire(prefix: string, transactions: number): Promise<void> {
    const { environment, setup } = this.deps;
    const { kv } = environment.connect("cache", { callTimeoutMs: patientTimeoutMs(setup) });
    const write = (at: number) =>
      times(KEYS_PER_TRANSACTION, (key) => ({ put: `${prefix}${at}/${key}`, value: "", ttlMs: 2000 }));
    await Promise.all(times(transactions, (at) => kv.transact({ write: write(at) })));
    while ((await kv.listKeys({ prefix, limit: 1 })).items.length > 0) await environment.sleep(1000);
  }
}
