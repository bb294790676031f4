/** The buttons above the ring, which act on the cluster, and those below it, which control the slow motion. */
import type { Context, View } from "./context.ts";
import { button, countDoubleClickOnce, html, icon, label, named, rebuild, set } from "./dom.ts";
import { shownSitesOf, splitCommand } from "./reach.ts";
import { t } from "./text.ts";

export function actionsView({ model, player, choice, command, act }: Context): View {
  function run(line: string, notice?: string): void {
    player.goLive();
    choice.term = null;
    command(line, notice);
  }
  function partition(): string {
    const nodes = model.history.nodesAt(model.latestMs);
    return splitCommand(nodes, shownSitesOf(model.about, nodes));
  }
  const toggleWrites = () => act({ type: "writes", isOn: model.about?.isWriting !== true });
  const writes = button({ id: "writes" }, toggleWrites, label("action.writes"));
  const element = html(
    "div",
    { class: "actions", role: "group" },
    button({ class: "primary" }, () => run("crash leader"), icon("bolt"), label("action.crashLeader")),
    button({}, () => run(partition()), label("action.split")),
    button({}, () => run("heal"), label("action.heal")),
    writes,
    button({}, () => run("add", t("action.adding")), label("action.add")),
  );
  countDoubleClickOnce(element);
  return {
    element: named(element, "action.label"),
    show() {
      set(element, { hidden: model.about?.takesCommands !== true });
      set(writes, { "aria-pressed": String(model.about?.isWriting === true) });
    },
  };
}

const SPEEDS = [0.5, 1, 2, 4];
const LIVE_CLASSES = { live: "is-live", notLive: null, toLive: "primary" } as const;

export function playerView({ model, player, choice, toast }: Context): View {
  const step = (hasMoved: boolean) => hasMoved || toast(t("player.noStep"), true);
  const toggle = button({ id: "play" }, () => (player.mode === "paused" ? player.play() : player.seek(player.atMs)));
  const live = button({ id: "live" }, () => {
    player.goLive();
    choice.term = null;
  });
  const speed = html(
    "select",
    {},
    ...SPEEDS.map((value) => html("option", { value, selected: value === 1 }, `${value}×`)),
  );
  speed.addEventListener("change", () => {
    player.speed = Number(speed.value);
  });
  const heartbeats = html("input", { type: "checkbox" });
  heartbeats.addEventListener("change", () => {
    player.withHeartbeats = heartbeats.checked;
  });
  const element = html(
    "div",
    { class: "player", role: "group" },
    named(
      button({}, () => step(player.stepBack()), icon("previous")),
      "player.previous",
      "title",
    ),
    toggle,
    named(
      button({}, () => step(player.stepForward()), icon("next")),
      "player.next",
      "title",
    ),
    named(speed, "player.speed", "title"),
    html("label", {}, heartbeats, label("player.heartbeats")),
    live,
  );
  return {
    element: named(element, "player.label"),
    show({ isLive }) {
      const action = player.mode === "paused" ? "play" : "pause";
      rebuild(toggle, action, () => [icon(action), t(`player.${action}`)]);
      const present = model.isObserving ? "live" : "notLive";
      const state = isLive ? present : "toLive";
      rebuild(live, state, () => [html("i", { class: "dot" }), t(`player.${state}`)]);
      set(live, { class: LIVE_CLASSES[state] });
    },
  };
}
