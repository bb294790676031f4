// Remembers from which files dist/ and the protobuf code were made, so that a test run does not wait for a build that
// would change nothing.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "./project.mjs";

export const GENERATED = "src/lib/wire/generated";

/** npm rewrites its own lock file in node_modules whenever it installs something. */
const PACKAGES = "node_modules/.package-lock.json";
const BUILD_INPUTS = ["src", "workers", "bench", "examples", "scripts", "package.json", "tsconfig.json", PACKAGES];
const PROTO_INPUTS = ["proto", "scripts/proto.mjs", PACKAGES];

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

/** Create a stamp before its step runs, so that a file that is saved during the step counts as changed. */
function stampOf(root, name, inputs, output) {
  const file = join(root, "node_modules/.cache/graft-ts", name);
  const before = fingerprint(root, inputs);
  const text = () => `${before} ${fingerprint(root, [output])}`;
  return {
    isCurrent: () => existsSync(file) && readFileSync(file, "utf8") === text(),
    write() {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text());
    },
  };
}

export const buildStamp = (root = ROOT) => stampOf(root, "build-stamp", BUILD_INPUTS, "dist");

export const protoStamp = (root = ROOT) => stampOf(root, "proto-stamp", PROTO_INPUTS, GENERATED);
