/** Builds the bundles and their code cache once before a run, if one of its test files may load something from dist/. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { importsOf, withoutComments } from "../style/sources.ts";

/** A path into dist/, an import of the package itself, or a child process, which may run anything. */
const USES_BUNDLES = /["`/]dist["/](?!esm\/)|(from |import\()"graft-ts|node:child_process/;

/** Whether one of the files, or a module that it imports directly or indirectly, may use the bundles. */
export function needsBundles(paths: readonly string[]): boolean {
  const reached = new Set(paths);
  for (const path of reached) {
    if (!existsSync(path)) continue;
    const text = readFileSync(path, "utf8");
    if (USES_BUNDLES.test(withoutComments(text))) return true;
    for (const { target, typesOnly } of importsOf({ path, text }))
      if (target !== null && !typesOnly) reached.add(target);
  }
  return false;
}

const BUILD = fileURLToPath(new URL("../../scripts/build.mjs", import.meta.url));
const CODE_CACHE = fileURLToPath(new URL("code-cache.cjs", import.meta.url));

function buildFor(paths: readonly string[]): void {
  if (!needsBundles(paths)) return;
  for (const args of [[BUILD, "--bundles"], [CODE_CACHE]])
    execFileSync(process.execPath, args, { stdio: ["ignore", "inherit", "inherit"] });
}

export default function buildFirst(project: TestProject): void {
  buildFor(project.vitest.state.getPaths());
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ""} --require ${JSON.stringify(CODE_CACHE)}`.trim();
  // Watch mode and editors start further runs in the same process.
  project.onTestsRerun((specifications) => buildFor(specifications.map(({ moduleId }) => moduleId)));
}
