/** Each script's commands must produce the trace written below them. `UPDATE_GOLDEN=1` rewrites the traces. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parseBlocks, printBlocks, runBlocks } from "./script.ts";

const folder = new URL("scripts/", import.meta.url);
const update = process.env.UPDATE_GOLDEN === "1";
const files = readdirSync(folder).filter((name) => name.endsWith(".txt"));

describe("a scripted scenario produces its golden trace", () => {
  test.each(files)("the commands in the script %s give the trace that is written below them", (file) => {
    const url = new URL(file, folder);
    const text = readFileSync(url, "utf8");
    const left = printBlocks(runBlocks(parseBlocks(text)));
    if (update) writeFileSync(url, left);
    else expect(left).toBe(text);
  });
});

describe("the runner of scripted Raft scenarios", () => {
  test("refuses a command that it does not know", () => {
    expect(() => runBlocks(parseBlocks("cluster n1\nexplode n1\n"))).toThrow("no such command: explode");
  });

  test("refuses a node that is not in the cluster", () => {
    expect(() => runBlocks(parseBlocks("cluster n1\ncrash n2\n"))).toThrow("no node n2");
  });

  test("returns the actual trace, and not the expected trace, when the two differ", () => {
    const text = "cluster n1\nconnect n1\n----\nn1 is connected\n";
    expect(printBlocks(runBlocks(parseBlocks(text)))).toBe(text);
    expect(printBlocks(runBlocks(parseBlocks(text.replace("n1 is", "n2 is"))))).toBe(text);
  });
});
