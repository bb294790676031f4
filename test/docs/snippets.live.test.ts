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
  signal: "AbortSignal",
  shutdown: "AbortSignal",
  z: `{
    number(): { int(): { positive(): import("graft-ts").InputSchema<number> } };
    boolean(): boolean;
    string(): { transform(convert: (text: string, context: any) => unknown): unknown };
    NEVER: never;
    object<Shape>(shape: Shape): import("graft-ts").InputSchema<Shape>;
  }`,
  cluster: 'import("graft-ts").Cluster',
  operator: 'import("graft-ts").Operator',
  graftNode: 'import("graft-ts").GraftNode',
  kv: 'import("graft-ts").KvClient',
  client: 'import("graft-ts").CommandClient & import("graft-ts").MembersClient',
  connection: 'import("graft-ts").NatsConnection',
  createServer: 'typeof import("node:http").createServer',
  command: "Uint8Array",
  query: "Uint8Array",
  ...Object.fromEntries(
    ["address", "code", "dataDir", "id", "leader", "pass", "servers"].map((name) => [name, "string"]),
  ),
  ...Object.fromEntries(Object.keys(exported).map((name) => [name, `typeof import("graft-ts").${name}`])),
};

/** These names stand for the reader's own code. */
const PLACEHOLDERS =
  `app applyAll callVendor charge db handle listener migrate nextJob nextMail onLeaderChange pay refreshCache replaceAll
  route send sendInvoices sendMails sendNextInvoice sendNextMail sendReport serve showLeaderBadge sweep`.split(/\s+/);

/** The examples of the API reference name these types without importing them. */
const TYPES = ["NatsSource", "NodeHandle", "PositionHooks", "Timing"];

/** Node.js has had this property since version 20.12, but the types for version 20 lack it. */
const TEST_CONTEXT = 'declare module "node:test" { interface TestContext { readonly passed: boolean } }';

/** This snippet has to fail, which shows that the compiler has seen the real types. */
const WRONG_SNIPPET = ["wrong.ts", "await graft.kv.put(42);"] as const;

test("the snippets of all pages compile", () => {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const snippets = PAGES.flatMap((page) =>
    codeBlocksOf(read(page))
      .filter(({ language }) => language === "js" || language === "ts")
      .map(({ code }, position) => [`${page.replaceAll("/", "-")}-${position + 1}.ts`, code] as const),
  );
  const globals = [
    ...Object.entries(VARIABLES).map(([name, type]) => `const ${name}: ${type};`),
    ...PLACEHOLDERS.map((name) => `const ${name}: any;`),
    ...TYPES.map((name) => `type ${name} = import("graft-ts").${name};`),
  ];
  const config = {
    extends: join(ROOT, "tsconfig.json"),
    compilerOptions: {
      rootDir: "/",
      paths: {
        "graft-ts": [join(ROOT, "src/index.ts")],
        "graft-ts/client": [join(ROOT, "src/client.ts")],
        "graft-ts/lab": [join(ROOT, "src/lab/index.ts")],
      },
      noImplicitAny: false,
      noUnusedLocals: false,
      noUnusedParameters: false,
      noUncheckedIndexedAccess: false,
    },
    include: ["*.ts"],
  };
  const files = [
    ...snippets,
    WRONG_SNIPPET,
    ["globals.d.ts", `export {};\ndeclare global {\n${globals.join("\n")}\n}\n${TEST_CONTEXT}`],
    ["tsconfig.json", JSON.stringify(config)],
    ["package.json", '{ "type": "module" }'],
  ] as const;
  for (const [name, text] of files) writeFileSync(join(folder, name), text);
  copyFileSync(join(ROOT, "examples/stock-machine.ts"), join(folder, "stock-machine.ts"));
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"), "junction");

  const compiler = join(ROOT, "node_modules/typescript/bin/tsc");
  const { stdout } = spawnSync(process.execPath, [compiler, "--pretty", "false"], { cwd: folder, encoding: "utf8" });
  // Only errors in the snippets count. The source code has its own type check, with stricter options.
  const errors = stdout.split("\n").filter((line) => /^[\w.-]+\(\d|^error/.test(line));
  expect(snippets.length).toBeGreaterThan(50);
  expect(errors).toEqual([expect.stringMatching(/^wrong\.ts\(1,/)]);
});
