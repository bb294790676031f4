/**
 * Lets the release tier go on after an interruption or a fix. This Vitest reporter adds each test file that has passed
 * to the list in `GRAFT_PASSED`, and `vitest.config.ts` leaves those files out. A file runs again if it was edited.
 */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import type { Reporter, SerializedError, TestModule } from "vitest/node";
import { skippedTestsOf } from "./skipped-tests.ts";

const lineOf = (file: string): string => `${createHash("sha256").update(readFileSync(file)).digest("hex")} ${file}\n`;

const fileIn = (line: string): string => line.slice(line.indexOf(" ") + 1, -1);

const linesIn = (list: string): string[] => (existsSync(list) ? (readFileSync(list, "utf8").match(/.+\n/g) ?? []) : []);

/** Returns the files of the list that are still as they were when they passed. */
export const passedFiles = (list: string): string[] =>
  linesIn(list)
    .filter((line) => existsSync(fileIn(line)) && line === lineOf(fileIn(line)))
    .map(fileIn);

export default class PassedFiles implements Reporter {
  readonly #list = process.env.GRAFT_PASSED;

  onTestModuleEnd(module: TestModule): void {
    if (module.state() === "passed" && skippedTestsOf([module]).length === 0)
      appendFileSync(this.#list, lineOf(module.relativeModuleId));
  }

  /** An unhandled error fails the run, but not its file. If the error names no file, any of them may have caused it. */
  onTestRunEnd(modules: readonly TestModule[], errors: readonly SerializedError[]): void {
    const suspects = modules
      .filter(({ moduleId }) => errors.some(({ VITEST_TEST_PATH: path }) => path === undefined || path === moduleId))
      .map(({ relativeModuleId }) => relativeModuleId);
    const kept = linesIn(this.#list).filter((line) => !suspects.includes(fileIn(line)));
    writeFileSync(this.#list, kept.join(""));
  }
}
