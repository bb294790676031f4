/** How the values of limits such as storeBytes are parsed from the command line, and formatted for output. */
import { expect, test } from "vitest";
import { formatLimitValue, parseLimitValue } from "../../../src/cli/args/limit-values.ts";
import { formatSize } from "../../../src/i18n/format.ts";

test.each([
  ["storeBytes", "4GiB", 4 * 2 ** 30],
  ["storeBytes", "1.5g", 1.5 * 2 ** 30],
  ["storeBytes", "512Mi", 2 ** 29],
  ["storeBytes", "１０２５", 1025],
  ["storeBytes", "0.1B", 1],
  ["storeBytes", "0", 0],
  ["leaseTtlMs", "1m30s", 90_000],
  ["leaseTtlMs", "250", 250],
  ["leases", "500", 500],
])("the limit %s=%s parses to %i, and its formatted value parses to the same number", (limit, text, value) => {
  expect(parseLimitValue(limit, text)).toBe(value);
  expect(parseLimitValue(limit, formatLimitValue(limit, value))).toBe(value);
});

test.each([
  ["storeBytes", "4GB"],
  ["storeBytes", ""],
  ["storeBytes", "-1"],
  ["leaseTtlMs", "1GiB"],
  ["leases", "1K"],
])("the invalid limit value %s=%s is refused", (limit, text) => {
  expect(parseLimitValue(limit, text)).toBeNull();
});

test.each([
  ["storeBytes", 3 * 1024, "3KiB"],
  ["storeBytes", 2 * 1024 ** 4, "2TiB"],
  ["leaseTtlMs", 1500, "1500ms"],
  ["leaseTtlMs", 90_000, "90s"],
  ["leaseTtlMs", 600_000, "10m"],
  ["leaseTtlMs", 7_200_000, "2h"],
])("the limit %s=%i is formatted as %s", (limit, value, text) => expect(formatLimitValue(limit, value)).toBe(text));

test.each([
  [1023, "1023B"],
  [500 * 1024, "500KiB"],
  [1.5 * 1024 ** 3, "1.5GiB"],
])("a size of %i bytes is formatted as %s", (bytes, text) => expect(formatSize(bytes)).toBe(text));
