/** The table of keys in the Store tab. */
import type { KeyView } from "../../../lib/operations/diagnostics/trace/views.ts";
import { button, type Child, html, KeyedChildren, label, rebuild, set, setText } from "./dom.ts";
import { exactText } from "./exact-text.ts";
import { t } from "./text.ts";

/** A longer value is plain text, because marking tens of thousands of characters at each change freezes the page. */
const MARKED_LENGTH_MAX = 1024;

function createRow() {
  const name = html("td");
  const value = html("td");
  const revision = html("td");
  return { element: html("tr", {}, name, value, revision), name, value, revision };
}

/** A node sends more of the value whose key equals the filter, so `readOn` has to set the filter. */
export function keyTable(readOn: (key: string) => void) {
  const headings = (["store.key", "store.value", "store.revision"] as const).map((key) =>
    html("th", { scope: "col" }, label(key)),
  );
  const body = html("tbody");
  const rows = new KeyedChildren(body, createRow);
  const element = html("table", {}, html("thead", {}, html("tr", {}, ...headings)), body);

  function valueParts(view: KeyView, isOpen: boolean): Child[] {
    if (view.text === null) return [html("small", {}, t("store.bytes", { count: view.bytes }))];
    const { key, text, isCut, bytes } = view;
    const shown = text.length > MARKED_LENGTH_MAX ? html("code", { class: "exact" }, text) : exactText(text, isOpen);
    if (!isCut) return [shown];
    if (isOpen) return [shown, html("p", { class: "note" }, t("store.rest", { count: bytes }))];
    return [shown, " ", button({}, () => readOn(key), t("store.readOn"))];
  }

  /** A row stays while other keys change, so that a busy store swallows neither a click nor a selection. */
  function show(keys: readonly KeyView[], prefix: string): void {
    set(element, { hidden: keys.length === 0 });
    element.style.setProperty("--digits", String(Math.max(1, ...keys.map(({ revision }) => String(revision).length))));
    rows.update(
      keys.map((view, at) => [String(at), view] as const),
      ({ name, value, revision }, view) => {
        const isOpen = view.key === prefix;
        rebuild(name, view.key, () => [exactText(view.key)]);
        rebuild(value, [view.key, view.text, view.text !== null && view.isCut, view.bytes, isOpen], () =>
          valueParts(view, isOpen),
        );
        setText(revision, String(view.revision));
      },
    );
  }

  return { element, show };
}
