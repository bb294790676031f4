/** The event log, with the same lines as the terminal, and the prompt. */
import type { Context, View } from "./context.ts";
import { countDoubleClickOnce, html, KeyedChildren, label, named, rebuild, set } from "./dom.ts";
import { lineField } from "./fields.ts";
import { language } from "./text.ts";

export function eventsView({ model, command, toast }: Context): View {
  const list = named(html("ol", { id: "lines", tabindex: 0 }), "panel.events");
  const children = new KeyedChildren(list, () => ({ element: html("li") }));
  const none = html("p", { class: "note" }, label("events.none"));
  const input = lineField("command", "events.command", toast);
  const form = html("form", {}, set(input.element, { id: "line" }), html("button", {}, label("events.run")));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const line = input.read();
    if (line === null) return;
    if (line.trim() !== "") command(line);
    input.element.value = "";
  });
  let shown = "";
  let isAtEnd = true;
  list.addEventListener("scroll", () => {
    isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 20;
  });
  new ResizeObserver(() => {
    if (isAtEnd) list.scrollTop = list.scrollHeight;
  }).observe(list);

  return {
    element: html("div", { id: "events" }, none, list, countDoubleClickOnce(form)),
    show() {
      set(form, { hidden: model.about?.takesCommands !== true });
      set(none, { hidden: model.lines.size > 0 });
      const key = `${language} ${[...model.lines.keys()].at(-1)}`;
      if (key === shown) return;
      shown = key;
      children.update(
        [...model.lines].map(([number, line]) => [String(number), line] as const),
        ({ element }, { spans, translations }) =>
          rebuild(element, null, () =>
            (translations?.[language] ?? spans).map(({ text, style }) => html("span", { class: style }, text)),
          ),
      );
      if (isAtEnd) list.scrollTop = list.scrollHeight;
    },
  };
}
