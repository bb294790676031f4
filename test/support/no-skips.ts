/** A reporter for the gate, which has everything that any test needs. A skipped test fails the run. */
import type { Reporter, TestModule } from "vitest/node";
import { skippedTestsOf } from "./skipped-tests.ts";

export default class NoSkips implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const test of skippedTestsOf(modules)) {
      process.stdout.write(` FAIL  skipped: ${test}\n`);
      process.exitCode = 1;
    }
  }
}
