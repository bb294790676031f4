/**
 * Shows the built-in store as it is now, one namespace at a time: locks with their queues, the
 * clients' leases, and keys.
 */
import { formatBytes, formatSpan } from "../../../i18n/format.ts";
import type { LeaseView, LockView, NamespaceView } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Context, View } from "./context.ts";
import { button, countDoubleClickOnce, html, label, named, rebuild, set, setText } from "./dom.ts";
import { exactText } from "./exact-text.ts";
import { filterField, lineField, valueField } from "./fields.ts";
import { keyTable } from "./key-table.ts";
import { language, t } from "./text.ts";

const note = (text: string): HTMLElement => html("p", { class: "note" }, text);

function lockRow({ kind, name, holders, waiters, holderCount, waiterCount }: LockView): HTMLElement {
  const count = holderCount + waiterCount - holders.length - waiters.length;
  return html(
    "div",
    { class: "lock" },
    html("span", {}, exactText(name), " ", html("small", {}, t(`store.kind.${kind}`))),
    html(
      "ol",
      { class: "chips" },
      ...holders.map((holder) => html("li", { class: "holder" }, t("store.holder", holder))),
      ...waiters.map((client) => html("li", {}, t("store.waiter", { client }))),
      count > 0 && html("li", {}, t("store.others", { count })),
    ),
  );
}

const leaseRow = ({ client, ttlMs, leftMs }: LeaseView): HTMLElement =>
  html(
    "label",
    { class: "lease" },
    exactText(client),
    html("progress", { max: ttlMs, value: leftMs ?? 0 }),
    html("span", {}, `${leftMs === null ? "–" : formatSpan(leftMs, language)} / ${formatSpan(ttlMs, language)}`),
  );

const useOf = ({ bytes, quotaBytes }: NamespaceView): string =>
  t(quotaBytes === 0 ? "store.use" : "store.useOfQuota", {
    size: `${formatBytes(bytes)}B`,
    quota: `${formatBytes(quotaBytes)}B`,
  });

export function storeView({ model, act, toast }: Context): View {
  const locks = named(html("div", { id: "locks", role: "group", tabindex: 0 }), "store.locks");
  const leases = named(html("div", { id: "leases", role: "group", tabindex: 0 }), "store.leases");
  const filterBy = (text: string): void => act({ type: "prefix", prefix: text });
  /** The key whose value was asked for, until it is shown. */
  let opening: string | null = null;
  const table = keyTable((key) => {
    opening = key;
    filterBy(key);
  });
  const noKeys = html("p", { class: "note" }, label("store.noKeys"));
  const keys = html("div", { id: "keys" }, table.element, noKeys);
  const allKeys = button({}, () => filterBy(""), label("store.allKeys"));
  const count = html("small");
  const source = note("");
  const prefix = filterField("store.prefix", toast, filterBy);
  const choice = named(html("select"), "store.namespace", "title");
  const use = html("small");
  choice.addEventListener("change", () => act({ type: "namespace", name: choice.value }));
  const namespaces = html(
    "div",
    { class: "card-head", hidden: true },
    html("h3", {}, label("store.namespace"), " ", use),
    choice,
  );
  const keyInput = lineField("key", "store.key", toast);
  const valueInput = valueField(toast);
  const form = html("form", {}, keyInput.element, valueInput.element, html("button", {}, label("store.put")));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const key = keyInput.read();
    const value = valueInput.read();
    if (key === null || value === null) return;
    if (!key.startsWith(model.store?.prefix ?? "")) filterBy("");
    act({ type: "put", key, value, language });
  });
  const element = html(
    "div",
    { id: "store" },
    namespaces,
    html(
      "div",
      { class: "columns" },
      html("div", {}, html("h3", {}, label("store.locks")), locks),
      html("div", {}, html("h3", {}, label("store.leases")), leases),
    ),
    html("div", { class: "card-head" }, html("h3", {}, label("store.keys"), " ", count), allKeys, prefix),
    form,
    keys,
    source,
  );

  return {
    element: countDoubleClickOnce(element),
    show() {
      const { namespace } = model.store?.store ?? {};
      // The form writes to `default`.
      set(form, { hidden: model.about?.takesCommands !== true || (namespace?.name ?? "default") !== "default" });
      set(namespaces, { hidden: namespace === undefined });
      set(allKeys, { hidden: !model.store?.prefix });
      set(keys, { hidden: model.store === null });
      if (model.store === null) return setText(source, t("store.unknown"));
      const { store, node } = model.store;
      // All pages share one filter.
      if (document.activeElement !== prefix) prefix.value = model.store.prefix;
      if (namespace !== undefined) {
        rebuild(choice, namespace.all, () => namespace.all.map((name) => html("option", {}, name)));
        if (document.activeElement !== choice) choice.value = namespace.name;
        setText(use, useOf(namespace));
      }
      rebuild(locks, store.locks, () =>
        store.locks.length > 0 ? store.locks.map(lockRow) : [note(t("store.noLocks"))],
      );
      rebuild(leases, store.leases, () =>
        store.leases.length > 0 ? store.leases.map(leaseRow) : [note(t("store.noLeases"))],
      );
      table.show(store.keys, model.store.prefix);
      if (opening === model.store.prefix) {
        opening = null;
        // The pressed button is gone. This one lies just above the value, so its focus brings the start into view.
        allKeys.focus();
      }
      set(noKeys, { hidden: store.keys.length > 0 });
      setText(count, t("store.shown", { count: store.keys.length, total: store.keyCount }));
      setText(source, `${t("store.source", { node })} ${store.hasMore ? t("store.more") : ""}`);
    },
  };
}
