/** Tells a failed run in a few lines: the faults, and what the replicas did around them. */
import { inspect } from "node:util";
import { APPLICATION_EN } from "../../../i18n/en/application.ts";
import type { Language } from "../../../i18n/language.ts";
import { printable } from "../../../i18n/text-width.ts";
import { createTranslator } from "../../../i18n/translator.ts";
import { APPLICATION_ZH } from "../../../i18n/zh/application.ts";
import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import type { ClaimRequest } from "../../../lib/client/values/claim-request.ts";

export const applicationTranslator = createTranslator({ en: APPLICATION_EN, zh: APPLICATION_ZH });

type KeysAfter<Prefix extends string, Key = keyof typeof APPLICATION_EN> = Key extends `${Prefix}${infer Rest}`
  ? Rest
  : never;

export type FailureReason = KeysAfter<"reason.">;

/** How a call has ended. */
export interface CallOutcome {
  readonly type: "returns" | "throws";
  /** The result or the error. */
  readonly text: string;
  /** Set if the result is a revision of the store, which a reader could take for the key's value. */
  readonly meaning?: "revision" | "removedRevision";
  readonly digest?: string;
  readonly afterMs: number;
}

export interface StoryEvent {
  readonly atMs: number;
  readonly who: string;
  readonly type: KeysAfter<"event.">;
  /** The claim, the call or the line of the log. */
  readonly text: string;
  /** Tells apart the events whose texts are equal only because they were shortened. */
  readonly digest?: string;
  /** The duration of a fault. */
  readonly forMs?: number;
  readonly holding?: readonly string[];
  /** It is set on the event of a call when that call ends, in a run that repeats a failure. */
  outcome?: CallOutcome | undefined;
  /** The event stands for this many equal ones, of which the last was at `untilMs`. */
  readonly repeats?: { readonly times: number; readonly untilMs: number };
  /** On the last of several crashes, or of several calls of `process.exit`, the number of them in the run. */
  readonly total?: number;
  /** On the event "recordFull", the number of later events that were not recorded. */
  omitted?: number;
}

/** A default that the survey has raised to fit the application. */
export interface RaisedDefault {
  readonly option: "forMs" | "calmMs";
  readonly fromMs: number;
  readonly toMs: number;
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
  /** True if the error may come from a call of a service that was not awaited. */
  readonly mayLackAwait?: boolean;
  readonly raisedDefaults?: readonly RaisedDefault[];
}

/** The headline, the heading and the advice make 25 lines of these. A note takes the place of an event. */
const EVENTS_MAX = 22;
/** How many events of a replica are told on each side of a turning point, if there is room. */
const REACH = 4;
/** This many different errors of jobs are told even if they are far from every fault. */
const JOB_ERRORS_MAX = 3;
/** If the faults would fill the story, only this many calls of `process.exit` count, to leave room for their cause. */
const EXITS_MAX = 3;
/** The story says how long a call took from this time on, because the call may have waited for a lock. */
const SLOW_CALL_MS = 1000;
/** A call that is made this often in a row counts as a poll. One that is made twice may be the duplicate at fault. */
const POLL_TIMES_MIN = 3;

/** A value's own code, such as a custom `inspect`, may throw, and that must not change the run. */
export function inspectedText(value: unknown, depth = 1): string {
  try {
    return inspect(value, { breakLength: Infinity, depth, maxArrayLength: 5 });
  } catch {
    return "[unprintable]";
  }
}

export const argumentsText = (args: readonly unknown[]): string => args.map((value) => inspectedText(value)).join(", ");

export const claimLabel = ({ name, otherNames = [] }: Pick<ClaimRequest, "name" | "otherNames">): string =>
  [name.startsWith(JOBS_PREFIX) ? name.slice(JOBS_PREFIX.length) : name, ...otherNames].join(" + ");

export const isFaultEvent = ({ type, forMs }: Pick<StoryEvent, "type" | "forMs">): boolean =>
  forMs !== undefined || ["killed", "deployed", "exits", "crashes"].includes(type);

const secondsOf = (ms: number): number => Number((ms / 1000).toFixed(1));

