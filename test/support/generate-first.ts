/** Generates the protobuf code before the unit tests, which need no other part of the build. */
import type { TestProject } from "vitest/node";
import { updateGeneratedCode } from "../../scripts/generated-code.mjs";

export default async function generateFirst(project: TestProject): Promise<void> {
  await updateGeneratedCode();
  // Watch mode and editors start further runs in the same process.
  project.onTestsRerun(updateGeneratedCode);
}
