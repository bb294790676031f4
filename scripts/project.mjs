// Paths and helpers that the build scripts share.
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));

export const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/**
 * Runs a command of an installed package with this Node.js. The entries of node_modules/.bin are
 * shell scripts on Windows.
 */
export function runTool(packageName, command, args, cwd = ROOT) {
  const folder = join(ROOT, "node_modules", packageName);
  const { bin } = readJson(join(folder, "package.json"));
  execFileSync(process.execPath, [join(folder, bin[command]), ...args], { cwd, stdio: "inherit" });
}

/** Calls `work` with a temporary folder inside the project, where files can import the project's dependencies. */
export async function withScratchFolder(work) {
  const parent = join(ROOT, ".ci/cache");
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, "scratch-"));
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
