// Builds dist/: one file per command line, worker and public door, what V8 makes of them, and the declarations.
//   node .ci/build.mjs                 all of it
//   node .ci/build.mjs --bundles       the files alone (quick)
//   node .ci/build.mjs --proto         generates src/lib/wire/generated from proto/
//   node .ci/build.mjs --check-proto   fails where that code is not what proto/ gives
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { bundle } from "./bundles.mjs";
import { compilePrograms } from "./compile.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const generated = join(root, "src/lib/wire/generated");
process.chdir(root);

/** Runs a package's command with this Node.js. The entries of node_modules/.bin are shell scripts on Windows. */
function run(name, command, args) {
  const manifest = createRequire(import.meta.url).resolve(`${name}/package.json`);
  const { bin } = JSON.parse(readFileSync(manifest, "utf8"));
  execFileSync(process.execPath, [join(dirname(manifest), bin[command]), ...args], { stdio: "inherit" });
}

/** The arguments of pbjs, the last of which names the file that it writes. */
function generate(folder) {
  const pbjsArguments = JSON.parse(readFileSync("src/lib/wire/generate-arguments.json", "utf8"));
  const output = pbjsArguments.pop();
  run("protobufjs-cli", "pbjs", [...pbjsArguments, join(folder, basename(output))]);
}

function checkProto() {
  const folder = mkdtempSync(join(root, "node_modules/.proto-"));
  try {
    generate(folder);
    for (const name of readdirSync(folder)) {
      if (readFileSync(join(folder, name), "utf8") === readFileSync(join(generated, name), "utf8")) continue;
      process.stderr.write(`src/lib/wire/generated/${name} is not what proto/ gives: run npm run proto\n`);
      process.exitCode = 1;
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Written aside and renamed, so that a process which starts meanwhile, or another build, finds the old one or the new one. */
async function buildBundles() {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  mkdirSync("dist", { recursive: true });
  const aside = mkdtempSync("dist/.next-");
  const files = await bundle(version, { outdir: aside });
  mkdirSync("dist/workers", { recursive: true });
  mkdirSync("dist/examples", { recursive: true });
  for (const file of files) renameSync(file, join("dist", relative(aside, file)));
  rmSync(aside, { recursive: true, force: true });
  mkdirSync("dist/dashboard", { recursive: true });
  for (const file of ["page.html", "page.css", "page.js"])
    copyFileSync(`src/lab/dashboard/${file}`, `dist/dashboard/${file}`);
}

const declarations = () =>
  run("typescript", "tsc", [
    "-p",
    "tsconfig.json",
    "--declaration",
    "--emitDeclarationOnly",
    "--outDir",
    "dist/types",
    "--noCheck",
  ]);

const [task] = process.argv.slice(2);
if (task === "--proto") generate(generated);
else if (task === "--check-proto") checkProto();
else {
  await buildBundles();
  if (task !== "--bundles") {
    declarations();
    await compilePrograms("dist");
  }
}
