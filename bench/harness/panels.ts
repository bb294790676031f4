/** Divides the curves of a chart into panels, so that no two curves of a panel look the same. */
import type { Curve, Picture } from "./picture.ts";

export type CurvePicture = Exclude<Picture, { type: "bars" }>;

export interface Panel {
  readonly heading: string;
  /** The chart, with only the curves of this panel. */
  readonly picture: CurvePicture;
  /** The number of each curve's style. */
  readonly styles: readonly number[];
}

/**
 * Each group of lines gets a panel, and a name has the same style in all of them. Curves that outnumber the styles go
 * on in a further panel.
 */
export function panelsOf(picture: CurvePicture, styleCount: number): Panel[] {
  const hasGroupPanels = picture.type === "lines" && new Set(picture.curves.map(({ group }) => group)).size > 1;
  const names = [...new Set(picture.curves.map(({ name }) => name))];
  const panels = new Map<string, { heading: string; curves: Curve[]; styles: number[] }>();
  for (const [at, curve] of picture.curves.entries()) {
    const { group = "", ...withoutGroup } = curve;
    const heading = hasGroupPanels ? group : "";
    const number = hasGroupPanels ? names.indexOf(curve.name) : at;
    const id = `${Math.floor(number / styleCount)} ${heading}`;
    const panel = panels.get(id) ?? { heading, curves: [], styles: [] };
    panel.curves.push(hasGroupPanels ? withoutGroup : curve);
    panel.styles.push(number % styleCount);
    panels.set(id, panel);
  }
  if (panels.size === 0) return [{ heading: "", picture, styles: [] }];
  return Array.from(panels.values(), ({ heading, curves, styles }) => ({
    heading,
    picture: { ...picture, curves },
    styles,
  }));
}
