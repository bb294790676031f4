// The esbuild configuration. The build uses it, and so does the mutant runner, which adds a plugin
// that changes the sources.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { ROOT, readJson } from "./project.mjs";

/** The entries of the package: the file name in dist/, without its extension, and the source file. */
export const PACKAGE_ENTRIES = { index: "src/index.ts", client: "src/client.ts", lab: "src/lab/index.ts" };

/**
 * The packages of which dist/ holds a copy, because this file alters them, converts them for require() or builds them
 * for browsers. A user cannot update a copy, so package.json pins each of them, and SECURITY.md names them.
 */
export const BUNDLED_PACKAGES = ["nats", "comlink", "string-width", "@exodus/bytes", "uplot"];

/** For the licence notices: how this file changes what the code of a package does. */
export const ALTERATIONS = {
  nats:
    "its timers, clocks and Math.random are replaced, its test for ReadableStream always succeeds, and JetStream,\n" +
    "the services, typed subscriptions and the benchmark are left out",
  comlink: "its Math.random is replaced",
  "string-width": "it is evaluated on its first call, and not when it is loaded",
};

/** These are loaded from node_modules, where `npm audit fix` can patch them. */
const INSTALLED_PACKAGES = Object.keys(readJson(join(ROOT, "package.json")).dependencies).filter(
  (name) => !BUNDLED_PACKAGES.includes(name),
);

const BENCHMARK_PACKAGES = ["@resvg/resvg-js", "dejavu-fonts-ttf", "etcd3"];

const COMMANDS = ["graft", "cluster", "node", "kv", "members", "simulate"];

const PAGE = "src/lab/dashboard/page";

const PLATFORM = join(ROOT, "src/lib/platform");

/** Every thread parses its code at the start and keeps the text in memory. All names stay, for stack traces. */
const COMPACT = { minifyWhitespace: true, minifySyntax: true, lineLimit: 200 };

const MAPPED = { sourcemap: "linked", sourcesContent: false };

/**
 * Leaves out what the package does not use, and every thread would load: JetStream, services and the benchmark,
 * which are half of `nats`.
 */
const withoutUnusedModules = {
  name: "without-unused-modules",
  setup(bundler) {
    const filter =
      /[\\/]nats[\\/]lib[\\/](jetstream[\\/]\w+|nats-base-client[\\/](bench|service|serviceclient|typedsub))\.js$/;
    bundler.onLoad({ filter }, () => ({ contents: "" }));
  },
};

/**
 * Evaluates `string-width` on its first call. Its pattern of all emoji takes a quarter of a command's
 * start, and 8 MB of heap.
 */
const lazyStringWidth = {
  name: "lazy-string-width",
  setup(bundler) {
    const contents = 'export default (text) => require("string-width").default(text);';
    bundler.onResolve({ filter: /^string-width$/, namespace: "file" }, ({ path }) => ({ path, namespace: "lazy" }));
    bundler.onLoad({ filter: /./, namespace: "lazy" }, () => ({ contents, resolveDir: ROOT }));
  },
};

/**
 * Comlink draws the ids of its calls from `Math.random`, and `nats` a part of its ids. A test that pins that function
 * would make the ids equal, and tests mock `node:crypto` too. So both get the `Math.random` of a new context, or the
 * usual one if `node:vm` is mocked. Each file loads it at its start, because Comlink also draws an id during garbage
 * collection, when Jest may no longer allow a `require`.
 */
const ownRandomness = {
  name: "own-randomness",
  setup(bundler) {
    const contents = `
      const random = require("node:vm").runInNewContext?.("Math.random");
      module.exports = typeof random === "function" ? random : Math.random;`;
    bundler.onResolve({ filter: /^own-random$/ }, ({ path }) => ({ path, namespace: "random" }));
    bundler.onLoad({ filter: /./, namespace: "random" }, () => ({ contents }));
    bundler.onLoad({ filter: /[\\/]node_modules[\\/](comlink|nats)[\\/].*\.js$/ }, ({ path }) => {
      const source = readFileSync(path, "utf8");
      if (!source.includes("Math.random()")) return undefined;
      return { contents: `const __random = require("own-random");${source.replaceAll("Math.random()", "__random()")}` };
    });
  },
};

