/**
 * Sends exact messages to the dashboard's page in Chromium, and compares each figure that the page shows, as a text, a
 * position or a size, with its known value. No cluster runs, and all times come from the messages.
 */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../../scripts/chromium.mjs";
import { expectAccessible } from "./accessibility.ts";
import { leadership, serveMessages, trace, view } from "./scripted-page.ts";

const sample = (atMs: number, fields: object = {}) => ({
  type: "sample",
  fromMs: atMs - 1000,
  atMs,
  commitsPerSecond: 0,
  commit: null,
  sync: null,
  heartbeatGap: null,
  isStalled: false,
  ...fields,
});

/** The wall-clock time this many seconds after noon. */
const wallMs = (seconds: number): number => Date.parse("2027-01-31T12:00:00Z") + seconds * 1000;

const run = (outcome: string, due: number, started: number, ended: number | null) => ({
  dueMs: wallMs(due),
  startedMs: wallMs(started),
  endedMs: ended === null ? null : wallMs(ended),
  outcome,
  runner: "web-1",
  error: null,
});

const schedule = (name: string, overdueMs: number, detail: object) => ({
  namespace: "default",
  name,
  hasFailed: false,
  isPaused: false,
  overdueMs,
  lastSuccessMs: null,
  detail: { error: null, ...detail },
});

