/**
 * Runs before each file of live tests. A test fails if Node.js warns, for example of a bad timer, a deprecation or a
 * listener leak, in the test's process or in a thread or process that inherits its environment.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nextTick } from "node:process";
import { afterAll, beforeEach } from "vitest";

const folder = mkdtempSync(join(tmpdir(), "node-warnings-"));
const file = join(folder, "warnings");
writeFileSync(file, "");
process.env.TEST_WARNINGS_FILE = file;

let reportedLength = 0;

async function failOnNewWarnings(): Promise<void> {
  // Node emits a warning in the tick after its cause.
  await new Promise((resolve) => nextTick(resolve));
  const warnings = readFileSync(file, "utf8").slice(reportedLength);
  reportedLength += warnings.length;
  if (warnings !== "") throw new Error(`Node.js warned in ${warnings}`);
}

// These callbacks run in reverse order, so the check follows the test's own cleanup.
beforeEach(({ onTestFinished }) => onTestFinished(failOnNewWarnings));

afterAll(() =>
  failOnNewWarnings().finally(() => {
    delete process.env.TEST_WARNINGS_FILE;
    rmSync(folder, { recursive: true });
  }),
);
