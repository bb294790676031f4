/** Shows a lost site in Chromium. No cluster runs: the page gets exact messages, and its commands are recorded. */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../../scripts/chromium.mjs";
import { faultMark } from "../../../src/lab/dashboard/fault-mark.ts";
import { amongNodes, nodeSitesOf } from "../../../src/lab/faults/sites.ts";
import { expectAccessible } from "./accessibility.ts";
import { leadership, serveMessages, trace, view } from "./scripted-page.ts";

const RTT_MS = { "eu:us": 80, "eu:ap-southeast-1": 240, "us:ap-southeast-1": 0.5 };
const FIVE = { eu: 2, us: 2, "ap-southeast-1": 1 };
const NINE = { eu: 3, us: 3, "ap-southeast-1": 3 };
const PROJECTOR = { width: 853, height: 480 };
const PHONE = { width: 390, height: 664 };

/** n1 has led in eu, until eu was isolated at 60 s. Then n4 has won. */
function lossOfEu(nodeSites: Map<string, string>): object[] {
  const roleOf = (id: string) => (id === "n4" ? "leader" : nodeSites.get(id) === "eu" ? "preCandidate" : "follower");
  const records = [...nodeSites.keys()].map((node) => ({ atMs: 0, node, view: view({ role: roleOf(node) }) }));
  const fault = amongNodes({ type: "partition", sides: [["eu"], ["us", "ap-southeast-1"]], holds: true }, nodeSites);
  const evidence = { campaign: "electionTimeout", askedMs: 12, silenceMs: 640, stops: [], missedBy: ["n3", "n5"] };
  const why = { previous: "n1", cause: "partition", final: true, evidence };
  const firstCommit = { atMs: 61_500, isDone: true };
  const alarm = { en: "The store has used up its quota.", zh: "存储已用完配额。" };
  return [
    leadership(1, { outageFromMs: 0, fromMs: 1000, untilMs: 61_000 }),
    leadership(4, { outageFromMs: 60_000, fromMs: 61_000, firstCommit, why }),
    trace(records),
    faultMark(1, fault, 60_000),
    { type: "alarms", alarms: [alarm] },
  ];
}

