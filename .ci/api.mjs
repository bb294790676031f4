// Keeps the reports in .ci/api/ equal to the public API, so that every change of the API is visible in a diff.
//   node .ci/api.mjs           rewrites the reports
//   node .ci/api.mjs --check   fails if a report differs from the code
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { apiReports } from "./declarations.mjs";
import { ROOT } from "./project.mjs";

for (const [name, text] of await apiReports()) {
  const path = join(ROOT, ".ci/api", name);
  if (!process.argv.includes("--check")) writeFileSync(path, text);
  else if (!existsSync(path) || readFileSync(path, "utf8").replaceAll("\r\n", "\n") !== text) {
    process.stderr.write(`The API differs from .ci/api/${name}. Run "npm run api" and review the diff.\n`);
    process.exitCode = 1;
  }
}
