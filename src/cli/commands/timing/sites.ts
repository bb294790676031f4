/** The texts about the sites of a measurement: as the values of flags, and as the plan that `graft timing` follows. */
import type { SiteLayout } from "../../../lab/faults/sites.ts";
import {
  clientSiteOf,
  criticalSitesOf,
  hardestStateOf,
  leaderSiteOf,
  longestRttMs,
  type SiteState,
} from "../../../lab/timing/site-plan.ts";
import type { TimingTranslate } from "./text.ts";

const listOf = (values: Readonly<Record<string, number>>, unit: string): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}${unit}`)
    .join(",");

/** Returns the value of `--sites`. */
export const sitesText = ({ sites }: SiteLayout): string => listOf(sites, "");

/** Returns the value of `--rtt`, which is one time if all pairs have the same. */
export const roundTripsText = (layout: SiteLayout, unit: "ms" | ""): string =>
  new Set(Object.values(layout.rttMs)).size > 1 ? listOf(layout.rttMs, unit) : `${longestRttMs(layout)}${unit}`;

/** Returns a warning for each site whose loss leaves no majority. */
export const criticalSiteLines = (translate: TimingTranslate, layout: SiteLayout): string[] =>
  criticalSitesOf(layout).map((site) => translate("sites.critical", { site }));

const watchedText = (translate: TimingTranslate, { lost, leader }: SiteState): string =>
  lost === null ? translate("sites.watchedWhole", { leader }) : translate("sites.watched", { lost, leader });

export function sitePlanLines(translate: TimingTranslate, layout: SiteLayout): string[] {
  const hardest = hardestStateOf(layout);
  const places = { leader: leaderSiteOf(layout), client: clientSiteOf(layout) };
  return [
    translate("sites.places", { sites: sitesText(layout), rtt: roundTripsText(layout, "ms"), ...places }),
    ...(hardest === null ? [] : [watchedText(translate, hardest)]),
    ...criticalSiteLines(translate, layout),
  ];
}
