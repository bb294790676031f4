/**
 * Simulates one greedy client beside a bystander, on a healthy cluster with the default timeouts whose nodes have lines of limited
 * bandwidth. No fault is injected, so the leader must keep its term and its lease, the bystander must come to no harm, and the greedy
 * client must finish. Computing takes no virtual time, so the run shows how bytes are shared, but not CPU time.
 */
import { abortablePause, sharedController } from "../../lib/client/calls/signals.ts";
import { reasonOf } from "../../lib/errors.ts";
import { Bystander } from "../greedy/bystander.ts";
import { isStatedLimit, prepareGreedy } from "../greedy/greedy-client.ts";
import type { LoadClient } from "../greedy/load-client.ts";
import { Rng } from "../scenario/rng.ts";
import { drawGreedyLoad, type GreedyLoad } from "./greedy-sizes.ts";
import { newLine } from "./line.ts";
import { LoadRun } from "./load-run.ts";
import type { SimulatedNode } from "./node.ts";
import type { SimulationOptions } from "./verdict.ts";

const GREEDY_HOST = "greedy";
const BYSTANDER_INTERVAL_MS = 200;
/** A short lease is lost in less virtual time than the default one. */
const TTLS_MS = [1_500, 5_000];
/** The bystander goes on for this long after the greedy client, whose last messages may still be queued. */
const AFTERMATH_MS = 500;
/** The largest load takes about a minute of the slowest line. */
const LOAD_MS_MAX = 180_000;

export class GreedyRun extends LoadRun {
  readonly #load: GreedyLoad;
  readonly #ttlMs: number;
  readonly #faultMs: number | null;

  /** `changes` replaces parts of the load that the seed draws. */
  constructor(options: SimulationOptions, changes: Partial<GreedyLoad> = {}) {
    const rng = new Rng(`greedy seed ${options.seed}`);
    const scale = rng.fork("scale");
    const load = { ...drawGreedyLoad(options.seed, rng.fork("load")), ...changes };
    const ttlMs = scale.pick(TTLS_MS);
    super(options, { rng, scale, nodeRate: load.nodeRate });
    this.#load = load;
    this.#ttlMs = ttlMs;
    this.#faultMs = options.faultMs ?? null;
    this.lines.set(GREEDY_HOST, newLine(load.clientRate));
    this.faults[`greedy ${load.kind}`] = 1;
  }

  protected async runLoad(leader: SimulatedNode): Promise<void> {
    const { kind, sizes, nodeRate, clientRate } = this.#load;
    this.#watchLeader(leader);
    this.trace.write(`greedy ${kind}: ${JSON.stringify(sizes)}; lines of ${nodeRate} and ${clientRate} B/s`);
    if (!(await this.finishes(this.#runClients(), LOAD_MS_MAX)))
      this.report("greedy client", `${kind} have not finished in ${LOAD_MS_MAX} ms`);
  }

  #watchLeader(leader: SimulatedNode): void {
    const term = leader.state?.term ?? 0;
    const problem = (): string | null => {
      if (!leader.holdsLease) return `${leader.id} has lost its lease`;
      const ahead = this.cluster.nodes.find(({ state }) => (state?.term ?? 0) > term);
      return ahead === undefined ? null : `${ahead.id} has left term ${term}`;
    };
    this.loop.afterEvent = () => {
      this.cluster.check();
      const what = problem();
      if (what !== null) this.report("stable leader", what);
    };
  }

  async #runClients(): Promise<void> {
    const host = this.newHost();
    const client = this.connect("bystander", host, { ttlMs: this.#ttlMs });
    const bystander = new Bystander({
      client,
      clock: host.clock,
      prefix: "bystander/",
      intervalMs: BYSTANDER_INTERVAL_MS,
      onHarm: ({ what }) => this.report("bystander", what),
      onPut: (tookMs) => this.trace.write(`the bystander's put took ${tookMs.toFixed(1)} ms`),
    });
    await bystander.start();
    await this.#runGreedy();
    await abortablePause(host.clock, AFTERMATH_MS, new AbortController().signal);
    await bystander.stop();
    await client.close();
  }

  /** Runs one round, or as much of it as fits into `faultMs`. */
  async #runGreedy(): Promise<void> {
    const { kind, sizes } = this.#load;
    const host = this.newHost();
    const ending = sharedController();
    const { signal } = ending;
    const clients: LoadClient[] = [];
    const connect = async (): Promise<LoadClient> => {
      const client = this.connect(GREEDY_HOST, host, { ttlMs: this.#ttlMs });
      clients.push(client);
      return client;
    };
    const onFailure = (error: unknown): void => {
      if (!signal.aborted && !isStatedLimit(error)) this.report("greedy client", `a call failed: ${reasonOf(error)}`);
    };
    const onDone = (): void => {
      this.operations += 1;
    };
    const finished = prepareGreedy(kind, { connect, prefix: "greedy/", sizes, signal, onDone, onFailure }).then(
      (round) => round(),
      onFailure,
    );
    await (this.#faultMs === null
      ? finished
      : Promise.race([finished, abortablePause(host.clock, this.#faultMs, signal)]));
    this.trace.write(`the greedy client closes after ${this.operations} operations`);
    ending.abort();
    await Promise.all(clients.map((client) => client.close()));
  }
}
