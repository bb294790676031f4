/** Looks for a program without starting it, so that a mistyped path shows before the first tick. */
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";

/**
 * Returns an error code such as ENOENT, or null if an executable file is there. The interpreter of
 * a script is not checked.
 */
export function whyNotExecutable(program: string, path: string = process.env.PATH ?? "/usr/bin:/bin"): string | null {
  const files = program.includes("/") ? [program] : path.split(delimiter).map((folder) => join(folder, program));
  const reasons = files.map(problemOfFile);
  return reasons.includes(null) ? null : (reasons.find((reason) => reason !== "ENOENT") ?? "ENOENT");
}

function problemOfFile(file: string): string | null {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile() ? null : "EACCES";
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? "ENOENT";
  }
}
