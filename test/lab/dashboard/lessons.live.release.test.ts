/** Opens the lessons, and files of `graft simulate --html`, from file:// in Chromium, and steps through them. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../../scripts/chromium.mjs";
import { LESSONS_PAGE } from "../../../scripts/lessons.mjs";
import { ROOT } from "../../../scripts/project.mjs";
import { narrationOf } from "../../../src/lab/dashboard/replay/captions.ts";
import { expectAccessible } from "./accessibility.ts";
import { coveredTexts } from "./covered-texts.ts";

const LESSONS_FILE = join(ROOT, "dist", LESSONS_PAGE);
const DESKTOP = { viewport: { width: 1280, height: 720 }, locale: "en-US" };
/** The viewport that a browser's toolbars leave on a screen of 390 x 844. */
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const WHOLE_SCREEN = { ...PHONE, viewport: { width: 390, height: 844 } };
const SIDEWAYS = { ...PHONE, viewport: { width: 844, height: 390 } };
/** A screen of 1280 x 720 at 150%. */
const PROJECTOR = { viewport: { width: 853, height: 480 } };
/** The viewport that a browser's toolbars leave on a screen of 1920 x 1080 at 150%. */
const LAPTOP = { viewport: { width: 1280, height: 600 } };
const STILL = { reducedMotion: "reduce" } as const;

/**
 * The expected picture at the end of each step. A node is written as its role's initial (D if it is down, R if it is
 * removed), its term, and the terms of its entries, with `?` after those that it has not committed. Only the latest
 * four indexes count, because a phone shows no more. The messages that wait on the links follow, with `!` if they are
 * held.
 */
const PICTURES = {
  election: [
    "L1:1 F1:1 F1:1 | 2 heartbeat",
    "L1:1 F1:1 F1:1 |",
    "L1:1 C2:1 F1:1 | 2 voteRequest",
    "L1:1 C2:1 F2:1 | 1 voteRequest, 1 voteResponse",
    "L1:1 L2:12 F2:12? | 1 voteRequest",
    "F2:12 L2:12 F2:12 |",
    "F2:12 L2:12 F2:12 |",
  ],
  write: [
    "L1:1 F1:1 F1:1 |",
    "L1:11? F1:1 F1:1 | 1 appendEntries, 1 appendEntries!",
    "L1:11? F1:11? F1:1 | 1 appendAck, 1 appendEntries!",
    "L1:11 F1:11? F1:1 | 1 appendEntries!",
    "L1:11 F1:11 F1:1 | 1 appendEntries!",
    "L1:11 F1:11 F1:11 |",
    "L1:11 F1:11 F1:11 |",
  ],
  "split-vote": [
    "D1:1 F1:1 F1:1 F1:1 F1:1 |",
    "D1:1 C2:1 F1:1 F1:1 C2:1 | 6 voteRequest!",
    "D1:1 C2:1 F2:1 F2:1 C2:1 | 4 voteRequest!",
    "D1:1 C2:1 F2:1 F2:1 C2:1 | 4 voteResponse",
    "D1:1 C2:1 F2:1 F2:1 C3:1 | 3 voteRequest",
    "D1:1 F3:13 F3:13 F3:13 L3:13 |",
    "D1:1 F3:13 F3:13 F3:13 L3:13 |",
  ],
  partition: [
    "L1:1 F1:1 F1:1 F1:1 F1:1 |",
    "L1:11? F1:11? F1:1 F1:1 F1:1 |",
    "L1:11? F1:11? F2:12? L2:12 F2:12? |",
    "L1:11? F1:11? F2:122? L2:122 F2:122? |",
    "F1:11? F1:11? F2:122 L2:122 F2:122 |",
    "F2:11? F2:11? F2:122 L2:122 F2:122 | 2 appendEntries",
    "F2:122 F2:122 F2:122 L2:122 F2:122 |",
    "F2:122 F2:122 F2:122 L2:122 F2:122 |",
  ],
  "figure-8": [
    "L1:1 F1:1 F1:1 F1:1 F1:1 |",
    "L1:11? F1:11? F1:1 F1:1 F1:1 | 3 appendEntries!",
    "D1:11? F2:11? F2:1 F2:1 C2:1 | 3 voteResponse",
    "D1:11? F2:11? F2:1 F2:1 L2:12? | 3 appendEntries!",
    "L3:1?1?3? F3:11? F3:1 F3:1 D2:12? | 3 appendEntries!",
    "L3:1?1?3? F3:11? F3:1 F3:1 D2:12? | 3 appendEntries!",
    "L3:1?1?3? F3:11? F3:11? F3:11? D2:12? | 3 appendEntries!",
    "L3:1?1?3? F3:11? F3:11? F3:11? D2:12? | 3 appendEntries!",
    "D3:1?1?3? F4:11? F4:11? F4:11? C4:1?2? | 3 voteResponse",
    "D3:1?1?3? F4:11? F4:11? F4:11? L4:1?2?4? | 3 appendEntries!",
    "D3:1?1?3? F4:124 F4:124 F4:124 L4:124 |",
    "D3:1?1?3? F4:124 F4:124 F4:124 L4:124 |",
  ],
  "figure-8e": [
    "L3:1?1?3? F3:11? F3:11? F3:11? D2:12? | 3 appendEntries!",
    "L3:113 F3:11?3? F3:11?3? F3:11? D2:12? | 1 appendEntries!",
    "D3:113 F3:11?3? F3:11?3? F3:11? F3:1?2? | 3 preVoteRequest!",
    "D3:113 F3:11?3? F3:11?3? F3:11? F3:1?2? | 3 preVoteResponse!",
    "D3:113 L4:1134 F4:1134 F4:1134 F4:1134 |",
    "D3:113 L4:1134 F4:1134 F4:1134 F4:1134 |",
  ],
  members: [
    "L1:1 F1:1 F1:1 |",
    "L1:11 F1:11? F1:11? F0: | 1 appendEntries!",
    "L1:11 F1:11? F1:11? F1:11 |",
    "L1:111? F1:11 F1:11 F1:11 | 3 appendEntries!",
    "L1:111? F1:111? F1:11 F1:11 | 2 appendEntries!",
    "L1:1111? F1:111? F1:11 F1:111? | 3 appendEntries!",
    "L1:1111 F1:1111 F1:1111 F1:1111 |",
    "L1:1111 R1:111 F1:1111 F1:1111 |",
    "L1:1111 R1:11 D1:111 F1:1111 |",
    "L1:1111 R1:11 D1:111 F1:1111 |",
    "L1:1111 R1:11 D1:111 F1:1111 |",
  ],
  snapshots: [
    "L1:1 F1:1 D1:1 |",
    "L1:111 F1:111 D1:1 |",
    "L1: F1:111 D1:1 |",
    "L1: F1: D1:1 |",
    "L1:1 F1:1 D1:1 |",
    "L1:1 F1:1 F1:1? | 1 installSnapshot",
    "L1:1 F1:1 F1: | 1 snapshotAck",
    "L1:1 F1:1 F1:1 |",
    "L1:1 F1:1 F1:1 |",
  ],
  reads: [
    "L1:11 F1:11 F1:11 |",
    "L1:11 F1:11 F1:11 | 2 heartbeat",
    "L1:11 F1:11 F1:11 |",
    "L1:11 L2:112? F2:11 | 1 appendEntries!",
    "L1:11 L2:112 F2:112 |",
    "L1:11 L2:1122 F2:1122? |",
    "L1:11 L2:1122 F2:1122? |",
    "L1:11 L2:1122 F2:1122? |",
    "F1:11 L2:1122 F2:1122 |",
    "F1:11 L2:1122 F2:1122 |",
    "F1:11 L2:1122 F2:1122 |",
  ],
};

