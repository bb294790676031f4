/** Shows a name or a value of the store with the characters that a browser would hide or merge. */
import { html } from "./dom.ts";

/** Controls, separators, and other characters without ink, such as the blank of Braille. */
const INVISIBLE = /[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;
const NOT_ASCII = /[^ -~]/;
const SHORT_ESCAPES: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

const graphemes = new Intl.Segmenter();

/** An escape has a colour, so it differs from a text that really has a backslash. */
function marked(character: string): HTMLElement[] {
  if (character === " ") return [html("span", { class: "space" }, " ")];
  const text = SHORT_ESCAPES[character] ?? `\\u{${character.codePointAt(0)?.toString(16)}}`;
  const mark = html("span", { class: "escape" }, text);
  return character === "\n" ? [mark, html("br")] : [mark];
}

export function exactText(text: string): HTMLElement {
  const element = html("code", { class: "exact" });
  for (const { segment } of graphemes.segment(text)) {
    // An `e` with a combining accent is drawn like `é`, so only the composed form is left as it is.
    const hidden = segment === segment.normalize() ? INVISIBLE : NOT_ASCII;
    for (const character of segment) {
      const parts = character === " " || hidden.test(character) ? marked(character) : [character];
      element.append(...parts);
    }
  }
  element.normalize();
  return element;
}
