/** `--scenario FILE --html OUT`: records each scenario as it is played, and makes one file that replays them all. */
import { parse } from "node:path";
import type { Language } from "../../../i18n/language.ts";
import { translatorFor } from "../../../i18n/messages.ts";
import { failureText } from "../../../lab/console/scenario-text.ts";
import { replayFile } from "../../../lab/dashboard/replay/file.ts";
import type { ScenarioReplay } from "../../../lab/dashboard/replay/format.ts";
import { recordReplay } from "../../../lab/dashboard/replay/record.ts";
import { REPLAY_EVENTS_MAX } from "../../../lab/dashboard/replay/recorder.ts";
import type { Scenario } from "../../../lab/scenario/language/syntax.ts";
import type { ScenarioFailure } from "../../../lab/scenario/result.ts";
import type { ScenarioOptions, ScenarioVerdict } from "../../../lab/simulator/scenario/backend.ts";

export class ReplayCollector {
  readonly #language: Language;
  readonly #warn: (message: string) => void;
  readonly #replays: ScenarioReplay[] = [];

  constructor(language: Language, warn: (message: string) => void) {
    this.#language = language;
    this.#warn = warn;
  }

  async play(file: string, text: string, scenario: Scenario, options: ScenarioOptions): Promise<ScenarioVerdict> {
    // The page is meant to be passed on, so it names the file without its folder.
    const { name, base } = parse(file);
    const describeFailure = (language: Language, failure: ScenarioFailure): string =>
      failureText(translatorFor(language), base, failure);
    const { verdict, replay } = await recordReplay(
      { name: this.#unused(name), text, scenario, describeFailure },
      options,
    );
    this.#replays.push(replay);
    if (replay.isCutShort)
      this.#warn(translatorFor(this.#language)("scenario.cutShort", { name: replay.name, count: REPLAY_EVENTS_MAX }));
    return verdict;
  }

  html(): string {
    return replayFile(this.#replays, this.#language);
  }

  /** Files in different folders may have the same name. */
  #unused(name: string): string {
    let unused = name;
    for (let number = 2; this.#replays.some((replay) => replay.name === unused); number += 1)
      unused = `${name}-${number}`;
    return unused;
  }
}
