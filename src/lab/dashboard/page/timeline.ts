/**
 * The timeline: leaders and terms as bands, faults as marks, outages shaded, gaps left empty, and a slider that goes
 * back in time.
 */
import type { TimeRange } from "../history.ts";
import type { FaultMark } from "../protocol.ts";
import type { Context, View } from "./context.ts";
import { button, html, KeyedChildren, label, named, rebuild, set, setText, termClass } from "./dom.ts";
import { shortTerm } from "./short-numbers.ts";
import { clockTime, seconds, t } from "./text.ts";
import { bandsOf, outagesOf } from "./timeline-ranges.ts";

const SPANS_MINUTES = [1, 5, Number.POSITIVE_INFINITY];
const TICKS_S = [1, 2, 5, 10, 15, 30, 60, 120, 300, 900, 1800, 3600, 14_400, 86_400, 604_800];
const TICK_PX = 90;
const FAULT_LANES = 2;
const SLIDER_STEPS = 2000;
/** A narrower gap has no room for its label, and neither has one with the mark of an election. */
const GAP_LABEL_PX = 90;

/** Puts each fault in the lane that has been free for the longest time. */
function inLanes(faults: readonly FaultMark[]): (FaultMark & { readonly lane: number })[] {
  const freeFromMs: number[] = Array(FAULT_LANES).fill(0);
  return faults.map((fault) => {
    const lane = freeFromMs.indexOf(Math.min(...freeFromMs));
    freeFromMs[lane] = fault.untilMs ?? Number.MAX_VALUE;
    return { ...fault, lane };
  });
}

