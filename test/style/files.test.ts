/** Checks that every source file begins with a comment that says what it is for. */
import { describe, expect, test } from "vitest";
import { isGenerated, type Source, sourcesUnder } from "./sources.ts";

describe("the opening doc comment", () => {
  const opens = ({ text }: Source): boolean => text.split("\n", 3).some((line) => line.startsWith("/**"));

  test("is within the first three lines of every source file", () => {
    const silent = sourcesUnder("src", "workers").filter((source) => !isGenerated(source) && !opens(source));
    expect(silent.map(({ path }) => path)).toEqual([]);
  });

  test("counts as missing if a file has only a plain comment at its top, or a doc comment further down", () => {
    expect(opens({ path: "x", text: "/* head */\nimport x;\n\n/** late */" })).toBe(false);
    expect(opens({ path: "x", text: "#!/usr/bin/env node\n/** head */" })).toBe(true);
  });
});
