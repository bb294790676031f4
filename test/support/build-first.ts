/** Builds the bundles before the live tests, whose workers and commands run from dist/. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";

const BUILD = fileURLToPath(new URL("../../scripts/build.mjs", import.meta.url));

function build(): void {
  execFileSync(process.execPath, [BUILD, "--bundles"], { stdio: ["ignore", "inherit", "inherit"] });
}

export default function buildFirst(project: TestProject): void {
  build();
  // Watch mode and editors start further runs in the same process.
  project.onTestsRerun(build);
}