const NEED_NODE_TIMERS = [
  join(PLATFORM, "host-time.ts"),
  join(ROOT, "src/lab/simulator/application/virtual-globals.ts"),
];

/** Keeps the package on real time under a test's fake timers, together with the option `inject` below. */
const realTimerPromises = {
  name: "real-timer-promises",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^(node:)?timers\/promises$/ }, ({ importer }) =>
      NEED_NODE_TIMERS.includes(importer) ? undefined : { path: join(PLATFORM, "bundled-timer-promises.ts") },
    ),
};

/**
 * A command starts as a launcher that enables Node's compile cache (Node 22.8 and later) and then imports the
 * command. The import is dynamic because Node compiles static imports before it runs any code. Worker threads find
 * the cache through the environment variable. The inherited descriptors are listed first, because loading some
 * modules of Node opens more.
 */
const launcher = (command) => `#!/usr/bin/env node
import nodeModule from "node:module";
import "./src/cli/inherited/descriptors.ts";
const directory = nodeModule.enableCompileCache?.().directory;
if (directory !== undefined) process.env.NODE_COMPILE_CACHE ??= directory;
await import("./src/cli/bin/${command}.ts");
`;

/** The option `inject` puts these files into every launcher. */
const INJECTED = ["bundled-globals.ts", "host-time.ts"].map((name) => join(PLATFORM, name));

const launchers = {
  name: "launchers",
  setup(bundler) {
    bundler.onResolve({ filter: /^launcher:/ }, ({ path }) => ({ path: path.split(":")[1], namespace: "launcher" }));
    bundler.onLoad({ filter: /./, namespace: "launcher" }, ({ path }) => ({
      contents: launcher(path),
      resolveDir: ROOT,
    }));
    // On Node 24, an import of node:util loads all of its lazy exports. One of them opens a descriptor, which
    // would then count as inherited.
    bundler.onResolve({ filter: /^node:util$/ }, ({ path, importer }) =>
      INJECTED.includes(importer) ? { path, namespace: "required" } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace: "required" }, () => ({
      contents: 'export const { promisify, TextDecoder, TextEncoder } = require("node:util");',
    }));
  },
};

/** Returns the options for one ES module that runs in Node. `plugins` take precedence over the build's own. */
export const moduleOptions = (version, plugins = []) => ({
  absWorkingDir: ROOT,
  bundle: true,
  format: "esm",
  platform: "node",
  target: "node20.15",
  external: [...INSTALLED_PACKAGES, ...BENCHMARK_PACKAGES],
  define: {
    __GRAFT_VERSION__: JSON.stringify(version),
    // `nats` only tests whether ReadableStream exists, but reading the global makes Node load its web
    // streams in every thread.
    "globalThis.ReadableStream": "Object",
  },
  // `nats` is a CommonJS module and loads Node's modules with require(). Any absolute path serves for those, whereas
  // import.meta.url is undefined in a program that bundles the package to CommonJS. The call goes through the default
  // export, because webpack drops a call of the named export whose argument it cannot evaluate.
  banner: {
    js: 'import __nodeModule from "node:module"; const require = __nodeModule.createRequire(process.execPath);',
  },
  inject: [join(PLATFORM, "bundled-globals.ts")],
  plugins: [...plugins, withoutUnusedModules, ownRandomness, lazyStringWidth, realTimerPromises],
  logLevel: "warning",
});

/**
 * Bundles the package entries, commands and other workers as ES modules that share chunks, so that a thread has one
 * copy of each class. All chunks lie directly in `outdir`, because the code finds workers and assets relative to
 * `import.meta.url`. `options` are further esbuild options and include `outdir`. Returns esbuild's result.
 */
export function bundleModules(version, { plugins = [], ...options }) {
  const shared = moduleOptions(version, plugins);
  return build({
    ...shared,
    entryPoints: {
      ...PACKAGE_ENTRIES,
      ...Object.fromEntries(COMMANDS.map((command) => [command, `launcher:${command}`])),
      "workers/rescue": "workers/rescue.ts",
      "workers/simulation": "workers/simulation.ts",
      watchdog: "src/cli/bin/watchdog.ts",
      bench: "bench/main.ts",
      "examples/graft-example": "examples/graft-example.ts",
    },
    splitting: true,
    chunkNames: "[name]-[hash]",
    ...COMPACT,
    ...MAPPED,
    metafile: true,
    plugins: [...shared.plugins, launchers],
    ...options,
  });
}

