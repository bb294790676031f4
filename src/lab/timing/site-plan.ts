/**
 * What the sites of a cluster mean for a measurement. The leader stands in the first site and the client in the second,
 * so that the loss of the leader's site leaves a client to notice it.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import { nodeSitesOf, rttBetween, type SiteLayout, siteNamesOf } from "../faults/sites.ts";

/** A measurement needs a site for the leader and another for the client. */
export const MEASURED_SITES_MIN = 2;

export const leaderSiteOf = (layout: SiteLayout): string => siteNamesOf(layout)[0] ?? "";
export const clientSiteOf = (layout: SiteLayout): string => siteNamesOf(layout)[1] ?? "";

export const nodesIn = (layout: SiteLayout, site: string): NodeId[] =>
  [...nodeSitesOf(layout)].filter(([, one]) => one === site).map(([id]) => id);

export const longestRttMs = ({ rttMs }: SiteLayout): number => Math.max(0, ...Object.values(rttMs));

/** Returns the round trip in which a leader in `site` hears from a majority. It is Infinity if `lost` leaves none. */
export function quorumRttMs(layout: SiteLayout, site: string, lost: string | null = null): number {
  const sites = [...nodeSitesOf(layout).values()];
  const tripsMs = sites.filter((one) => one !== lost).map((one) => rttBetween(layout, site, one));
  return tripsMs.sort((a, b) => a - b)[Math.floor(sites.length / 2)] ?? Infinity;
}

/** Returns whether the other sites are a majority. */
export const survivesLossOf = (layout: SiteLayout, site: string): boolean =>
  2 * nodesIn(layout, site).length < nodeSitesOf(layout).size;

/** Returns the sites whose loss leaves no majority. */
export const criticalSitesOf = (layout: SiteLayout): string[] =>
  siteNamesOf(layout).filter((site) => !survivesLossOf(layout, site));

export interface SiteLoss {
  readonly lost: string;
  /** The site in which the leader stands meanwhile. */
  readonly leader: string;
}

/**
 * Of the losses that the cluster survives, returns the one that puts a leader farthest from a majority, or null if it
 * survives none. In a tie the larger site is lost, which leaves fewer nodes to stand in for a late one.
 */
export function hardestLossOf(layout: SiteLayout): SiteLoss | null {
  const names = siteNamesOf(layout);
  const losses = names
    .filter((lost) => survivesLossOf(layout, lost))
    .flatMap((lost) => names.filter((leader) => leader !== lost).map((leader) => ({ lost, leader })));
  const rttMsOf = ({ lost, leader }: SiteLoss): number => quorumRttMs(layout, leader, lost);
  const sizeOf = ({ lost }: SiteLoss): number => nodesIn(layout, lost).length;
  return losses.sort((a, b) => rttMsOf(b) - rttMsOf(a) || sizeOf(b) - sizeOf(a))[0] ?? null;
}
