/** Parses `--sites eu=2,us=2,asia=1` and `--rtt eu:us=80ms,eu:asia=150ms,us:asia=150ms` for all commands. */
import { nodeSitesOf, type SiteLayout, siteLayoutOf } from "../../lab/faults/sites.ts";
import { parseDurationMs } from "../../lib/platform/duration.ts";
import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { type GivenValues, required } from "./arguments.ts";
import { namesPairs } from "./flags.ts";
import { typed, UsageError, usageError } from "./usage.ts";

/** Parses `name=value,name=value`. */
function parseEntries(text: string, parse: (value: string) => number | null): [string, number][] | null {
  const entries: [string, number][] = [];
  for (const item of toHalfWidth(text).split(",")) {
    const [name = "", written = "", ...rest] = item.split("=").map((part) => part.trim());
    const value = parse(written);
    if (value === null || rest.length > 0) return null;
    entries.push([name, value]);
  }
  return entries;
}

const parseSize = (text: string): number | null => (/^\d{1,9}$/.test(text) ? Number(text) : null);

/** A number without a unit is in milliseconds, also a fraction, because people copy such numbers from `ping`. */
const parseRtt = (text: string): number | null => parseDurationMs(toHalfWidth(text).replace(/^\d+\.\d+$/, "$&ms"), 1);

const parseRoundTrips = (text: string): number | [string, number][] | null =>
  namesPairs(text) ? parseEntries(text, parseRtt) : parseRtt(text);

/**
 * Returns null without `--sites`. A plain `--rtt` is the round trip of every pair. `sizeFlag` is the command's flag for
 * the number of nodes, which must agree with the sites if it is given.
 * @throws UsageError
 */
export function sitesOf(given: GivenValues, sizeFlag: string): SiteLayout | null {
  if (!given.has("sites")) {
    if (namesPairs(given.get("rtt") ?? "")) throw usageError("sites.rttAlone");
    return null;
  }
  const sizes = required(given, "sites", (text) => parseEntries(text, parseSize));
  const layout = siteLayoutOf(sizes, required(given, "rtt", parseRoundTrips));
  if ("problem" in layout) {
    const { problem, value } = layout;
    const values = { value: typed(value), sites: sizes.map(([name]) => name).join(", ") };
    throw new UsageError({ type: "other", describe: (say) => say(`sites.${problem}`, values) });
  }
  const { size: total } = nodeSitesOf(layout);
  const size = given.get(sizeFlag);
  if (size === undefined || parseSize(toHalfWidth(size)) === total) return layout;
  const values = { option: `--${sizeFlag}`, value: typed(size), total };
  throw new UsageError({ type: "other", describe: (say) => say("sites.otherSize", values) });
}
