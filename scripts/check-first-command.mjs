// Runs `npm ci` on a terminal in a copy of the project, as the README's first command does, and fails if it prints
// more than npm's summary. A pipe would not do, because some programs report their progress only to a terminal. This
// needs `script` of util-linux.
//   node scripts/check-first-command.mjs [PATH_OF_NODE...]   with each of these, or else with this Node.js
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { step } from "./packed.mjs";
import { ROOT } from "./project.mjs";

const INSTALL_MS_MAX = 600_000;

/** npm names the script that it runs, and counts the packages. */
const EXPECTED_LINE = /^(> |npm notice run |added \d+ packages)/;

function copyProject(folder) {
  const list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const files = execFileSync("git", list, { cwd: ROOT, encoding: "utf8" }).split("\0");
  for (const file of files)
    if (file !== "" && existsSync(join(ROOT, file))) cpSync(join(ROOT, file), join(folder, file));
}

function installOnTerminal(folder, node) {
  const PATH = [dirname(resolve(node)), process.env.PATH].join(delimiter);
  const command = "npm ci --prefer-offline --no-progress --no-update-notifier --loglevel notice";
  const options = { cwd: folder, env: { ...process.env, PATH }, encoding: "utf8", timeout: INSTALL_MS_MAX };
  const { status, stdout, error } = spawnSync("script", ["-qec", command, "/dev/null"], options);
  assert.ifError(error);
  process.stdout.write(stdout);
  assert.equal(status, 0);
  assert(existsSync(join(folder, "dist/cluster.js")), "npm ci must build the project.");
  const lines = stripVTControlCharacters(stdout).split(/[\r\n]+/);
  const unexpected = lines.filter((line) => line.trim() !== "" && !EXPECTED_LINE.test(line));
  assert.deepEqual(unexpected, [], "npm ci must print no warning, and the build must print nothing.");
}

const nodes = process.argv.slice(2);
for (const node of nodes.length > 0 ? nodes : [process.execPath]) {
  step(`npm ci on a terminal, with ${node}`);
  const folder = mkdtempSync(join(tmpdir(), "graft-first-command-"));
  try {
    copyProject(folder);
    installOnTerminal(folder, node);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
