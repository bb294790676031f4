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
export const quorumRttMs = (layout: SiteLayout, site: string, lost: string | null = null): number =>
  rttWithout(layout, site, lost === null ? [] : nodesIn(layout, lost));

/** Returns the round trip to a majority from the best placed of the nodes that remain without `lost`. */
export const successorRttMs = (layout: SiteLayout, lost: readonly NodeId[]): number =>
  Math.min(...sitesWithout(layout, lost).map((site) => rttWithout(layout, site, lost)));

const sitesWithout = (layout: SiteLayout, lost: readonly NodeId[]): string[] =>
  [...nodeSitesOf(layout)].filter(([id]) => !lost.includes(id)).map(([, site]) => site);

function rttWithout(layout: SiteLayout, site: string, lost: readonly NodeId[]): number {
  const tripsMs = sitesWithout(layout, lost).map((one) => rttBetween(layout, site, one));
  return tripsMs.sort((a, b) => a - b)[Math.floor(nodeSitesOf(layout).size / 2)] ?? Infinity;
}

/** Returns whether the other sites are a majority. */
export const survivesLossOf = (layout: SiteLayout, site: string): boolean =>
  2 * nodesIn(layout, site).length < nodeSitesOf(layout).size;

/** Returns the sites whose loss leaves no majority. */
export const criticalSitesOf = (layout: SiteLayout): string[] =>
  siteNamesOf(layout).filter((site) => !survivesLossOf(layout, site));

export interface SiteState {
  /** Null if no site is lost. */
  readonly lost: string | null;
  /** The site in which the leader stands meanwhile. */
  readonly leader: string;
}

/**
 * Of the states that keep a majority, returns the one that puts the leader farthest from it. Returns null if that is
 * the usual state, with no loss and the leader in the first site. In a tie the most nodes are lost, which leaves fewer
 * to stand in for a late one.
 */
export function hardestStateOf(layout: SiteLayout): SiteState | null {
  const names = siteNamesOf(layout);
  const states = [null, ...names.filter((lost) => survivesLossOf(layout, lost))].flatMap((lost) =>
    names.filter((leader) => leader !== lost).map((leader) => ({ lost, leader })),
  );
  const rttMsOf = ({ lost, leader }: SiteState): number => quorumRttMs(layout, leader, lost);
  const sizeOf = ({ lost }: SiteState): number => (lost === null ? 0 : nodesIn(layout, lost).length);
  const [hardest = null] = states.toSorted((a, b) => rttMsOf(b) - rttMsOf(a) || sizeOf(b) - sizeOf(a));
  return hardest === states[0] ? null : hardest;
}

/** Returns the round trip from the leader to a majority in the hardest state. */
export function hardestQuorumRttMs(layout: SiteLayout): number {
  const { lost, leader } = hardestStateOf(layout) ?? { lost: null, leader: leaderSiteOf(layout) };
  return quorumRttMs(layout, leader, lost);
}
