/** The header: the cluster's name and state, and the switches for language and theme, which the browser remembers. */
import type { Language } from "../../../i18n/language.ts";
import { parseLanguageTag } from "../../../i18n/language-tag.ts";
import type { Context, View } from "./context.ts";
import { button, html, icon, label, named, set, setText, translateAgain } from "./dom.ts";
import { shownLeaderOf } from "./model.ts";
import { language, setLanguage, t } from "./text.ts";

/** Stores `value` if one is given, and returns the stored value. A browser may forbid storage. */
function remembered(key: string, value?: string): string | null {
  try {
    if (value !== undefined) localStorage.setItem(key, value);
    return localStorage.getItem(key);
  } catch {
    return value ?? null;
  }
}

function useLanguage(next: Language): void {
  setLanguage(next);
  document.documentElement.lang = next === "zh" ? "zh-CN" : "en";
  translateAgain();
}

/** The language that somebody has chosen with the switch, in this browser or before sharing a link. */
export let chosenLanguage: Language | null = null;

/**
 * The user's earlier choice comes first, and then the language of the link. Otherwise the page is in Chinese if the
 * command or the browser is.
 */
export function chooseLanguage(commandLanguage: string, linkLanguage = ""): void {
  chosenLanguage = parseLanguageTag(remembered("language") ?? linkLanguage) ?? chosenLanguage;
  useLanguage(chosenLanguage ?? parseLanguageTag(commandLanguage === "zh" ? "zh" : navigator.language) ?? "en");
}

function switchLanguage(): void {
  useLanguage(language === "en" ? "zh" : "en");
  chosenLanguage = language;
  remembered("language", language);
}

function switchTheme(): void {
  const root = document.documentElement;
  const isDark = (root.dataset.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "")) === "dark";
  set(root, { "data-theme": remembered("theme", isDark ? "light" : "dark") });
}

export function switchesView(): HTMLElement {
  set(document.documentElement, { "data-theme": remembered("theme") });
  return html(
    "div",
    { class: "buttons" },
    button({ id: "language" }, switchLanguage, label("header.language")),
    named(button({}, switchTheme, icon("theme")), "header.theme", "title"),
  );
}

export function headerView({ model }: Context, stories: Element): View {
  const lessons = html("a", { id: "lessons-link", href: "lessons.html", target: "_blank" }, label("lesson.label"));
  const name = html("span", { id: "name" }, "graft");
  const leader = html("b");
  const running = html("span");
  const summary = html("p", { id: "summary", role: "status" }, leader, running);
  const readOnly = html("span", { class: "tag" }, label("header.readOnly"));
  return {
    element: html(
      "header",
      {},
      html("h1", {}, icon("logo"), name),
      summary,
      readOnly,
      stories,
      lessons,
      switchesView(),
    ),
    show() {
      const { about } = model;
      set(readOnly, { hidden: about?.takesCommands !== false });
      set(summary, { hidden: about === null });
      if (about === null) return;
      const nodes = model.history.nodesAt(model.liveMs);
      const { id, view } = shownLeaderOf(nodes) ?? {};
      setText(name, about.name);
      if (document.title !== `${about.name} · graft-ts`) document.title = `${about.name} · graft-ts`;
      set(running, { hidden: !model.isObserving });
      if (!model.isObserving) {
        set(summary, { class: "unhealthy" });
        return setText(leader, t("timeline.gap"));
      }
      set(summary, { class: id === undefined || model.alarms.length > 0 ? "unhealthy" : null });
      setText(leader, id && view ? t("header.leads", { leader: id, term: view.term }) : t("header.noLeader"));
      setText(
        running,
        t("header.running", { count: nodes.filter(({ isDown }) => !isDown).length, size: nodes.length }),
      );
    },
  };
}
