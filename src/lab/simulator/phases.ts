/** The phases that every kind of run has: the formation, the passing of time, and the comparison of the voters' states. */
import type { StateHash } from "../../lib/raft/driver/apply/state-hash.ts";
import type { Checkers } from "./checkers.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { EventLoop } from "./event-loop.ts";

export class Phases {
  readonly #loop: EventLoop;
  readonly #checkers: Checkers;
  readonly #cluster: SimulatedCluster;

  constructor(loop: EventLoop, checkers: Checkers, cluster: SimulatedCluster) {
    this.#loop = loop;
    this.#checkers = checkers;
    this.#cluster = cluster;
  }

  /** A violation ends the run, because later ones could merely result from it. */
  async pass(forMs: number, isOver: () => boolean): Promise<void> {
    const [loop, checkers] = [this.#loop, this.#checkers];
    try {
      await loop.run(loop.nowMs + forMs, () => checkers.violations.length > 0 || isOver());
    } catch (error) {
      checkers.report("exception", error instanceof Error ? (error.stack ?? error.message) : String(error));
    }
  }

  async form(voters: number, leaseMs: number, featureLevel: number): Promise<void> {
    let problem: unknown = null;
    let isDone = false;
    this.#cluster.form(voters, leaseMs, featureLevel).then(
      () => {
        isDone = true;
      },
      (error: unknown) => {
        problem = error;
        isDone = true;
      },
    );
    await this.pass(10_000, () => isDone);
    if (!isDone || problem !== null)
      this.#checkers.report("formation", `the cluster was not formed: ${String(problem)}`);
  }

  /** Snapshots, restarts and replays must have given all voters the same sessions, keys, leases and queues. */
  async compareStates(): Promise<void> {
    if (this.#checkers.violations.length > 0) return;
    const voters = this.#cluster.voters();
    const states: (StateHash & { readonly id: string })[] = [];
    for (const { id, driver } of voters) void driver?.stateHash().then((state) => states.push({ id, ...state }));
    await this.pass(1_000, () => states.length === voters.length);
    for (const { id, appliedIndex, hash } of states) {
      const other = states.find((one) => one.appliedIndex === appliedIndex && one.hash !== hash);
      if (other !== undefined)
        return this.#checkers.report("same machines", `${id} and ${other.id} have different states at ${appliedIndex}`);
    }
  }
}
