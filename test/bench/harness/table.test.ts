/** Tests the table and the histogram of benchmark results. A percentile is shown only if there are enough samples. */

import { expect, test } from "vitest";
import { benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { histogramLines, resultTable, threeDigits } from "../../../bench/harness/table.ts";
import { requestOf } from "../request.ts";

test.each([
  [2, ""],
  [3, "p50 "],
  [9, "p50 "],
  [10, "p50 p90 "],
  [99, "p50 p90 "],
  [100, "p50 p90 p99 "],
])("the result table for %i samples shows only the percentiles %j", (n, percentiles) => {
  const record = new BenchRecorder();
  record.spread("wait", "ms").addAll(Array(n).fill(1));
  const [head] = resultTable(benchTranslatorFor("en"), {
    options: requestOf("failover").options,
    cases: record.recorded,
  });
  expect(head?.replace(/ +/g, " ")).toBe(`measurement n ${percentiles}max mean unit`);
});

test("figures have three significant digits, and no exponent", () => {
  expect([247.912, 12_345, 99.96, 9.996, 5, 0.1234, 0].map(threeDigits).join(" ")).toBe(
    "248 12300 100 10.0 5.00 0.123 0",
  );
});

test("a histogram counts every sample once, and shows a single outlier", () => {
  const lines = histogramLines([...Array(999).fill(10), 110], "ms");
  expect(lines.map((line) => Number(line.split(" ").at(-1)))).toEqual([999, 0, 0, 0, 0, 0, 0, 0, 0, 1]);
  expect(lines.at(-1)).toBe("    100 -   110 ms |# 1");
  expect(histogramLines([7, 7], "ms")).toEqual(["   7.00 -  7.00 ms |########## 2"]);
});
