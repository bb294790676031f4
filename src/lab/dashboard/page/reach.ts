/** Works out from the faults that are in force which nodes reach each other, and which sites are lost. */
import type { NodeAt } from "../history.ts";
import { type About, type FaultMark, siteInCommand } from "../protocol.ts";
import { type Situation, shownLeaderOf } from "./model.ts";

export type LinkState = "ok" | "faulty" | "cut";

/** Returns the state of the link from one node to another. */
export function linkState(faults: readonly FaultMark[], from: string, to: string): LinkState {
  const links = faults
    .flatMap(({ links }) => links)
    .filter((one) => (one.from ?? from) === from && (one.to ?? to) === to);
  const isOffline = faults.some(
    ({ kind, nodes }) => kind === "disconnect" && (nodes.includes(from) || nodes.includes(to)),
  );
  return isOffline || links.some(({ isCut }) => isCut) ? "cut" : links.length > 0 ? "faulty" : "ok";
}

/** A link that works in only one direction is faulty. */
export function stateBetween({ faults }: Situation, one: string, other: string): LinkState {
  const there = linkState(faults, one, other);
  const back = linkState(faults, other, one);
  return there === back ? there : "faulty";
}

/** Returns whether every link between two groups of nodes is cut. */
export const isCutBetween = (situation: Situation, some: readonly string[], others: readonly string[]): boolean =>
  some.length > 0 &&
  others.length > 0 &&
  some.every((one) => others.every((other) => stateBetween(situation, one, other) === "cut"));

export const votersOf = (nodes: readonly NodeAt[]): string[] =>
  nodes.filter(({ isRemoved, view }) => !isRemoved && view?.isVoter !== false).map(({ id }) => id);

/** Nodes that can reach each other, directly or through other nodes. */
export interface NetworkSide {
  readonly nodes: readonly string[];
  /** Whether the side has more than half of the voters. */
  readonly isMajority: boolean;
}

export function sidesOf(situation: Situation): NetworkSide[] {
  const ids = situation.nodes.map(({ id }) => id);
  const voters = votersOf(situation.nodes);
  const left = new Set(ids);
  const sides: NetworkSide[] = [];
  for (const first of left) {
    const side = new Set([first]);
    left.delete(first);
    for (const one of side)
      for (const other of left) {
        if (stateBetween(situation, one, other) === "cut") continue;
        side.add(other);
        left.delete(other);
      }
    const isMajority = voters.filter((id) => side.has(id)).length > voters.length / 2;
    sides.push({ nodes: ids.filter((id) => side.has(id)), isMajority });
  }
  return sides;
}

export interface ShownSite {
  readonly name: string;
  readonly nodes: readonly string[];
}

/** Returns the sites in the order of the command line, each with those of `nodes` that stand in it. */
export function shownSitesOf(about: About | null, nodes: readonly NodeAt[]): ShownSite[] {
  const siteByNode = about?.sites ?? {};
  const names = new Set(Object.values(siteByNode).filter((name) => name !== null));
  return [...names].map((name) => ({ name, nodes: nodes.map(({ id }) => id).filter((id) => siteByNode[id] === name) }));
}

export const roundTripMs = (about: About | null, one: string, other: string): number =>
  about?.rttMs?.[`${one}:${other}`] ?? about?.rttMs?.[`${other}:${one}`] ?? 0;

export type SiteLoss = "down" | "cutOff";

/** Returns the lost sites by name. A site is lost if it has nodes, and each is down or cut off from the majority. */
export function lostSitesOf(situation: Situation, sites: readonly ShownSite[]): Map<string, SiteLoss> {
  const down = situation.nodes.filter(({ isDown, isStarting }) => isDown && !isStarting).map(({ id }) => id);
  const sides = sidesOf(situation);
  const cutOff = sides.length > 1 ? sides.flatMap(({ nodes, isMajority }) => (isMajority ? [] : nodes)) : [];
  const lost = new Map<string, SiteLoss>();
  for (const { name, nodes } of sites.filter((site) => site.nodes.length > 0)) {
    const running = nodes.filter((id) => !down.includes(id));
    if (running.every((id) => cutOff.includes(id))) lost.set(name, running.length === 0 ? "down" : "cutOff");
  }
  return lost;
}

/**
 * Returns the command of "Split the network". It puts the leader into a minority, which is the instructive case. With
 * several sites it cuts one off instead, however large: the leader's, or another if that has half of the voters.
 */
export function splitCommand(nodes: readonly NodeAt[], allSites: readonly ShownSite[]): string {
  const leader = shownLeaderOf(nodes)?.id ?? "";
  const sites = allSites.filter((site) => site.nodes.length > 0);
  if (sites.length > 1) {
    const voters = votersOf(nodes);
    const isHalf = (site: ShownSite): boolean =>
      2 * voters.filter((id) => site.nodes.includes(id)).length === voters.length;
    const leaderFirst = rotated(sites, (site) => site.nodes.includes(leader));
    const [first, ...rest] = rotated(leaderFirst, (site) => !isHalf(site)).map(({ name }) => siteInCommand(name));
    return `partition ${first} | ${rest.join(" ")}`;
  }
  const ids = rotated(nodes, ({ id }) => id === leader).map(({ id }) => id);
  const count = Math.max(1, Math.floor((ids.length - 1) / 2));
  return `partition ${ids.slice(0, count).join(" ")} | ${ids.slice(count).join(" ")}`;
}

/** Returns the items, beginning with the first that matches, if one does. */
function rotated<Item>(items: readonly Item[], isFirst: (item: Item) => boolean): Item[] {
  const first = Math.max(0, items.findIndex(isFirst));
  return [...items.slice(first), ...items.slice(0, first)];
}
