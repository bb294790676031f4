// Produces the package's type declarations and its API report, both with api-extractor.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Extractor, ExtractorConfig } from "@microsoft/api-extractor";
import { PACKAGE_ENTRIES } from "./bundles.mjs";
import { ROOT, runTool, withScratchFolder } from "./project.mjs";

/**
 * The declarations of these packages fail under strict settings or without the DOM library. The few types that our
 * API uses are copied into our own declarations, so that users need no `skipLibCheck`. The copies are assignable
 * to and from the originals.
 */
const INLINED_PACKAGES = ["nats", "comlink"];

/** comlink's types use the browser's global MessagePort. */
const PRELUDE = '/// <reference types="node" />\nimport type { MessagePort } from "node:worker_threads";\n';

const declarationOf = (source) => source.replace(/\.ts$/, ".d.ts");

/**
 * Users call neither the constructors nor the internal getters of the client's classes, which would bring
 * internal types into the API.
 */
function hideInternals(folder) {
  const constructors = /\/\*\* [^\n]*@internal \*\/\s*constructor\([^;]*\);/g;
  const getters = /(@internal \*\/\s*get \w+\(\))[^;]*;/g;
  for (const path of readdirSync(folder, { recursive: true }).map((name) => join(folder, name)))
    if (path.endsWith(".d.ts"))
      writeFileSync(
        path,
        readFileSync(path, "utf8").replace(constructors, "private constructor();").replace(getters, "$1: unknown;"),
      );
}

/** Calls `work` with a temporary folder that holds one declaration file for each source file of the package entries. */
const withDeclarationTree = (work) =>
  withScratchFolder((folder) => {
    const config = {
      extends: join(ROOT, "tsconfig.json"),
      compilerOptions: { noEmit: false, declaration: true, emitDeclarationOnly: true, noCheck: true, outDir: "." },
      files: Object.values(PACKAGE_ENTRIES).map((source) => join(ROOT, source)),
      include: [],
    };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    runTool("typescript", "tsc", ["-p", folder]);
    hideInternals(join(folder, "src/lib/client"));
    return work(folder);
  });

/**
 * Runs api-extractor on the declaration file `entry`. `outputs` is the part of its configuration
 * that says what to write.
 */
function extract(entry, outputs) {
  const compilerOptions = {
    target: "es2023",
    lib: ["es2023"],
    module: "nodenext",
    types: ["node"],
    skipLibCheck: true,
  };
  const silent = { default: { logLevel: "none" } };
  const config = ExtractorConfig.prepare({
    configObject: {
      projectFolder: ROOT,
      mainEntryPointFilePath: entry,
      compiler: { overrideTsconfig: { compilerOptions, files: [entry] } },
      newlineKind: "lf",
      messages: { extractorMessageReporting: silent, tsdocMessageReporting: silent },
      ...outputs,
    },
    configObjectFullPath: undefined,
    packageJsonFullPath: join(ROOT, "package.json"),
  });
  const messageCallback = (message) => {
    message.handled = message.category === "console";
  };
  if (!Extractor.invoke(config, { localBuild: true, messageCallback }).succeeded)
    throw new Error(`api-extractor failed on ${entry}.`);
}

/** Returns the text of a single declaration file that has one namespace for each package entry. */
function rollUp(folder) {
  const entry = join(folder, "entries.d.ts");
  const lines = Object.entries(PACKAGE_ENTRIES).map(
    ([name, source]) => `import * as ${name}Entry from "./${source}";\nexport { ${name}Entry };`,
  );
  writeFileSync(entry, lines.join("\n"));
  const untrimmedFilePath = join(folder, "rollup.d.ts");
  extract(entry, { bundledPackages: INLINED_PACKAGES, dtsRollup: { enabled: true, untrimmedFilePath } });
  return readFileSync(untrimmedFilePath, "utf8");
}

/**
 * Returns the declaration files as [name in dist/, text], for ES modules and for CommonJS. All entries re-export from
 * one shared file, because two declarations of a class with private members would be incompatible types.
 * The folder `types` is CommonJS by its package.json. The extension .d.cts would say the same, but when Turbopack
 * collects the files of an external package, it parses every file in dist/ except .d.ts and .map, and fails on a
 * .d.cts. `valueNames` gives the names that each entry exports at run time. All other names are exported as types only.
 */
export const declarationFiles = (valueNames) =>
  withDeclarationTree((folder) => {
    let shared = rollUp(folder);
    const localNames = new Set();
    const entries = Object.keys(PACKAGE_ENTRIES).map((name) => {
      const namespace = new RegExp(
        `declare namespace ${name}Entry \\{\\s*export \\{([^}]*)\\}\\s*\\}\\s*export \\{ ${name}Entry \\}`,
      );
      const [whole, list] = namespace.exec(shared);
      shared = shared.replace(whole, "");
      const specifiers = list.split(",").map((item) => {
        const [local, exported = local] = item.trim().split(" as ");
        localNames.add(local);
        return `  ${valueNames[name].includes(exported) ? "" : "type "}${item.trim()},\n`;
      });
      return [name, specifiers.join("")];
    });
    shared = `${PRELUDE}${shared}\nexport { ${[...localNames].join(", ")} };\n`;
    const entryFiles = entries.flatMap(([name, specifiers]) => [
      [`${name}.d.ts`, `export {\n${specifiers}} from "./types/shared.js";\n`],
      [join("types", `${name}.d.ts`), `export {\n${specifiers}} from "./shared.js";\n`],
    ]);
    return [
      [join("types", "package.json"), '{ "type": "commonjs" }\n'],
      [join("types", "shared.d.ts"), shared],
      ...entryFiles,
    ];
  });

/**
 * Returns all public declarations as one text, in which a namespace lists the names of each
 * entry, such as `indexEntry`.
 */
export const rolledUpDeclarations = () => withDeclarationTree(rollUp);

/**
 * Returns the text of the API report, which includes the types that the API uses without exporting them. The main entry
 * exports all names of the other entries, so they need no report.
 */
export const apiReport = () =>
  withDeclarationTree((folder) => {
    const reportFileName = "graft-ts.api.md";
    const folders = { reportFolder: folder, reportTempFolder: join(folder, "temp") };
    const apiReport = { enabled: true, reportFileName, includeForgottenExports: true, ...folders };
    extract(join(folder, declarationOf(PACKAGE_ENTRIES.index)), { apiReport });
    return readFileSync(join(folder, reportFileName), "utf8");
  });