export function timelineView({ model, player, choice, showElection, showFault }: Context): View {
  let range: TimeRange = [0, 1];
  let widthPx = 0;
  const percentOf = (atMs: number): number =>
    Math.max(0, Math.min(100, (100 * (atMs - range[0])) / (range[1] - range[0])));
  const place = (element: HTMLElement, fromMs: number, untilMs: number | null): void => {
    element.style.left = `${percentOf(fromMs).toFixed(2)}%`;
    element.style.width = `${(percentOf(untilMs ?? range[1]) - percentOf(fromMs)).toFixed(2)}%`;
  };
  const isVisible = ({ untilMs }: { readonly untilMs: number | null }): boolean =>
    untilMs === null || untilMs > range[0];
  const layer = <Item extends HTMLElement>(name: string, create: (key: string) => Item) => {
    const element = html("div", { class: name });
    return { element, children: new KeyedChildren(element, (key) => ({ element: create(key) })) };
  };
  const bands = layer("bands", (key) => {
    const [term] = key.split(" ");
    return button({ "data-term": Number(term) }, () => showElection(Number(term)));
  });
  const gaps = layer("gaps", () => html("span"));
  // A keyboard reaches the list of faults through its tab, so the bars are no stops of their own.
  const faults = layer("faults", (id) => {
    const bar = html("span");
    bar.addEventListener("click", () => showFault(Number(id)));
    return bar;
  });
  const outages = layer("outages", () => html("i"));
  const ticks = layer("ticks", () => html("span"));
  const playhead = html("i", { class: "playhead" });
  const slider = named(html("input", { type: "range", min: 0, max: SLIDER_STEPS, step: 1 }), "timeline.scrub");
  slider.addEventListener("input", () => {
    if (slider.valueAsNumber === SLIDER_STEPS) player.goLive();
    else player.seek(range[0] + ((range[1] - range[0]) * slider.valueAsNumber) / SLIDER_STEPS);
  });
  const span = named(html("select"), "timeline.span", "title");
  const track = html(
    "div",
    { class: "track" },
    ticks.element,
    gaps.element,
    outages.element,
    bands.element,
    faults.element,
    playhead,
  );
  new ResizeObserver(([entry]) => {
    widthPx = entry?.contentRect.width ?? 0;
  }).observe(track);
  const gapLegend = html("li", { hidden: true }, html("i", { class: "swatch gap" }), label("timeline.gap"));
  const legend = html(
    "ul",
    { class: "legend" },
    html("li", {}, html("i", { class: "swatch outage" }), label("timeline.outage")),
    html("li", {}, html("i", { class: "swatch fault" }), label("timeline.fault")),
    gapLegend,
  );
  const title = html("h2", { id: "timeline-title" }, label("timeline.title"));
  const head = html(
    "div",
    { class: "card-head" },
    title,
    html("p", { class: "note" }, label("timeline.hint")),
    legend,
    span,
  );

  function showTicks(): void {
    const stepMs =
      1000 * (TICKS_S.find((step) => (step * 1000 * widthPx) / (range[1] - range[0]) >= TICK_PX) ?? Infinity);
    const times: [string, number][] = [];
    for (let atMs = Math.ceil(range[0] / stepMs) * stepMs; percentOf(atMs) < 100 - 3000 / widthPx; atMs += stepMs)
      times.push([String(atMs), atMs]);
    ticks.children.update(times, ({ element }, atMs) => {
      place(element, atMs, atMs);
      setText(element, clockTime(atMs));
    });
  }

  function showGaps(): void {
    const visible = model.gaps.filter(isVisible);
    set(gapLegend, { hidden: visible.length === 0 });
    gaps.children.update(
      visible.map((gap) => [String(gap.fromMs), gap] as const),
      ({ element }, { fromMs, untilMs }) => {
        const gapPx = (widthPx * (percentOf(untilMs ?? range[1]) - percentOf(fromMs))) / 100;
        const hasMark = model.leaderships.some((one) => one.fromMs > fromMs && one.fromMs < (untilMs ?? range[1]));
        place(set(element, { title: t("timeline.gap") }), fromMs, untilMs);
        setText(element, gapPx < GAP_LABEL_PX || hasMark ? "" : t("timeline.gap"));
      },
    );
  }

  return {
    element: html(
      "section",
      { id: "timeline", class: "card", "aria-labelledby": "timeline-title" },
      head,
      track,
      slider,
    ),
    show({ atMs, isLive }) {
      const minutes = Number(span.value || SPANS_MINUTES[0]);
      rebuild(span, null, () =>
        SPANS_MINUTES.map((count) =>
          html(
            "option",
            { value: count, selected: count === minutes },
            Number.isFinite(count) ? t("timeline.minutes", { count }) : t("timeline.all"),
          ),
        ),
      );
      // The range stands still under the slider, so that a drag or a key moves the moment by what the user sees.
      const isHeld = !isLive && document.activeElement === slider;
      if (!isHeld) range = [Math.max(0, model.latestMs - minutes * 60_000), Math.max(1, model.latestMs)];
      showTicks();
      showGaps();
      bands.children.update(
        bandsOf(model)
          .filter(isVisible)
          .map((band) => [`${band.term} ${band.fromMs}`, band] as const),
        ({ element }, { leader, term, fromMs, untilMs }) => {
          const title = t("timeline.band", { leader, term });
          place(
            set(element, { class: termClass(term), title, "aria-pressed": String(term === choice.term) }),
            fromMs,
            untilMs,
          );
          setText(element, t("timeline.band", { leader, term: shortTerm(term) }));
        },
      );
      faults.children.update(
        inLanes(model.faults)
          .filter(isVisible)
          .map((fault) => [String(fault.id), fault] as const),
        ({ element }, { statement, lane, fromMs, untilMs }) => {
          place(
            set(element, { class: `lane-${lane}${untilMs === null ? " in-force" : ""}`, title: statement }),
            fromMs,
            untilMs,
          );
          setText(element, statement);
        },
      );
      outages.children.update(
        outagesOf(model)
          .filter(([, untilMs]) => untilMs > range[0])
          .map((outage) => [String(outage[0]), outage] as const),
        ({ element }, outage) => place(element, ...outage),
      );
      place(set(playhead, { hidden: isLive }), atMs, atMs);
      slider.valueAsNumber = isLive ? SLIDER_STEPS : Math.min(SLIDER_STEPS - 1, (percentOf(atMs) * SLIDER_STEPS) / 100);
      set(slider, { "aria-valuetext": isLive ? t("player.live") : t("player.replay", { time: seconds(atMs) }) });
    },
  };
}
