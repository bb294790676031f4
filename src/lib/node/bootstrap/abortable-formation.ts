/**
 * A formation that ends early when the node can no longer take part in it, for instance because
 * its data folder is gone.
 */
import type { Formation } from "../../raft/ports/storage.ts";
import { type FormationDeps, FormationDriver } from "./formation-driver.ts";

export class AbortableFormation extends FormationDriver {
  readonly #signal: AbortSignal;

  constructor(deps: FormationDeps, signal: AbortSignal) {
    super(deps);
    this.#signal = signal;
    signal.addEventListener("abort", () => this.close());
  }

  /** Rejects with the signal's reason once the signal is aborted. */
  override async run(): Promise<Formation> {
    this.#signal.throwIfAborted();
    return super.run().finally(() => this.#signal.throwIfAborted());
  }
}