/** The applied state of each node at the steps whose captions speak of it, by the number of the step. */
const STATES = {
  write: {
    3: "empty | empty | empty",
    4: "x = 1 | empty | empty",
    5: "x = 1 | x = 1 | empty",
    6: "x = 1 | x = 1 | x = 1",
  },
  partition: { 2: "empty | empty | empty | empty | empty", 7: "y = 2 | y = 2 | y = 2 | y = 2 | y = 2" },
  "figure-8": { 8: "empty | empty | empty | empty | –", 11: "– | empty | empty | empty | empty" },
  "figure-8e": { 2: "x = 1 | empty | empty | empty | –", 5: "– | x = 1 | x = 1 | x = 1 | x = 1" },
  snapshots: {
    2: "x = 2 | x = 2 | –",
    6: "x = 2, y = 3 | x = 2, y = 3 | empty",
    7: "x = 2, y = 3 | x = 2, y = 3 | x = 2",
    8: "x = 2, y = 3 | x = 2, y = 3 | x = 2, y = 3",
  },
  reads: { 1: "x = 1 | x = 1 | x = 1", 6: "x = 1 | x = 2 | x = 1", 10: "x = 1 | x = 2 | x = 2" },
};

/** Runs in the browser. Returns the applied state that the page shows for each node, as one line of text. */
function describeStates(): string {
  const linesOf = (state: Element) => [...state.children].map((line) => line.textContent).join(", ");
  return [...document.querySelectorAll("#logs .state")].map(linesOf).join(" | ");
}

/** Runs in the browser. Describes the nodes, logs and messages that the page shows, in the notation of PICTURES. */
function describePicture(): string {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const columnOf = (entry: Element) => entry.closest("td").cellIndex;
  const lastColumn = Math.max(...all("#logs .entry:has(b)").map(columnOf));
  const nodes = all("#ring .node").map((node) => {
    const entries = all(`#logs [data-node=${node.getAttribute("data-node")}] .entry:has(b)`)
      .filter((entry) => columnOf(entry) > lastColumn - 4)
      .map((entry) => entry.querySelector("b").textContent + (entry.matches(".uncommitted") ? "?" : ""));
    const term = node.querySelector(".term").textContent.replace(/\D/g, "");
    return `${node.classList[1][0].toUpperCase()}${term}:${entries.join("")}`;
  });
  const kinds = all(".flights [data-kind]").map(
    (message) => message.getAttribute("data-kind") + (message.querySelector(".held-mark") ? "!" : ""),
  );
  const counts = [...new Set(kinds)].sort().map((kind) => `${kinds.filter((one) => one === kind).length} ${kind}`);
  return `${nodes.join(" ")} | ${counts.join(", ")}`.trim();
}

