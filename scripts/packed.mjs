// Packs the built package, and installs the tarball into a new project. Installing needs the npm
// registry or npm's cache.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, readJson } from "./project.mjs";

export const TIMEOUT_MS = 180_000;

export const step = (text) => process.stdout.write(`== ${text}\n`);

export const node = (cwd, ...args) =>
  execFileSync(process.execPath, args, { cwd, encoding: "utf8", timeout: TIMEOUT_MS, stdio: ["ignore", "pipe", 2] });

export function npm(cwd, ...args) {
  assert(process.env.npm_execpath, 'Start this script with "npm run".');
  return node(cwd, process.env.npm_execpath, ...args);
}

/**
 * Writes the tarball into `folder`, and returns its `path` and npm's description of it. The checks of one `.ci/run`
 * share one tarball, in the folder that GRAFT_PACKED names.
 */
export function pack(folder) {
  const destination = process.env.GRAFT_PACKED ?? folder;
  const saved = join(destination, "tarball.json");
  if (!existsSync(saved))
    writeFileSync(saved, npm(ROOT, "pack", "--json", "--ignore-scripts", "--pack-destination", destination));
  const [description] = readJson(saved);
  return { ...description, path: join(destination, description.filename) };
}

/** Makes a project with the programs of test/package, and installs `packages` there. */
export function newProject(project, packages) {
  cpSync(join(ROOT, "test/package"), project, { recursive: true });
  writeFileSync(join(project, "package.json"), JSON.stringify({ private: true }));
  npm(project, "install", "--prefer-offline", "--no-audit", "--no-fund", ...packages);
}
