/** The card with the current step's caption, and the controls that move between the steps. */
import { button, countDoubleClickOnce, html, icon, label, rebuild, set, setText } from "../dom.ts";
import { language, t } from "../text.ts";
import type { ReplayView, Stepper } from "./stepper.ts";

export function captionView(stepper: Stepper, timeline: Element): ReplayView {
  const position = html("h2", { id: "step-position" });
  const text = html("p", { id: "step-caption", "aria-live": "polite" });
  /** These captions are invisible, and only reserve their room. */
  const all = html("div", { class: "all-captions" });
  const ending = html("pre", { id: "step-ending", tabindex: 0 });
  const previous = button(
    { id: "previous", "aria-keyshortcuts": "ArrowLeft PageUp" },
    () => stepper.previous(),
    icon("left"),
    label("replay.previous"),
  );
  const again = button({ id: "again" }, () => stepper.goTo(stepper.index), label("story.again"));
  const nextLabel = html("span");
  const next = button(
    { id: "next", class: "primary", "aria-keyshortcuts": "ArrowRight PageDown" },
    () => stepper.next(),
    nextLabel,
    icon("right"),
  );
  const element = html(
    "section",
    { id: "step", class: "card", "aria-labelledby": "step-position" },
    html("div", { class: "card-head" }, position, html("span", { class: "note keys" }, label("replay.keys"))),
    html("div", { class: "texts" }, html("div", { class: "captions" }, text, all), ending),
    timeline,
    countDoubleClickOnce(html("div", { class: "buttons" }, previous, again, next), { countsEachTap: true }),
  );

  return {
    element,
    show({ played }) {
      const { index, isAtLastStep, nextReplay, previousReplay } = stepper;
      const { name, steps, failure, isCutShort } = stepper.run.replay;
      const endings = isAtLastStep ? [isCutShort && t("replay.cutShort"), failure?.[language]].filter(Boolean) : [];
      const isLeavingReplay = isAtLastStep && nextReplay !== undefined;
      set(element, { "data-resting": played === 1 });
      setText(position, t("story.step", { step: index + 1, count: steps.length }));
      setText(text, steps[index]?.caption?.[language] ?? t("replay.noCaption"));
      rebuild(all, name, () => steps.map(({ caption }) => html("p", {}, caption?.[language] ?? "")));
      setText(set(ending, { hidden: endings.length === 0 }), endings.join("\n"));
      setText(nextLabel, isLeavingReplay ? t("replay.next", { title: nextReplay.title[language] }) : t("story.next"));
      set(previous, { "aria-disabled": String(index === 0 && previousReplay === undefined) });
      set(next, { "aria-disabled": String(isAtLastStep && !isLeavingReplay) });
    },
  };
}
