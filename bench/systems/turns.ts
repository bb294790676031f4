/** Runs the turns of each row, shows the progress, and names the version of each system once. */

import { runJob } from "../clusters/job-process.ts";
import type { NeighbourSystem } from "../harness/arguments.ts";
import type { BenchRun } from "../harness/bench.ts";
import type { BySystem } from "./neighbours/figures.ts";

export class Turns {
  readonly #run: BenchRun;
  readonly #count: number;
  readonly #titles = new Set<string>();
  #done = 0;

  constructor(run: BenchRun, count: number) {
    this.#run = run;
    this.#count = count;
  }

  async take<Result extends { readonly title: string }>(
    name: string,
    systems: readonly NeighbourSystem[],
    jobOf: (system: NeighbourSystem) => object,
  ): Promise<BySystem<Result>> {
    const { options, signal, progress, note } = this.#run;
    const results = new Map<NeighbourSystem, Result[]>();
    for (let round = 0; round < options.runs; round += 1)
      for (const system of systems) {
        if (signal.aborted) return results;
        progress(this.#done++, this.#count);
        await runJob<Result>(name, jobOf(system), signal, (result) => {
          results.set(system, [...(results.get(system) ?? []), result]);
          if (!this.#titles.has(result.title)) note(`measuring ${result.title}`);
          this.#titles.add(result.title);
        });
      }
    return results;
  }
}
