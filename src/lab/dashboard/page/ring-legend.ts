/** The parts of the legend below the ring. */
import { html, svg } from "./dom.ts";

export const legendItem = (sample: SVGElement, text: Text | string): HTMLElement =>
  html("li", {}, svg("svg", { viewBox: "-13 -13 26 26", "aria-hidden": "true" }, sample), text);

export const arcSample = (name: "timer-arc" | "lease-arc"): SVGElement =>
  svg("path", { class: name, d: "M0-9a9 9 0 11-9 9" });
