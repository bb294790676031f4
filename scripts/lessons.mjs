// Makes the page of the lessons with the command that has just been built, so that it replays the core of this build.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT, withScratchFolder } from "./project.mjs";

/** The files of examples/lessons, in the order in which a student should take them. */
export const LESSONS = [
  "election",
  "write",
  "split-vote",
  "partition",
  "figure-8",
  "figure-8e",
  "members",
  "snapshots",
  "reads",
];

/** The page's path in dist/. */
export const LESSONS_PAGE = join("dashboard", "lessons.html");

/**
 * A lesson that fails is replayed up to its failure, because a student may have broken a rule on purpose. A
 * test plays each lesson too.
 */
export const lessonsPage = () =>
  withScratchFolder((folder) => {
    const page = join(folder, "lessons.html");
    const scenarios = LESSONS.flatMap((name) => ["--scenario", `examples/lessons/${name}.scenario`]);
    const command = ["dist/simulate.js", ...scenarios, "--html", page, "--lang", "en"];
    // The command must not get the terminal, because it would print each statement there as its progress.
    const options = { cwd: ROOT, encoding: "utf8", stdio: ["ignore", "ignore", "pipe"] };
    const { stderr, error } = spawnSync(process.execPath, command, options);
    if (!existsSync(page)) throw new Error(`graft simulate did not write the page of the lessons.\n${error ?? stderr}`);
    return readFileSync(page, "utf8");
  });