/** Runs in the page. Returns whether the ring, the logs, their legend and the whole caption fit the screen. */
function fitsScreen(): boolean {
  const box = (selector: string) => document.querySelector(selector).getBoundingClientRect();
  const logs = box("#logs-card > div");
  const card = box("#step");
  const texts = document.querySelector("#step .texts");
  const isUncovered = logs.bottom <= card.top || logs.top >= card.bottom;
  const isInCard = logs.bottom <= box("#logs-card").bottom;
  const isInside = Math.max(logs.bottom, card.bottom) <= innerHeight + 1;
  const isNarrow = document.documentElement.scrollWidth <= innerWidth;
  const hasRing = box("#ring").top >= 0;
  return hasRing && isUncovered && isInCard && isInside && isNarrow && texts.scrollHeight <= texts.clientHeight + 1;
}

/** Runs in the page. Returns the size on the screen of the smallest font among the matching texts of the ring. */
function smallestFontPx(selector: string): number {
  const sizeOf = (text: SVGTextElement) => Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
  return Math.min(...[...document.querySelectorAll<SVGTextElement>(selector)].map(sizeOf));
}

/** Runs in the page. Returns the nodes' labels that leave the ring, or lie under the client's box or the button. */
function hiddenLabels(): string[] {
  // The box of a text is larger than its letters.
  const SLACK_PX = 4;
  const boxOf = (element: Element) => element.getBoundingClientRect();
  const ring = boxOf(document.querySelector("#ring"));
  const covers = [...document.querySelectorAll("#client:not([visibility]) rect, #inspect:not([hidden])")].map(boxOf);
  const isHidden = (label: DOMRect): boolean =>
    Math.max(ring.top - label.top, label.bottom - ring.bottom, ring.left - label.left, label.right - ring.right) >
      SLACK_PX ||
    covers.some(
      (cover) =>
        Math.min(cover.right, label.right) - Math.max(cover.left, label.left) > SLACK_PX &&
        Math.min(cover.bottom, label.bottom) - Math.max(cover.top, label.top) > SLACK_PX,
    );
  return [...document.querySelectorAll("#ring :is(.role, .detail):not(:empty)")]
    .filter((label) => isHidden(boxOf(label)))
    .map((label) => label.textContent);
}

/** Runs in the page. Returns the second line of each entry that reaches below the inside of its cell. */
function linesBelowTheirCells(): string[] {
  const overhangPx = (line: Element): number => {
    const cell = line.parentElement;
    return (
      line.getBoundingClientRect().bottom - (cell.getBoundingClientRect().top + cell.clientTop + cell.clientHeight)
    );
  };
  return [...document.querySelectorAll("#logs .entry small")]
    .filter((line) => overhangPx(line) > 1)
    .map((line) => line.textContent);
}

/**
 * Runs in the page, and returns the text of each matching element that is too narrow for it. It finds the elements
 * itself: a locator finds them in an earlier call, and one that the page has replaced since then has no width.
 */
