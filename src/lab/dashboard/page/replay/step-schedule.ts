/**
 * Lays out one step of a replay on the screen: when each message moves, and which moment of the run is shown meanwhile.
 * Messages that were under way together fly together, and a reply leaves only after its request has arrived.
 *
 * A message that is under way when the step ends comes to rest on its link, and the next step moves it on from there.
 */
import type { ReplayStep, Transit, TransitMessage } from "../../replay/format.ts";
import { TimeScale } from "../time-scale.ts";

export interface MessageChoice {
  readonly withPreVotes: boolean;
  readonly withHeartbeats: boolean;
}

/** A message at one moment. `share` is the part of its way that it has gone. */
export interface PlacedMessage {
  readonly id: number;
  readonly message: TransitMessage;
  readonly share: number;
  readonly state: "moving" | "resting" | "held" | "lost";
  /** The part of its current movement that is done. */
  readonly progress: number;
}

/** A part of a message's way, in real time. */
interface Leg {
  readonly id: number;
  readonly message: TransitMessage;
  readonly state: "moving" | "held" | "lost";
  readonly fromMs: number;
  readonly untilMs: number;
  readonly fromShare: number;
  readonly untilShare: number;
}

/** Screen times, in ms. A longer step is played faster. */
const FLIGHT = 1100;
const FLIGHT_MIN = 450;
const LEAD_IN = 350;
export const STEP_SCREEN_MS_MAX = 7000;

/** A message waits at this share of its way, before the points at which the links of five nodes cross. */
const REST_SHARE = 0.2;
const LOST_SHARE = 0.42;
const NEVER = Number.POSITIVE_INFINITY;

function legsOf({ message, sentMs, heldMs, releasedMs, arrivedMs }: Transit, id: number): Leg[] {
  const leg = (state: Leg["state"], fromMs: number, untilMs: number, fromShare: number, untilShare: number): Leg => ({
    id,
    message,
    state,
    fromMs,
    untilMs,
    fromShare,
    untilShare,
  });
  const lastLeg = (fromMs: number, fromShare: number): Leg =>
    arrivedMs === undefined
      ? leg("lost", fromMs, fromMs, fromShare, LOST_SHARE)
      : leg("moving", fromMs, arrivedMs, fromShare, 1);
  if (heldMs === undefined) return [lastLeg(sentMs, 0)];
  return [
    leg("moving", sentMs, heldMs, 0, REST_SHARE),
    leg("held", heldMs, releasedMs ?? NEVER, REST_SHARE, REST_SHARE),
    ...(releasedMs === undefined ? [] : [lastLeg(releasedMs, REST_SHARE)]),
  ];
}

/** Cuts a leg that reaches beyond the step off where the message rests. */
function clipped(leg: Leg, step: ReplayStep): Leg {
  const restShare = Math.max(leg.fromShare, REST_SHARE);
  return {
    ...leg,
    ...(leg.fromMs < step.fromMs && { fromMs: step.fromMs, fromShare: restShare }),
    ...(leg.untilMs > step.untilMs && { untilShare: restShare }),
  };
}

const flightTimeOf = ({ state, fromShare, untilShare }: Leg): number =>
  state === "held" ? 0 : Math.max(FLIGHT_MIN, FLIGHT * (state === "lost" ? 0.7 : untilShare - fromShare));

/** A pre-vote that the scenario holds is what its step is about, so it is always shown. */
const isOptional = ({ message, heldMs }: Transit): boolean =>
  message.kind.startsWith("preVote") && heldMs === undefined;

/**
 * A heartbeat that only resets timers is shown on request, in a step that would otherwise show no message, and beside a
 * linearizable read, which waits for it.
 */
