/** Runs in the page, and returns each pair of a message's label and a node's text that overlap on the screen. */
export function coveredTexts(): string[] {
  const shown = (selector: string): Element[] =>
    [...document.querySelectorAll(selector)].filter(
      (text) => text.textContent !== "" && getComputedStyle(text).visibility === "visible",
    );
  // The box of a text on the screen includes its outline, which has the colour of the background.
  const OUTLINES_PX = 6;
  const overlap = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > OUTLINES_PX &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > OUTLINES_PX;
  return shown(".flights text").flatMap((label) =>
    shown(".node text")
      .filter((text) => overlap(label.getBoundingClientRect(), text.getBoundingClientRect()))
      .map((text) => `"${label.textContent}" covers "${text.textContent}"`),
  );
}
