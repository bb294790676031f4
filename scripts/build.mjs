// Generates src/lib/wire/generated from proto/ unless it is up to date, and builds dist/.
//   node scripts/build.mjs             the whole package
//   node scripts/build.mjs --bundles   only the ES modules and workers, which tests and commands need, unless they are
//                                      up to date
//   node scripts/build.mjs --proto     only the generated code
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { buildStamp } from "./build-stamp.mjs";
import { bundleViolations } from "./bundle-rules.mjs";
import { bundleClusterWorkers, bundleCommonJs, bundleModules, bundlePage, PACKAGE_ENTRIES } from "./bundles.mjs";
import { updateGeneratedCode } from "./generated-code.mjs";
import { LESSONS_PAGE, lessonsPage } from "./lessons.mjs";
import { thirdPartyNotices } from "./notices.mjs";
import { ROOT, readJson } from "./project.mjs";
import { compactSourceMap } from "./source-maps.mjs";

const DIST = join(ROOT, "dist");
const CHUNK = /-[A-Z0-9]{8}\.js(\.map)?$/;

const { version } = readJson(join(ROOT, "package.json"));

/** A file of the build is [path in dist/, text]. */
const filesOf = ({ outputFiles }) =>
  outputFiles.map(({ path, text }) => [relative(DIST, path), path.endsWith(".map") ? compactSourceMap(text) : text]);

/**
 * Returns the files that only users of the package need: the CommonJS entries, the declarations
 * and the licence notices.
 */
async function packageFiles(outputs) {
  // api-extractor takes a second to load, which the quick build should not pay.
  const { declarationFiles } = await import("./declarations.mjs");
  const entries = Object.keys(PACKAGE_ENTRIES);
  const valueNames = Object.fromEntries(entries.map((name) => [name, outputs[`dist/${name}.js`].exports]));
  return [
    ...filesOf(await bundleCommonJs(version, { outfile: join(DIST, "entries.cjs"), write: false })),
    ...entries.map((name) => [`${name}.cjs`, commonJsEntry(name, valueNames[name])]),
    ...(await declarationFiles(valueNames)),
    ["THIRD-PARTY-NOTICES.txt", thirdPartyNotices({ outputs })],
  ];
}

/** Each name has an assignment of its own, so that Node and bundlers can find the exports without running the file. */
const commonJsEntry = (entry, names) =>
  `"use strict";\nconst entry = require("./entries.cjs").${entry}();\n` +
  `Object.defineProperty(exports, "__esModule", { value: true });\n` +
  names.map((name) => `exports.${name} = entry.${name};\n`).join("");

/**
 * Writes `files` to dist/, and then removes the other files for which `isOwned` is true. Tests may start a command
 * during a build, so each file is replaced by a rename, and the chunks are written before the entries that import them.
 */
function install(files, isOwned) {
  const chunksFirst = files.toSorted(([a], [b]) => Number(CHUNK.test(b)) - Number(CHUNK.test(a)));
  for (const [name, text] of chunksFirst) {
    const path = join(DIST, name);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    const temporary = `${path}.${process.pid}.tmp`;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(temporary, text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
    renameSync(temporary, path);
  }
  const current = new Set(files.flatMap(([name]) => [name, dirname(name)]));
  for (const name of readdirSync(DIST, { recursive: true }))
    if (!current.has(name) && !name.endsWith(".tmp") && isOwned(name))
      rmSync(join(DIST, name), { recursive: true, force: true });
}

async function build({ isWholePackage }) {
  const stamp = buildStamp();
  if (!isWholePackage && stamp.isCurrent()) return;
  const modules = await bundleModules(version, { outdir: DIST, write: false });
  const workers = await bundleClusterWorkers(version, { outdir: DIST, write: false });
  const page = await bundlePage({ outdir: join(DIST, "dashboard"), write: false });
  const results = [modules, ...workers, page];
  const outputs = Object.assign({}, ...results.map(({ metafile }) => metafile.outputs));
  const violations = bundleViolations(outputs);
  if (violations.length > 0) throw new Error(`The bundles break the import rules:\n${violations.join("\n")}`);
  const files = results.flatMap(filesOf);
  if (isWholePackage) install([...files, ...(await packageFiles(outputs))], (name) => name !== LESSONS_PAGE);
  else install(files, (name) => CHUNK.test(name));
  install([[LESSONS_PAGE, await lessonsPage()]], () => false);
  stamp.write();
}

const [task] = process.argv.slice(2);
await updateGeneratedCode();
if (task !== "--proto") await build({ isWholePackage: task !== "--bundles" });