function shownLegs(transits: readonly Transit[], step: ReplayStep, choice: MessageChoice): Leg[] {
  const legsWhere = (isShown: (transit: Transit) => boolean): Leg[] =>
    transits
      .flatMap((transit, id) => (isShown(transit) ? legsOf(transit, id) : []))
      .filter(({ fromMs, untilMs }) => fromMs <= step.untilMs && untilMs > step.fromMs)
      .map((leg) => clipped(leg, step));
  const isChosen = (transit: Transit): boolean => choice.withPreVotes || !isOptional(transit);
  // The copies of one heartbeat have the same time, and are shown together.
  const effectiveTimes = new Set(transits.filter(({ hasEffect }) => hasEffect).map(({ sentMs }) => sentMs));
  const isIdleHeartbeat = ({ message, sentMs }: Transit): boolean =>
    message.kind.startsWith("heartbeat") && !effectiveTimes.has(sentMs);
  const essential = legsWhere((transit) => isChosen(transit) && !isIdleHeartbeat(transit));
  const hasRead = essential.some(({ message }) => message.request?.type === "read");
  return choice.withHeartbeats || hasRead || essential.length === 0 ? legsWhere(isChosen) : essential;
}

export class StepSchedule {
  /** The screen time that the step takes, in ms. */
  readonly duration: number;
  readonly #step: ReplayStep;
  readonly #scale: TimeScale;
  /** The length of the step on the time scale, before it is fitted into `duration`. */
  readonly #length: number;
  readonly #legs: (Leg & { readonly start: number; readonly end: number })[];

  constructor(transits: readonly Transit[], step: ReplayStep, choice: MessageChoice) {
    const legs = shownLegs(transits, step, choice);
    const endOf = (leg: Leg): number => Math.min(leg.untilMs, step.untilMs);
    const ending = new Map<number, Leg[]>([[step.untilMs, []]]);
    for (const leg of legs) {
      for (const atMs of [leg.fromMs, endOf(leg)]) if (!ending.has(atMs)) ending.set(atMs, []);
      if (leg.state === "moving") ending.get(endOf(leg))?.push(leg);
    }
    const scale = new TimeScale(step.fromMs);
    const screenTimes = new Map<number, number>();
    const startOf = (leg: Leg): number => screenTimes.get(leg.fromMs) ?? 0;
    for (const [atMs, arriving] of [...ending].sort(([a], [b]) => a - b)) {
      const earliest = arriving.reduce((latest, leg) => Math.max(latest, startOf(leg) + flightTimeOf(leg)), LEAD_IN);
      screenTimes.set(atMs, scale.advance(atMs, earliest));
    }
    this.#legs = legs.map((leg) => {
      const start = startOf(leg);
      const hasEndInStep = leg.state !== "lost" && leg.untilMs <= step.untilMs;
      return { ...leg, start, end: hasEndInStep ? (screenTimes.get(leg.untilMs) ?? 0) : start + flightTimeOf(leg) };
    });
    this.#step = step;
    this.#scale = scale;
    this.#length = this.#legs.reduce((latest, { end }) => Math.max(latest, end), scale.end);
    this.duration = Math.min(STEP_SCREEN_MS_MAX, this.#length);
  }

  /** The places in `transits` of the messages that the step shows, in the order in which they were sent. */
  get messageIds(): number[] {
    return [...new Set(this.#legs.map(({ id }) => id))];
  }

  /** Returns the moment of the run that is shown when the part `played` of the step, from 0 to 1, has been played. */
  momentAt(played: number): number {
    return this.#scale.realTime(played * this.#length);
  }

  messagesAt(played: number): PlacedMessage[] {
    const now = played * this.#length;
    return this.#legs.flatMap(({ id, message, state, start, end, fromMs, untilMs, fromShare, untilShare }) => {
      const isThereAtStart = fromMs === this.#step.fromMs;
      const staysToEnd = untilMs > this.#step.untilMs;
      if ((now < start && !isThereAtStart) || (now >= end && !staysToEnd)) return [];
      const progress = now >= end ? 1 : Math.max(0, (now - start) / (end - start));
      const share = fromShare + (untilShare - fromShare) * progress;
      return [{ id, message, share, progress, state: state === "moving" && progress === 1 ? "resting" : state }];
    });
  }
}
