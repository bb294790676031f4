/**
 * Draws a failed run as an SVG with one lane for each replica. Time runs downwards, and each
 * event of the story has a row.
 */
import type { Language } from "../../../i18n/language.ts";
import { clipText, printable, textWidth } from "../../../i18n/text-width.ts";
import {
  applicationTranslator,
  type FailedSeed,
  failureHeadline,
  isFaultEvent,
  isOutward,
  type StoryEvent,
  storyLine,
  toldEvents,
} from "../../../lab/simulator/application/story.ts";
import { escaped } from "../../svg.ts";

const MARGIN = 16;
const TOP = 104;
const ROW = 26;
const LANE = 88;
const COLUMN = 7.9;
const COLORS = { claim: "#2563eb", fault: "#dc2626", log: "#15803d", other: "#374151" };
const CLAIMS_PER_LANE = 6;
const COLUMNS_MAX = 160;
const ENDS: readonly StoryEvent["type"][] = ["killed", "exits", "crashes", "stopped"];

/** XML allows neither control characters nor U+FFFE and U+FFFF. */
const shown = (text: string): string => escaped(printable(text).replace(/[\ufffe\uffff]/g, ""));

const label = (x: number, y: number, text: string, color = COLORS.other): string =>
  `<text x="${x}" y="${y + 4}" fill="${color}" xml:space="preserve">${shown(clipText(text, COLUMNS_MAX))}</text>`;

const bar = (x: number, width: number, from: number, to: number, color: string, title = ""): string =>
  `<rect x="${x}" y="${from.toFixed(1)}" width="${width}" height="${Math.max(1, to - from).toFixed(1)}" fill="${color}"><title>${shown(title)}</title></rect>`;

const colorOf = (event: StoryEvent): string =>
  isFaultEvent(event) || event.type === "fails" ? COLORS.fault : isOutward(event) ? COLORS.log : COLORS.other;

export function failurePicture(failed: FailedSeed, language: Language): string {
  const { events } = failed;
  const translate = applicationTranslator(language);
  const told = toldEvents(events);
  const lanes = [
    ...new Set(events.filter((event) => event.type === "starts" || isFaultEvent(event)).map(({ who }) => who)),
  ];
  const xOf = (lane: number): number => MARGIN + lane * LANE;
  const textX = xOf(lanes.length);
  const bottom = TOP + (told.length - 0.5) * ROW;
  const rows = told.map((event) => events.indexOf(event));

  /** The events that the story leaves out are spread evenly between two rows. */
  function yOf(at: number): number {
    const row = rows.findLastIndex((index) => index <= at);
    const from = rows[row];
    const to = rows[row + 1];
    if (from === undefined) return TOP - ROW / 2;
    return at === events.length ? bottom : TOP + ROW * (row + (at - from) / ((to ?? events.length) - from));
  }

  function drawLane(who: string, lane: number): string[] {
    const x = xOf(lane);
    const faults = [label(x, TOP - ROW, who), bar(x, LANE - 8, TOP - ROW / 2, bottom, "#f3f4f6")];
    const claims: string[] = [];
    const takenUntil = Array<number>(CLAIMS_PER_LANE).fill(-1);
    for (const [at, event] of events.entries()) {
      if (event.who !== who || !(event.type === "gets" || isFaultEvent(event))) continue;
      const end = endOf(events, at, event);
      if (yOf(end) < TOP) continue;
      const slot = takenUntil.findIndex((until) => until < at);
      if (event.type !== "gets")
        faults.push(bar(x, LANE - 8, yOf(at), yOf(end), "#fecaca", storyLine(event, language)));
      else if (slot >= 0) {
        takenUntil[slot] = end;
        claims.push(bar(x + 20 + slot * 10, 7, yOf(at), yOf(end), COLORS.claim, event.text));
      }
    }
    return [...faults, ...claims];
  }

  function drawRow(event: StoryEvent, row: number): string[] {
    const lane = lanes.indexOf(event.who);
    const y = TOP + row * ROW;
    const color = colorOf(event);
    const x = xOf(Math.max(0, lane)) + 9;
    return [
      `<path d="M${x} ${y}H${textX}" stroke="#9ca3af" stroke-dasharray="1 3"/>`,
      lane < 0 ? "" : `<circle cx="${x}" cy="${y}" r="4" fill="${color}"/>`,
      label(textX, y, storyLine(event, language), color),
    ];
  }

  const headline = failureHeadline(failed, language);
  const widthOf = (text: string): number => Math.ceil(COLUMN * Math.min(COLUMNS_MAX, textWidth(text))) + 2 * MARGIN;
  const width = Math.max(widthOf(headline), ...told.map((event) => textX + widthOf(storyLine(event, language))));
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${bottom + MARGIN}" font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="13">`,
    bar(0, width, 0, bottom + MARGIN, "#fff", headline),
    label(MARGIN, 22, headline),
    ...(["claim", "fault", "log"] as const).map((kind, at) =>
      label(MARGIN + 120 * at, 46, `■ ${translate(`picture.${kind}`)}`, COLORS[kind]),
    ),
    ...lanes.flatMap(drawLane),
    ...told.flatMap(drawRow),
    "</svg>\n",
  ].join("\n");
}

/** Returns the position at which a claim or a fault is over. */
function endOf(events: readonly StoryEvent[], at: number, { who, type, text, atMs, forMs }: StoryEvent): number {
  for (let end = at + 1, next = events[end]; next !== undefined; next = events[++end]) {
    // Releases are no longer recorded, so it is unknown how long the claim was held.
    if (type === "gets" && next.type === "recordFull") return end;
    const isReleased = (next.type === "releases" || next.type === "loses") && next.text === text;
    if (forMs !== undefined) {
      if (next.atMs > atMs + forMs - 0.001) return next.type === "wakes" ? end : end - 0.5;
    } else if (next.who === who && (type === "gets" ? isReleased || ENDS.includes(next.type) : next.type === "starts"))
      return end;
  }
  return events.length;
}
