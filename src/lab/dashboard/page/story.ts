/** The list of guided stories, and the card that shows the current step of one. The server runs the story. */
import { PAGE_CATALOGS, type PageKey } from "../../../i18n/page-messages.ts";
import { fill } from "../../../i18n/translator.ts";
import { type Scene, STORY_STEPS, type StoryMessage, type StoryName } from "../protocol.ts";
import type { Context, View } from "./context.ts";
import { button, countDoubleClickOnce, html, label, named, rebuild, set, setText } from "./dom.ts";
import { language, t } from "./text.ts";

const NAMES = Object.keys(STORY_STEPS) as StoryName[];

export function storyListView({ model, act }: Context): View {
  const buttons = NAMES.map((name) => button({}, () => act({ type: "story", name }), label(`story.${name}`)));
  const element = html("nav", { id: "stories" }, html("span", {}, label("story.label")), ...buttons);
  return {
    element: named(countDoubleClickOnce(element), "story.label"),
    show() {
      set(element, { hidden: model.about?.takesCommands !== true });
      for (const [at, one] of buttons.entries()) set(one, { "aria-pressed": String(NAMES[at] === model.story?.name) });
    },
  };
}

function sentenceOf({ name, step, scene, failure }: StoryMessage): string {
  if (failure !== null) return failure[language];
  if (scene === null) return t("story.busy");
  return fill(PAGE_CATALOGS[language][scene.sentence ?? (`story.${name}.${step}` as PageKey)], scene.values) ?? "";
}

/** A small window cannot show the ring and the panels together. A panel is shown from its top. */
function scrollToSubject({ panel }: Scene): void {
  const subject = document.querySelector(panel === undefined ? ".ring" : "#side");
  subject?.scrollIntoView({ block: subject.getBoundingClientRect().top < 0 ? "start" : "nearest" });
}

export function storyView({ model, player, choice, act }: Context): View {
  let stagedStep = "";
  /** Brings the ring and the panel to the step. */
  function stage(): void {
    const scene = model.story?.scene;
    choice.term = null;
    if (scene) choice.panel = scene.panel ?? "logs";
    if (scene?.replay === undefined) player.goLive();
    else player.play(...scene.replay);
    if (scene) requestAnimationFrame(() => scrollToSubject(scene));
  }
  const title = html("h2", { id: "story-title" });
  const progress = html("span", { class: "progress" });
  const sentence = html("p", { id: "story-text", "aria-live": "polite" });
  const next = button({ id: "story-next", class: "primary" }, () => act({ type: "next" }));
  function startAgain(): void {
    if (model.story?.name) act({ type: "story", name: model.story.name });
  }
  const restart = button({ id: "story-restart", class: "primary" }, startAgain, label("story.restart"));
  const again = button({}, stage, label("story.again"));
  const element = html(
    "section",
    { id: "story", class: "card", "aria-labelledby": "story-title", hidden: true },
    html("div", { class: "card-head" }, title, progress),
    sentence,
    html(
      "div",
      { class: "buttons" },
      button({}, () => act({ type: "endStory" }), label("story.leave")),
      again,
      next,
      restart,
    ),
  );

  return {
    element: countDoubleClickOnce(element),
    show() {
      const { story } = model;
      const key = story?.name ? `${story.name} ${story.step} ${story.failure === null}` : "";
      const isNew = key !== stagedStep;
      if (isNew) stage();
      stagedStep = key;
      set(element, { hidden: key === "" });
      if (!story?.name) return;
      const { name, step, scene, isBusy, failure } = story;
      const count = STORY_STEPS[name];
      setText(title, t(`story.${name}`));
      rebuild(progress, key, () => [
        ...Array.from({ length: count }, (_, at) => html("i", { class: at < step ? "done" : null })),
        t("story.step", { step: Math.max(1, step), count }),
      ]);
      setText(set(sentence, { class: failure === null ? null : "red" }), sentenceOf(story));
      setText(next, t(isBusy ? "story.busy" : step === count ? "story.finish" : "story.next"));
      set(next, { "aria-disabled": String(isBusy), hidden: failure !== null });
      set(again, { hidden: scene?.replay === undefined || scene.replay[0] === scene.replay[1] });
      set(restart, { hidden: failure === null });
      if (isNew && step <= 1) next.focus({ preventScroll: true });
    },
  };
}
