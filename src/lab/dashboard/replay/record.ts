/** Plays a scenario in the simulator, and turns the run into a replay with one step for each caption. */
import type { Language } from "../../../i18n/language.ts";
import type { Scenario } from "../../scenario/language/syntax.ts";
import type { ScenarioFailure } from "../../scenario/result.ts";
import { latencyOf } from "../../simulator/environment/link-conditions.ts";
import { type ScenarioOptions, type ScenarioVerdict, simulateScenario } from "../../simulator/scenario/backend.ts";
import { type Caption, narrationOf } from "./captions.ts";
import type { ReplayStep, ScenarioReplay, Transit } from "./format.ts";
import { ReplayRecorder } from "./recorder.ts";

export interface ReplaySource {
  /** The name of the scenario's file without its extension. */
  readonly name: string;
  readonly text: string;
  readonly scenario: Scenario;
  readonly describeFailure: (language: Language, failure: ScenarioFailure) => string;
}

/** Divides a run into steps. A step ends when the last statement before the next caption is done. */
class StepDivider {
  readonly #recorder: ReplayRecorder;
  readonly #waiting: Caption[];
  readonly #begun: Omit<ReplayStep, "untilMs">[] = [];

  constructor(recorder: ReplayRecorder, captions: readonly Caption[]) {
    this.#recorder = recorder;
    this.#waiting = [...captions];
  }

  /** Begins the step of each caption before `line`. */
  reach(line: number): void {
    while (!this.#recorder.isFull && this.#waiting[0] !== undefined && this.#waiting[0].line < line) {
      this.#begun.push({ caption: this.#waiting[0].text, fromMs: this.#recorder.tick() });
      this.#waiting.shift();
    }
  }

  /** The statements before the first caption only prepare the cluster, unless they are all that has run. */
  finish(hasPassed: boolean): ReplayStep[] {
    const begun = this.#begun;
    if (begun.length === 0) begun.push({ caption: null, fromMs: 0 });
    if (hasPassed) this.reach(Number.POSITIVE_INFINITY);
    const endMs = this.#recorder.tick();
    return begun.map((step, at) => ({ ...step, untilMs: begun[at + 1]?.fromMs ?? endMs }));
  }
}

const BRIEF_HOLD_MS = 20;

/** A scenario can wait for a message only by holding it. Such a brief hold within one step is not worth a mark. */
function withoutBriefHold(transit: Transit, steps: readonly ReplayStep[]): Transit {
  const { heldMs, releasedMs, ...unheld } = transit;
  if (heldMs === undefined || releasedMs === undefined || releasedMs - heldMs > BRIEF_HOLD_MS) return transit;
  return steps.some(({ fromMs }) => heldMs < fromMs && fromMs < releasedMs) ? transit : unheld;
}

/** The run has the same trace as without a replay. If the scenario fails, the replay ends at the failure. */
export async function recordReplay(
  { name, text, scenario, describeFailure }: ReplaySource,
  options: Omit<ScenarioOptions, "observer" | "onNext">,
): Promise<{ readonly verdict: ScenarioVerdict; readonly replay: ScenarioReplay }> {
  const { title, captions } = narrationOf(text);
  const recorder = new ReplayRecorder();
  const divider = new StepDivider(recorder, captions);
  const verdict = await simulateScenario(scenario, {
    ...options,
    observer: recorder,
    onNext: ({ line, action }) => {
      divider.reach(line);
      recorder.showsRequests = action.type === "operate" && action.isExpectation !== true;
    },
  });
  const { failure } = verdict;
  const steps = divider.finish(failure === null);
  // A message that has left just before the end may be lost or on its way, so it is left out.
  const { network, layout } = scenario.cluster;
  const roundTripMs = 2 * latencyOf(network).hopMs[1] + Math.max(0, ...Object.values(layout?.rttMs ?? {}));
  const unknownFromMs = (steps.at(-1)?.untilMs ?? 0) - roundTripMs;
  const hasKnownFate = ({ sentMs, heldMs, arrivedMs }: Transit): boolean =>
    arrivedMs !== undefined || heldMs !== undefined || sentMs < unknownFromMs;
  const replay: ScenarioReplay = {
    name,
    title: title ?? { en: name, zh: name },
    electionTimeoutMaxMs: scenario.cluster.electionTimeoutMs[1],
    steps,
    records: recorder.records,
    entries: recorder.entries,
    states: recorder.states.all,
    transits: recorder.transits.all.filter(hasKnownFate).map((transit) => withoutBriefHold(transit, steps)),
    faults: recorder.faults.marks,
    requests: recorder.requests,
    memberships: recorder.memberships.all,
    failure: failure && { en: describeFailure("en", failure), zh: describeFailure("zh", failure) },
    isCutShort: recorder.isFull,
  };
  return { verdict, replay };
}