/** Runs in the page. Keeps the texts that are on each canvas in its property `texts`. */
function recordCanvasTexts(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { clearRect, fillText } = prototype;
  prototype.clearRect = function (...args) {
    this.canvas.texts = [];
    clearRect.apply(this, args);
  };
  prototype.fillText = function (text, ...place) {
    this.canvas.texts.push(String(text));
    fillText.call(this, text, ...place);
  };
}

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")("the page's figures (needs chromium)", () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  async function open(...messages: object[]): Promise<void> {
    const url = await serveMessages(messages);
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, locale: "en-US" });
    onTestFinished(() => page.close());
    await page.addInitScript(recordCanvasTexts);
    await page.goto(url);
  }

  const tab = (name: string) => page.getByRole("tab", { name }).click();
  /** The page can replace an element between two calls, so one call finds the elements and reads them. */
  const each = (selector: string, read: (element) => unknown) =>
    expect.poll(() => page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map(${read})`));
  const texts = (selector: string) => each(selector, (element) => element.textContent);
  /** The slider has 2,000 steps. */
  const slideTo = (percent: number) => page.getByLabel("Moment shown").fill(String(20 * percent));

  test("an arrow shows that a log lies below the edge, until the reader has scrolled to it", async () => {
    await open(trace(Array.from({ length: 12 }, (_, at) => ({ atMs: 99_000, node: `n${at + 1}`, view: view({}) }))));
    const hasArrow = () => each("#panel-logs .legend", (legend) => getComputedStyle(legend, "::before").content);
    await hasArrow().toEqual(['""']);
    await page.locator("#panel-logs").evaluate((panel) => panel.scrollTo(0, panel.scrollHeight));
    await hasArrow().toEqual(["none"]);
  });

  test("a command that has no answer yet is shown as under way", async () => {
    page = await browser.newPage({ locale: "en-US" });
    onTestFinished(() => page.close());
    await page.goto(await serveMessages([], { takesCommands: true }));
    await page.getByRole("button", { name: "Add a node" }).click();
    await texts("#toast").toEqual([expect.stringContaining("Adding a node")]);
    await page.getByRole("button", { name: "Heal all" }).click();
    await texts("#toast").toEqual(["Running heal …"]);
  });

  test("the Faults tab of a page that is read only shows hits and times, but no buttons", async () => {
    const faults = [
      { id: 2, markId: 5, statement: "cut n1 > n2", hits: 1, endsAtMs: 142_200 },
      { id: 3, markId: 6, statement: "crash n3", hits: null, endsAtMs: null },
    ];
    await open({ type: "faults", faults });
    await tab("Faults");
    await each("#faults li", (row) => row.innerText.replace(/\s+/g, " ")).toEqual([
      "#2 cut n1 > n2 1 hit 43.0 s left",
      "#3 crash n3 until healed",
    ]);
  });

  test("the Jobs tab shows each run's times and duration, its place on the axis, and a schedule's interval and delay", async () => {
    // The axis is 98.8% wide and spans 988 s, so 10 s are 1%.
    const runs = [run("running", 600, 600, null), run("failed", 300, 302, 302.25), run("succeeded", 0, 0, 45)];
    const schedules = [
      schedule("report", 0, { times: 300_000, nextMs: wallMs(988), runs }),
      schedule("late", 7_380_000, { times: 2500, timeZone: "Asia/Shanghai", nextMs: wallMs(-6630), runs: [] }),
    ];
    const totals = { schedules: 2, failed: 0, overdue: 1, paused: 0, shards: 0, unserved: 0, failing: 0 };
    await open({ type: "jobs", filter: "", view: { atMs: wallMs(750), totals, schedules, groups: [] } });
    await tab("Jobs");
    await texts(".runs rect title").toEqual([
      "next tick 2027-01-31T12:16:28Z",
      "tick 2027-01-31T12:00:00Z · started 2027-01-31T12:00:00Z · succeeded · web-1 · 45.0 s",
      "tick 2027-01-31T12:05:00Z · started 2027-01-31T12:05:02Z · failed · web-1 · 250 ms",
      "tick 2027-01-31T12:10:00Z · started 2027-01-31T12:10:00Z · running · web-1 · 2 m 30 s",
    ]);
    const place = ({ x, width }) => [x, width].map((length) => length.baseVal.valueInSpecifiedUnits.toFixed(1));
    await each(".runs rect", place).toEqual([
      ["98.8", "1.2"],
      ["0.0", "4.5"],
      ["30.2", "1.2"],
      ["60.0", "15.0"],
    ]);
    // The line for the present runs through the middle of a mark that begins at 75%.
    await each(".runs line", ({ x1 }) => x1.baseVal.valueInSpecifiedUnits.toFixed(1)).toEqual(["75.6"]);
    await texts(".runs .note span").toEqual([
      "2027-01-31T12:00:00Z",
      "next tick 2027-01-31T12:16:28Z",
      "no run yet",
      "due since 2027-01-31T18:09:30+08:00",
    ]);
    await texts(".job-title small, .job-title .bad").toEqual(["every 5 m 00 s", "every 2.5 s", "overdue by 2 h 03 m"]);
    await texts("#tab-jobs .tag").toEqual(["1"]);
  });

  test("the Store tab shows what is left of each lease, and the sizes of a namespace and of a binary value", async () => {
    const store = {
      namespace: { name: "shop", bytes: 3584, quotaBytes: 5 * 1024 * 1024, all: ["default", "shop"] },
      keyCount: 120,
      keys: [{ key: "logo", text: null, bytes: 730, revision: 19 }],
      locks: [{ kind: "lock", name: "a", holders: [], waiters: ["bob"], holderCount: 2, waiterCount: 13 }],
      leases: [
        { client: "alice", ttlMs: 10_000, leftMs: 2500 },
        { client: "bob", ttlMs: 800, leftMs: null },
      ],
      hasMore: false,
    };
    await open({ type: "store", node: "n1", prefix: "", store });
    await tab("Store");
    await texts(".lease span").toEqual(["2.5 s / 10.0 s", "– / 800 ms"]);
    await each(".lease progress", (bar) => bar.position).toEqual([0.25, 0]);
    await texts("#store h3 small").toEqual(["3.5KB of 5.0MB", "1 of 120"]);
    await texts("#keys td").toEqual(["logo", "730 bytes of binary data", "19"]);
    await texts("#locks li").toEqual(["bob waits", "and 14 more"]);
  });

  test("the ring's arcs and the nodes' menus show what is left of the lease and of the election timer", async () => {
    await open(
      trace([
        { atMs: 69_700, node: "n1", view: view({ role: "leader", leaseMs: 1100 }) },
        { atMs: 69_500, node: "n2", view: view({ timerMs: 3500 }) },
      ]),
    );
    await slideTo(50);
    await texts("#replay-badge").toEqual(["Replay at 70.000 s"]);
    await each("#replay-badge", (badge) => badge.title).toEqual(["Replay at 70.000000 s"]);
    // 800 ms are left of a lease of 2 s, and 3 s of the longest timeout of 4 s.
    const arc = (circle) => ["class", "stroke-dasharray", "pathLength"].map((name) => circle.getAttribute(name));
    await each(".motion circle", arc).toEqual([
      ["lease-arc", "40.0 100", "100"],
      ["timer-arc", "75.0 100", "100"],
    ]);
    await page.locator("#ring [data-node=n1]").press("Enter");
    await texts("#menu dd").toEqual(["Leader", "3", "n1", "800 ms", "47", "45", "42"]);
    await page.keyboard.press("Escape");
    await page.locator("#ring [data-node=n2]").press("Enter");
    await texts("#menu dd").toEqual(["Follower", "3", "n1", "3.0 s", "47", "45", "42"]);
  });

  const STORY = { type: "story", name: "crash", step: 1, scene: null, isBusy: false, failure: null };

  test.each([
    ["the Jobs tab is open", []],
    ["a story runs as well", [STORY]],
  ])("a band of the timeline shows its card while %s", async (_, messages) => {
    const first = leadership(1, { outageFromMs: 0, fromMs: 50_000, untilMs: 70_000 });
    await open(first, leadership(2, { outageFromMs: 70_000, fromMs: 71_000 }), ...messages);
    await page.locator(".bands [data-term='1']").waitFor();
    await tab("Jobs");
    await page.locator("#why").waitFor({ state: "hidden" });
    await page.locator(".bands [data-term='1']").click();
    await page.getByRole("heading", { name: "Why n1 won term 1" }).waitFor();
  });

  test("a double click on a story's Next asks for one step", async () => {
    await open(STORY);
    const posted: string[] = [];
    page.on("request", (request) => request.method() === "POST" && posted.push(request.postDataJSON().type));
    await page.locator("#story-next").dblclick();
    await page.getByRole("button", { name: "Leave" }).click();
    await expect.poll(() => posted).toEqual(["next", "endStory"]);
  });

  test("the Why panel shows the times of its evidence", async () => {
    const stops = [{ forMs: 300 }, { forMs: 1700 }];
    const evidence = {
      campaign: "electionTimeout",
      askedMs: 12,
      silenceMs: 640,
      stops,
      diskOwesMs: 4200,
      missedBy: [],
    };
    const why = { previous: "n1", cause: "diskStalled", final: true, evidence };
    const firstCommit = { atMs: 63_500, isDone: true };
    await open(leadership(2, { outageFromMs: 61_000, fromMs: 62_000, firstCommit, why }));
    await texts("#why .chips li").toEqual([
      "No writes for 2.5 s",
      "Election took 12 ms",
      "Last heartbeat 640 ms before the campaign",
      "Old leader stalled for 1.7 s",
      "Its disk was at least 4.2 s late",
    ]);
  });

  test.each([
    ["its first commit was not recorded", null, null, "1.0 s"],
    ["it has not committed yet", null, { atMs: 63_000, isDone: false }, "2.0 s"],
    ["the leader before it never committed", { atMs: 60_000, isDone: false }, { atMs: 63_500, isDone: true }, "2.5 s"],
  ])("the time without writes before a leader is a lower bound if %s", async (_, earlier, firstCommit, time) => {
    const evidence = { campaign: "electionTimeout", askedMs: 12, silenceMs: 640, stops: [], missedBy: [] };
    const why = { previous: "n1", cause: "unknown", final: true, evidence };
    await open(
      leadership(1, { outageFromMs: 0, fromMs: 59_000, untilMs: 61_000, firstCommit: earlier }),
      leadership(2, { outageFromMs: 61_000, fromMs: 62_000, firstCommit, why }),
    );
    await texts("#why .chips li").toContain(`No writes for at least ${time}`);
  });

  test("the time without writes includes the election, even if the election is reported after the first commit", async () => {
    const evidence = { campaign: "timeoutNow", askedMs: 20, silenceMs: 0, stops: [], missedBy: [] };
    const why = { previous: "n1", cause: "unknown", final: true, evidence };
    const firstCommit = { atMs: 61_970, isDone: true };
    await open(leadership(2, { outageFromMs: 61_980, fromMs: 62_000, firstCommit, why }));
    await texts("#why .chips li").toContain("No writes for 20 ms");
  });

  test("a candidate counts its own vote before that vote is on disk", async () => {
    const candidate = (node: string, votes: string[]) => ({
      atMs: 90_000,
      node,
      view: view({ role: "candidate", votedFor: node, votes }),
    });
    await open(trace([candidate("n1", []), candidate("n2", ["n2"]), candidate("n3", ["n4"])]));
    await texts("#ring .detail").toEqual(["1 of 3 votes", "1 of 3 votes", "2 of 3 votes"]);
  });

  test("the Store tab shows the first keys below the locks and leases of 30 shards", async () => {
    const twenty = [...Array(20).keys()];
    const holders = [{ client: "web-1", token: 7 }];
    const lock = { kind: "lock", holders, waiters: [], holderCount: 1, waiterCount: 0 };
    const store = {
      keyCount: 2,
      keys: ["a", "b"].map((key) => ({ key, text: "1", bytes: 1, revision: 19 })),
      locks: twenty.map((at) => ({ ...lock, name: `_graft/shards/mail/${at}` })),
      leases: twenty.map((at) => ({ client: `web-${at}`, ttlMs: 5000, leftMs: 2500 })),
      hasMore: true,
    };
    await open(leadership(1, { outageFromMs: 0, fromMs: 50_000 }), { type: "store", node: "n1", prefix: "", store });
    await tab("Store");
    const isInTab = (row) =>
      row.getBoundingClientRect().bottom <= row.closest("[role=tabpanel]").getBoundingClientRect().bottom;
    await each("#keys tbody tr", isInTab).toEqual([true, true]);
    await each("#locks .lock", () => true).toHaveLength(20);
    await expectAccessible(page);
  });

  test("the timeline puts its ticks, terms, outages, faults and the moment shown at their times, in each span", async () => {
    const fault = { type: "fault", id: 1, statement: "pause n1", kind: "pause", nodes: [], links: [] };
    await open(
      { ...trace(), nowMs: 600_000 },
      leadership(1, { outageFromMs: 0, fromMs: 60_000, untilMs: 555_000 }),
      leadership(2, { outageFromMs: 555_000, fromMs: 561_000, firstCommit: { atMs: 564_000, isDone: true } }),
      { ...fault, fromMs: 552_000, untilMs: 570_000 },
      sample(585_000),
      sample(588_000, { fromMs: 585_000, isStalled: true }),
    );
    const places = (selector: string) => each(selector, ({ style }) => `${style.left} + ${style.width}`);
    const ticks = () => each(".ticks span", ({ textContent, style }) => `${textContent} at ${style.left}`);
    await slideTo(75);
    await places(".bands button").toEqual(["0% + 25%", "35% + 65%"]);
    await places(".outages i").toEqual(["25% + 15%", "75% + 5%"]);
    await places(".faults span").toEqual(["20% + 30%"]);
    await places(".playhead").toEqual(["75% + 0%"]);
    const slider = (input) => [input.value, input.ariaValueText];
    await each("#timeline input", slider).toEqual([["1500", "Replay at 585.000 s"]]);
    await ticks().toEqual(expect.arrayContaining(["9:00 at 0%", "9:05 at 8.33%", "9:30 at 50%", "9:45 at 75%"]));

    await page.locator("#live").click();
    await page.getByLabel("Time shown").selectOption("5 min");
    await places(".bands button").toEqual(["0% + 85%", "87% + 13%"]);
    await ticks().toEqual(expect.arrayContaining(["5:00 at 0%", "5:30 at 10%", "9:00 at 80%"]));
    await page.getByLabel("Time shown").selectOption("All");
    await places(".bands button").toEqual(["10% + 82.5%", "93.5% + 6.5%"]);
    const minutes = Array.from({ length: 10 }, (_, minute) => `${minute}:00 at ${10 * minute}%`);
    await ticks().toEqual(expect.arrayContaining(minutes));
    await ticks().toHaveLength(10);
  });

  test("the charts label their axes with the samples' times and values, and show the latest or the hovered sample", async () => {
    const first = { commitsPerSecond: 20, commit: [1.5, 2], sync: [0.2, 0.3], heartbeatGap: [50, 60] };
    const last = { commitsPerSecond: 400, commit: [4.5, 40], sync: [1.2, 4], heartbeatGap: [110, 400] };
    await open({ ...trace(), nowMs: 90_000 }, sample(60_000, first), sample(90_000, last));
    await tab("Charts");
    const latest = ["400", "mean 4.5, max 40.0", "mean 1.2, max 4.0", "mean 110.0, max 400.0"];
    await texts("#charts figcaption span").toEqual(latest);
    // The number of labels depends on the chart's size, so only the ends of the axes are compared.
    const ends = ({ texts = [] }) => {
      const times = texts.filter((text) => text.includes(":"));
      const values = texts.filter((text) => !text.includes(":"));
      return `${times[0]} to ${times.at(-1)}, ${values[0]} to ${values.at(-1)}`;
    };
    await each("#charts canvas", ends).toEqual([400, 40, 4, 400].map((top) => `1:00 to 1:30, 0 to ${top}`));
    await page.locator("[data-chart=commit] .u-over").hover({ position: { x: 2, y: 10 } });
    await texts("[data-chart=commit] figcaption span").toEqual(["mean 1.5, max 2.0 at 1:00"]);
  });

  test("a chart draws single writes as dots and no line across a gap, and shows its last value with the time of that value", async () => {
    const idle = (fromMs: number) => Array.from({ length: 9 }, (_, at) => sample(fromMs + 1000 * at));
    const write = (atMs: number) => sample(atMs, { commit: [2, 2] });
    await open(...idle(30_000), write(39_000), ...idle(40_000), ...idle(70_000), write(79_000), ...idle(80_000));
    await tab("Charts");
    // The data are blue, and the axes are grey. This counts the separate runs of columns with a blue pixel.
    const marks = (canvas) => {
      const { data, width } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
      const columns = new Set<number>();
      for (let at = 0; at < data.length; at += 4)
        if (data[at + 3] > 100 && data[at + 2] - data[at] > 100) columns.add((at / 4) % width);
      return [...columns].filter((column) => !columns.has(column - 1)).length;
    };
    await each("#charts canvas", marks).toEqual([2, 2, 0, 0]);
    const lastWrite = "mean 2.0, max 2.0 at 1:19";
    await texts("#charts figcaption span").toEqual(["0 at 1:28", lastWrite, "no data", "no data"]);
  });

  test("a chart's caption shows its whole title, with the unit, beside long values", async () => {
    await open(sample(60_000, { commit: [328.2, 1328.2] }), sample(90_000));
    await tab("Charts");
    await texts("[data-chart=commit] figcaption span").toEqual(["mean 328.2, max 1328.2 at 1:00"]);
    const fits = (part) => part.scrollWidth <= part.clientWidth;
    await each("[data-chart=commit] :is(figcaption, figcaption > *)", fits).toEqual([true, true, true]);
  });

  const fiveLogs = () =>
    trace([1, 2, 3, 4, 5].map((at) => ({ atMs: 90_000, node: `n${at}`, view: view({ last: 45 + (at % 3) }) })));

  test("the cells after the end of a log are grey and not dimmed", async () => {
    await open(fiveLogs());
    const look = (cell) => `${getComputedStyle(cell).backgroundColor} ${getComputedStyle(cell).opacity}`;
    await each("#logs .entry.empty", look).toContainEqual(expect.stringMatching(/^rgb\(.*\) 1$/));
  });

  test.each([
    [720, 450],
    [683, 384],
  ])(
    "in a window of %i x %i, the tabs show their whole content, and the ring keeps its size",
    async (width, height) => {
      await open(fiveLogs(), leadership(1, { outageFromMs: 0, fromMs: 50_000 }));
      await page.setViewportSize({ width, height });
      await each("#logs tbody tr", () => true).toHaveLength(5);
      const ringPx = (await page.locator("#ring").boundingBox()).height;
      for (const name of ["Logs", "Store", "Events", "Charts"]) {
        await tab(name);
        await each("[role=tabpanel]:not([hidden])", (panel) => panel.scrollHeight - panel.clientHeight).toEqual([0]);
        await each("#ring", (ring) => ring.getBoundingClientRect().height).toEqual([ringPx]);
      }
    },
  );

  test("a gap is labelled on the timeline and in the header, and has no band, outage, time without writes or logs", async () => {
    const evidence = { campaign: "electionTimeout", askedMs: 12, silenceMs: null, stops: [], missedBy: [] };
    const why = { previous: "n1", cause: "unknown", final: true, evidence };
    const gaps = [
      { fromMs: 55_000, untilMs: 85_000 },
      { fromMs: 94_000, untilMs: null },
    ];
    await open(
      trace([{ atMs: 55_000, node: "n1", view: view({}) }]),
      leadership(1, { outageFromMs: 0, fromMs: 0, untilMs: 49_000 }),
      leadership(2, { outageFromMs: 49_000, fromMs: 70_000, why }),
      { type: "gaps", gaps },
    );
    const places = (selector: string) => each(selector, ({ style }) => `${style.left} + ${style.width}`);
    await places(".gaps span").toEqual(["25% + 50%", "90% + 10%"]);
    // The mark of the election would cover the first label.
    await texts(".gaps span").toEqual(["", "Not observed"]);
    await places(".bands button").toEqual(["0% + 15%", "50% + 0%", "75% + 15%"]);
    await places(".outages i").toEqual(["15% + 10%"]);
    await texts("#why .chips li").toEqual(["Election took 12 ms"]);
    await each("#summary", (summary) => summary.innerText).toEqual(["Not observed"]);
    await slideTo(50);
    await each("#logs", (table) => getComputedStyle(table).opacity).toEqual(["0.25"]);
  });
});
