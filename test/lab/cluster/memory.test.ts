/** V8's flags hold for the whole process, so this test runs in a child process. */
import { execFileSync } from "node:child_process";
import { buildSync } from "esbuild";
import { expect, test } from "vitest";

/** V8's tag for cached code changes with its flags. */
const PROGRAM = `
  import { cachedDataVersionTag } from "node:v8";
  import { threadStarts, tuneGarbageCollection } from "../../../src/lab/cluster/memory.ts";
  const tags = { atStart: cachedDataVersionTag() };
  threadStarts()();
  tags.untuned = cachedDataVersionTag();
  tuneGarbageCollection(1);
  tags.tuned = cachedDataVersionTag();
  const started = threadStarts();
  tags.starting = cachedDataVersionTag();
  started();
  tags.started = cachedDataVersionTag();
  console.log(JSON.stringify(tags));
`;

test("V8's flags change only when garbage collection is tuned, and the heap's growth is reset while a thread starts", () => {
  const stdin = { contents: PROGRAM, resolveDir: import.meta.dirname };
  const [bundle] = buildSync({ stdin, bundle: true, platform: "node", write: false }).outputFiles;
  const tags = JSON.parse(execFileSync(process.execPath, ["--eval", bundle.text], { encoding: "utf8" }));
  expect(tags.untuned).toBe(tags.atStart);
  expect(tags.tuned).not.toBe(tags.untuned);
  expect(tags.starting).not.toBe(tags.tuned);
  expect(tags.started).toBe(tags.tuned);
});
