// What is bundled, and how: for the build, and for builds with a known bug in them.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";

/** Node loads them as they are. */
const MODULES = {
  index: "src/index.ts",
  simulate: "src/cli/bin/simulate.ts",
  bench: "bench/main.ts",
  "examples/graft-example": "examples/graft-example.ts",
  "workers/simulation": "workers/simulation.ts",
};

/** `src/cli/bin/program.ts` loads them, which saves compiling. They are scripts, since for modules Node 20 has no way to do so. */
const COMMANDS = {
  cluster: "src/cli/bin/cluster.ts",
  node: "src/cli/bin/node.ts",
  kv: "src/cli/bin/kv.ts",
  members: "src/cli/bin/members.ts",
};
const WORKERS = { "workers/raft-node": "workers/raft-node.ts", "workers/broker": "workers/broker.ts" };
const PROGRAMS = { ...COMMANDS, ...WORKERS };

const SHARED = {
  // piscina starts a worker file of its own, which it looks for beside itself; the others draw what benchmarks have measured,
  // and are not there where the package is installed for use.
  external: ["piscina", "echarts", "@resvg/resvg-js", "dejavu-fonts-ttf"],
  bundle: true,
  platform: "node",
  target: "node20.15",
  sourcemap: "linked",
  metafile: true,
  logLevel: "warning",
};

/** A third of the NATS client is for JetStream, which nothing here asks for: each thread would load it. */
const withoutJetStream = {
  name: "without-jetstream",
  setup: (options) =>
    options.onLoad({ filter: /[\\/]nats[\\/]lib[\\/]jetstream[\\/]\w+\.js$/ }, () => ({ contents: "" })),
};

const definitions = (version) => ({
  __GRAFT_VERSION__: JSON.stringify(version),
  // `nats` asks whether it is there. It always is; but Node loads its web streams when it is asked for, 3 ms in each thread.
  "globalThis.ReadableStream": "Object",
});

const moduleOptions = (version) => ({
  ...SHARED,
  entryPoints: MODULES,
  format: "esm",
  define: definitions(version),
  // Some dependencies are CommonJS and ask for Node's own modules by require.
  banner: {
    js: 'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);',
  },
});

/**
 * As a script, the code is a function that wants to be called; where Node loads it as a module, it runs. By the parenthesis
 * before `function`, V8 knows that it will be called, and does not read a megabyte twice.
 */
const codeOptions = (version) => ({
  ...SHARED,
  entryPoints: Object.fromEntries(Object.entries(PROGRAMS).map(([name, source]) => [`${name}.code`, source])),
  outExtension: { ".js": ".cjs" },
  format: "cjs",
  define: { ...definitions(version), "import.meta.url": "__url" },
  banner: {
    js: `(typeof module === "undefined" ? (run) => run : (run) => run(require, __filename, (url) => import(url)))(
(function (require, __filename, __import) {
"use strict";
const __url = require("node:url").pathToFileURL(__filename).href;`,
  },
  footer: { js: "}));" },
});

const starterOptions = {
  ...SHARED,
  entryPoints: Object.fromEntries(Object.keys(PROGRAMS).map((name) => [name, "src/cli/bin/program.ts"])),
  outExtension: { ".js": ".cjs" },
  format: "cjs",
  define: { "import.meta.filename": "__filename" },
};

/** What a user starts is a module by its name, and Node takes 5 ms to show a module what `src/cli/bin/program.ts` needs. */
const commandText = (name) => `#!/usr/bin/env node
import { createRequire } from "node:module";

createRequire(import.meta.url)("./${name}.cjs");
`;

/** `version`: of the program; `options`: more of esbuild's, with `outdir`. Gives the files that were written. */
export async function bundle(version, { plugins = [], ...others }) {
  const options = { ...others, plugins: [withoutJetStream, ...plugins] };
  const wanted = [moduleOptions(version), codeOptions(version), starterOptions];
  const built = await Promise.all(wanted.map((each) => build({ ...each, ...options })));
  const { outdir } = options;
  mkdirSync(outdir, { recursive: true });
  const commands = Object.keys(COMMANDS).map((name) => join(outdir, `${name}.js`));
  for (const [place, name] of Object.keys(COMMANDS).entries())
    writeFileSync(commands[place], commandText(name), { mode: 0o755 });
  return [...built.flatMap(({ metafile }) => Object.keys(metafile.outputs)), ...commands];
}
