// Installs the packed package, and runs test/package/smoke.mjs there. Run `npm run build` first.
//   npm run check:smoke                      with this Node.js
//   npm run check:smoke -- PATH_OF_NODE...   with each of these
//   npm run check:smoke -- --lowest          with the lowest version that package.json allows of each dependency
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { newProject, pack, step } from "./packed.mjs";
import { ROOT, readJson } from "./project.mjs";

const SMOKE_MS_MAX = 300_000;

const { dependencies } = readJson(join(ROOT, "package.json"));

function lowestOf([name, range]) {
  const [, version] = /^[\^~]?(\d+\.\d+\.\d+)$/.exec(range) ?? [];
  assert(version, `The range "${range}" of ${name} must name its lowest version, as in 1.2.3, ~1.2.3 or ^1.2.3.`);
  return `${name}@${version}`;
}

const { values, positionals } = parseArgs({ options: { lowest: { type: "boolean" } }, allowPositionals: true });
const pinned = values.lowest ? Object.entries(dependencies).map(lowestOf) : [];
const folder = mkdtempSync(join(tmpdir(), "graft-smoke-"));
try {
  // The names of users' folders often have a space.
  const project = join(folder, "my project");
  step(["installing graft-ts", ...pinned].join(" "));
  newProject(project, [pack(folder).path, ...pinned]);
  assert(
    !existsSync(join(project, "node_modules/graft-ts/node_modules")),
    "The package got other versions of its own.",
  );
  for (const node of positionals.length > 0 ? positionals : [process.execPath]) {
    step(node);
    execFileSync(resolve(node), ["smoke.mjs"], { cwd: project, stdio: "inherit", timeout: SMOKE_MS_MAX });
  }
} finally {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}
