/** The fragment of the page's address. It names a replay, a step and the chosen language: `#figure-8/3?lang=zh`. */
import type { ScenarioReplay } from "../../replay/format.ts";
import { chosenLanguage } from "../header.ts";

interface FragmentParts {
  /** Undefined if no replay has the name. */
  readonly replay: ScenarioReplay | undefined;
  /** True if the fragment has a name, and no replay has it. */
  readonly isUnknown: boolean;
  /** 0 unless the step is that of a known replay. */
  readonly index: number;
  /** Empty if the fragment names no language. */
  readonly language: string;
}

const pathOf = ({ name }: ScenarioReplay): string => `#${encodeURIComponent(name)}`;

export function fragmentOf(replay: ScenarioReplay, index = 0): string {
  const step = index === 0 ? "" : `/${index + 1}`;
  const query = chosenLanguage === null ? "" : `?lang=${chosenLanguage}`;
  return pathOf(replay) + step + query;
}

export function parseFragment(fragment: string, replays: readonly ScenarioReplay[]): FragmentParts {
  const [place = "", query] = fragment.split("?");
  const [path = "", step = ""] = place.split("/");
  const replay = replays.find((one) => pathOf(one) === path);
  return {
    replay,
    isUnknown: replay === undefined && path.length > 1,
    index: replay === undefined ? 0 : Number.parseInt(step, 10) - 1 || 0,
    language: new URLSearchParams(query).get("lang") ?? "",
  };
}
