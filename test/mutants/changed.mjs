// Finds the mutants that may have another result than at the latest release, where all of them were caught.
import { execFileSync } from "node:child_process";
import { ROOT } from "../../scripts/project.mjs";
import { parseCatalogue } from "./catalogue.mjs";

/** Seeds and chaos runs have no file of their own. These folders draw their faults, load them and check them. */
const CATCHER_FOLDERS = {
  seeds: ["src/lab/simulator/", "src/lab/workload/", "src/lab/checkers/"],
  chaos: ["src/lab/chaos/", "src/lab/workload/", "src/lab/checkers/"],
};

const linesOf = (text) => text.split("\n").filter((line) => line !== "");

const keyOf = ({ edits, catchers }) => JSON.stringify([edits, catchers]);

/**
 * Returns the mutants that are new or were edited since `commit`, and those whose code or catcher has changed since.
 * Uncommitted changes count too.
 */
export function changedMutants(mutants, commit, root = ROOT) {
  const git = (...args) => execFileSync("git", args, { cwd: root, encoding: "utf8" });
  const changedFiles = linesOf(git("diff", "--name-only", "--no-renames", commit));
  const earlier = linesOf(git("ls-tree", "--name-only", commit, "test/mutants/catalogue/"))
    .flatMap((file) => parseCatalogue(git("show", `${commit}:${file}`)))
    .map(keyOf);
  const hasChanged = (path) => changedFiles.some((file) => file.startsWith(path));
  return mutants.filter(
    (mutant) =>
      !earlier.includes(keyOf(mutant)) ||
      mutant.edits.some(({ file }) => hasChanged(file)) ||
      mutant.catchers.flatMap(({ kind, file }) => CATCHER_FOLDERS[kind] ?? [file]).some(hasChanged),
  );
}
