/** Shows the dashboard terms and indexes of every length in Chromium, and measures whether their texts fit. */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../../scripts/chromium.mjs";
import { leadership, serveMessages, trace, view } from "./scripted-page.ts";

interface Position {
  readonly term: number;
  readonly index: number;
}

const RESTORED: Position = { term: 1_799_075_533_014, index: 1_799_075_533_012_032 };

/** In these messages, n1 wins `term`, and the logs of all five nodes end at `index`. */
function messagesUpTo({ term, index }: Position): object[] {
  const log = {
    term,
    base: index - 30,
    last: index,
    commit: index - 1,
    applied: index - 1,
    terms: [[index - 29, term]],
  };
  const key = { key: "orders/1", text: "paid", bytes: 4, revision: index };
  const store = { keyCount: 1, keys: [key], locks: [], leases: [], hasMore: false };
  return [
    trace([
      ...["n2", "n3", "n4", "n5"].map((node) => ({ atMs: 89_000, node, view: view(log) })),
      { atMs: 90_000, node: "n1", isKey: true, view: view({ ...log, role: "candidate" }) },
      { atMs: 90_010, node: "n1", isKey: true, view: view({ ...log, role: "leader", votes: ["n1", "n2"] }) },
    ]),
    leadership(term, { leader: "n1", outageFromMs: 70_000, fromMs: 90_010 }),
    { type: "store", node: "n1", prefix: "", store },
  ];
}

/** Runs in the page. Returns the visible numbers that reach beyond their cell or their node's ring. */
function spillingTexts(): string[] {
  const numbers = "#logs thead th, #logs tbody th small, #logs .entry b, #keys td:last-child, #ring .term";
  const spills = (element: Element): boolean => {
    const room = element.closest(".node")?.querySelector(".disc") ?? element.closest(".entry, th, td");
    const range = new Range();
    range.selectNodeContents(element);
    const text = (element.matches("b, text") ? element : range).getBoundingClientRect();
    const { left, right } = room.getBoundingClientRect();
    return text.width > 0 && (text.left < left - 1 || text.right > right + 1);
  };
  const isPageTooWide = document.documentElement.scrollWidth > innerWidth;
  return [...document.querySelectorAll(numbers)]
    .filter(spills)
    .map((element) => element.textContent)
    .concat(isPageTooWide ? ["the page"] : []);
}

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")("large terms and indexes (needs chromium)", () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  async function open(position: Position, width = 1280, locale = "en-US"): Promise<void> {
    const url = await serveMessages(messagesUpTo(position));
    page = await browser.newPage({ viewport: { width, height: 800 }, locale });
    onTestFinished(() => page.close());
    await page.goto(url);
    await page.waitForSelector("#logs .entry.applied");
  }

  /** Polls the text and the tooltip of the last element that matches. */
  const shown = (selector: string) =>
    expect.poll(() =>
      page.evaluate((selector) => {
        const element = [...document.querySelectorAll(selector)].at(-1);
        const tooltip =
          element?.closest("[title]")?.getAttribute("title") ?? element?.querySelector("title")?.textContent;
        return [element?.lastChild?.textContent, tooltip ?? null];
      }, selector),
    );

  describe.each([
    { width: 1280, locale: "en-US" },
    { width: 360, locale: "zh-CN" },
  ])("at a width of $width in $locale", ({ width, locale }) => {
    test.each([{ term: 999, index: 999_999 }, { term: 9999, index: 88_888_888 }, RESTORED])(
      "term $term and index $index fit the ring, the logs and the store",
      async (position) => {
        await open(position, width, locale);
        await expect.poll(() => page.evaluate(spillingTexts)).toEqual([]);
        await page.click("#tab-store");
        await shown("#keys td").toEqual([String(position.index), null]);
        await expect.poll(() => page.evaluate(spillingTexts)).toEqual([]);
      },
    );
  });

  test("a restored cluster shows the last digits, and has the whole numbers in tooltips and in the legend", async () => {
    await open(RESTORED);
    await shown("#ring .term").toEqual(["t…14", "term 1799075533014"]);
    await shown("#logs thead th").toEqual(["…2032", "1799075533012032"]);
    await shown("#logs tbody th small").toEqual(["commit …3012031", "commit 1799075533012031"]);
    await shown("#logs .entry b").toEqual(["…14", "Entry 1799075533012032 of term 1799075533014 · Not committed"]);
    await shown(".ballots small").toEqual(["log …3012032, term …14", "log 1799075533012032, term 1799075533014"]);
    await shown(".bands button").toEqual(["n1 · term …14", "n1 · term 1799075533014"]);
    const legend = await page.locator("#panel-logs .legend li:visible").allTextContents();
    expect(legend.slice(-2)).toEqual(["…2032 means index 1799075533012032", "t…14 means term 1799075533014"]);
  });

  test("a laptop shows five logs of a restored cluster above their legend, however long the explanation is", async () => {
    await open(RESTORED);
    await page.locator("#why dl").evaluate(({ style }) => style.setProperty("height", "800px"));
    const coveredPx = (): number =>
      document.querySelector("#logs").getBoundingClientRect().bottom -
      document.querySelector("#panel-logs .legend").getBoundingClientRect().top;
    await expect.poll(() => page.evaluate(coveredPx)).toBeLessThanOrEqual(0);
  });

  test("numbers that fit are shown whole, and get no tooltip of their own and no line in the legend", async () => {
    await open({ term: 999, index: 999_999 });
    await shown("#ring .term").toEqual(["term 999", null]);
    await shown("#logs thead th").toEqual(["999999", null]);
    await shown("#logs tbody th small").toEqual(["commit 999998", "n5"]);
    await shown(".ballots small").toEqual(["log 999999, term 999", null]);
    const legend = await page.locator("#panel-logs .legend li:visible").allTextContents();
    expect(legend.slice(-2)).toEqual(["In the snapshot", "t1 means term 1"]);
  });
});
