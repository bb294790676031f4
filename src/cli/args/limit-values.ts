/** Reads and writes the values of limits as people type them: `storeBytes=4GiB`, `leaseTtlMs=1m`, `leases=500`. */
import { SIZE_UNITS } from "../../i18n/format.ts";
import { parseDurationMs } from "../../lib/platform/duration.ts";
import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { parseWholeNumber } from "./duration.ts";

type Units = readonly (readonly [name: string, size: number])[];

const TIME_UNITS: Units = [
  ["h", 3_600_000],
  ["m", 60_000],
  ["s", 1000],
  ["ms", 1],
];

/**
 * Parses `4GiB`, `1.5G`, `512Mi` or a number of bytes. `4GB` is refused, because it means two different
 * sizes to different people.
 */
function parseSize(text: string): number | null {
  const [, amount, prefix = "B"] = /^(\d+(?:\.\d+)?)(?:([KMGT])(?:iB?)?|B)?$/i.exec(text) ?? [];
  const [, unit = 1] = SIZE_UNITS.find(([name]) => name[0] === prefix.toUpperCase()) ?? [];
  // A fraction of a byte must not become 0, which means no limit.
  return amount === undefined ? null : Math.ceil(Number(amount) * unit);
}

/** Returns null if `text` is not a value of the kind that the name of the limit ends with. */
export function parseLimitValue(limit: string, text: string): number | null {
  const plain = toHalfWidth(text);
  if (limit.endsWith("Bytes")) return parseSize(plain);
  if (!limit.endsWith("Ms")) return parseWholeNumber(plain);
  const ms = parseDurationMs(plain, 1);
  return ms === null ? null : Math.round(ms);
}

/** The result is exact, and `parseLimitValue` accepts it. */
export function formatLimitValue(limit: string, value: number): string {
  const units = limit.endsWith("Bytes") ? SIZE_UNITS : limit.endsWith("Ms") ? TIME_UNITS : [];
  const [name = "", size = 1] = units.find(([, size]) => value > 0 && value % size === 0) ?? [];
  return `${value / size}${name}`;
}
