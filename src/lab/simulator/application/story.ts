/** Tells a failed run in a few lines: the faults, and what the replicas did around them. */
import { APPLICATION_EN } from "../../../i18n/en/application.ts";
import type { Language } from "../../../i18n/language.ts";
import { printable } from "../../../i18n/text-width.ts";
import { createTranslator } from "../../../i18n/translator.ts";
import { APPLICATION_ZH } from "../../../i18n/zh/application.ts";
import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import type { ClaimRequest } from "../../../lib/client/versions/claim-commands.ts";

export const applicationTranslator = createTranslator({ en: APPLICATION_EN, zh: APPLICATION_ZH });

type KeysAfter<Prefix extends string, Key = keyof typeof APPLICATION_EN> = Key extends `${Prefix}${infer Rest}`
  ? Rest
  : never;

export type FailureReason = KeysAfter<"reason.">;

export interface StoryEvent {
  readonly atMs: number;
  readonly who: string;
  readonly type: KeysAfter<"event.">;
  /** The claim, the call or the line of the log. */
  readonly text: string;
  /** The duration of a fault. */
  readonly forMs?: number;
  readonly holding?: readonly string[];
}

/** A plain value, which can leave a worker thread. */
export interface FailedSeed {
  readonly seed: number;
  readonly reason: FailureReason;
  readonly who: string;
  /** The message of the application's error. */
  readonly error: string;
  readonly events: readonly StoryEvent[];
  /** The first event in which two runs of the seed differ. It is null for a run that has ended by then. */
  readonly difference?: readonly [first: StoryEvent | null, second: StoryEvent | null] | undefined;
}

/** The headline, the heading and the advice make 25 lines of these. */
const EVENTS_MAX = 22;
/** How many events of a replica are told on each side of a turning point, if there is room. */
const REACH = 4;

export const claimLabel = ({ name, otherNames = [] }: Pick<ClaimRequest, "name" | "otherNames">): string =>
  [name.startsWith(JOBS_PREFIX) ? name.slice(JOBS_PREFIX.length) : name, ...otherNames].join(" + ");

export const isFaultEvent = ({ type, forMs }: StoryEvent): boolean =>
  forMs !== undefined || ["killed", "deployed", "exits", "crashes"].includes(type);

export function eventSentence({ who, type, text, forMs = 0, holding = [] }: StoryEvent, language: Language): string {
  const translate = applicationTranslator(language);
  const event = translate(`event.${type}`, { who, text, seconds: Number((forMs / 1000).toFixed(1)) });
  const claims = [...holding.slice(0, 3), ...(holding.length > 3 ? ["…"] : [])].join(", ");
  return printable((claims === "" ? event : translate("holding", { event, claims })).replace(/\s*\n\s*/g, " "));
}

export function failureHeadline({ seed, reason, who, error }: FailedSeed, language: Language): string {
  const translate = applicationTranslator(language);
  return printable(translate("failed", { seed, reason: translate(`reason.${reason}`, { who, error }) }));
}

export const storyLine = (event: StoryEvent, language: Language, decimals = 2): string =>
  `${(event.atMs / 1000).toFixed(decimals).padStart(5 + decimals)} s ${eventSentence(event, language)}`;

/** Two runs may differ only by a fraction of a millisecond. */
function differenceLines({ difference }: FailedSeed, language: Language): string[] {
  const translate = applicationTranslator(language);
  const lines = (difference ?? []).map((event, at) =>
    translate("difference.run", {
      run: at + 1,
      event: event ? storyLine(event, language, 6) : translate("difference.end"),
    }),
  );
  return lines.length === 0 ? [] : [translate("difference"), ...lines];
}

/** `repeat` is what the user passes to run the seed again. */
export function failureStory(failed: FailedSeed, language: Language, repeat: string): string {
  const translate = applicationTranslator(language);
  const lines = toldEvents(failed.events).map((event) => storyLine(event, language));
  const heading = lines.length === 0 ? [] : [translate("story", { told: lines.length, all: failed.events.length })];
  return [
    failureHeadline(failed, language),
    ...heading,
    ...lines,
    ...differenceLines(failed, language),
    translate("repeat", { repeat }),
  ].join("\n");
}

/** The lines of `log` and the calls of services show what the application has done to the outside world, so they say the most. */
export const isOutward = ({ type }: StoryEvent): boolean => type === "log" || type === "arrives";

/** Chooses the turning points, one line of each process that has logged, and then the events of a replica that are nearest to its points. */
export function toldEvents(events: readonly StoryEvent[]): StoryEvent[] {
  if (events.length <= EVENTS_MAX) return [...events];
  const distances = new Map<StoryEvent, number>();
  const offer = (event: StoryEvent, distance: number): void =>
    void distances.set(event, Math.min(distance, distances.get(event) ?? distance));
  const points = turningPoints(events);
  for (const point of points) {
    const lane = events.filter(({ who }) => who === point.who);
    for (const thread of [lane, lane.filter((event) => isOutward(event) || event === point)]) {
      const at = thread.indexOf(point);
      for (let step = -REACH; step <= REACH; step++) {
        const event = thread[at + step];
        if (event === undefined) continue;
        const distance = Math.abs(step) + Math.min(REACH, Math.abs(event.atMs - point.atMs) / 1000);
        offer(event, isOutward(event) ? distance / 3 : distance);
      }
    }
    if (isFaultEvent(point) || point.type === "wokenDead") offer(point, -1);
    if (point.type === "fails") offer(point, -3);
  }
  for (const outward of nearestOutward(events, points)) offer(outward, outward.type === "log" ? -2 : 0);
  const nearest = [...distances].sort(([, a], [, b]) => a - b).slice(0, EVENTS_MAX);
  return events.filter((event) => nearest.some(([chosen]) => chosen === event));
}

/** Returns, for each process, the line of its log and the call of a service that are nearest in time to a turning point. */
function nearestOutward(events: readonly StoryEvent[], points: readonly StoryEvent[]): StoryEvent[] {
  const gapMs = (event: StoryEvent): number => Math.min(...points.map(({ atMs }) => Math.abs(event.atMs - atMs)));
  const nearest = new Map<string, StoryEvent>();
  for (const outward of events.filter(isOutward)) {
    const key = `${outward.type} ${outward.who}`;
    const known = nearest.get(key);
    if (known === undefined || gapMs(outward) < gapMs(known)) nearest.set(key, outward);
  }
  return [...nearest.values()];
}

/** The faults, the first sign of each kind that follows one of them, and the end. */
function turningPoints(events: readonly StoryEvent[]): StoryEvent[] {
  // A crash is only the effect of an earlier fault.
  const faults = events.filter((event) => isFaultEvent(event) && event.type !== "crashes").slice(-EVENTS_MAX);
  const effects = faults.flatMap((fault) => {
    const later = events.slice(events.indexOf(fault) + 1);
    return [
      later.find(({ type, text }) => type === "gets" && fault.holding?.includes(text)),
      later.find(({ type, who }) => (type === "wakes" || type === "starts") && who === fault.who),
      later.find(({ type }) => type === "loses"),
      later.find(({ type }) => type === "callFails" || type === "crashes"),
    ];
  });
  // Without a fault, the replicas have got in each other's way.
  const beginnings = faults.length === 0 ? events.filter(({ type }) => type === "starts") : [];
  const wokenDead = events.find(({ type }) => type === "wokenDead");
  return [...faults, ...effects, ...beginnings, wokenDead, events.at(-1)].filter((event) => event !== undefined);
}
