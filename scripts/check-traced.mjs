// Part of check-package.mjs: runs nodes from only the files that @vercel/nft finds.
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { node, step } from "./packed.mjs";

/** Only this check needs the tracer, so it is installed into the project that uses the package. */
export const FILE_TRACER = "@vercel/nft@1.11.23";

export async function checkTracedFiles(project) {
  const { nodeFileTrace } = createRequire(join(project, "package.json"))("@vercel/nft");
  for (const program of ["import.mjs", "require.cjs"]) {
    step(`${program}, with only the files that @vercel/nft finds`);
    const { fileList } = await nodeFileTrace([join(project, program)], { base: project });
    // The copy lies outside the project, so that Node cannot find a missing file in the project's node_modules.
    const copy = mkdtempSync(join(tmpdir(), "graft-traced-"));
    try {
      for (const file of fileList) cpSync(join(project, file), join(copy, file));
      node(copy, program);
    } finally {
      rmSync(copy, { recursive: true, force: true });
    }
  }
}