function cutTexts(selector: string): string[] {
  return [...document.querySelectorAll(selector)]
    .filter((element) => element.scrollWidth > element.clientWidth)
    .map((element) => element.textContent);
}

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")(
  "a replay file (needs chromium)",
  { timeout: 120_000 },
  () => {
    let browser: Browser;
    /** Collects the page's exceptions, its messages on the console, and its requests for anything but the HTML file. */
    const problems: string[] = [];

    beforeAll(async () => {
      browser = await launchChromium();
    });
    afterEach(() => expect(problems.splice(0)).toEqual([]));
    afterAll(() => browser?.close());

    async function open(file: string, fragment: string, options: object): Promise<Page> {
      const { href } = pathToFileURL(file);
      const page = await browser.newPage(options);
      onTestFinished(() => page.close());
      page.on("pageerror", (error) => problems.push(String(error.stack)));
      page.on("console", (message) => problems.push(message.text()));
      page.on("request", (request) => request.url().startsWith(href) || problems.push(request.url()));
      await page.goto(href + fragment);
      return page;
    }

    const shows = (page: Page, selector: string) => expect.poll(() => page.locator(selector).textContent());

    const tapNext = (page: Page) => page.locator("#next").tap();
    const pressRight = (page: Page) => page.keyboard.press("ArrowRight");

    describe.each(Object.entries(PICTURES))("the lesson %s", (name, pictures) => {
      const { captions } = narrationOf(readFileSync(join(ROOT, `examples/lessons/${name}.scenario`), "utf8"));

      test.each([
        ["in English on a desktop, by key", "en", DESKTOP, pressRight],
        ["in English on a projector at 150%", "en", { ...PROJECTOR, locale: "en-US" }, pressRight],
        ["in Chinese on a laptop at 150%", "zh", { ...LAPTOP, locale: "zh-CN" }, pressRight],
        ["in English on a phone, by button", "en", { ...PHONE, locale: "en-US" }, tapNext],
        ["in Chinese on a phone, by button", "zh", { ...PHONE, locale: "zh-CN" }, tapNext],
        ["in English on a phone on its side", "en", { ...SIDEWAYS, locale: "en-US" }, tapNext],
        ["in Chinese on a phone on its side", "zh", { ...SIDEWAYS, locale: "zh-CN" }, tapNext],
        ["in Chinese on a phone's whole screen", "zh", { ...WHOLE_SCREEN, locale: "zh-CN" }, tapNext],
      ])(
        "shows each caption beside its picture, with legible labels and with Previous in one place, %s",
        async (_, language, device, next) => {
          const page = await open(LESSONS_FILE, `#${name}`, { ...device, ...STILL });
          const seen: string[] = [];
          const placesOfPrevious = new Set<string>();
          for (const [at, { text }] of captions.entries()) {
            if (at > 0) await next(page);
            await shows(page, "#step-caption").toBe(text[language]);
            await expect.poll(() => page.evaluate(fitsScreen)).toBe(true);
            await expect.poll(() => page.evaluate(smallestFontPx, "#ring .term")).toBeGreaterThanOrEqual(9);
            expect(await page.evaluate(smallestFontPx, ".node text, .flights text")).toBeGreaterThanOrEqual(8);
            expect(await page.evaluate(hiddenLabels)).toEqual([]);
            seen.push(await page.evaluate(describePicture));
            const { x, y } = await page.locator("#previous").boundingBox();
            placesOfPrevious.add(`${Math.round(x)} ${Math.round(y)}`);
            expect(await page.evaluate(coveredTexts)).toEqual([]);
            expect(await page.evaluate(linesBelowTheirCells)).toEqual([]);
            expect(await page.locator(".flights text[visibility=hidden]").allTextContents()).toEqual([]);
          }
          expect(seen).toEqual(pictures);
          expect([...placesOfPrevious]).toHaveLength(1);
          expect(await page.locator("#step-ending").isHidden()).toBe(true);
        },
      );
    });

    test.each([
      ["a projector of 1024 x 768 at 150%", "beside", { viewport: { width: 683, height: 512 } }],
      ["a projector that is a touch screen", "beside", { ...PROJECTOR, hasTouch: true }],
      ["a window on a projector, which is as low as a phone", "beside", { viewport: { width: 853, height: 400 } }],
      ["a large phone on its side", "beside", { ...PHONE, viewport: { width: 932, height: 430 } }],
      ["a small phone on its side", "beside", { ...PHONE, viewport: { width: 667, height: 375 } }],
      ["a phone of 640 x 360", "beside", { ...PHONE, viewport: { width: 640, height: 360 } }],
      ["an upright tablet", "below", { ...PHONE, viewport: { width: 768, height: 950 } }],
    ])("on %s, the logs stand %s the ring", async (_, place, device) => {
      const page = await open(LESSONS_FILE, "#figure-8/8", { ...device, ...STILL, locale: "zh-CN" });
      const [ring, logs] = await Promise.all(["#ring", "#logs"].map((id) => page.locator(id).boundingBox()));
      expect(logs.x >= ring.x + ring.width ? "beside" : "below").toBe(place);
      if (place === "beside") await expect.poll(() => page.evaluate(fitsScreen)).toBe(true);
    });

    test("in a window of 683 x 384, the page does not scroll, and the button Messages is clear of the top node", async () => {
      const device = { viewport: { width: 683, height: 384 }, ...STILL, locale: "en-US" };
      const page = await open(LESSONS_FILE, "#figure-8/7", device);
      const parts = ["#ring .node[data-node=n1]", "#inspect"];
      const [node, button] = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
      expect(button.x - (node.x + node.width)).toBeGreaterThanOrEqual(8);
      expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(384);
    });

    test.each(["en-US", "zh-CN"])(
      "a phone on its side below the browser's bar shows Next and all logs, in %s",
      async (locale) => {
        const device = { ...PHONE, ...STILL, viewport: { width: 844, height: 340 }, locale };
        const page = await open(LESSONS_FILE, "#figure-8/8", device);
        await expect.poll(() => page.evaluate(fitsScreen)).toBe(true);
        expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(340);
      },
    );

    test("a message is 44 px wide for a finger, and a tap where targets overlap opens the nearest", async () => {
      const page = await open(LESSONS_FILE, "#figure-8/3", { ...SIDEWAYS, ...STILL, locale: "en-US" });
      const tapMiddle = async (shape: Locator): Promise<void> => {
        const { x, y, width, height } = await shape.boundingBox();
        await page.touchscreen.tap(x + width / 2, y + height / 2);
      };
      for (const node of ["n2", "n3", "n4"]) {
        const reply = page.getByRole("button", { name: `${node} → n5 reply to RequestVote` });
        expect((await reply.locator(".reach").boundingBox()).width).toBeGreaterThanOrEqual(44);
        await tapMiddle(reply.locator(".message"));
        await shows(page, "#inspector li h3").toContain(`${node} → n5`);
        await tapMiddle(page.locator(`#ring [data-node=${node}] .disc`));
        await shows(page, "#inspector li h3").toContain(`n5 → ${node}`);
      }
    });

    test("a double click on Next or Previous moves by one step", async () => {
      const page = await open(LESSONS_FILE, "#election/3", { ...DESKTOP, ...STILL });
      await page.locator("#next").dblclick();
      await shows(page, "#step-position").toMatch(/^Step 4 /);
      await page.locator("#previous").dblclick();
      await shows(page, "#step-position").toMatch(/^Step 3 /);
    });

    test("a link to an unknown lesson opens the first step of the first lesson, and says so", async () => {
      const page = await open(LESSONS_FILE, "#figure-9/4", { ...DESKTOP, ...STILL });
      await shows(page, "#step-position").toBe("Step 1 of 7");
      await shows(page, "#toast").toContain("unknown lesson");
      await pressRight(page);
      await shows(page, "#toast").toBe("");
    });

    test("on a projector the list of messages covers neither the ring nor the caption", async () => {
      const page = await open(LESSONS_FILE, "#figure-8/11", { ...PROJECTOR, ...STILL, locale: "en-US" });
      const ring = await page.locator("#ring").boundingBox();
      await page.getByRole("button", { name: /^Messages/ }).click();
      const [list, caption] = await Promise.all(["#inspector", "#step"].map((id) => page.locator(id).boundingBox()));
      expect(await page.locator("#ring").boundingBox()).toEqual(ring);
      expect(list.x).toBeGreaterThanOrEqual(ring.x + ring.width);
      expect(list.y + list.height).toBeLessThanOrEqual(caption.y);
      await expectAccessible(page);
    });

    test.each(Object.entries(STATES))(
      "the lesson %s shows the nodes' applied states as its captions describe them",
      async (name, states) => {
        const page = await open(LESSONS_FILE, `#${name}`, { ...PHONE, ...STILL, locale: "en-US" });
        for (const [step, expected] of Object.entries(states)) {
          await page.getByRole("button", { name: `Step ${step} of` }).tap();
          await expect.poll(() => page.evaluate(describeStates)).toBe(expected);
        }
      },
    );

    test("the page shows a snapshot's last index and term in place of the entries that the snapshot covers", async () => {
      const page = await open(LESSONS_FILE, "#snapshots/5", { ...PHONE, ...STILL, locale: "en-US" });
      await shows(page, "#logs [data-node=n2] td[colspan='3']").toBe("snapshot to index 3, term 1");
      expect(await page.locator("#logs [data-node=n3] .snapshot-end").count()).toBe(0);
      expect(await page.getByLabel("State details").isVisible()).toBe(false);
      await expectAccessible(page);
    });

    test("an animated reply to the client is labelled with the node that sent it, and moves along a line from that node", async () => {
      const page = await open(LESSONS_FILE, "#reads/10", DESKTOP);
      await page.evaluate(() => {
        const seen = new Set();
        const note = () => {
          const label = document.querySelector("[data-kind=client] text")?.textContent;
          if (label) seen.add(`${label}, ${document.querySelector("#client-wires polyline").points.length} points`);
        };
        new MutationObserver(note).observe(document.querySelector(".flights"), { childList: true, subtree: true });
        Object.assign(window, { seen });
      });
      await page.locator("#again").click();
      await expect.poll(() => page.evaluate("[...seen]")).toContain("from n2, 3 points");
      await shows(page, "#client").toContain("to n2: read x → 2");
    });

    test("going back a step plays that step's messages and then stops, and pre-votes appear only if their checkbox is ticked", async () => {
      const page = await open(LESSONS_FILE, "#election/4", DESKTOP);
      await page.evaluate(() => {
        const kinds = new Set();
        const note = () => {
          for (const message of document.querySelectorAll("[data-kind]")) kinds.add(message.getAttribute("data-kind"));
        };
        new MutationObserver(note).observe(document.querySelector(".flights"), { childList: true });
        Object.assign(window, { kinds });
      });
      const kindsAtRest = async () => {
        await page.locator("#step[data-resting]").waitFor();
        return page.evaluate("[...kinds]");
      };
      await page.keyboard.press("ArrowLeft");
      expect(await kindsAtRest()).not.toContain("preVoteRequest");
      expect(await page.evaluate(describePicture)).toBe(PICTURES.election[2]);
      await page.getByLabel("Pre-votes").check();
      expect(await kindsAtRest()).toContain("preVoteRequest");
    });

    test("the step buttons, the lesson links and the language switch work, and the URL names the current step", async () => {
      const page = await open(LESSONS_FILE, "#no-such-lesson/x", { ...DESKTOP, ...STILL });
      await shows(page, "h1").toBe("An election");
      await page.keyboard.press("End");
      await page.getByRole("button", { name: "Next: A write" }).click();
      await page.getByRole("button", { name: "Step 4 of 7" }).click();
      await shows(page, "#client").toContain("x = 1 done");
      await page.getByRole("link", { name: "Figure 8", exact: true }).click();
      await page.getByRole("button", { name: "Step 8 of 12 · n1 leads term 3" }).click();
      expect(page.url()).toMatch(/#figure-8\/8$/);
      await expectAccessible(page);
      await page.locator("#language").click();
      await shows(page, "#step-position").toBe("第 8 步，共 12 步");
    });

    test("a link to a step opens in the chosen language in another browser, until its reader chooses one", async () => {
      const page = await open(LESSONS_FILE, "#figure-8/3", { ...DESKTOP, ...STILL });
      await page.locator("#language").click();
      await pressRight(page);
      await expect.poll(() => new URL(page.url()).hash).toBe("#figure-8/4?lang=zh");
      expect(await page.locator("#lessons a").first().getAttribute("href")).toBe("#election?lang=zh");

      const other = await open(LESSONS_FILE, "#figure-8/4?lang=zh", { ...DESKTOP, ...STILL });
      await shows(other, "#step-position").toBe("第 4 步，共 12 步");
      await other.locator("#language").click();
      await other.evaluate('location.hash = "#write/2?lang=zh"');
      await shows(other, "#step-position").toBe("Step 2 of 7");
    });

    test("Previous leads from a lesson's first step to the lesson before, and PageDown and PageUp turn the steps", async () => {
      const page = await open(LESSONS_FILE, "#write", { ...PROJECTOR, ...STILL, locale: "en-US" });
      const place = () => expect.poll(() => new URL(page.url()).hash);
      await page.getByRole("button", { name: "Previous" }).click();
      await place().toBe("#election/7");
      await page.keyboard.press("PageUp");
      await place().toBe("#election/6");
      for (const _ of [1, 2]) await page.keyboard.press("PageDown");
      await place().toBe("#write");
      await page.keyboard.press("PageUp");
      await page.keyboard.press("Home");
      await page.keyboard.press("PageUp");
      await place().toBe("#election");
      expect(await page.locator("#previous").getAttribute("aria-disabled")).toBe("true");
    });

    test("PageDown and PageUp scroll a list of messages that has the focus, and turn the step at its end", async () => {
      const page = await open(LESSONS_FILE, "#split-vote/5", { ...PROJECTOR, ...STILL, locale: "en-US" });
      await page.getByRole("button", { name: /^Messages/ }).click();
      const list = page.locator("#inspector ul");
      await list.press("PageDown");
      await expect.poll(() => list.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(100);
      expect(new URL(page.url()).hash).toBe("#split-vote/5");
      await expect
        .poll(() => list.press("PageDown").then(() => new URL(page.url()).hash), { timeout: 60_000 })
        .toBe("#split-vote/6");
    });

    test("on a phone, a menu lists all lessons, and shows the current one as the reader moves forward and back", async () => {
      const page = await open(LESSONS_FILE, "", { ...PHONE, ...STILL, locale: "en-US" });
      const menu = page.getByRole("combobox", { name: "Lessons" });
      expect(await menu.locator("option").count()).toBe(Object.keys(PICTURES).length);
      await menu.selectOption("8. Snapshots");
      await page.getByRole("button", { name: "Step 9 of 9" }).tap();
      await tapNext(page);
      await expect.poll(() => menu.inputValue()).toBe("9. Reads");
      await page.getByRole("button", { name: "Step 8 of 11" }).tap();
      await shows(page, "#client").toMatch(/to n1: stale read x → 1.*to n1: read x no answer/);
      await page.goBack();
      await expect.poll(() => menu.inputValue()).toBe("1. An election");
    });

    test('on a phone, the checkbox "Pre-votes" is visible when a caption tells the reader to tick it', async () => {
      const page = await open(LESSONS_FILE, "#election/3", { ...PHONE, ...STILL, locale: "en-US" });
      await shows(page, "#step-caption").toContain('Tick "Pre-votes"');
      const [choices, caption] = await Promise.all(["#choices", "#step"].map((id) => page.locator(id).boundingBox()));
      expect(choices.y + choices.height).toBeLessThanOrEqual(caption.y);
    });

    test("during a membership change the page shows which nodes vote, in labels that fit a phone", async () => {
      const page = await open(LESSONS_FILE, "#members/5", { ...PHONE, ...STILL, locale: "en-US" });
      await shows(page, "#quorum").toBe("Majorities: 2 of n1 n2 n3, and 3 of n1 n2 n3 n4");
      await page.getByRole("button", { name: "Step 8 of 11" }).tap();
      await shows(page, "#quorum").toBe("Majority: 2 of n1 n3 n4");
      await shows(page, "#ring [data-node=n2] .role").toBe("Removed");
      const cells = "#logs [data-node=n1] .entry small";
      expect(await page.locator(cells).allTextContents()).toEqual(["n4 votes", "check", "joint", "n2 out"]);
      expect(await page.evaluate(cutTexts, cells)).toEqual([]);
      await expectAccessible(page);
    });

    const listed = (page: Page) =>
      page
        .locator("#inspector li")
        .allInnerTexts()
        .then((texts) => texts.map((text) => text.replace(/\s+/g, " ")));

    test.each([
      ["a click", DESKTOP, (target: Locator) => target.click()],
      ["a tap", { ...PHONE, locale: "en-US" }, (target: Locator) => target.tap()],
      ["a key", DESKTOP, (target: Locator) => target.press("Enter")],
    ])(
      "%s on a message or on its receiver shows the message's fields, and why it was accepted or refused",
      async (_, device, use) => {
        const page = await open(LESSONS_FILE, "#figure-8/3", { ...device, ...STILL });
        const reason =
          "n2 refuses, because its log is longer. Both logs end in term 1, but its own at index 2, and that of n5 at index 1.";
        await use(page.getByRole("button", { name: "n2 → n5 reply to RequestVote" }));
        await expect
          .poll(() => listed(page))
          .toEqual([`n2 → n5 reply to RequestVote on its way term 2 voteGranted false ${reason}`]);
        expect(await page.evaluate(fitsScreen)).toBe(true);
        await expectAccessible(page);
        await use(page.getByRole("button", { name: "Close" }));
        await use(page.locator("#ring [data-node=n2] .disc").locator(".."));
        await expect
          .poll(() => listed(page))
          .toEqual([`n5 → n2 RequestVote arrived term 2 candidateId n5 lastLogIndex 1 lastLogTerm 1 ${reason}`]);
      },
    );

    test("the list of a step's messages does not reveal later outcomes, and closes on Escape or at the next step", async () => {
      const page = await open(LESSONS_FILE, "#split-vote/2", { ...DESKTOP, ...STILL });
      const panel = page.locator("#inspector");
      await page.getByRole("button", { name: "Messages (8)" }).click();
      await expect
        .poll(() => listed(page))
        .toContain("n2 → n3 RequestVote held up term 2 candidateId n2 lastLogIndex 1 lastLogTerm 1");
      await page.keyboard.press("Escape");
      expect(await panel.isHidden()).toBe(true);
      await page.keyboard.press("Enter");
      await page.locator("#language").click();
      await shows(page, "#inspector").toContain("已拦下");
      await page.keyboard.press("ArrowRight");
      expect(await panel.isHidden()).toBe(true);
    });

    test("on a desktop the list of messages hides no node, and names the write that a message overwrites", async () => {
      const page = await open(LESSONS_FILE, "#figure-8/11", { ...DESKTOP, ...STILL });
      await shows(page, "#logs [data-node=n1] td:nth-of-type(2) small").toBe("x = 1");
      await page.getByRole("button", { name: /^Messages/ }).click();
      await shows(page, "#inspector").toContain("This message overwrites its entry 2 of term 1 (x = 1)");
      const nodesAboveList = () => {
        const { top } = document.querySelector("#inspector").getBoundingClientRect();
        const nodes = [...document.querySelectorAll("#ring .node")];
        return nodes.filter((node) => node.getBoundingClientRect().bottom <= top).length;
      };
      await expect.poll(() => page.evaluate(nodesAboveList)).toBe(5);
    });

    /** Runs `graft simulate --html` on a scenario, and returns the result with the path of the page. */
    function simulate(name: string, text: string) {
      const folder = mkdtempSync(join(tmpdir(), "graft-replay-"));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      writeFileSync(join(folder, name), text);
      const args = [join(ROOT, "dist/simulate.js"), "--scenario", name, "--html", "out.html", "--lang", "en"];
      return {
        ...spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" }),
        file: join(folder, "out.html"),
      };
    }

    test("a very long caption takes no room from the logs in the other steps", async () => {
      const long = "A follower that hears nothing from its leader starts an election. ".repeat(10);
      const { file } = simulate("long.scenario", `cluster of 5\n# Short.\nwrite x = 1\n# ${long}\nwait all applied`);
      const page = await open(file, "", { ...LAPTOP, ...STILL, locale: "en-US" });
      await shows(page, "#step-caption").toBe("Short.");
      await expect.poll(() => page.evaluate(fitsScreen)).toBe(true);
    });

    test("the arcs show what is left of the leader's lease and of each election timer", async () => {
      const cluster = "cluster of 3, election timeout 2s..2100ms, heartbeat 20ms, lease 1s";
      const { file } = simulate("arcs.scenario", `${cluster}\nwait all applied\nwait 1s\nisolate leader\nwait 500ms`);
      const page = await open(file, "", { ...DESKTOP, ...STILL });
      const percents = (selector: string) =>
        page
          .locator(selector)
          .evaluateAll((arcs) => arcs.map((arc) => Number.parseFloat(arc.getAttribute("stroke-dasharray"))));
      // The leader uses 0.9 s of its lease of 1 s, so about 0.4 s are left. The followers have 1.5 s to 1.6 s left of
      // the longest timeout of 2.1 s.
      await expect.poll(() => percents("circle.lease-arc")).toEqual([expect.closeTo(39, -1)]);
      expect(await percents("circle.timer-arc")).toEqual(Array(2).fill(expect.closeTo(73, -1)));
    });

    test("a label that would cover a node's count of votes stands on another side of its message", async () => {
      const { file } = simulate(
        "pre-votes.scenario",
        "cluster of 5, election timeout 1s..2s, lease none\nwait n1 commit 1\n# a\nhold PreVote\npause n1 for 5s\nwait 2500ms",
      );
      const page = await open(file, "", { ...DESKTOP, ...STILL, viewport: { width: 1366, height: 768 } });
      await page.getByLabel("Pre-votes").check();
      await shows(page, "#ring [data-node=n5] .detail").toBe("1 of 5 pre-votes");
      await expect.poll(() => page.locator(".flights text:visible").count()).toBe(4 * 4);
      expect(await page.evaluate(coveredTexts)).toEqual([]);
    });

    test("the checkbox State details shows a large state below each log, with HTML escaped, and within the width of a phone", async () => {
      const writes = `write "<img src=x>" = "<b>${"W".repeat(500)}"\nwrite b = 2\nwrite c = 3\nwrite d = 4`;
      const { file } = simulate(
        "many.scenario",
        `cluster of 3\nwrite 30 keys\n${writes}\nwait all applied\nsnapshot n2`,
      );
      const page = await open(file, "", { ...PHONE, ...STILL, locale: "en-US" });
      await expect.poll(() => page.evaluate(describeStates)).toBe(Array(3).fill("d = 4, +33 more").join(" | "));
      await page.getByLabel("State details").check();
      const state = `<img src=x> = <b>${"W".repeat(11)}…, b = 2, c = 3, d = 4, +30 more`;
      await expect.poll(() => page.evaluate(describeStates)).toBe([state, state, state].join(" | "));
      expect(await page.locator("#logs .state-line .state").count()).toBe(3);
      expect(await page.evaluate(cutTexts, "html, #logs-card, #logs .state")).toEqual([]);
      // The log of n2 has kept the entries that its snapshot covers.
      await shows(page, "#logs [data-node=n2] th .snapshot-end").toMatch(/^snap \d+, t1$/);
      await shows(page, "#client").toContain("to leader: d = 4 done");
      await expectAccessible(page);
    });

    test.each([
      ["a laptop", { viewport: { width: 1366, height: 730 } }],
      ["a phone", { viewport: { width: 390, height: 664 } }],
    ])("%s shows the logs of five nodes with a large state without scrolling", async (_, screen) => {
      const { file } = simulate("five.scenario", "cluster of 5\nwrite 100 keys\nwrite color = blue\nwait all applied");
      const page = await open(file, "", { ...screen, ...STILL, locale: "en-US" });
      await shows(page, "#logs [data-node=n5] .state").toContain("color = blue");
      const isLastRowUncovered = () => {
        const row = document.querySelector("#logs [data-node=n5]");
        const { x, width, bottom } = row.getBoundingClientRect();
        return row.contains(document.elementFromPoint(x + width / 2, bottom - 2));
      };
      expect(await page.evaluate(isLastRowUncovered)).toBe(true);
    });

    test.each([
      ["user/alice/balance", "1050"],
      ["灯", "红色"],
    ])("on a phone, the column of the state shows the whole value of %s = %s", async (key, value) => {
      const { file } = simulate("one.scenario", `cluster of 3\nwrite "${key}" = "${value}"\nwait all applied`);
      const page = await open(file, "", { ...PHONE, ...STILL, locale: "en-US" });
      const shown = "#logs [data-node=n1] .state bdi:last-child";
      await shows(page, shown).toBe(value);
      expect(await page.evaluate(cutTexts, shown)).toEqual([]);
    });

    test("the page of a failing scenario ends at the failure, and shows HTML in comments, keys and the file name as plain text", async () => {
      const markup = '</script><!--<img src=x onerror="console.log(1)"> $& {step}';
      const text = `# ${markup}\ncluster of 3\nwrite "<b>" = 1\n# Second.\nexpect no leader\n# Never reached.\nheal`;
      const { status, stdout, file } = simulate("a&b #1.scenario", text);
      expect([status, stdout]).toEqual([1, "Open out.html in a browser to step through the run.\n"]);
      const page = await open(file, "", { ...DESKTOP, ...STILL });
      await shows(page, "#step-caption").toBe(markup);
      await shows(page, "h1").toBe("a&b #1");
      await shows(page, "#client").toContain("<b> = 1");
      await page.keyboard.press("ArrowRight");
      await page.reload();
      await shows(page, "#step-position").toBe("Step 2 of 2");
      await shows(page, "#step-ending").toMatch(/^a&b #1.scenario:5: failed after .* expect no leader\n/);
    });
  },
);
