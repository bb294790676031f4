/** The menu of a node or a link. Each item sends a command that could also be typed. */

import { formatSpan } from "../../../i18n/format.ts";
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import type { NodeAt } from "../history.ts";
import type { About } from "../protocol.ts";
import type { Context } from "./context.ts";
import { button, html, rebuild, setText } from "./dom.ts";
import type { Moment } from "./model.ts";
import { roleName, timeLeftMs } from "./ring-nodes.ts";
import { t } from "./text.ts";

type Item = readonly [label: PlainPageKey, command: string];

function nodeItems({ id, isDown, view }: NodeAt): Item[] {
  const remove: Item = ["action.remove", `remove ${id}`];
  if (isDown) return [["action.restart", `restart ${id}`], remove];
  const transfer: Item[] = view?.role === "leader" ? [] : [["action.transfer", `transfer ${id}`]];
  return [
    ["action.crash", `crash ${id}`],
    ["action.pause", `pause ${id} for 5s`],
    ["action.isolate", `isolate ${id} for 15s`],
    ["action.slowDisk", `disk ${id} slow 100ms for 15s`],
    ...transfer,
    remove,
  ];
}

const linkItems = (link: string): Item[] => [
  ["action.cut", `cut ${link} for 15s`],
  ["action.delay", `link ${link} delay 200ms for 15s`],
  ["action.drop", `link ${link} drop 50% for 15s`],
  ["action.heal", "heal"],
];

type Fact = readonly [label: PlainPageKey, value: string | number];

function factsOf(node: NodeAt, atMs: number, about: About | null): Fact[] {
  const site = about?.sites?.[node.id];
  const { view } = node;
  const leftMs = timeLeftMs(node, atMs);
  return [
    ...(site ? [["node.site", site] as const] : []),
    ["node.role", roleName(node, about?.isAttached === true)],
    ["node.term", view?.term ?? "–"],
    ["node.vote", view?.votedFor ?? "–"],
    [view?.role === "leader" ? "node.lease" : "node.timer", leftMs === null ? "–" : formatSpan(leftMs)],
    ["node.last", view?.last ?? "–"],
    ["node.commit", view?.commit ?? "–"],
    ["node.applied", view?.applied ?? "–"],
  ];
}

const MARGIN_PX = 8;

export function menuView({ model, player, command }: Context) {
  const title = html("h2", { id: "menu-title" });
  const facts = html("dl");
  const items = html("div", { class: "items" });
  const attributes = { id: "menu", popover: "auto", role: "dialog", tabindex: -1, "aria-labelledby": "menu-title" };
  const element = html("div", attributes, title, facts, items);
  /** One id for a node, and two for a link. */
  let ids: readonly string[] = [];

  function show({ nodes, atMs }: Moment): void {
    if (!element.matches(":popover-open")) return;
    const [one = "", other] = ids;
    const node = other === undefined ? nodes.find(({ id }) => id === one) : undefined;
    setText(title, other === undefined ? one : t("ring.link", { one, other }));
    const rows = node === undefined ? [] : factsOf(node, atMs, model.about);
    rebuild(facts, rows, () => rows.flatMap(([key, value]) => [html("dt", {}, t(key)), html("dd", {}, String(value))]));
    // A command acts on the present, whichever moment is shown.
    const present = model.history.nodesAt(model.latestMs).find(({ id }) => id === one);
    const offered =
      other === undefined ? (present === undefined ? [] : nodeItems(present)) : linkItems(`${one}<>${other}`);
    const choose = (line: string): void => {
      element.hidePopover();
      player.goLive();
      command(line);
    };
    rebuild(items, offered, () =>
      model.about?.takesCommands
        ? offered.map(([key, line]) => button({ title: line }, () => choose(line), t(key)))
        : [],
    );
  }

  /** Opens the menu beside `anchor`, within the window. */
  function open(of: readonly string[], anchor: Element, moment: Moment): void {
    ids = of;
    element.showPopover();
    show(moment);
    const { x, y, width, height } = anchor.getBoundingClientRect();
    const inside = (wanted: number, size: number, space: number): string =>
      `${Math.max(MARGIN_PX, Math.min(wanted, space - size - MARGIN_PX))}px`;
    element.style.left = inside(x + (of.length === 1 ? width : width / 2), element.offsetWidth, innerWidth);
    element.style.top = inside(y + (of.length === 1 ? 0 : height / 2), element.offsetHeight, innerHeight);
    (items.querySelector("button") ?? element).focus();
  }

  return { element, show, open };
}
