/**
 * One measurement that may exceed its limit, and the alarm that it raises. It remembers the terms that its latest
 * alarms have lasted through, so that a status can show an ended alarm with the leader change of that time.
 */

import type { Logger } from "../../platform/log.ts";
import type { ServerState } from "../../raft/core/state.ts";
import type { Term } from "../../raft/core/types.ts";
import type { Alarm, EndedAlarm } from "../operator/node-status.ts";
import type { TimeSpan } from "./leader-change/stalls.ts";

/**
 * An alarm is raised when RAISING_SAMPLES of the latest KEPT_SAMPLES are bad, and ends when none
 * is. A spike raises none.
 */
const KEPT_SAMPLES = 30;
const RAISING_SAMPLES = 10;

const KEPT_EPISODES = 8;

/** Builds the alarm for the worst measurement `ms`. The bad samples were taken during `time`. */
type DescribeAlarm = (ms: number, time: TimeSpan) => Alarm;

interface BadSample {
  readonly ms: number;
  readonly atMs: number;
  readonly term: Term;
  readonly isLeader: boolean;
}

/** The time from the first bad sample of an alarm until the alarm ends. */
interface Episode {
  readonly first: BadSample;
  worstMs: number;
  /** The alarm as it was when `worstMs` was last among the samples. */
  worst: Alarm;
}

interface EndedEpisode {
  readonly alarm: Alarm;
  readonly endedMs: number;
  /** The episode has seen the elections of the terms after `firstTerm`, up to `lastTerm`. */
  readonly firstTerm: Term;
  readonly lastTerm: Term;
}

export class AlarmCondition {
  alarm: Alarm | null = null;
  readonly #state: ServerState;
  readonly #log: Logger;
  readonly #describe: DescribeAlarm;
  /** The latest samples, with null in place of each good one. */
  readonly #samples: (BadSample | null)[] = [];
  #episode: Episode | null = null;
  readonly #ended: EndedEpisode[] = [];

  constructor(state: ServerState, log: Logger, describe: DescribeAlarm) {
    this.#state = state;
    this.#log = log;
    this.#describe = describe;
  }

  get hasBadSample(): boolean {
    return this.#samples.some((sample) => sample !== null);
  }

  sample(nowMs: number, ms: number, limitMs: number): void {
    const { term, role } = this.#state;
    const sample = ms > limitMs ? { ms, atMs: nowMs, term, isLeader: role.name === "leader" } : null;
    if (this.#samples.push(sample) > KEPT_SAMPLES) this.#samples.shift();
    if (sample === null && this.alarm === null) return;
    const bad = this.#samples.filter((each) => each !== null);
    const [first] = bad;
    if (first === undefined) this.#end(nowMs);
    else if (this.alarm !== null || bad.length >= RAISING_SAMPLES) this.#raise(first, bad);
  }

  /** Returns the alarm that lasted while the leader of `term` was elected, if it has ended since. */
  endedAlarmAt(term: Term, nowMs: number): EndedAlarm | null {
    const episode = this.#ended.findLast(({ firstTerm, lastTerm }) => firstTerm < term && term <= lastTerm);
    return episode === undefined ? null : { ...episode.alarm, endedAgoMs: Math.floor(nowMs - episode.endedMs) };
  }

  #raise(first: BadSample, bad: readonly BadSample[]): void {
    const worstMs = Math.round(Math.max(...bad.map(({ ms }) => ms)));
    const time = { fromMs: first.atMs - first.ms, untilMs: (bad.at(-1) ?? first).atMs };
    const alarm = this.#describe(worstMs, time);
    if (alarm.type !== this.alarm?.type) this.#log.warn({ alarm: alarm.type, ...alarm.values }, alarm.message);
    this.alarm = alarm;
    this.#episode ??= { first, worstMs, worst: alarm };
    // While an alarm fades, too few samples are left to judge its cause.
    if (worstMs >= this.#episode.worstMs && bad.length >= RAISING_SAMPLES)
      Object.assign(this.#episode, { worstMs, worst: alarm });
  }

  #end(nowMs: number): void {
    const type = this.alarm?.type;
    this.#log.info({ alarm: type }, `the alarm ${type} has ended`);
    this.alarm = null;
    if (this.#episode === null) return;
    const { first, worst } = this.#episode;
    const { term, role } = this.#state;
    this.#episode = null;
    // A leader that has stepped down may not have heard of its successor's term yet.
    const isDeposed = first.isLeader && role.name !== "leader" && term === first.term;
    const episode = { alarm: worst, endedMs: nowMs, firstTerm: first.term, lastTerm: isDeposed ? term + 1 : term };
    if (episode.lastTerm > episode.firstTerm && this.#ended.push(episode) > KEPT_EPISODES) this.#ended.shift();
  }
}
