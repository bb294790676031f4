/**
 * Starts a built program: the code that lies beside this file, `NAME.code.cjs` beside `NAME.cjs`.
 *
 * Law: what V8 has compiled before saves time, and is never needed. It is kept beside the code, under a name that says of which
 * code, processor, version and flags of V8 it is; whoever finds none that fits compiles as ever, and nobody writes any unasked.
 *
 * A cluster starts five threads, which would each compile a megabyte, and once more each function when it is first called: that
 * took half of the time to the first leader. With `GRAFT_KEEP_COMPILED` in the environment, what a thread has compiled until it
 * ends is kept; the build runs each program once so.
 */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { cachedDataVersionTag, setFlagsFromString } from "node:v8";
import { Script } from "node:vm";
import { threadId } from "node:worker_threads";
import { crc32 } from "node:zlib";

const name = import.meta.filename.replace(/\.cjs$/, "");
const codeFile = `${name}.code.cjs`;
const require = createRequire(codeFile);

function readIfThere(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}

/** Written aside, since others may start meanwhile. */
function keep(script: Script, file: string): void {
  // V8 takes it under the same flags alone, and a cluster that runs has changed this one (`supervisor/memory.ts`).
  setFlagsFromString("--heap-growing-percent=0");
  const aside = `${file}.${process.pid}-${threadId}`;
  writeFileSync(aside, script.createCachedData());
  renameSync(aside, file);
}

function run(): void {
  const code = readFileSync(codeFile);
  const fitting = [process.arch, process.version, cachedDataVersionTag(), crc32(code)]
    .map((part) => part.toString(16))
    .join("-");
  const compiledFile = `${name}.${fitting}.compiled`;
  const cachedData = readIfThere(compiledFile);
  const script = new Script(code.toString("latin1"), {
    filename: codeFile,
    ...(cachedData === undefined ? {} : { cachedData }),
  });
  if (process.env.GRAFT_KEEP_COMPILED !== undefined) process.once("exit", () => keep(script, compiledFile));
  script.runInThisContext()(require, codeFile, (url: string) => import(url));
}

// Node reads the source maps of what it loads itself, and of nothing else.
if (process.sourceMapsEnabled) require(codeFile);
else run();
