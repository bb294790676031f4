/** The menu of a node, a link or a site. Each item sends a command that could also be typed. */

import { formatSpan } from "../../../i18n/format.ts";
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import type { NodeAt } from "../history.ts";
import { type About, siteInCommand } from "../protocol.ts";
import type { Context } from "./context.ts";
import { button, html, rebuild, setText } from "./dom.ts";
import type { Model, Moment } from "./model.ts";
import { roundTripMs, type ShownSite, shownSitesOf } from "./reach.ts";
import { roleName, timeLeftMs } from "./ring-nodes.ts";
import { formatRoundTrip } from "./ring-sites.ts";
import { language, t } from "./text.ts";

export type MenuSubject =
  | { readonly type: "node"; readonly id: string }
  | { readonly type: "link"; readonly one: string; readonly other: string }
  | { readonly type: "site"; readonly name: string };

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

function siteItems(name: string, nodes: readonly NodeAt[]): Item[] {
  const listed = (isDown: boolean): string =>
    nodes.flatMap((node) => (node.isDown === isDown ? node.id : [])).join(" ");
  const running = listed(false);
  const down = listed(true);
  const ofRunning: Item[] = [
    ["action.crashSite", `crash ${running}`],
    ["action.pauseSite", `pause ${running} for 5s`],
    ["action.slowSite", `disk ${running} slow 100ms for 15s`],
  ];
  const ofDown: Item[] = [["action.restartSite", `restart ${down}`]];
  return [
    ["action.isolate", `isolate ${siteInCommand(name)} for 15s`],
    ...(running === "" ? [] : ofRunning),
    ...(down === "" ? [] : ofDown),
    ["action.heal", "heal"],
  ];
}

type Fact = readonly [label: string, value: string | number];

function siteFacts(name: string, sites: readonly ShownSite[], about: About | null): Fact[] {
  const others = sites.map((site) => site.name).filter((other) => other !== name);
  return [
    [t("site.nodes"), sites.find((site) => site.name === name)?.nodes.join(", ") || "–"],
    ...others.map((site): Fact => [t("site.roundTrip", { site }), formatRoundTrip(roundTripMs(about, name, site))]),
  ];
}

function nodeFacts(node: NodeAt, atMs: number, about: About | null): Fact[] {
  const site = about?.sites?.[node.id];
  const { view } = node;
  const leftMs = timeLeftMs(node, atMs);
  const facts: (readonly [PlainPageKey, string | number])[] = [
    ...(site ? [["node.site", site] as const] : []),
    ["node.role", roleName(node, about?.isAttached === true)],
    ["node.term", view?.term ?? "–"],
    ["node.vote", view?.votedFor ?? "–"],
    [view?.role === "leader" ? "node.lease" : "node.timer", leftMs === null ? "–" : formatSpan(leftMs, language)],
    ["node.last", view?.last ?? "–"],
    ["node.commit", view?.commit ?? "–"],
    ["node.applied", view?.applied ?? "–"],
  ];
  return facts.map(([key, value]) => [t(key), value]);
}

interface MenuContent {
  readonly heading: string;
  readonly rows: readonly Fact[];
  readonly offered: readonly Item[];
}

function contentOf(subject: MenuSubject, { nodes, atMs }: Moment, { about, history, latestMs }: Model): MenuContent {
  // A command acts on the present, whichever moment is shown.
  const present = history.nodesAt(latestMs);
  switch (subject.type) {
    case "link":
      return { heading: t("ring.link", subject), rows: [], offered: linkItems(`${subject.one}<>${subject.other}`) };
    case "site": {
      const { name } = subject;
      const own = present.filter(({ id }) => about?.sites?.[id] === name);
      const rows = siteFacts(name, shownSitesOf(about, nodes), about);
      return { heading: t("site.title", { site: name }), rows, offered: siteItems(name, own) };
    }
    case "node": {
      const isSubject = ({ id }: NodeAt): boolean => id === subject.id;
      const rows = nodes.filter(isSubject).flatMap((node) => nodeFacts(node, atMs, about));
      return { heading: subject.id, rows, offered: present.filter(isSubject).flatMap(nodeItems) };
    }
  }
}

const MARGIN_PX = 8;

export function menuView({ model, player, command }: Context) {
  const title = html("h2", { id: "menu-title" });
  const facts = html("dl");
  const items = html("div", { class: "items" });
  const attributes = { id: "menu", popover: "auto", role: "dialog", tabindex: -1, "aria-labelledby": "menu-title" };
  const element = html("div", attributes, title, facts, items);
  let subject: MenuSubject | null = null;

  function show(moment: Moment): void {
    if (subject === null || !element.matches(":popover-open")) return;
    const { heading, rows, offered } = contentOf(subject, moment, model);
    setText(title, heading);
    rebuild(facts, rows, () => rows.flatMap(([name, value]) => [html("dt", {}, name), html("dd", {}, String(value))]));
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
  function open(of: MenuSubject, anchor: Element, moment: Moment): void {
    subject = of;
    element.showPopover();
    show(moment);
    const { x, y, width, height } = anchor.getBoundingClientRect();
    const inside = (wanted: number, size: number, space: number): string =>
      `${Math.max(MARGIN_PX, Math.min(wanted, space - size - MARGIN_PX))}px`;
    element.style.left = inside(x + (of.type === "link" ? width / 2 : width), element.offsetWidth, innerWidth);
    element.style.top = inside(y + (of.type === "link" ? height / 2 : 0), element.offsetHeight, innerHeight);
    (items.querySelector("button") ?? element).focus();
  }

  return { element, show, open };
}
