/** For tests that depend on the operating system, or on the user who runs them. */
import { onTestFinished, type TestContext } from "vitest";

const NOBODY = 65_534;

/** Skips the running test on Windows, and prints a line that says what it needs. */
export function skipOnWindows({ task, skip }: Pick<TestContext, "task" | "skip">, need: string): void {
  if (process.platform !== "win32") return;
  process.stdout.write(`Skipped on Windows, because it needs ${need}: ${task.name}\n`);
  skip();
}

/** Permissions do not bind root. If root runs the test, the process acts as the user nobody until the test ends. */
export function dropRootForTest(): void {
  if (process.geteuid?.() !== 0) return;
  process.seteuid?.(NOBODY);
  onTestFinished(() => process.seteuid?.(0));
}