export function eventSentence(told: StoryEvent, language: Language): string {
  const { who, type, text, forMs = 0, holding = [], outcome, repeats, total, omitted = 0 } = told;
  const translate = applicationTranslator(language);
  let event = translate(`event.${type}`, { who, text, omitted, seconds: secondsOf(forMs) });
  if (outcome !== undefined) event = withOutcome(event, outcome, language);
  if (repeats !== undefined)
    event = translate("repeats", { event, times: repeats.times, until: (repeats.untilMs / 1000).toFixed(2) });
  const claims = [...holding.slice(0, 3), ...(holding.length > 3 ? ["…"] : [])].join(", ");
  if (claims !== "") event = translate("holding", { event, claims });
  if (total !== undefined) event = translate(type === "exits" ? "total.exits" : "total.crashes", { event, total });
  return printable(event.replace(/\s*\n\s*/g, " "));
}

function withOutcome(event: string, { type, text, meaning, afterMs }: CallOutcome, language: Language): string {
  const translate = applicationTranslator(language);
  const kind = meaning ?? type;
  if (afterMs >= SLOW_CALL_MS) return translate(`outcome.${kind}Later`, { event, text, seconds: secondsOf(afterMs) });
  return type === "returns" && text === "undefined" ? event : translate(`outcome.${kind}`, { event, text });
}

export function failureHeadline({ seed, reason, who, error }: FailedSeed, language: Language): string {
  const translate = applicationTranslator(language);
  return printable(translate("failed", { seed, reason: translate(`reason.${reason}`, { who, error }) }));
}

export const storyLine = (event: StoryEvent, language: Language, decimals = 2): string =>
  `${(event.atMs / 1000).toFixed(decimals).padStart(5 + decimals)} s ${eventSentence(event, language)}`;

/**
 * Two runs may differ only by a fraction of a millisecond. The outcome of a call is left out, because only the second
 * run has recorded it.
 */
function differenceLines({ difference }: FailedSeed, language: Language): string[] {
  const translate = applicationTranslator(language);
  const lines = (difference ?? []).map((event, at) =>
    translate("difference.run", {
      run: at + 1,
      event: event ? storyLine({ ...event, outcome: undefined }, language, 6) : translate("difference.end"),
    }),
  );
  return lines.length === 0 ? [] : [translate("difference"), ...lines];
}

