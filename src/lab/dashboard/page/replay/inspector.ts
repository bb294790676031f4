/**
 * The panel in which the reader looks into the messages of the current step. It takes its room from the ring, so
 * that the fields can be compared with the logs and the caption. On a narrow screen it covers the ring.
 */
import type { Transit } from "../../replay/format.ts";
import { button, html, label, rebuild, set, setText } from "../dom.ts";
import { t } from "../text.ts";
import { fateOf, messageCard } from "./message-card.ts";
import type { StepSchedule } from "./step-schedule.ts";
import type { ReplayView, Stepper } from "./stepper.ts";

const MESSAGES_LISTED_MAX = 100;

/** Which of the step's messages the panel lists. */
export type MessageSelection =
  | { readonly type: "all" }
  | { readonly type: "arrivals"; readonly node: string }
  | { readonly type: "chosen"; readonly ids: readonly number[] };

export interface Inspector extends ReplayView {
  /** The button that lists all messages of the step. */
  readonly opener: Element;
  open(selection: MessageSelection): void;
}

export function inspectorView(stepper: Stepper): Inspector {
  const title = html("h2", { id: "inspector-title" });
  const list = html("ul", { tabindex: 0, "aria-labelledby": "inspector-title" });
  const head = html("div", { class: "card-head" }, title, button({}, close, label("inspector.close")));
  const element = html("dialog", { id: "inspector", class: "card", "aria-labelledby": "inspector-title" }, head, list);
  const opener = button({ id: "inspect", "aria-haspopup": "dialog" }, () => open({ type: "all" }));
  let selection: MessageSelection = { type: "all" };
  /** The schedule of the step on which the panel was opened. */
  let openedOn: StepSchedule | null = null;

  function open(next: MessageSelection): void {
    selection = next;
    openedOn = stepper.schedule;
    element.show();
    list.scrollTop = 0;
  }

  function close(): void {
    element.close();
  }

  function isSelected(transit: Transit, id: number): boolean {
    if (selection.type === "chosen") return selection.ids.includes(id);
    if (selection.type === "all") return true;
    return transit.message.to === selection.node && fateOf(transit, stepper.step) === "arrived";
  }

  function cards(): HTMLElement[] {
    const selected = stepper.schedule.messageIds.flatMap((id) => {
      const transit = stepper.run.replay.transits[id];
      return transit !== undefined && isSelected(transit, id) ? [transit] : [];
    });
    const note = (text: string): HTMLElement => html("li", { class: "note" }, text);
    if (selected.length === 0) return [note(t("inspector.none"))];
    const listed = selected
      .slice(0, MESSAGES_LISTED_MAX)
      .map((transit) => messageCard(transit, stepper.step, stepper.run));
    const count = selected.length - listed.length;
    return count === 0 ? listed : [...listed, note(t("inspector.more", { count }))];
  }

  addEventListener("keydown", ({ key }) => key === "Escape" && close());

  return {
    element,
    opener,
    open,
    show() {
      const { schedule, run, index } = stepper;
      const count = schedule.messageIds.length;
      setText(set(opener, { hidden: count === 0 }), t("inspector.open", { count }));
      if (schedule !== openedOn) close();
      if (!element.open) return;
      setText(title, selection.type === "arrivals" ? t("inspector.arrivals", selection) : t("inspector.title"));
      rebuild(list, [run.replay.name, index, count, selection], cards);
    },
  };
}
