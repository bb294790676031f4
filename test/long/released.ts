/**
 * Builds the latest release of graft-ts from this repository's history, for tests that run it beside the current code.
 *
 * The release is built by its own build script, with the dependency versions of its own lock file, so later changes to
 * the build or to the dependencies do not affect it. The result is cached in `.ci/cache`.
 */
import { execFile, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { BUNDLED_WITH, LATEST_RELEASE, RELEASES } from "../../scripts/releases.mjs";
import { natsServerMissing } from "../conformance/servers.ts";

export type Version = "released" | "current";

/**
 * The type of the release's exports. It is borrowed from the current code, so use only the parts that the release
 * has too.
 */
export type Library = typeof import("../../src/index.ts");

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Under a folder named node_modules, the linter skips the build and Vitest loads it without transforming it. */
const CACHE = join(ROOT, ".ci/cache/node_modules");
const COMMIT = RELEASES[LATEST_RELEASE];
const PACKAGE = join(CACHE, `graft-ts-${COMMIT.slice(0, 7)}`);

const run = promisify(execFile);

function missingPrerequisite(): string | null {
  if (natsServerMissing) return "no nats-server on PATH";
  const hasCommit = spawnSync("git", ["cat-file", "-e", `${COMMIT}^{commit}`], { cwd: ROOT }).status === 0;
  return hasCommit ? null : `the git history does not have the released commit ${COMMIT.slice(0, 7)}`;
}

const missing = missingPrerequisite();
if (missing !== null && (process.env.GRAFT_CI || process.env.CI))
  throw new Error(`The upgrade tests must not be skipped in CI, but they cannot run: ${missing}.`);

export const releasedMissing = missing !== null;
/** Append this to the name of a test that is skipped if `releasedMissing` is true. */
export const releasedSkipNote = missing === null ? "" : ` (skipped: ${missing})`;

/** Returns the `dist` folder of a version. The first call for the release builds it, which needs the npm registry. */
export async function distOf(version: Version): Promise<string> {
  if (version === "current") return join(ROOT, "dist");
  if (!existsSync(PACKAGE)) await buildRelease();
  return join(PACKAGE, "dist");
}

/** Returns the URL of the module that a user of this version imports. */
export const libraryUrl = async (version: Version): Promise<string> =>
  pathToFileURL(join(await distOf(version), "index.js")).href;

/** Loads a version into this process, for example to connect its client. */
export const libraryOf = async (version: Version): Promise<Library> =>
  version === "current" ? import("../../src/index.ts") : import(await libraryUrl(version));

async function buildRelease(): Promise<void> {
  // The sources are unpacked outside the repository, where its node_modules cannot be found.
  const sources = await mkdtemp(join(tmpdir(), "graft-released-"));
  try {
    await run("git", ["archive", "--output", join(sources, "sources.tar"), COMMIT], { cwd: ROOT });
    await run("tar", ["-xf", "sources.tar"], { cwd: sources });
    await install(sources, BUNDLED_WITH);
    await run(process.execPath, ["scripts/build.mjs", "--bundles"], { cwd: sources });
    await addToCache(sources, PACKAGE);
  } finally {
    await rm(sources, { recursive: true, force: true });
  }
}

/** Installs the runtime dependencies, and the development dependencies with the given names. */
async function install(sources: string, names: readonly string[]): Promise<void> {
  const file = join(sources, "package.json");
  const manifest = JSON.parse(await readFile(file, "utf8"));
  const devDependencies = Object.fromEntries(names.map((name) => [name, manifest.devDependencies[name]]));
  await writeFile(file, JSON.stringify({ ...manifest, devDependencies }));
  // npm may need the extra CA certificates, which vitest.config.ts hides from all other processes.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: process.env.GRAFT_NPM_CA_CERTS };
  await run("npm", ["ci", "--include=dev", "--ignore-scripts", "--prefer-offline"], { cwd: sources, env });
}

/** Adds a finished build to the cache. It is renamed into place, so the cache never holds a partial build. */
async function addToCache(sources: string, target: string): Promise<void> {
  await mkdir(CACHE, { recursive: true });
  const staged = await mkdtemp(join(CACHE, ".staged-"));
  try {
    for (const name of ["dist", "package.json"]) await cp(join(sources, name), join(staged, name), { recursive: true });
    await rename(staged, target);
  } catch (error) {
    await rm(staged, { recursive: true, force: true });
    // Another test file may have finished the same build first.
    if (!existsSync(target)) throw error;
  }
}
