/** How built programs are started: what V8 has compiled before saves time, and changes nothing. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeEach, expect, onTestFinished, test } from "vitest";

const STARTER = fileURLToPath(new URL("../../../dist/kv.cjs", import.meta.url));

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "graft-program-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  copyFileSync(STARTER, join(folder, "hello.cjs"));
});

/** Called, or a module, as the build makes them. */
const write = (body: string): void =>
  writeFileSync(
    join(folder, "hello.code.cjs"),
    `(typeof module === "undefined" ? (run) => run : (run) => run(require, __filename, (url) => import(url)))(
(function (require, __filename, __import) {${body}}));`,
  );

function run(env: NodeJS.ProcessEnv = {}, ...flags: string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [...flags, join(folder, "hello.cjs")], {
    env: { ...process.env, ...env },
    encoding: "utf8",
  });
  return stdout + stderr;
}

const compiled = (): string[] => readdirSync(folder).filter((name) => name.endsWith(".compiled"));

const say = (word: string): string => `const say = () => process.stdout.write("${word}"); say();`;

test("nothing is written unasked", () => {
  write(say("one"));
  expect(run()).toBe("one");
  expect(compiled()).toEqual([]);
});

test("what was compiled is kept when asked for, and taken for the code that it is of alone", () => {
  write(say("one"));
  expect(run({ GRAFT_KEEP_COMPILED: "1" })).toBe("one");
  expect(compiled()).toHaveLength(1);
  // V8 takes what another patch release of Node 20 has compiled for its own, and dies of it.
  expect(compiled()[0]).toContain(process.version);
  expect(run()).toBe("one");
  // Of the same length, which is all that V8 compares.
  write(say("two"));
  expect(run()).toBe("two");
});

test("a file that is no good is no harm", () => {
  write(say("one"));
  run({ GRAFT_KEEP_COMPILED: "1" });
  const [file = ""] = compiled();
  writeFileSync(join(folder, file), "cut off");
  expect(run()).toBe("one");
});

test("the code may import modules, and names its own file and line in what it throws", () => {
  write('__import("node:os").then(({ EOL }) => {\n throw new Error("found" + EOL); });');
  expect(run()).toMatch(/hello\.code\.cjs:3[\s\S]*Error: found/);
  expect(run({}, "--enable-source-maps")).toMatch(/hello\.code\.cjs:3[\s\S]*Error: found/);
});
