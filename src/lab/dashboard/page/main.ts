/**
 * The dashboard's page. It keeps a model of the cluster from the server's stream, and shows one moment of that model.
 *
 * The page shares its machine with the cluster, so it draws as little as it can: nothing in a hidden tab, nothing
 * between messages unless something moves, and only the ring's moving parts in most frames.
 */
import type { PageMessage } from "../protocol.ts";
import { type ConnectionState, follow, post } from "./connection.ts";
import type { Context } from "./context.ts";
import { actionsView, playerView } from "./controls.ts";
import { html, rebuild, set, setText } from "./dom.ts";
import { chooseLanguage, headerView } from "./header.ts";
import { Model, type Moment } from "./model.ts";
import { panelsView } from "./panels.ts";
import { Player } from "./player.ts";
import { ringView } from "./ring.ts";
import { storyListView, storyView } from "./story.ts";
import { language, t } from "./text.ts";
import { timelineView } from "./timeline.ts";
import { whyView } from "./why.ts";

/** The time between two frames of the live view, and of a replay. */
const LIVE_FRAME_MS = 50;
const REPLAY_FRAME_MS = 20;
/** The time between two updates of everything that does not move. */
const LIVE_UPDATE_MS = 500;
const REPLAY_UPDATE_MS = 100;
/** The live view of a busy cluster is drawn this many times less often, which leaves the CPU to the cluster. */
const BUSY_SLOWDOWN = 2;
const TOAST_MS = 4000;

const model = new Model();
const player = new Player(model);
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const notices = html("div", { id: "notices", role: "status" });
const toast = html("p", { id: "toast", role: "status" });
let connection: ConnectionState = "connecting";
let toastTimer: ReturnType<typeof setTimeout> | undefined;

const context: Context = {
  model,
  player,
  choice: { term: null, panel: "logs", fault: null },
  command(line, notice = t("request.running", { line })) {
    // The Events tab shows the line itself.
    if (context.choice.panel !== "events") showToast(notice, "waiting");
    void send(`command?lang=${language}`, line);
  },
  act: (action) => void send("action", JSON.stringify(action)),
  showElection(term) {
    context.choice.term = term;
    // In a wide window, the Jobs tab takes the room of the card.
    if (context.choice.panel === "jobs") context.choice.panel = "logs";
    update();
    why.element.scrollIntoView({ block: "nearest" });
  },
  showFault(markId) {
    if (!model.faultsInForce.some((fault) => fault.markId === markId)) return context.toast(t("faults.ended"), true);
    context.choice.fault = markId;
    context.choice.panel = "faults";
    update();
    const row = document.querySelector("#faults .chosen");
    row?.scrollIntoView({ block: "nearest" });
    row?.querySelector("button")?.focus({ preventScroll: true });
  },
  toast: (text, ok) => showToast(text, ok ? "done" : "failed"),
};

/** The notice of a command that is waiting for its answer stays until that answer replaces it. */
function showToast(text: string, state: "waiting" | "done" | "failed"): void {
  setText(set(toast, { class: state === "done" ? null : state }), text);
  clearTimeout(toastTimer);
  if (state !== "waiting") toastTimer = setTimeout(() => setText(toast, ""), (state === "done" ? 1 : 2) * TOAST_MS);
}

function endWaiting(): void {
  if (toast.classList.contains("waiting")) showToast("", "done");
}

/** Every control that needs the command goes through here, so that none fails without a word. */
async function send(path: string, body: string): Promise<void> {
  if (connection === "silent") context.toast(t("request.waits"), false);
  if (await post(path, body)) return;
  const reason = connection === "open" ? "" : t(`notice.${connection}`);
  context.toast(t("request.failed", { reason }).trim(), false);
}

