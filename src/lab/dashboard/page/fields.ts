/**
 * The fields that take text. A field passes on exactly what was typed or pasted, or it refuses and says why.
 *
 * A browser would change text in silence: `maxlength` cuts it, an input turns a line break into a space, and a text
 * area turns CR LF into LF.
 */
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import { FIELD_BYTES_MAX } from "../protocol.ts";
import type { Context } from "./context.ts";
import { html, named } from "./dom.ts";
import { t } from "./text.ts";

type Toast = Context["toast"];

export interface Field<Control extends HTMLElement> {
  readonly element: Control;
  /** Returns the text. If that is too long, it tells the user and returns null. */
  read(): string | null;
}

const LITERAL = { autocomplete: "off", autocapitalize: "off", spellcheck: "false" };
const ROWS_MAX = 4;

function withinLimit(kind: keyof typeof FIELD_BYTES_MAX, text: string, toast: Toast): string | null {
  const bytes = new TextEncoder().encode(text).length;
  if (bytes <= FIELD_BYTES_MAX[kind]) return text;
  toast(t(`field.tooLong.${kind}`, { bytes, max: FIELD_BYTES_MAX[kind] }), false);
  return null;
}

/** Calls `check` with the text of each paste or drop, before the browser has changed and inserted it. */
function onInsert(element: HTMLElement, check: (text: string, event: Event) => void): void {
  element.addEventListener("paste", (event) => check(event.clipboardData?.getData("text/plain") ?? "", event));
  element.addEventListener("drop", (event) => check(event.dataTransfer?.getData("text/plain") ?? "", event));
}

/** A field for one line. It refuses a paste with a line break. */
export function lineField(
  kind: "key" | "filter" | "command",
  name: PlainPageKey,
  toast: Toast,
): Field<HTMLInputElement> {
  const attributes = { ...LITERAL, type: kind === "filter" ? "search" : "text", required: kind === "key" };
  const element = named(html("input", attributes), name, "placeholder");
  onInsert(element, (text, event) => {
    // A copied command often ends with a line break, which is no part of it.
    if (!/[\r\n]/.test(kind === "command" ? text.trimEnd() : text)) return;
    event.preventDefault();
    toast(t("field.oneLine"), false);
  });
  return { element, read: () => withinLimit(kind, element.value, toast) };
}

/** The field for a value. Like an editor, it has one kind of line break at a time: LF, or the kind that was pasted. */
export function valueField(toast: Toast): Field<HTMLTextAreaElement> {
  const element = named(html("textarea", { ...LITERAL, rows: 1 }), "store.value", "placeholder");
  let lineBreak = "\n";
  const exact = (shown: string): string => shown.replaceAll("\n", lineBreak);
  onInsert(element, (text, event) => {
    const { value, selectionStart, selectionEnd } = element;
    const kept = event.type === "drop" ? value : value.slice(0, selectionStart) + value.slice(selectionEnd);
    const [first = lineBreak, ...others] = new Set(`${exact(kept)} ${text}`.match(/\r\n|\r|\n/g));
    if (others.length === 0) lineBreak = first;
    else {
      event.preventDefault();
      toast(t("field.mixedLineBreaks"), false);
    }
  });
  element.addEventListener("input", (event) => {
    const rows = element.value.split("\n", ROWS_MAX).length;
    // The kind outlives the text, because an undo brings the text back. It ends when a first line break is typed.
    const isTyped = !(event instanceof InputEvent && /^(history|insertFrom)/.test(event.inputType));
    if (isTyped && element.rows === 1 && rows > 1) lineBreak = "\n";
    element.rows = rows;
  });
  // Enter writes, as in the other fields, and Shift+Enter begins a new line.
  element.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    if (!event.repeat) element.form?.requestSubmit();
  });
  return { element, read: () => withinLimit("value", exact(element.value), toast) };
}

/** A field that calls `filterBy` with its text after each change. */
export function filterField(name: PlainPageKey, toast: Toast, filterBy: (text: string) => void): HTMLInputElement {
  const { element, read } = lineField("filter", name, toast);
  element.addEventListener("input", () => {
    const text = read();
    if (text !== null) filterBy(text);
  });
  return element;
}
