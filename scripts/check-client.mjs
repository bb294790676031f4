// Part of check-package.mjs: runs a program that is only a client as a bundle of esbuild and of
// webpack, and on Bun and Deno, with and without TLS.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";
import { ROOT, withScratchFolder } from "./project.mjs";
import { missingTlsTools, withTlsCluster } from "./tls-cluster.mjs";

const CLIENT_BYTES_MAX = 650_000;
const PROGRAM = "client-program.mjs";

/** Only this check needs these, so they are installed into the project that uses the package. */
export const CLIENT_TOOLS = ["bun@1.5.0", "deno@2.9.6", "webpack@5.114.5"];

/** Bundles `contents` as a program of `project`, and calls `work` with the file. */
const withBundle = (project, contents, format, work) =>
  withScratchFolder(async (folder) => {
    const outfile = join(folder, format === "esm" ? "program.mjs" : "program.cjs");
    const stdin = { contents, resolveDir: project };
    const { warnings } = await build({ stdin, outfile, format, bundle: true, minify: true, platform: "node" });
    assert.deepEqual(warnings, []);
    return work(outfile);
  });

/**
 * Bundles the program with webpack's defaults for Node.js, and calls `work` with the file.
 * Minifying would only take time.
 */
const withWebpackBundle = (project, work) =>
  withScratchFolder(async (folder) => {
    const webpack = createRequire(join(project, "package.json"))("webpack");
    const stats = await promisify(webpack)({
      mode: "production",
      target: "node",
      context: project,
      entry: `./${PROGRAM}`,
      output: { path: folder, filename: "program.cjs" },
      optimization: { minimize: false },
    });
    assert(!stats.hasErrors() && !stats.hasWarnings(), stats.toString("errors-warnings"));
    return work(join(folder, "program.cjs"));
  });

export async function checkClient(project, step) {
  const { startCluster } = await import(pathToFileURL(join(ROOT, "dist/lab.js")).href);
  const cluster = await startCluster({ size: 1 });
  const env = { ...process.env, NATS_URL: (await cluster.access()).nats.servers[0], DENO_NO_UPDATE_CHECK: "1" };
  const run = async (command, ...args) =>
    (await promisify(execFile)(command, args, { cwd: project, env, timeout: 120_000 })).stdout.trim();
  const works = async (...command) => assert.equal(await run(...command), "the client works");
  const program = readFileSync(join(project, PROGRAM), "utf8");
  try {
    for (const format of ["esm", "cjs"]) {
      await withBundle(project, program, format, async (file) => {
        const { size } = statSync(file);
        step(`graft-ts/client, bundled to ${format}: ${size} bytes`);
        assert(size < CLIENT_BYTES_MAX, `The bundled client must be smaller than ${CLIENT_BYTES_MAX} bytes.`);
        await works(process.execPath, file);
      });
      step(`graft-ts, bundled to ${format}`);
      await withBundle(project, program.replace("graft-ts/client", "graft-ts"), format, (file) =>
        works(process.execPath, file),
      );
      const startsNodes = 'require("graft-ts").startCluster().catch(({ code }) => console.log(code));';
      await withBundle(project, startsNodes, format, async (file) =>
        assert.equal(await run(process.execPath, file), "WORKER_NOT_FOUND"),
      );
    }
    step("graft-ts/client, bundled by webpack");
    await withWebpackBundle(project, (file) => works(process.execPath, file));
    const bun = [join(project, "node_modules/.bin/bun"), "--no-install"];
    const permissions = ["--allow-net=127.0.0.1", "--allow-env", "--allow-sys"];
    const deno = [join(project, "node_modules/.bin/deno"), "run", "--cached-only", ...permissions];
    step("Bun");
    await works(...bun, PROGRAM);
    step("Deno");
    await works(...deno, PROGRAM);
    const missing = missingTlsTools().join(", ");
    assert(missing === "" || process.env.GRAFT_CI !== "1", `The gate needs ${missing}.`);
    if (missing !== "") return step(`Skipped: Bun and Deno over TLS (no ${missing} on PATH)`);
    await withTlsCluster(async (url, caFile) => {
      step("Bun over TLS");
      await works(...bun, PROGRAM, url, caFile);
      step("Deno over TLS");
      await works(...deno, `--allow-read=${caFile}`, PROGRAM, url, caFile);
    });
  } finally {
    await cluster.close();
  }
}
