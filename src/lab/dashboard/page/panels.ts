/** The tabs beside the ring. Only the visible panel is kept up to date. */
import type { PanelName } from "../protocol.ts";
import { chartsView } from "./charts.ts";
import type { Context, View } from "./context.ts";
import { button, html, label, markHiddenRest, named, set, setText } from "./dom.ts";
import { eventsView } from "./events.ts";
import { faultsView } from "./faults.ts";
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
  faults: faultsView,
};

export function panelsView(context: Context): View {
  const { choice, model } = context;
  const problems = html("span", { class: "tag bad" });
  const faultCount = html("span", { class: "tag bad" });
  /** The dashboard injects no faults into a cluster of other processes. */
  const isOffered = (name: PanelName): boolean => name !== "faults" || model.about?.isAttached !== true;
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
      name === "faults" && faultCount,
    );
    const attributes = { id: `panel-${name}`, role: "tabpanel", tabindex: 0, "aria-labelledby": `tab-${name}` };
    const panel = html("div", attributes, view.element);
    markHiddenRest(panel, view.element);
    return { name, view, tab, panel };
  });
  const tabs = named(html("div", { role: "tablist" }, ...panels.map(({ tab }) => tab)), "panel.label");
  tabs.addEventListener("keydown", ({ key }) => {
    const offset = key === "ArrowRight" ? 1 : key === "ArrowLeft" ? -1 : 0;
    if (offset === 0) return;
    const offered = panels.filter(({ name }) => isOffered(name));
    const next = offered.at((offered.findIndex(({ name }) => name === choice.panel) + offset) % offered.length);
    next?.tab.click();
    next?.tab.focus();
  });

  return {
    element: html("section", { id: "panels", class: "card" }, tabs, ...panels.map(({ panel }) => panel)),
    show(moment) {
      const totals = model.jobs?.view?.totals;
      const count = totals ? totals.failed + totals.overdue + totals.unserved + totals.failing : 0;
      setText(set(problems, { hidden: count === 0 }), String(count));
      const { length: faults } = model.faultsInForce;
      setText(set(faultCount, { hidden: faults === 0 }), String(faults));
      const isRecorded = moment.isLive || model.isRecordedAt(moment.atMs);
      for (const { name, view, tab, panel } of panels) {
        const isShown = name === choice.panel;
        set(tab, { "aria-selected": String(isShown), tabindex: isShown ? 0 : -1, hidden: !isOffered(name) });
        set(panel, { hidden: !isShown, class: name === "logs" && !isRecorded ? "unknown" : null });
        if (isShown) view.show(moment);
      }
    },
  };
}
