/** Shows a name or a value of the store with the characters that a browser would hide or merge. */
import { html } from "./dom.ts";

/** Controls, separators, and other characters without ink, such as the blank of Braille. */
const INVISIBLE = /[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;
/** Pictographs with their styles and joiners, which a browser draws as one picture. */
const EMOJI = /^(?:(?:^|\u200d)\p{Extended_Pictographic}(?:\ufe0f|\p{Emoji_Modifier})?)+$/u;
const NOT_ASCII = /[^ -~]/;
const SHORT_ESCAPES: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

const graphemes = new Intl.Segmenter();

/**
 * An escape has a colour, so it differs from a text that really has a backslash. The style sheet draws it, so a copy of
 * the text has the character itself.
 */
function marked(character: string, breaksLines: boolean): HTMLElement {
  if (character === " ") return html("span", { class: "space" }, " ");
  const mark = SHORT_ESCAPES[character] ?? `\\u{${character.codePointAt(0)?.toString(16)}}`;
  const content = breaksLines && character === "\n" ? character : html("span", {}, character);
  return html("span", { class: "escape", "data-mark": mark }, content);
}

export function exactText(text: string, breaksLines = false): HTMLElement {
  const element = html("code", { class: "exact" });
  for (const { segment } of graphemes.segment(text)) {
    // An `e` with a combining accent is drawn like `é`, so only the composed form is left as it is.
    const hidden = segment === segment.normalize() ? INVISIBLE : NOT_ASCII;
    const show = (character: string): HTMLElement | string =>
      character === " " || hidden.test(character) ? marked(character, breaksLines) : character;
    element.append(...(EMOJI.test(segment) ? [segment] : Array.from(segment, show)));
  }
  element.normalize();
  return element;
}
