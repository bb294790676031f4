/** Type-checks every JavaScript and TypeScript block of the manual against the source code. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import * as exported from "../../src/index.ts";
import { codeBlocksOf, PAGES, ROOT, read } from "./pages.ts";

/** A snippet may use the package's exports without importing them, and these variables of earlier snippets. */
const VARIABLES = {
  graft: 'import("graft-ts").Graft',
  node: 'import("graft-ts").RaftNode',
  definition: 'typeof import("./stock-machine.ts").default',
  inventory: 'import("graft-ts").MachineClient<typeof import("./inventory-machine.ts").default>',
  items: "{ sku: string; name: string; count: number }[]",
  ...Object.fromEntries(
    ["EXPIRED_AT_ONCE", "LOW_STOCK", "PAGE_ROWS", "RESERVATION_MS"].map((name) => [name, "number"]),
  ),
  signal: "AbortSignal",
  shutdown: "AbortSignal",
  z: `{
    number(): { int(): { positive(): import("graft-ts").InputSchema<number> } };
    boolean(): boolean;
    string(): { transform(convert: (text: string, context: any) => unknown): unknown };
    NEVER: never;
    object<Shape>(shape: Shape): import("graft-ts").InputSchema<Shape>;
    looseObject(shape: object): import("graft-ts").InputSchema<{ items: { name: string; count: number }[] }>;
    array(item: unknown): unknown;
  }`,
  cluster: 'import("graft-ts").Cluster',
  operator: 'import("graft-ts").Operator',
  graftNode: 'import("graft-ts").GraftNode',
  kv: 'import("graft-ts").KvClient',
  client: 'import("graft-ts").CommandClient & import("graft-ts").MembersClient',
  connection: 'import("graft-ts").NatsConnection',
  createServer: 'typeof import("node:http").createServer',
  app: "Record<string, any> & { get(path: string, handler: (request: any, response: any) => unknown): void }",
  command: "Uint8Array",
  query: "Uint8Array",
  ...Object.fromEntries(
    ["address", "code", "dataDir", "id", "leader", "pass", "servers"].map((name) => [name, "string"]),
  ),
  ...Object.fromEntries(Object.keys(exported).map((name) => [name, `typeof import("graft-ts").${name}`])),
};

/** These names stand for the reader's own code. */
const PLACEHOLDERS =
  `applyAll callVendor changeStock charge db hall handle listener migrate nextJob nextMail onLeaderChange pay
  refreshCache replaceAll route sellTea send sendInvoices sendMails sendNextInvoice sendNextMail sendReport serve
  showLeaderBadge sweep`.split(/\s+/);

/** The examples of the API reference name these types without importing them. */
const TYPES = ["NatsSource", "NodeHandle", "PositionHooks", "Timing"];

/** This snippet has to fail, which shows that the compiler has seen the real types. */
const WRONG_SNIPPET = ["wrong.ts", "await graft.kv.put(42);"] as const;

const COMPILER = join(ROOT, "node_modules/typescript/bin/tsc");

const tsc = (folder: string, ...args: string[]): string =>
  spawnSync(process.execPath, [COMPILER, ...args], { cwd: folder, encoding: "utf8" }).stdout;

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Returns the blocks in these languages, each with the name of a file. */
const snippetsIn = (...languages: string[]) =>
  PAGES.flatMap((page) =>
    codeBlocksOf(read(page))
      .filter(({ language }) => languages.includes(language))
      .map(({ code }, position) => [`${page.replaceAll("/", "-")}-${position + 1}.ts`, code] as const),
  );

/** Compiles the snippets and the wrong one, with `options` on top of the configuration `base`. Returns the errors. */
function errorsOf(snippets: readonly (readonly [string, string])[], base: string, options: object): string[] {
  const folder = temporaryFolder();
  const globals = [
    ...Object.entries(VARIABLES).map(([name, type]) => `const ${name}: ${type};`),
    ...PLACEHOLDERS.map((name) => `const ${name}: any;`),
    ...TYPES.map((name) => `type ${name} = import("graft-ts").${name};`),
    'type State = ReturnType<typeof import("./inventory-machine.ts").default.initial>;',
    'type Amount = State["reservations"][string];',
  ];
  const paths = {
    "graft-ts": [join(ROOT, "src/index.ts")],
    "graft-ts/client": [join(ROOT, "src/client.ts")],
    "graft-ts/lab": [join(ROOT, "src/lab/index.ts")],
  };
  const config = { extends: base, compilerOptions: { rootDir: "/", paths, ...options }, include: ["*.ts"] };
  const files = [
    ...snippets,
    WRONG_SNIPPET,
    ["globals.d.ts", `export {};\ndeclare global {\n${globals.join("\n")}\n}`],
    ["tsconfig.json", JSON.stringify(config)],
    ["package.json", '{ "type": "module" }'],
  ] as const;
  for (const [name, text] of files) writeFileSync(join(folder, name), text);
  for (const name of ["stock-machine.ts", "inventory-machine.ts"])
    copyFileSync(join(ROOT, "examples", name), join(folder, name));
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"), "junction");
  // Only errors in the snippets count. The source code has its own type check, with other options.
  return tsc(folder, "--pretty", "false")
    .split("\n")
    .filter((line) => /^[\w.-]+\(\d|^error/.test(line));
}

test("the snippets of all pages compile", () => {
  const snippets = snippetsIn("js", "ts");
  const errors = errorsOf(snippets, join(ROOT, "tsconfig.json"), {
    noImplicitAny: false,
    noUnusedLocals: false,
    noUnusedParameters: false,
    noUncheckedIndexedAccess: false,
  });
  expect(snippets.length).toBeGreaterThan(50);
  expect(errors).toEqual([expect.stringMatching(/^wrong\.ts\(1,/)]);
});

test("the TypeScript snippets compile with the options that tsc --init writes", () => {
  const project = temporaryFolder();
  tsc(project, "--init");
  const snippets = snippetsIn("ts");
  // The source code stands in for the package, and imports its files with the extension .ts.
  const forSources = { types: ["node"], noEmit: true, allowImportingTsExtensions: true };
  const errors = errorsOf(snippets, join(project, "tsconfig.json"), forSources);
  expect(snippets.length).toBeGreaterThan(20);
  expect(errors).toEqual([expect.stringMatching(/^wrong\.ts\(1,/)]);
});
