/**
 * Simulates clients that receive changes and grants while pushes are lost, repeated and late, and while leaders change. After the faults
 * the writes stop, and every client must get the last change and all that it waits for.
 */
import { ClientRun, type RecoveryProblem, TEND_MS } from "../client-run.ts";
import { STREAMS_PROFILE } from "../faults/profiles.ts";
import type { Faults } from "../faults.ts";
import type { SimulationOptions } from "../verdict.ts";
import { StreamClient, type StreamsWorkload } from "./client.ts";
import { disturbedPushes, streamFaults } from "./faults.ts";

const RECEIVERS = ["c1", "c2"];

export class StreamsRun extends ClientRun {
  protected readonly faults: Faults;
  readonly #workload: StreamsWorkload;

  constructor(options: SimulationOptions) {
    super(options, 3);
    const { environment } = this;
    this.#workload = { environment, writes: [], holder: null, completed: new Set(), grants: 0, isCalm: false };
    this.faults = this.newFaults(STREAMS_PROFILE, (tools) => streamFaults(tools, RECEIVERS));
  }

  protected get operations(): number {
    return this.#workload.writes.length + this.#workload.grants;
  }

  async run(): Promise<void> {
    const { environment, checkers } = this;
    await environment.form();
    const writer = new StreamClient("writer", this.#workload);
    const receivers = RECEIVERS.map((name) => new StreamClient(name, this.#workload));
    writer.startWriting();
    for (const receiver of receivers) receiver.startReceiving();
    // One client has a bad line in every run, whichever faults the seed draws.
    const badLine = disturbedPushes(environment.rng.fork("line"), "c1");
    environment.conditions.begin(badLine);
    this.#tend(receivers);
    await this.passFaults();
    environment.conditions.end(badLine);
    this.#workload.isCalm = true;
    const problem = await this.recover((): RecoveryProblem | null => {
      const [unfinished] = [writer, ...receivers].flatMap((client) => client.unfinished);
      return unfinished === undefined ? null : ["liveness", unfinished];
    });
    if (problem !== null && checkers.violations.length === 0) checkers.report(...problem);
  }

  #tend(receivers: readonly StreamClient[]): void {
    this.environment.cluster.tend(this.#workload.isCalm);
    for (const receiver of receivers) receiver.checkMirror();
    this.environment.loop.after(TEND_MS, () => this.#tend(receivers));
  }
}
