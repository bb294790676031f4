/** A Vitest reporter that adds a line for each test file to the file `GRAFT_COSTS`: CPU seconds, wall seconds and path. */
import { appendFileSync } from "node:fs";
import type { Reporter, TestModule } from "vitest/node";

export default class FileCosts implements Reporter {
  onTestModuleEnd(module: TestModule): void {
    const { duration, collectDuration } = module.diagnostic();
    const seconds = [module.meta().cpuSeconds ?? 0, (duration + collectDuration) / 1000];
    const columns = seconds.map((value) => value.toFixed(1).padStart(8));
    appendFileSync(process.env.GRAFT_COSTS, `${columns.join("")}  ${module.relativeModuleId}\n`);
  }
}
