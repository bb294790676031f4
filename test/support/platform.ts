/** For tests that depend on the operating system, or on the user who runs them. */
import { onTestFinished, type TestContext } from "vitest";

const NOBODY = 65_534;

/** Skips the running test on Windows, with a note that says what it needs. */
export function skipOnWindows({ skip }: Pick<TestContext, "skip">, need: string): void {
  if (process.platform === "win32") skip(`needs ${need}`);
}

/** Permissions do not bind root. If root runs the test, the process acts as the user nobody until the test ends. */
export function dropRootForTest(): void {
  if (process.geteuid?.() !== 0) return;
  process.seteuid?.(NOBODY);
  onTestFinished(() => process.seteuid?.(0));
}
