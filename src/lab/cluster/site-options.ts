/** Checks the options `sites` and `rttMs` of `startCluster`. */
import { invalidOption, isRecord } from "../../lib/errors.ts";
import { must } from "../../lib/node/option-checks.ts";
import { CLUSTER_SIZE_MAX } from "../../lib/node/options.ts";
import {
  nodeSitesOf,
  SITE_RTT_MS_MAX,
  SITES_MAX,
  type SiteLayout,
  type SiteProblem,
  siteLayoutOf,
} from "../faults/sites.ts";
import { type Duration, durationOf } from "./faults/fault-api.ts";

interface SiteOptions {
  readonly sites?: Readonly<Record<string, number>> | undefined;
  readonly rttMs?: Duration | Readonly<Record<string, Duration>> | undefined;
  readonly size: number | null;
  readonly isEmbedded: boolean;
}

const ALLOWED: Readonly<Record<SiteProblem["problem"], readonly [option: string, allowed: string]>> = {
  count: ["sites", `1 to ${SITES_MAX} sites`],
  name: ["sites", "a name of [A-Za-z][A-Za-z0-9_-]{0,31} that cannot mean a node, as n1, leader, follower or all do"],
  twice: ["sites", "each site once"],
  size: ["sites", "a whole number of nodes from 1"],
  total: ["sites", `at most ${CLUSTER_SIZE_MAX} nodes in all`],
  pair: ["rttMs", "two different sites with a colon between them"],
  pairTwice: ["rttMs", "each pair once, in either order"],
  pairMissing: ["rttMs", "a round trip for every pair of sites"],
  rtt: ["rttMs", `0 to ${SITE_RTT_MS_MAX} ms`],
};

/** Returns null if the cluster has no sites. @throws GraftError INVALID_OPTION */
export function checkSiteOptions({ sites, rttMs, size, isEmbedded }: SiteOptions): SiteLayout | null {
  if (sites === undefined) {
    must(rttMs === undefined, "rttMs", rttMs, "none without sites");
    return null;
  }
  must(isRecord(sites), "sites", sites, "an object such as { eu: 2, us: 2, asia: 1 }");
  const layout = siteLayoutOf(Object.entries(sites), roundTripsOf(rttMs ?? 0));
  if ("problem" in layout) {
    const [option, allowed] = ALLOWED[layout.problem];
    throw invalidOption(
      option,
      layout.problem === "pairMissing" ? `nothing for ${layout.value}` : layout.value,
      layout.problem === "pair" ? `${allowed} (the sites are ${Object.keys(sites).join(", ")})` : allowed,
    );
  }
  must(isEmbedded, "sites", Object.keys(sites).join(", "), "none on a real nats-server: they need the embedded broker");
  const total = nodeSitesOf(layout).size;
  must(size === null || size === total, "size", size, `${total}, the number of nodes in sites`);
  return layout;
}

function roundTripsOf(rttMs: NonNullable<SiteOptions["rttMs"]>): number | [string, number][] {
  if (typeof rttMs !== "object") return durationOf("rttMs", rttMs);
  return Object.entries(rttMs).map(([pair, duration]) => [pair, durationOf(`rttMs.${pair}`, duration)]);
}
