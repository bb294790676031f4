/**
 * The page of a replay file. It shows the ring, the logs and the caption of one step of a simulated scenario, and makes
 * no request.
 */
import { REPLAYS_ELEMENT } from "../../replay/format.ts";
import { html, icon, set, setText } from "../dom.ts";
import { chooseLanguage, switchesView } from "../header.ts";
import { logsView, type StatePlace } from "../logs.ts";
import { quorumText } from "../members-text.ts";
import { language, t } from "../text.ts";
import { fragmentOf, parseFragment } from "./address.ts";
import { captionView } from "./caption.ts";
import { choicesView } from "./choices.ts";
import { inspectorView } from "./inspector.ts";
import { lessonListView } from "./lesson-list.ts";
import { replayRingView } from "./ring.ts";
import { Stepper } from "./stepper.ts";
import { stepTimelineView } from "./timeline.ts";

const commandLanguage = document.documentElement.lang;
const stepper = new Stepper(JSON.parse(document.getElementById(REPLAYS_ELEMENT)?.textContent ?? ""));
const title = html("span");
const list = lessonListView(stepper);
const inspector = inspectorView(stepper);
const ring = replayRingView(stepper, inspector);
const timeline = stepTimelineView(stepper);
const caption = captionView(stepper, timeline.element);
const choices = choicesView(stepper);
const quorum = html("p", { id: "quorum" });
const toast = html("p", { id: "toast", role: "status" });
const logs = logsView({
  entry: (index, term) => stepper.run.entry(index, term),
  isAttached: () => false,
  lastIndex: () => stepper.run.lastIndex,
  hasSnapshots: () => stepper.run.hasSnapshots,
  hasWideCells: () => stepper.run.changesMembers,
  states: {
    at: (node, atMs) => stepper.run.stateAt(node, atMs),
    place: statePlace,
  },
});

function statePlace(): StatePlace {
  if (stepper.run.hasSmallStates) return "narrowColumn";
  return choices.wantsStateDetails() ? "below" : "wideColumn";
}

function followAddress(): void {
  const address = parseFragment(location.hash, stepper.replays);
  chooseLanguage(commandLanguage, address.language);
  stepper.goTo(address.index, address.replay ?? stepper.replays[0]);
  setText(toast, address.isUnknown && stepper.replays.length > 1 ? t("lesson.unknown") : "");
}

function showHeader(): void {
  const { replay } = stepper.run;
  const fragment = fragmentOf(replay, stepper.index);
  if (location.hash !== fragment) history.replaceState(null, "", fragment);
  setText(title, replay.title[language]);
  document.title = `${replay.title[language]} · graft-ts`;
  list.show();
}

function showQuorum(atMs: number): void {
  const { run } = stepper;
  const membership = run.changesMembers ? run.membershipAt(atMs) : undefined;
  setText(set(quorum, { hidden: membership === undefined }), membership === undefined ? "" : quorumText(membership));
}

let frameRequest = 0;

/** Draws frames until the step rests. */
function draw(): void {
  cancelAnimationFrame(frameRequest);
  const frame = stepper.frame();
  for (const view of [caption, timeline, inspector, choices]) view.show(frame);
  showQuorum(frame.moment.atMs);
  logs.show(frame.moment);
  ring.show(frame);
  if (frame.played < 1) frameRequest = requestAnimationFrame(draw);
}

function update(): void {
  showHeader();
  draw();
}

const KEYS: Readonly<Record<string, () => void>> = {
  ArrowRight: () => stepper.next(),
  ArrowLeft: () => stepper.previous(),
  // A presenter's clicker sends these two keys.
  PageDown: () => stepper.next(),
  PageUp: () => stepper.previous(),
  Home: () => stepper.goTo(0),
  End: () => stepper.goTo(Number.POSITIVE_INFINITY),
};

/** Returns whether the key scrolls the element that has the focus, such as a long list of messages. */
function scrollsFocused({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement) || getComputedStyle(target).overflowY !== "auto") return false;
  const { scrollTop, clientHeight, scrollHeight } = target;
  return key === "PageUp" ? scrollTop >= 1 : key === "PageDown" && scrollHeight - clientHeight - scrollTop > 1;
}

addEventListener("keydown", (event) => {
  if (scrollsFocused(event)) return;
  const act = KEYS[event.key];
  if (act === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  act();
  update();
});
addEventListener("hashchange", () => {
  followAddress();
  update();
});
for (const type of ["click", "keydown"]) addEventListener(type, () => setText(toast, ""));
for (const type of ["click", "change"]) addEventListener(type, update);

const logsCard = html(
  "section",
  { id: "logs-card", class: "card" },
  html("div", {}, quorum, logs.element),
  choices.element,
);
document.body.append(
  html("header", {}, html("h1", {}, icon("logo"), title), list.element, switchesView()),
  html("main", {}, ring.element, logsCard, caption.element),
  toast,
);
followAddress();
update();
// The ring and the logs fit their drawing to their size.
const resizing = new ResizeObserver(() => requestAnimationFrame(draw));
for (const element of [ring.element, logsCard]) resizing.observe(element);
