// Remembers, outside git, which tests have already caught which mutants, so that `--resume` can skip them. A record is
// valid only while the source code, the mutant and the test's file stay the same.
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { ROOT } from "../../scripts/project.mjs";

const PRODUCT = ["src", "workers"];

function hashOfProduct(root) {
  const hash = createHash("sha256");
  for (const folder of PRODUCT)
    for (const name of readdirSync(join(root, folder), { recursive: true }).sort()) {
      const path = join(root, folder, name);
      if (statSync(path).isFile()) hash.update(`${folder}/${name}\n`).update(readFileSync(path));
    }
  return hash.digest("hex");
}

/**
 * Returns the set of pairs `{ mutant, catcher }` in which the catcher (a test or simulation) has already detected the
 * mutant. `settings` are the command-line options that affect the result.
 */
export function caughtRuns(settings, root = ROOT) {
  const file = join(root, ".ci/cache/mutants/caught");
  const product = hashOfProduct(root);
  const keys = new Set(existsSync(file) ? readFileSync(file, "utf8").split("\n") : []);
  const keyOf = ({ mutant, catcher }) => {
    const catcherText = catcher.file === undefined ? "" : readFileSync(join(root, catcher.file), "utf8");
    const inputs = [product, settings, mutant.edits, catcher, catcherText];
    return createHash("sha256").update(JSON.stringify(inputs)).digest("hex");
  };
  return {
    has: (run) => keys.has(keyOf(run)),
    add(run) {
      mkdirSync(dirname(file), { recursive: true });
      appendFileSync(file, `${keyOf(run)}\n`);
    },
  };
}