const stories = storyListView(context);
const story = storyView(context);
const actions = actionsView(context);
const header = headerView(context, stories.element);
const ring = ringView(context);
const controls = playerView(context);
const why = whyView(context);
const panels = panelsView(context);
const timeline = timelineView(context);
const main = html(
  "main",
  {},
  html("section", { id: "cluster", class: "card" }, actions.element, ring.element, controls.element),
  html("div", { id: "side" }, story.element, why.element, panels.element),
  timeline.element,
  toast,
);

function momentShown(): Moment {
  const { atMs, mode } = player;
  return { atMs, isLive: mode === "live", ...model.situationAt(atMs) };
}

function update(): void {
  // A new step of a story changes the moment, so the story comes first.
  story.show(momentShown());
  const moment = momentShown();
  const blindSpots = model.about?.blindSpots ?? [];
  rebuild(notices, [connection, blindSpots, model.alarms], () => [
    connection !== "open" && html("p", { class: connection }, t(`notice.${connection}`)),
    ...model.alarms.map((alarm) => html("p", { class: "alarm" }, t("notice.alarm", { text: alarm[language] }))),
    ...blindSpots.map((spot) => html("p", {}, t(`blind.${spot}`))),
  ]);
  set(main, { hidden: model.about === null });
  for (const view of [header, stories, actions, ring, controls, why, panels, timeline]) view.show(moment);
}

let frameTimer: ReturnType<typeof setTimeout> | undefined;
let frameAtMs = Number.POSITIVE_INFINITY;
let updateAtMs = 0;

/** Asks for a frame in `afterMs`, unless one is due sooner. A hidden tab gets its frame when it is shown. */
function requestFrame(afterMs: number): void {
  const atMs = performance.now() + afterMs;
  if (atMs >= frameAtMs) return;
  frameAtMs = atMs;
  clearTimeout(frameTimer);
  frameTimer = setTimeout(() => requestAnimationFrame(frame), afterMs);
}

const paced = (periodMs: number): number => (model.isBusy ? BUSY_SLOWDOWN * periodMs : periodMs);

function frame(): void {
  frameAtMs = Number.POSITIVE_INFINITY;
  const { mode, step } = player;
  player.advance();
  const isStill = reducedMotion.matches;
  if (performance.now() >= updateAtMs || player.mode !== mode || player.step !== step) {
    update();
    updateAtMs = performance.now() + (player.mode === "playing" ? REPLAY_UPDATE_MS : paced(LIVE_UPDATE_MS));
  }
  ring.animate(momentShown(), isStill);
  if (player.mode === "playing") requestFrame(isStill ? LIVE_UPDATE_MS / 2 : REPLAY_FRAME_MS);
  else if (player.mode === "live" && !isStill && player.hasLiveFlights) requestFrame(paced(LIVE_FRAME_MS));
}

function updateSoon(afterMs = 0): void {
  updateAtMs = 0;
  requestFrame(afterMs);
}

function receive(message: PageMessage): void {
  model.apply(message);
  if (message.type === "trace") player.launch(message.records);
  if (message.type === "answer") endWaiting();
  if (message.type === "answer" && context.choice.panel !== "events") context.toast(message.text, message.ok);
  if (message.type === "story" || message.type === "about" || message.type === "answer") return updateSoon();
  const isMoving = player.mode === "live" && !reducedMotion.matches && player.hasLiveFlights;
  requestFrame(Math.max(paced(LIVE_FRAME_MS), isMoving ? 0 : updateAtMs - performance.now()));
}

function setConnection(state: ConnectionState): void {
  if (state !== connection) updateSoon();
  if (state === "over") endWaiting();
  connection = state;
  model.isReceiving = state === "open";
}

for (const type of ["click", "input", "change", "keydown", "resize"]) addEventListener(type, () => updateSoon());
// A new fragment is the secret of a command that was started later.
addEventListener("hashchange", () => location.reload());

const labels: { readonly language: string } = await fetch("labels").then((response) => response.json());
chooseLanguage(labels.language);
document.body.append(header.element, notices, main);
update();
void follow(receive, setConnection);
