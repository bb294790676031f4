// The node library is one CommonJS file with the modules of src/lib that a node's worker imports. The workers and the CommonJS
// entries all take those modules from it, so the package holds them once. A module is evaluated when it is first requested.
import { join, relative, sep } from "node:path";
import { build } from "esbuild";
import { ROOT } from "./project.mjs";

/** The name of the file in dist/workers. */
export const NODE_LIBRARY = "node-library.cjs";

export const NODE_WORKERS = ["workers/raft-node.ts", "workers/lab-node.ts"];

/** Returns a map from the path of each module of the library to the names that it exports. */
export async function libraryModules(options) {
  const analysis = {
    ...options,
    packages: "external",
    splitting: true,
    outdir: "unused",
    write: false,
    metafile: true,
  };
  const analyse = async (entryPoints) => (await build({ ...analysis, entryPoints })).metafile;
  const { inputs } = await analyse(NODE_WORKERS);
  // The injected file has no state, and every bundle gets its own copy.
  const paths = Object.keys(inputs).filter(
    (path) => path.startsWith("src/lib/") && !options.inject.includes(join(ROOT, path)),
  );
  const entries = Object.values((await analyse(paths)).outputs).filter(({ entryPoint }) => entryPoint !== undefined);
  return new Map(entries.map(({ entryPoint, exports }) => [entryPoint, exports.filter((name) => name !== "default")]));
}

/** Returns the source of the library, which exports one function for each module. */
export const librarySource = (modules) =>
  [...modules.keys()].map((path) => `exports["${path}"] = () => require("./${path}");`).join("\n");

/** Makes a bundle take `modules` from the library at `libraryPath`. It reads each export once, so none may be reassigned. */
export const fromNodeLibrary = (modules, libraryPath) => ({
  name: "from-node-library",
  setup(bundler) {
    const namespace = "node-library";
    bundler.onResolve({ filter: /./, namespace }, ({ path }) =>
      path === libraryPath ? { path, external: true } : path === namespace ? { path, namespace } : undefined,
    );
    bundler.onResolve({ filter: /^\./ }, ({ path: imported, resolveDir }) => {
      const path = relative(ROOT, join(resolveDir, imported)).replaceAll(sep, "/");
      return modules.has(path) ? { path, namespace } : undefined;
    });
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({
      // One module requires the library for all others. After `jest.resetModules()`, a later `require` would load a second copy.
      contents:
        path === namespace
          ? `export const library = require("${libraryPath}");`
          : `import { library as __library } from "${namespace}"; export const { ${modules.get(path).join(", ")} } = __library["${path}"]();`,
    }));
  },
});