/** Runs in the page. Returns the texts that are too small, leave the ring or their area, or cover another text. */
function misplacedTexts(siteByNode: Record<string, string>): string[] {
  // The box of a text is larger than its letters.
  const SLACK_PX = 3;
  const boxOf = (element: Element) => element.getBoundingClientRect();
  const sharedPx = (a: DOMRect, b: DOMRect) => ({
    width: Math.min(a.right, b.right) - Math.max(a.left, b.left),
    height: Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top),
  });
  const texts = [
    ...document.querySelectorAll<SVGTextElement>("#ring :is(.role, .detail, .site text, .round-trip text)"),
  ];
  const isMisplaced = (text: SVGTextElement): boolean => {
    const site = siteByNode[text.parentElement.dataset.node];
    const inside = sharedPx(boxOf(text), boxOf(document.querySelector(site ? `.area[data-site=${site}]` : "#ring")));
    const covers = (other: Element) => Math.min(...Object.values(sharedPx(boxOf(text), boxOf(other)))) > SLACK_PX;
    return (
      Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a < 8.5 ||
      inside.width < boxOf(text).width - SLACK_PX ||
      inside.height < boxOf(text).height - SLACK_PX ||
      texts.some((other) => other.parentElement !== text.parentElement && covers(other))
    );
  };
  return texts.filter((text) => text.textContent !== "" && isMisplaced(text)).map((text) => text.textContent);
}

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")("a lost site (needs chromium)", () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser?.close());

  async function open(sizes: Record<string, number>, viewport = PROJECTOR, locale = "en-US", more: object[] = []) {
    const nodeSites = nodeSitesOf({ sites: sizes, rttMs: RTT_MS });
    const sites = Object.fromEntries(nodeSites);
    const url = await serveMessages([...lossOfEu(nodeSites), ...more], { sites, rttMs: RTT_MS, takesCommands: true });
    page = await browser.newPage({ viewport, locale, reducedMotion: "reduce" });
    onTestFinished(() => page.close());
    const commands: string[] = [];
    page.on("request", (request) => request.url().includes("/command") && commands.push(request.postData()));
    await page.goto(url);
    await page.locator(".site.lost").first().waitFor();
    return { sites, commands };
  }

  const texts = (selector: string) => expect.poll(() => page.locator(selector).allTextContents());

  test.each([
    ["five nodes on a projector", FIVE, PROJECTOR, "en-US"],
    ["five nodes on a phone", FIVE, PHONE, "en-US"],
    ["nine nodes on a projector", NINE, PROJECTOR, "en-US"],
    ["nine nodes on a phone, in Chinese", NINE, PHONE, "zh-CN"],
  ])("with %s, the areas hold their labels, and each pair has its round trip", async (_, sizes, viewport, locale) => {
    const { sites } = await open(sizes, viewport, locale);
    await texts(".site").toEqual([locale === "en-US" ? "eu · cut off" : "eu · 已失联", "us", "ap-southeast-1"]);
    await texts(".round-trip.cut").toEqual(["80 ms", "240 ms"]);
    await texts(".round-trip:not(.cut)").toEqual(["0.5 ms"]);
    await expect.poll(() => page.evaluate(misplacedTexts, sites)).toEqual([]);
  });

  test("beside an alarm on a projector, the card shows the lost site and the time without writes, also when scrolled", async () => {
    await open(FIVE);
    await texts("#notices .alarm").toHaveLength(1);
    const seen = () =>
      page.evaluate(() =>
        [...document.querySelectorAll("#why-headline li")].flatMap((chip) => {
          const { left, top, width, height } = chip.getBoundingClientRect();
          return chip === document.elementFromPoint(left + width / 2, top + height / 2) ? chip.textContent : [];
        }),
      );
    await expect.poll(seen).toEqual(["Site eu was cut off", "No writes for 1.5 s"]);
    await page.locator("#why").evaluate((card) => card.scrollTo(0, card.scrollHeight));
    expect(await seen()).toHaveLength(2);
    await page.getByRole("button", { name: "Earlier election" }).click();
    await texts("#why-headline li").toEqual([]);
  });

  test("the card names a site whose crash was in force, but not one whose restart was not recorded", async () => {
    const down = ["n3", "n4", "n5"].map((node) => ({ atMs: 50_000, node, status: "down" }));
    const ended = { ...faultMark(2, { type: "crash", nodes: ["n3", "n4"] }, 50_000), untilMs: 55_000 };
    await open(FIVE, PROJECTOR, "en-US", [trace(down), ended, faultMark(3, { type: "crash", nodes: ["n5"] }, 50_000)]);
    await texts("#why-headline .lost").toEqual(["Site eu was cut off", "Site ap-southeast-1 was down"]);
  });

  test("during a story, the card of a band stays while its buttons lead to the latest election", async () => {
    const story = { type: "story", name: "election", step: 0, scene: null, isBusy: true, failure: null };
    await open(FIVE, { width: 1280, height: 800 }, "en-US", [story]);
    await page.locator("#story").waitFor();
    await page.locator('#timeline [data-term="1"]').first().press("Enter");
    await page.getByRole("button", { name: "Later election" }).click();
    await texts("#why-title").toEqual(["Why n4 won term 4"]);
    expect(await page.locator("#why").isVisible()).toBe(true);
  });

  test("the badge of a replay stands above the titles of the sites", async () => {
    await open(FIVE);
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.locator("#replay-badge").waitFor();
    const badge = await page.locator("#replay-badge").boundingBox();
    for (const title of await page.locator(".site").all())
      expect((await title.boundingBox()).y).toBeGreaterThan(badge.y + badge.height - 2);
  });

  test("a site's title and its area open its menu, and the split of the network cuts off the leader's site", async () => {
    const { commands } = await open(FIVE, { width: 1280, height: 800 });
    await page.getByRole("button", { name: "us", exact: true }).press("Enter");
    await texts("#menu :is(h2, dd)").toEqual(["Site us", "n3, n4", "80 ms", "0.5 ms"]);
    await expectAccessible(page);
    await page.getByRole("button", { name: "Isolate for 15 s" }).click();
    const area = page.locator(".area[data-site=eu]");
    await area.click({ position: { x: 8, y: (await area.boundingBox()).height / 2 } });
    await page.getByRole("button", { name: "Crash its nodes" }).click();
    await page.getByRole("button", { name: "Split the network" }).click();
    await expect
      .poll(() => commands)
      .toEqual(["isolate us for 15s", "crash n1 n2", "partition us | ap-southeast-1 eu"]);
  });
});
