/** The checkboxes for what a replay hides at first: some kinds of messages, and the details of a large state. */
import { html, label, named, set } from "../dom.ts";
import type { MessageChoice } from "./step-schedule.ts";
import type { ReplayView, Stepper } from "./stepper.ts";

export interface ChoicesView extends ReplayView {
  wantsStateDetails(): boolean;
}

const checkbox = (): HTMLInputElement => html("input", { type: "checkbox", autocomplete: "off" });

export function choicesView(stepper: Stepper): ChoicesView {
  const messageChoice = (name: keyof MessageChoice, text: Text): HTMLElement => {
    const input = checkbox();
    input.addEventListener("change", () => stepper.choose({ [name]: input.checked }));
    return html("label", {}, input, text);
  };
  const details = checkbox();
  const detailsChoice = html("label", {}, details, label("replay.stateDetails"));
  const element = html(
    "div",
    { id: "choices", role: "group" },
    html("span", {}, label("replay.alsoShow")),
    messageChoice("withPreVotes", label("replay.preVotes")),
    messageChoice("withHeartbeats", label("replay.heartbeats")),
    detailsChoice,
  );
  return {
    element: named(element, "replay.alsoShow"),
    show: () => set(detailsChoice, { hidden: stepper.run.hasSmallStates }),
    wantsStateDetails: () => details.checked,
  };
}
