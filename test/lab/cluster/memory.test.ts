/** V8's flags hold for the whole process, so this test runs in a child process. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const MEMORY = new URL("../../../src/lab/cluster/memory.ts", import.meta.url).href;

/** V8's tag for cached code changes with its flags. */
const PROGRAM = `
  import { cachedDataVersionTag } from "node:v8";
  import { threadStarts, tuneGarbageCollection } from ${JSON.stringify(MEMORY)};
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
  const args = ["--import", "tsx", "--input-type", "module", "--eval", PROGRAM];
  const tags = JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }));
  expect(tags.untuned).toBe(tags.atStart);
  expect(tags.tuned).not.toBe(tags.untuned);
  expect(tags.starting).not.toBe(tags.tuned);
  expect(tags.started).toBe(tags.tuned);
});