/** Returns the name of the service in a call such as "db.query(1)". */
const serviceOf = ({ text }: StoryEvent): string => text.replace(/\.[^.(]*\(.*/s, "");

/** Whether another call of the same replica has reached the service while this request was held up. */
function isOvertaken(late: StoryEvent, events: readonly StoryEvent[]): boolean {
  const meanwhile = events.filter(({ atMs }) => atMs > late.atMs && atMs < late.atMs + (late.forMs ?? 0));
  return meanwhile.some(
    (call) => call.type === "arrives" && call.who === late.who && serviceOf(call) === serviceOf(late),
  );
}

/** Returns what the simulator itself may have added to the failure. */
function noteLines({ events, mayLackAwait, raisedDefaults = [] }: FailedSeed, language: Language): string[] {
  const translate = applicationTranslator(language);
  const notes = raisedDefaults.map((values) => translate("note.raisedDefault", { ...values }));
  const overtaken = events.find((event) => event.type === "requestLate" && isOvertaken(event, events));
  if (overtaken) notes.unshift(printable(translate("note.overtaken", { service: serviceOf(overtaken) })));
  return mayLackAwait ? [translate("note.promises"), ...notes] : notes;
}

/** `repeat` is what the user passes to run the seed again. */
export function failureStory(failed: FailedSeed, language: Language, repeat: string): string {
  const translate = applicationTranslator(language);
  const notes = noteLines(failed, language);
  const lines = toldEvents(failed.events, EVENTS_MAX - notes.length).map((event) => storyLine(event, language));
  const heading = lines.length === 0 ? [] : [translate("story", { told: lines.length, all: failed.events.length })];
  return [
    failureHeadline(failed, language),
    ...heading,
    ...lines,
    ...differenceLines(failed, language),
    ...notes,
    translate("repeat", { repeat }),
  ].join("\n");
}

/**
 * The lines of `log` and the calls of services show what the application has done to the outside
 * world, so they say the most.
 */
export const isOutward = ({ type }: StoryEvent): boolean => ["log", "arrives", "arrivesLate"].includes(type);

/**
 * Chooses the turning points, the last crash, the notice of a full record, one line of each process that has logged,
 * and then the events of a replica that are nearest to its points. The last calls fill the lines that are left, because
 * the call that breaks a check may come long after the fault.
 */
export function toldEvents(events: readonly StoryEvent[], countMax = EVENTS_MAX): StoryEvent[] {
  if (events.length <= countMax) return [...events];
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
    if (isFaultEvent(point) || ["wokenDead", "jobFails", "arrivesLate"].includes(point.type)) offer(point, -1);
    if (point.type === "fails") offer(point, -3);
    // A call that an exit follows at once is left unrecorded in the store, so another replica may repeat it.
    const before = lane[lane.indexOf(point) - 1];
    if (point.type === "exits" && before?.type === "arrives") offer(before, -0.5);
  }
  for (const event of events) if (event.total !== undefined || event.type === "recordFull") offer(event, -3);
  for (const outward of nearestOutward(events, points)) offer(outward, outward.type === "log" ? -2 : 0);
  const nearest = [...distances].sort(([, a], [, b]) => a - b).map(([event]) => event);
  const chosen = new Set([...new Set([...nearest, ...callsWithoutPolls(events).reverse()])].slice(0, countMax));
  return events.filter((event) => chosen.has(event));
}

/** A poll is also left out where it stands alone, as it does between two other calls. */
function callsWithoutPolls(events: readonly StoryEvent[]): StoryEvent[] {
  const calls = events.filter(({ type }) => ["arrives", "arrivesLate", "calls", "calledBack"].includes(type));
  const keyOf = ({ text, digest, outcome }: StoryEvent): string => `${text} ${digest} ${outcome?.digest}`;
  const polls = new Set(calls.filter(({ repeats }) => (repeats?.times ?? 1) >= POLL_TIMES_MIN).map(keyOf));
  return calls.filter((call) => !polls.has(keyOf(call)));
}

/**
 * Returns, for each process, the line of its log and the call of a service that are nearest in time to a turning point.
 */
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

/** Returns the first event of each text. */
function firstOfEach(events: readonly StoryEvent[]): StoryEvent[] {
  const firsts = new Map<string, StoryEvent>();
  for (const event of events) if (!firsts.has(event.text)) firsts.set(event.text, event);
  return [...firsts.values()];
}

function toldFaults(events: readonly StoryEvent[]): StoryEvent[] {
  // A crash is only the effect of an earlier fault.
  const faults = events.filter((event) => isFaultEvent(event) && event.type !== "crashes");
  if (faults.length < EVENTS_MAX) return faults;
  const laterExits = new Set(faults.filter(({ type }) => type === "exits").slice(EXITS_MAX));
  return faults.filter((fault) => !laterExits.has(fault)).slice(-EVENTS_MAX);
}

/** The faults, the first sign of each kind that follows one of them, the first errors of jobs, and the end. */
function turningPoints(events: readonly StoryEvent[]): StoryEvent[] {
  const faults = toldFaults(events);
  const effects = faults.flatMap((fault) => {
    const later = events.slice(events.indexOf(fault) + 1);
    return [
      later.find(({ type, text }) => type === "gets" && fault.holding?.includes(text)),
      later.find(({ type, who }) => (type === "wakes" || type === "starts") && who === fault.who),
      later.find(({ type }) => type === "loses"),
      later.find(({ type }) => type === "callFails" || type === "crashes"),
      later.find(({ type }) => type === "jobFails"),
      later.find(({ type }) => type === "meetsOutage"),
      later.find(({ type, text }) => type === "arrivesLate" && text === fault.text),
    ];
  });
  // Without a fault, the replicas have got in each other's way.
  const beginnings = faults.length === 0 ? events.filter(({ type }) => type === "starts") : [];
  const wokenDead = events.find(({ type }) => type === "wokenDead");
  const jobErrors = firstOfEach(events.filter(({ type }) => type === "jobFails")).slice(0, JOB_ERRORS_MAX);
  return [...faults, ...effects, ...beginnings, ...jobErrors, wokenDead, events.at(-1)].filter(
    (event) => event !== undefined,
  );
}
