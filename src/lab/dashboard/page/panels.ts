/** The tabs beside the ring. Only the visible panel is kept up to date. */
import type { PanelName } from "../protocol.ts";
import { chartsView } from "./charts.ts";
import type { Context, View } from "./context.ts";
import { button, html, label, named, set, setText } from "./dom.ts";
import { eventsView } from "./events.ts";
import { jobsView } from "./jobs.ts";
import { logsView } from "./logs.ts";
import { storeView } from "./store.ts";

const VIEWS: Readonly<Record<PanelName, (context: Context) => View>> = {
  logs: ({ model }) =>
    logsView({
      entry: (index, term) => model.entry(index, term),
      isAttached: () => model.about?.isAttached === true,
      lastIndex: () => Number.POSITIVE_INFINITY,
      hasSnapshots: () => true,
    }),
  store: storeView,
  charts: chartsView,
  events: eventsView,
  jobs: jobsView,
};

export function panelsView(context: Context): View {
  const { choice, model } = context;
  const problems = html("span", { class: "tag bad" });
  const panels = (Object.keys(VIEWS) as PanelName[]).map((name) => {
    const view = VIEWS[name](context);
    const select = (): void => {
      choice.panel = name;
    };
    const tab = button(
      { id: `tab-${name}`, role: "tab", "aria-controls": `panel-${name}` },
      select,
      label(`panel.${name}`),
      name === "jobs" && problems,
    );
    const attributes = { id: `panel-${name}`, role: "tabpanel", tabindex: 0, "aria-labelledby": `tab-${name}` };
    return { name, view, tab, panel: html("div", attributes, view.element) };
  });
  const tabs = named(html("div", { role: "tablist" }, ...panels.map(({ tab }) => tab)), "panel.label");
  tabs.addEventListener("keydown", ({ key }) => {
    const offset = key === "ArrowRight" ? 1 : key === "ArrowLeft" ? -1 : 0;
    if (offset === 0) return;
    const next = panels.at((panels.findIndex(({ name }) => name === choice.panel) + offset) % panels.length);
    next?.tab.click();
    next?.tab.focus();
  });

  return {
    element: html("section", { id: "panels", class: "card" }, tabs, ...panels.map(({ panel }) => panel)),
    show(moment) {
      const totals = model.jobs?.view?.totals;
      const count = totals ? totals.failed + totals.overdue + totals.unserved + totals.failing : 0;
      setText(set(problems, { hidden: count === 0 }), String(count));
      const isRecorded = moment.isLive || model.isRecordedAt(moment.atMs);
      for (const { name, view, tab, panel } of panels) {
        const isShown = name === choice.panel;
        set(tab, { "aria-selected": String(isShown), tabindex: isShown ? 0 : -1 });
        set(panel, { hidden: !isShown, class: name === "logs" && !isRecorded ? "unknown" : null });
        if (isShown) view.show(moment);
      }
    },
  };
}
