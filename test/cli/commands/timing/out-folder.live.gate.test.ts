/**
 * `graft bench` and `graft timing` refuse an `--out` folder that they cannot write to, before they measure anything.
 */
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { prepareOutFolder } from "../../../../src/cli/commands/timing/out-folder.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../../../support/tools.ts";

/** Root ignores file permissions, so as root the command is run with all capabilities dropped. */
const UNPRIVILEGED = process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] : [];
const noTools = missingTools("bash", ...UNPRIVILEGED.slice(0, 1));

describe.skipIf(noTools !== null).each([
  ["bench failover --case pause --simulated --trials 1", "failover.json", 1],
  ["timing --election-timeout 500 --duration 1s --trials 1 --live-trials 0", "timing.json", 2],
])(`graft %s measures nothing${skipNoteFor(noTools)}`, (line, file, status) => {
  function run(launcher: readonly string[], folder: string) {
    const [program = "", ...args] = [...launcher, process.execPath, "dist/graft.js", ...line.split(" ")];
    return spawnSync(program, [...args, "--out", folder], { encoding: "utf8" });
  }
  const refused = (code: string) => ({ status, stdout: "", stderr: expect.stringMatching(`--out.*${code}`) });

  test("if the --out folder is read-only", async () => {
    const folder = await testFolder();
    chmodSync(folder, 0o555);
    expect(run(UNPRIVILEGED, folder)).toMatchObject(refused("EACCES"));
  });

  test("if no byte can be written to the --out folder", async () => {
    const folder = await testFolder();
    expect(run(["bash", "--norc", "-c", 'ulimit -f 0 && exec "$@"', "bash"], folder)).toMatchObject(refused("EFBIG"));
    expect(readdirSync(folder)).toEqual([]);
  });

  test("if the --out folder has a subfolder with the name of the result file", async () => {
    const folder = await testFolder();
    mkdirSync(join(folder, file));
    expect(run([], folder)).toMatchObject(refused("EISDIR"));
  });
});

test("checking that the --out folder is writable leaves the files of an earlier run unchanged, and adds no file", async () => {
  const folder = await testFolder();
  writeFileSync(join(folder, "a.json"), "earlier");
  prepareOutFolder(folder, ["a.json", "a.svg"]);
  expect(readdirSync(folder)).toEqual(["a.json"]);
  expect(readFileSync(join(folder, "a.json"), "utf8")).toBe("earlier");
});
