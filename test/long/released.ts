/**
 * Builds the released version of graft-ts from this repository's history, for tests that run it beside the current code.
 *
 * The release is built by its own build script, with the dependency versions of its own lock file, so later changes to the
 * build or to the dependencies do not affect it. The result is cached in `.ci/cache`.
 */
import { execFile, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { natsServerMissing } from "../conformance/servers.ts";

export const RELEASED_COMMIT = "2ca22b85f79dfc5d6509e544a8729e9c65617fd2";

export type Version = "released" | "current";

/** The types are those of the current code. Use only the parts that the release has too. */
export type Library = typeof import("../../src/index.ts");

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Under a folder named node_modules, the linter skips the build and Vitest loads it without transforming it. */
const CACHE = join(ROOT, ".ci/cache/node_modules");
const RELEASED_PACKAGE = join(CACHE, `graft-ts-${RELEASED_COMMIT.slice(0, 7)}`);

const run = promisify(execFile);

function missingPrerequisite(): string | null {
  if (natsServerMissing) return "no nats-server on PATH";
  const hasCommit = spawnSync("git", ["cat-file", "-e", `${RELEASED_COMMIT}^{commit}`], { cwd: ROOT }).status === 0;
  return hasCommit ? null : `the git history does not have the released commit ${RELEASED_COMMIT.slice(0, 7)}`;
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
  if (!existsSync(RELEASED_PACKAGE)) await buildRelease();
  return join(RELEASED_PACKAGE, "dist");
}

/** Returns the URL of the module that a user of this version imports. */
export const libraryUrl = async (version: Version): Promise<string> =>
  pathToFileURL(join(await distOf(version), "index.js")).href;

/** Loads the released library into this process, for example to connect a released client. */
export const releasedLibrary = async (): Promise<Library> => import(await libraryUrl("released"));

async function buildRelease(): Promise<void> {
  // The sources are unpacked outside the repository, where its node_modules cannot be found.
  const sources = await mkdtemp(join(tmpdir(), "graft-released-"));
  try {
    await run("git", ["archive", "--output", join(sources, "sources.tar"), RELEASED_COMMIT], { cwd: ROOT });
    await run("tar", ["-xf", "sources.tar"], { cwd: sources });
    await installBundler(sources);
    await run(process.execPath, [".ci/build.mjs", "--bundles"], { cwd: sources });
    await addToCache(sources);
  } finally {
    await rm(sources, { recursive: true, force: true });
  }
}

/** Installs the runtime dependencies and esbuild. The other development dependencies are large, and bundling needs none of them. */
async function installBundler(sources: string): Promise<void> {
  const file = join(sources, "package.json");
  const manifest = JSON.parse(await readFile(file, "utf8"));
  const devDependencies = { esbuild: manifest.devDependencies.esbuild };
  await writeFile(file, JSON.stringify({ ...manifest, devDependencies }));
  await run("npm", ["ci", "--include=dev", "--ignore-scripts", "--prefer-offline"], { cwd: sources });
}

/** The build is renamed into place, so the cache never holds half of one. */
async function addToCache(sources: string): Promise<void> {
  await mkdir(CACHE, { recursive: true });
  const staged = await mkdtemp(join(CACHE, ".staged-"));
  try {
    for (const name of ["dist", "package.json"]) await cp(join(sources, name), join(staged, name), { recursive: true });
    await rename(staged, RELEASED_PACKAGE);
  } catch (error) {
    await rm(staged, { recursive: true, force: true });
    // Another test file may have finished the same build first.
    if (!existsSync(RELEASED_PACKAGE)) throw error;
  }
}
