/** Knows which replay and which step the reader is at, and how far that step has been played. */
import type { ReplayStep, ScenarioReplay } from "../../replay/format.ts";
import type { Moment } from "../model.ts";
import { RecordedRun } from "./run.ts";
import { type MessageChoice, type PlacedMessage, StepSchedule } from "./step-schedule.ts";

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const NO_STEP = { caption: null, fromMs: 0, untilMs: 0 };

/** One picture of a step. `played` runs from 0 to 1, where the step rests. */
export interface StepFrame {
  readonly played: number;
  readonly moment: Moment;
  readonly messages: readonly PlacedMessage[];
}

export class Stepper {
  readonly replays: readonly ScenarioReplay[];
  #run: RecordedRun;
  #index = 0;
  #choice: MessageChoice = { withPreVotes: false, withHeartbeats: false };
  #schedule: StepSchedule;
  #startedAtMs = 0;

  constructor(replays: readonly [ScenarioReplay, ...ScenarioReplay[]]) {
    this.replays = replays;
    this.#run = new RecordedRun(replays[0]);
    this.#schedule = this.#play();
  }

  get run(): RecordedRun {
    return this.#run;
  }

  /** The index of the current step, from 0. */
  get index(): number {
    return this.#index;
  }

  get step(): ReplayStep {
    return this.#run.replay.steps[this.#index] ?? NO_STEP;
  }

  /** A new schedule takes the place of this one whenever a step begins to play. */
  get schedule(): StepSchedule {
    return this.#schedule;
  }

  get isAtLastStep(): boolean {
    return this.#index === this.#run.replay.steps.length - 1;
  }

  get nextReplay(): ScenarioReplay | undefined {
    return this.replays[this.replays.indexOf(this.#run.replay) + 1];
  }

  get previousReplay(): ScenarioReplay | undefined {
    return this.replays[this.replays.indexOf(this.#run.replay) - 1];
  }

  /** Plays a step from its beginning. An index beyond the steps selects the nearest one. */
  goTo(index: number, replay = this.#run.replay): void {
    if (replay !== this.#run.replay) this.#run = new RecordedRun(replay);
    this.#index = Math.max(0, Math.min(index, replay.steps.length - 1));
    this.#schedule = this.#play();
  }

  /** After the last step, this begins the next replay. */
  next(): void {
    if (!this.isAtLastStep) this.goTo(this.#index + 1);
    else if (this.nextReplay !== undefined) this.goTo(0, this.nextReplay);
  }

  /** Before the first step, this goes to the last step of the previous replay. */
  previous(): void {
    if (this.#index > 0) this.goTo(this.#index - 1);
    else if (this.previousReplay !== undefined) this.goTo(Number.POSITIVE_INFINITY, this.previousReplay);
  }

  /** Plays the current step again with other messages. */
  choose(change: Partial<MessageChoice>): void {
    this.#choice = { ...this.#choice, ...change };
    this.#schedule = this.#play();
  }

  frame(): StepFrame {
    const schedule = this.#schedule;
    const played = reducedMotion.matches ? 1 : Math.min(1, (performance.now() - this.#startedAtMs) / schedule.duration);
    const moment = this.#run.momentAt(schedule.momentAt(played), this.#choice.withPreVotes);
    return { played, moment, messages: schedule.messagesAt(played) };
  }

  #play(): StepSchedule {
    const schedule = new StepSchedule(this.#run.replay.transits, this.step, this.#choice);
    this.#startedAtMs = performance.now();
    return schedule;
  }
}

/** A part of the replay's page. */
export interface ReplayView {
  readonly element: Element;
  /** The page calls this for each frame while a step plays, and after each input. */
  show(frame: StepFrame): void;
}
