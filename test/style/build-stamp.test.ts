/** Tests must never run on bundles or generated code that are older than the sources. */
import { mkdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { buildStamp, protoStamp } from "../../scripts/build-stamp.mjs";
import { testFolder } from "../support/live-cluster.ts";

function write(path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, "text");
}

test.each([
  ["a source is replaced by an older one of the same size", "src/lib/a.ts", (path: string) => utimesSync(path, 1, 1)],
  ["a source is added", "workers/b.ts", write],
  ["packages are installed", "node_modules/.package-lock.json", write],
  ["a bundle is deleted", "dist/workers/a.cjs", rmSync],
])("a build is out of date when %s", async (_, name, change) => {
  const root = await testFolder();
  for (const file of ["src/lib/a.ts", "dist/workers/a.cjs"]) write(join(root, file));
  expect(buildStamp(root).isCurrent()).toBe(false);
  buildStamp(root).write();
  expect(buildStamp(root).isCurrent()).toBe(true);
  change(join(root, name));
  expect(buildStamp(root).isCurrent()).toBe(false);
});

test("a build is out of date if a source file was saved while the build was running", async () => {
  const root = await testFolder();
  const stamp = buildStamp(root);
  write(join(root, "src/a.ts"));
  stamp.write();
  expect(buildStamp(root).isCurrent()).toBe(false);
});

test.each([
  ["a schema is edited", "proto/raft.proto", (path: string) => utimesSync(path, 1, 1)],
  ["the generator is edited", "scripts/proto.mjs", write],
  ["packages are installed", "node_modules/.package-lock.json", write],
  ["a generated file is deleted", "src/lib/wire/generated/messages.js", rmSync],
])("the generated code is out of date when %s", async (_, name, change) => {
  const root = await testFolder();
  for (const file of ["proto/raft.proto", "src/lib/wire/generated/messages.js"]) write(join(root, file));
  protoStamp(root).write();
  expect(protoStamp(root).isCurrent()).toBe(true);
  change(join(root, name));
  expect(protoStamp(root).isCurrent()).toBe(false);
});
