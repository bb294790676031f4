/** Checks that the table of ported tests in README.md matches the tests in this folder. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import type { ErrorCode } from "../../../../src/lib/errors.ts";

const HERE = dirname(fileURLToPath(import.meta.url));
const read = (...path: readonly string[]): string => readFileSync(join(HERE, ...path), "utf8");

/** Returns each row of the table as the Go test's name and the file that has its port. */
const rowsOf = (document: string): string[] =>
  [...read(document).matchAll(/^\| `(Test\w+)`[^|]*\| ([\w-]+) \|/gm)].map(([, name, file]) => `${file} ${name}`);

/** The Go test names that appear in the title of a test or of a group. */
const present = readdirSync(HERE)
  .filter((name) => name.endsWith(".test.ts"))
  .flatMap((name) =>
    [...read(name).matchAll(/["(](Test[A-Z]\w+)/g)].map(([, test]) => `${name.split(".")[0]} ${test}`),
  );

describe("the documentation of protocol graft", () => {
  const rows = rowsOf("README.md");

  test("has a table in README.md that lists exactly the tests ported from Go, each with its file", () => {
    expect(rows.length).toBeGreaterThan(25);
    expect([...new Set(present)].sort()).toEqual([...rows].sort());
  });

  test("has the same table of ported tests in the Chinese README", () =>
    expect(rowsOf("README.zh-CN.md")).toEqual(rows));

  test.each(["reference/errors.md", "zh/reference/errors.md"])("lists the protocol's error codes in %s", (document) => {
    const codes: ErrorCode[] = [
      "STATE_MISSING",
      "STATE_EMPTY",
      "STATE_CORRUPT",
      "STATE_NOT_SAVED",
      "TWO_LEADERS",
      "HOOK_FAILED",
    ];
    for (const code of codes) expect(read("../../../../docs", document)).toContain(`\`${code}\``);
  });
});
