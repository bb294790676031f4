/** Catches the process warnings of one test. */
import { onTestFinished, vi } from "vitest";

/** Returns a function that lists the texts of the warnings so far. They are not printed. */
export function recordWarnings(): () => string[] {
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => emitWarning.mockRestore());
  return () => emitWarning.mock.calls.map(([warning]) => String(warning));
}