/** Leaves the worker's dynamic imports in a file beside the bundle. */
const separateImportModule = {
  name: "separate-import-module",
  setup: (bundler) =>
    bundler.onResolve({ filter: /\/import-module\.ts$/ }, () => ({ path: "./import-module.cjs", external: true })),
};

/**
 * Bundles the workers of a cluster as CommonJS into the folder `workers` of `outdir`. Returns a list of esbuild's
 * results.
 *
 * Node reads ES modules through libuv's thread pool, so an ES module could not start while the application keeps that
 * pool busy. One CommonJS file also loads in about half the time of the chunks.
 *
 * Tests start the lab's worker many times, and often under `--import tsx`. Under any `--import`, Node 20 scans a
 * thread's first file for exports, and tsx rewrites each file that has a dynamic import. So that worker's first file
 * only requires the bundle, and its dynamic imports are in a small third file.
 */
export function bundleClusterWorkers(version, { plugins = [], outdir, ...options }) {
  const shared = {
    ...moduleOptions(version, plugins),
    outdir: join(outdir, "workers"),
    outExtension: { ".js": ".cjs" },
    format: "cjs",
    ...COMPACT,
    ...MAPPED,
    banner: { js: '"use strict";' },
    metafile: true,
    ...options,
  };
  return Promise.all([
    build({ ...shared, entryPoints: ["workers/raft-node.ts", "workers/broker.ts"] }),
    build({
      ...shared,
      entryPoints: { "lab-node-bundle": "workers/lab-node.ts" },
      plugins: [...shared.plugins, separateImportModule],
    }),
    build({ ...shared, entryPoints: ["src/lib/node/import-module.ts"], inject: [] }),
    build({
      absWorkingDir: ROOT,
      stdin: { contents: 'require("./lab-node-bundle.cjs");' },
      outfile: join(shared.outdir, "lab-node.cjs"),
      metafile: true,
      write: options.write,
    }),
  ]);
}

/**
 * Bundles the scripts and style sheets of the dashboard and of a replay for browsers, and copies the dashboard's HTML.
 */
export const bundlePage = (options) =>
  build({
    absWorkingDir: ROOT,
    entryPoints: [
      ...["main.ts", "page.css", "page.html"].map((file) => ({ in: `${PAGE}/${file}`, out: "page" })),
      ...["main.ts", "replay.css"].map((file) => ({ in: `${PAGE}/replay/${file}`, out: "replay" })),
    ],
    loader: { ".html": "copy" },
    bundle: true,
    minify: true,
    format: "esm",
    target: ["chrome123", "firefox125", "safari17.5"],
    charset: "utf8",
    legalComments: "none",
    metafile: true,
    logLevel: "warning",
    ...options,
  });

/**
 * Defines the substitute for `import.meta.url`. The last line has no effect when it runs. It shows the folder of the
 * workers to tools that collect a program's files, such as @vercel/nft, which cannot evaluate `workersFolder` once it
 * is converted to CommonJS.
 */
const COMMONJS_BANNER = `"use strict";
const __url = require("node:url").pathToFileURL(__filename).href;
require("node:path").join(__dirname, "workers");`;

/**
 * Bundles the package entries for require(), which cannot load an ES module before Node 20.19. esbuild cannot split
 * CommonJS, so all entries are in one file. That file exports one function for each entry, which evaluates the
 * entry's code and returns it.
 */
export function bundleCommonJs(version, options) {
  const shared = moduleOptions(version);
  const entries = Object.entries(PACKAGE_ENTRIES).map(
    ([name, file]) => `exports.${name} = () => require("./${file}");`,
  );
  return build({
    ...shared,
    stdin: { contents: entries.join("\n"), resolveDir: ROOT },
    format: "cjs",
    ...COMPACT,
    define: { ...shared.define, "import.meta.url": "__url" },
    banner: { js: COMMONJS_BANNER },
    metafile: true,
    ...options,
  });
}
