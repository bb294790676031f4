/** Lists the replays of a file: as links on a wide screen, and as a menu where they would not fit side by side. */
import { html, named, rebuild, set } from "../dom.ts";
import { language } from "../text.ts";
import { fragmentOf } from "./address.ts";
import type { Stepper } from "./stepper.ts";

export function lessonListView(stepper: Stepper): { readonly element: Element; show(): void } {
  const { replays } = stepper;
  const links = html("div");
  const menu = named(html("select"), "lesson.label");
  menu.addEventListener("change", () => {
    stepper.goTo(0, replays[menu.selectedIndex]);
    history.pushState(null, "", fragmentOf(stepper.run.replay));
  });

  return {
    element: named(html("nav", { id: "lessons", hidden: replays.length === 1 }, links, menu), "lesson.label"),
    show() {
      const current = replays.indexOf(stepper.run.replay);
      rebuild(links, null, () => replays.map((one) => html("a", { href: fragmentOf(one) }, one.title[language])));
      for (const [at, link] of [...links.children].entries()) set(link, { "aria-current": at === current && "page" });
      rebuild(menu, current, () =>
        replays.map((one, at) => html("option", { selected: at === current }, `${at + 1}. ${one.title[language]}`)),
      );
    },
  };
}
