/** Lists the faults that are in force now, each with its hits and a button that ends it. */
import { formatSpan } from "../../../i18n/format.ts";
import type { FaultInForce } from "../protocol.ts";
import type { Context, View } from "./context.ts";
import { button, countDoubleClickOnce, html, KeyedChildren, label, named, set, setText } from "./dom.ts";
import { language, t } from "./text.ts";

function endText({ endsAtMs }: FaultInForce, nowMs: number): string {
  if (endsAtMs === null) return t("faults.stays");
  const seconds = Math.ceil(Math.max(0, endsAtMs - nowMs) / 1000);
  return t("faults.left", { time: formatSpan(1000 * seconds, language) });
}

export function faultsView({ model, player, choice, command }: Context): View {
  function rowOf(id: string) {
    const statement = html("code");
    const hits = html("span", { class: "hits" });
    const end = html("small");
    const heal = button({}, () => {
      player.goLive();
      command(`heal #${id}`);
    });
    const element = html("li", {}, html("b", {}, `#${id}`), html("div", {}, statement, hits, end), heal);
    return { element, statement, hits, end, heal };
  }
  const list = named(html("ol"), "panel.faults");
  const rows = new KeyedChildren(list, rowOf);
  const none = html("p", { class: "note" }, label("faults.none"));
  const note = html("p", { class: "note" }, label("faults.note"));

  return {
    // The next row takes the place of one that has ended, so a double click would end two faults.
    element: countDoubleClickOnce(html("div", { id: "faults" }, none, list, note)),
    show() {
      const faults = model.faultsInForce;
      set(none, { hidden: faults.length > 0 });
      set(note, { hidden: faults.every(({ hits }) => hits === null) });
      rows.update(
        faults.map((fault) => [String(fault.id), fault] as const),
        (row, fault) => {
          const { id, markId, statement, hits } = fault;
          set(row.element, { class: markId === choice.fault ? "chosen" : null });
          setText(row.statement, statement);
          setText(set(row.hits, { hidden: hits === null }), t("faults.hits", { count: hits ?? 0 }));
          setText(row.end, endText(fault, model.latestMs));
          set(row.heal, { hidden: model.about?.takesCommands !== true, "aria-label": t("faults.healOne", { id }) });
          setText(row.heal, t("faults.heal"));
        },
      );
    },
  };
}
