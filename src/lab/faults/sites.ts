/**
 * The sites of a cluster, as plain data: how many nodes each has, and the round trips between them. A site is a zone or
 * a region with a NATS server of its own. Test clusters, scenarios and command lines all check their sites here.
 */
import { CLUSTER_SIZE_MAX } from "../../lib/node/options.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Fault, ScenarioFault } from "./fault.ts";

/** Has the names and the shape of the options of `startCluster`. */
export interface SiteLayout {
  /** The number of nodes of each site. The sites take the ids n1, n2 and so on in this order. */
  readonly sites: Readonly<Record<string, number>>;
  /** The round trip of every pair, under a key such as "eu:us" that names the earlier site first. */
  readonly rttMs: Readonly<Record<string, number>>;
}

/** What a partition can name. */
export interface Places {
  /** All nodes, each with its site if the cluster has sites. */
  readonly nodeSites: ReadonlyMap<NodeId, string | null>;
  readonly sites: readonly string[];
  readonly clients: readonly string[];
}

export const NO_PLACES: Places = { nodeSites: new Map(), sites: [], clients: [] };

export const SITES_MAX = 16;
export const SITE_RTT_MS_MAX = 10_000;

/** `value` is the name, the size or the pair that is wrong. */
export interface SiteProblem {
  readonly problem: "count" | "name" | "twice" | "size" | "total" | "pair" | "pairTwice" | "pairMissing" | "rtt";
  readonly value: string;
}

type Entries = readonly (readonly [name: string, value: number])[];

const SITE_NAME = /^[A-Za-z][A-Za-z0-9_-]{0,31}$/;
const ROLES = ["leader", "follower", "followers", "all"];

export const isNodeId = (name: string): boolean => /^n\d+$/.test(name);

/** Returns whether the prompt and scenarios read the name as one or several nodes. */
export const meansNodes = (name: string): boolean => isNodeId(name) || ROLES.includes(name);

/** A partition lists nodes and sites together, so a site must not have a name that can stand for a node. */
export const isSiteName = (name: string): boolean => SITE_NAME.test(name) && !meansNodes(name);

/** `rttMs` is one round trip for all pairs, or one for each pair, whose sites may be in either order. */
export function siteLayoutOf(sizes: Entries, rttMs: number | Entries): SiteLayout | SiteProblem {
  const problem = problemOfSizes(sizes);
  if (problem !== null) return problem;
  const names = sizes.map(([name]) => name);
  const pairs = names.flatMap((one, at) => names.slice(at + 1).map((other) => `${one}:${other}`));
  const found = new Map<string, number>();
  for (const [given, ms] of typeof rttMs === "number" ? pairs.map((pair) => [pair, rttMs] as const) : rttMs) {
    const pair = pairs.find((one) => one === given || one === given.split(":").reverse().join(":"));
    if (pair === undefined) return { problem: "pair", value: given };
    if (found.has(pair)) return { problem: "pairTwice", value: given };
    if (!(ms >= 0 && ms <= SITE_RTT_MS_MAX)) return { problem: "rtt", value: `${given}=${ms}ms` };
    found.set(pair, ms);
  }
  const missing = pairs.find((pair) => !found.has(pair));
  if (missing !== undefined) return { problem: "pairMissing", value: missing };
  return { sites: Object.fromEntries(sizes), rttMs: Object.fromEntries(found) };
}

function problemOfSizes(sizes: Entries): SiteProblem | null {
  if (sizes.length < 1 || sizes.length > SITES_MAX) return { problem: "count", value: String(sizes.length) };
  for (const [at, [name, size]] of sizes.entries()) {
    if (!isSiteName(name)) return { problem: "name", value: name };
    if (sizes.findIndex(([other]) => other === name) !== at) return { problem: "twice", value: name };
    if (!Number.isInteger(size) || size < 1) return { problem: "size", value: `${name}=${size}` };
  }
  const total = sizes.reduce((sum, [, size]) => sum + size, 0);
  return total > CLUSTER_SIZE_MAX ? { problem: "total", value: String(total) } : null;
}

