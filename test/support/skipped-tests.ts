/** A reporter that names each skipped test, which vitest only counts. Its title or note says what the test needs. */
import type { Reporter, TestModule, Vitest } from "vitest/node";

/** Returns the file, the title and the note of each skipped test. */
export function skippedTestsOf(modules: readonly TestModule[]): string[] {
  return modules.flatMap(({ children, relativeModuleId }) =>
    [...children.allTests()].flatMap((test) => {
      const result = test.result();
      if (result.state !== "skipped") return [];
      const note = result.note === undefined ? "" : ` (${result.note})`;
      return [`${relativeModuleId} > ${test.fullName}${note}`];
    }),
  );
}

export class SkippedTests implements Reporter {
  /** The tests that `-t` leaves out count as skipped too. */
  #isFiltered = false;

  onInit({ config }: Vitest): void {
    this.#isFiltered = config.testNamePattern !== undefined;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    if (this.#isFiltered) return;
    for (const test of skippedTestsOf(modules)) process.stdout.write(`Skipped: ${test}\n`);
  }
}
