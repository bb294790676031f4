/** The lab's worker is split into three files, so that a preload such as tsx does not read its whole bundle. */
import { execFile } from "node:child_process";
import { cpSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { ROOT } from "../../../scripts/project.mjs";
import { testFolder } from "../../support/live-cluster.ts";

const FILES = ["lab-node.cjs", "lab-node-bundle.cjs", "import-module.cjs"];

const textOf = (file: string) => readFileSync(join(ROOT, "dist/workers", file), "utf8");

test("the first file of the lab's worker, which Node scans under --import, is small and exports nothing", () => {
  expect(textOf("lab-node.cjs").length).toBeLessThan(1000);
  expect(textOf("lab-node.cjs")).not.toContain("exports");
});

test("only a small file of the lab's worker has a dynamic import, for which tsx would rewrite the file", () => {
  expect(FILES.filter((file) => textOf(file).includes("import("))).toEqual(["import-module.cjs"]);
  expect(textOf("import-module.cjs").length).toBeLessThan(10_000);
});

test("startCluster fails with WORKER_NOT_FOUND and names the file, whichever file of the worker is missing", async () => {
  const folder = await testFolder();
  cpSync(join(ROOT, "dist"), join(folder, "dist"), { recursive: true, filter: (path) => !path.endsWith(".map") });
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  const program = `import { startCluster } from "${pathToFileURL(join(folder, "dist/lab.js"))}";
    await startCluster({ size: 1 }).then(
      (cluster) => cluster.close(),
      ({ code, values }) => console.log(code, values.file),
    );`;
  for (const file of FILES) {
    const path = join(folder, "dist/workers", file);
    renameSync(path, `${path}.away`);
    const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program]);
    expect(stdout).toBe(`WORKER_NOT_FOUND ${file}\n`);
    renameSync(`${path}.away`, path);
  }
});