export const siteNamesOf = (layout: SiteLayout | null): readonly string[] => Object.keys(layout?.sites ?? {});

/** Returns the site of each of the first nodes. */
export function nodeSitesOf(layout: SiteLayout | null): Map<NodeId, string> {
  const sites = Object.entries(layout?.sites ?? {}).flatMap(([site, size]) => Array<string>(size).fill(site));
  return new Map(sites.map((site, at) => [`n${at + 1}`, site]));
}

/** Returns 0 within a site. */
export const rttBetween = ({ rttMs }: SiteLayout, one: string, other: string): number =>
  rttMs[`${one}:${other}`] ?? rttMs[`${other}:${one}`] ?? 0;

type Sides = readonly (readonly string[])[];

/** Adds a side with all sites that `sides` leave out, and all such nodes that have no site, if there are any. */
export function withTheRest(sides: Sides, { nodeSites, sites }: Places): Sides {
  const withoutSite = [...nodeSites].filter(([, site]) => site === null).map(([id]) => id);
  const rest = [...sites, ...withoutSite].filter((name) => !sides.some((side) => side.includes(name)));
  return rest.length > 0 ? [...sides, rest] : sides;
}

/** Returns a name that is listed twice, if there is one. */
export const onTwoSides = (sides: Sides): string | undefined =>
  sides.flat().find((name, at, all) => all.indexOf(name) !== at);

/** Turns a partition that names sites or clients into one of nodes. A named node is not on the side of its site. */
export function amongNodes<F extends ScenarioFault<NodeId>>(
  fault: F,
  nodeSites: ReadonlyMap<NodeId, string | null>,
): F | Fault<NodeId> {
  if (fault.type !== "partition" || fault.holds !== true) return fault;
  const named = fault.sides.flat();
  const nodesOn = (side: readonly string[]): NodeId[] =>
    [...nodeSites]
      .filter(([id, site]) => side.some((name) => name === (named.includes(id) ? id : site)))
      .map(([id]) => id);
  return { type: "partition", sides: fault.sides.map(nodesOn) };
}

/** Returns the sides of the partitions that name a site or a client. */
export const sidesOfHolding = (faults: readonly { readonly fault: Fault<NodeId> }[]): Sides[] =>
  faults.flatMap(({ fault }) => (fault.type === "partition" && fault.holds === true ? [fault.sides] : []));

/** What decides where a new node goes. */
export interface SiteChoice {
  readonly sites: readonly string[];
  /** The present members. */
  readonly nodeSites: ReadonlyMap<NodeId, string | null>;
  readonly leader: NodeId | null;
  readonly partitions: readonly Sides[];
}

/**
 * Returns the site for a new node: the first of those with the fewest nodes. A site that a partition separates from the
 * majority comes last, and one that it separates only from the leader comes before that.
 */
export function siteOfNewNode({ sites, nodeSites, leader, partitions }: SiteChoice): string | undefined {
  const nodes = [...nodeSites.keys()];
  const reaches = (site: string, node: NodeId): boolean =>
    partitions.every((sides) => {
      const sideOf = (name: string | null | undefined) => sides.find((side) => side.some((one) => one === name));
      const own = sideOf(site);
      const other = sideOf(node) ?? sideOf(nodeSites.get(node));
      return own === undefined || other === undefined || own === other;
    });
  const rankOf = (site: string): number => {
    if (2 * nodes.filter((node) => reaches(site, node)).length <= nodes.length) return 2;
    return leader === null || reaches(site, leader) ? 0 : 1;
  };
  const sizeOf = (site: string): number => nodes.filter((node) => nodeSites.get(node) === site).length;
  return sites.toSorted((one, other) => rankOf(one) - rankOf(other) || sizeOf(one) - sizeOf(other))[0];
}
