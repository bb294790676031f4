// Remembers from which files dist/ was built, so that a test run does not wait for a build that would change nothing.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "./project.mjs";

/** npm rewrites its own lock file in node_modules whenever it installs something. */
const INPUTS = [
  "src",
  "workers",
  "bench",
  "examples",
  "scripts",
  "package.json",
  "tsconfig.json",
  "node_modules/.package-lock.json",
];

/** Returns a hash of the names, sizes and times of the given files, and of those in the given folders. */
function fingerprint(root, names) {
  const hash = createHash("sha1");
  const add = (path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats?.isDirectory()) for (const name of readdirSync(path).sort()) add(join(path, name));
    else hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`);
  };
  for (const name of names) add(join(root, name));
  return hash.digest("hex");
}

/** Create it before the build, so that a file that is saved during the build counts as changed. */
export function buildStamp(root = ROOT) {
  const file = join(root, "node_modules/.cache/graft-ts/build-stamp");
  const inputs = fingerprint(root, INPUTS);
  const text = () => `${inputs} ${fingerprint(root, ["dist"])}`;
  return {
    isCurrent: () => existsSync(file) && readFileSync(file, "utf8") === text(),
    write() {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text());
    },
  };
}
