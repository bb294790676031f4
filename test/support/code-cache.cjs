// The tests start thousands of nodes, and compiling the library takes a third of each start. Run as a program, this file compiles the
// library once. Preloaded with --require, it gives the compiled code to every worker that loads the library.
// The smoke test and the check of the package start their nodes without it.
const { mkdirSync, readFileSync, renameSync, writeFileSync } = require("node:fs");
const Module = require("node:module");
const { dirname, join } = require("node:path");
const { Script } = require("node:vm");

const LIBRARY = join(__dirname, "../../dist/workers/node-library.cjs");
const CACHE = join(__dirname, "../../node_modules/.cache/graft-ts", `node-library-${process.version}`);

/** V8 compares only the length of the source, so the cache starts with its hash. */
const hashOf = (source) => require("node:crypto").createHash("sha1").update(source).digest();

/** A `Script` cannot import modules by itself, so it gets a function that does. */
const wrap = (source) =>
  `(function (exports, require, module, __filename, __dirname, $import) {${source.replace(/\bimport\(/g, "$$import(")}\n})`;

function writeCache() {
  const { setFlagsFromString } = require("node:v8");
  const source = readFileSync(LIBRARY, "utf8");
  setFlagsFromString("--no-lazy");
  const script = new Script(wrap(source), { filename: LIBRARY });
  // V8 accepts the cache only under the flags that it was written with.
  setFlagsFromString("--lazy");
  const temporary = `${CACHE}.${process.pid}`;
  mkdirSync(dirname(CACHE), { recursive: true });
  writeFileSync(temporary, Buffer.concat([hashOf(source), script.createCachedData()]));
  renameSync(temporary, CACHE);
}

/** Returns undefined if there is no cache of this source for this version of Node. */
function cacheOf(source) {
  try {
    const [cache, hash] = [readFileSync(CACHE), hashOf(source)];
    return hash.equals(cache.subarray(0, hash.length)) ? cache.subarray(hash.length) : undefined;
  } catch {
    return undefined;
  }
}

function useCache() {
  const compile = Module.prototype._compile;
  Module.prototype._compile = function (source, filename, ...more) {
    const cachedData = filename === LIBRARY ? cacheOf(source) : undefined;
    if (cachedData === undefined) return compile.call(this, source, filename, ...more);
    const run = new Script(wrap(source), { filename, cachedData }).runInThisContext();
    return run(this.exports, Module.createRequire(filename), this, filename, dirname(filename), (url) => import(url));
  };
}

if (require.main === module) writeCache();
else useCache();
