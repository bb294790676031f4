/** The timeline of a replay. It has one part for each step, in the colour of the term whose leader leads at its end. */
import { button, html, named, rebuild, set, termClass } from "../dom.ts";
import { shownLeaderOf } from "../model.ts";
import { t } from "../text.ts";
import type { ReplayView, Stepper } from "./stepper.ts";

export function stepTimelineView(stepper: Stepper): ReplayView {
  const element = named(html("nav", { id: "steps" }), "timeline.title");

  function parts(): HTMLElement[] {
    const { run } = stepper;
    const { steps } = run.replay;
    return steps.map(({ untilMs }, index) => {
      const { id: leader, view } = shownLeaderOf(run.momentAt(untilMs, false).nodes) ?? {};
      const leadership = leader && view ? t("header.leads", { leader, term: view.term }) : t("header.noLeader");
      const title = `${t("story.step", { step: index + 1, count: steps.length })} · ${leadership}`;
      const attributes = { class: termClass(view?.term ?? 0), title, "aria-label": title };
      return button(attributes, () => stepper.goTo(index), String(index + 1));
    });
  }

  return {
    element,
    show({ played }) {
      rebuild(element, stepper.run.replay.name, parts);
      element.style.setProperty("--played", played.toFixed(3));
      for (const [index, part] of [...element.children].entries())
        set(part, { "aria-current": index === stepper.index && "step", "data-ahead": index > stepper.index });
    },
  };
}
