/**
 * A Vitest reporter that fails the run if any test was skipped. CI uses it, because CI installs every tool that a test
 * needs.
 */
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
