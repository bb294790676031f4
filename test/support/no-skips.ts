/** A reporter for the gate, which has everything that any test needs. A skipped test fails the run. */
import type { Reporter, TestModule } from "vitest/node";

export default class NoSkips implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const { children, relativeModuleId } of modules) {
      for (const test of children.allTests()) {
        const result = test.result();
        if (result.state !== "skipped") continue;
        const reason = result.note === undefined ? "" : ` (${result.note})`;
        process.stdout.write(` FAIL  skipped: ${relativeModuleId} > ${test.fullName}${reason}\n`);
        process.exitCode = 1;
      }
    }
  }
}
