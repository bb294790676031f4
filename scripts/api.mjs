// Keeps the report in scripts/api/ and the API reference in docs/ equal to the public API, so that every change of the
// API is visible in a diff.
//   node scripts/api.mjs           rewrites the files
//   node scripts/api.mjs --check   fails if a file differs from the code
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { referencePages } from "./api-reference.mjs";
import { apiReport, rolledUpDeclarations } from "./declarations.mjs";
import { updateGeneratedCode } from "./generated-code.mjs";
import { ROOT } from "./project.mjs";

await updateGeneratedCode();
const report = ["scripts/api/graft-ts.api.md", await apiReport()];

for (const [name, text] of [report, ...referencePages(await rolledUpDeclarations())]) {
  const path = join(ROOT, name);
  if (!process.argv.includes("--check")) writeFileSync(path, text);
  else if (!existsSync(path) || readFileSync(path, "utf8").replaceAll("\r\n", "\n") !== text) {
    process.stderr.write(`The API differs from ${name}. Run "npm run api" and review the diff.\n`);
    process.exitCode = 1;
  }
}
