/** A Vitest reporter that adds each test file to the list in `GRAFT_COSTS`, with its CPU time and its wall time. */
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
