// Checks esbuild's metafile for the rules that the import statements alone do not show.
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { BUNDLED_PACKAGES } from "./bundles.mjs";
import { ROOT, readJson } from "./project.mjs";

/**
 * Returns the source files in `entry` and in every chunk that it loads through imports of the given kinds. An installed
 * package counts as `node_modules/NAME/`.
 */
function sourcesLoadedBy(outputs, entry, importKinds) {
  const files = new Set([entry]);
  for (const file of files)
    for (const { path, kind, external } of outputs[file].imports)
      if (!external && importKinds.includes(kind)) files.add(path);
  const installed = ({ imports }) =>
    imports.filter(({ external }) => external).map(({ path }) => `node_modules/${path.split("/")[0]}/`);
  return [...files].flatMap((file) => [...Object.keys(outputs[file].inputs), ...installed(outputs[file])]);
}

const labFilesIn = (outputs, entry, importKinds) =>
  sourcesLoadedBy(outputs, entry, importKinds)
    .filter((source) => source.startsWith("src/lab/"))
    .map((source) => `${entry} loads the lab file ${source}.`);

/** A program that bundles the client gets every file that the client may load. */
const nodeFilesInClient = (outputs) =>
  sourcesLoadedBy(outputs, "dist/client.js", ["import-statement", "dynamic-import"])
    .filter((source) =>
      /^src\/(lab|cli|lib\/(node|operations|storage|raft\/driver))\/|node_modules\/pino\/|generated\/messages/.test(
        source,
      ),
    )
    .map((source) => `dist/client.js loads ${source}, which only a node needs.`);

/**
 * The main thread of `graft node` only watches its worker, and what it loads stays in memory for
 * as long as the node runs.
 */
const clientInNodeCommand = (outputs) =>
  Object.keys(outputs)
    .filter((file) => /^src\/cli\/(bin\/graft|commands\/node)\.ts$/.test(outputs[file].entryPoint))
    .flatMap((file) => sourcesLoadedBy(outputs, file, ["import-statement"]))
    .filter((source) => /^src\/lib\/client\/graft\.ts$|node_modules\/(nats\/index\.js|protobufjs\/)$/.test(source))
    .map((source) => `graft node loads ${source} in its main thread.`);

/** The metrics are formatted in the application's thread, when they are first requested. */
const eagerPromClient = (outputs, entry, importKinds) =>
  sourcesLoadedBy(outputs, entry, importKinds)
    .filter((source) => source.includes("node_modules/prom-client/"))
    .map((source) => `${entry} loads ${source}.`);

/** Code in src/ finds files relative to `import.meta.url` and assumes that its bundle lies directly in dist/. */
const misplacedFiles = (outputs) =>
  Object.entries(outputs)
    .filter(([file]) => posix.dirname(file) !== "dist")
    .flatMap(([file, { inputs }]) =>
      Object.keys(inputs)
        .filter((source) => /^src\/.*\.ts$/.test(source))
        .filter((source) => readFileSync(join(ROOT, source), "utf8").includes("import.meta.url"))
        .map(
          (source) => `${source} uses import.meta.url, but was bundled into ${file}, which is not directly in dist/.`,
        ),
    );

/** Only the listed packages, and what they depend on, may be copied into dist/. */
function unlistedCopies(outputs) {
  const allowed = new Set(BUNDLED_PACKAGES);
  for (const name of allowed) {
    const { dependencies = {} } = readJson(join(ROOT, "node_modules", name, "package.json"));
    for (const dependency of Object.keys(dependencies)) allowed.add(dependency);
  }
  const copied = Object.values(outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((source) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(source)?.[1] ?? []);
  return [...new Set(copied)]
    .filter((name) => !allowed.has(name))
    .map((name) => `dist/ holds a copy of ${name}. Add the package to the dependencies in package.json.`);
}

/** Returns one sentence for each violation. */
export const bundleViolations = (outputs) => [
  ...labFilesIn(outputs, "dist/workers/raft-node.cjs", []),
  ...labFilesIn(outputs, "dist/index.js", ["import-statement"]),
  ...nodeFilesInClient(outputs),
  ...clientInNodeCommand(outputs),
  ...eagerPromClient(outputs, "dist/index.js", ["import-statement"]),
  ...eagerPromClient(outputs, "dist/workers/raft-node.cjs", []),
  ...misplacedFiles(outputs),
  ...unlistedCopies(outputs),
];
