/** The page of `examples/seat-map.js` in Chromium. */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { CHROMIUM, launchChromium } from "../../scripts/chromium.mjs";
import { expectAccessible } from "../lab/dashboard/accessibility.ts";
import { startSeatMap } from "./seat-map.ts";

const PHONE = { width: 320, height: 568 };
const NOT_CURRENT = "This map is not current. Reconnecting…";

describe.skipIf(CHROMIUM === null && process.env.GRAFT_CI !== "1")("the seat map (needs chromium)", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchChromium();
  });
  afterAll(() => browser.close());

  async function open(address: string): Promise<Page> {
    const page = await browser.newPage({ viewport: PHONE });
    onTestFinished(() => page.close());
    await page.goto(address);
    await seat(page, "B3").waitFor();
    return page;
  }

  const seat = (page: Page, name: string) => page.getByRole("button", { name });
  const expectBookings = (page: Page, ...lines: string[]) =>
    expect.poll(() => page.getByRole("listitem").allTextContents()).toEqual(lines);
  const expectStatus = (page: Page, text: string) =>
    expect.poll(() => page.getByRole("status").textContent()).toBe(text);

  test("tells the winner and the loser of one seat apart, and keeps the focus", async () => {
    const { address } = await startSeatMap();
    const winner = await open(address);
    const loser = await open(address);
    const held = new Promise((resolve) => loser.route("**/seats/A1", resolve));
    await seat(loser, "A1").click();
    await seat(loser, "B2").focus();
    await seat(winner, "A1").dblclick();
    await expectBookings(winner, "A1 is booked for you.");
    await (await held).continue();
    await expectBookings(loser, "A1 was already taken.");
    await expect.poll(() => seat(loser, "A1").isDisabled()).toBe(true);
    expect(
      await loser.evaluate("[document.activeElement.textContent, document.body.scrollWidth <= innerWidth]"),
    ).toEqual(["B2", true]);
    await expectAccessible(winner);
  });

  test("does not call a booking taken whose answer was lost", async () => {
    const page = await open((await startSeatMap()).address);
    const unconfirmed = "A1 is not confirmed. It may or may not be booked for you.";
    for (const status of [503, 409]) {
      await page.route("**/seats/A1", (route) => route.fulfill({ status }));
      await Promise.all([page.waitForResponse("**/seats/A1"), seat(page, "A1").click()]);
      await expectBookings(page, unconfirmed);
    }
  });

  test("closes its stream while it is hidden, and catches up although a proxy answers 502 at first", async () => {
    const { address, book } = await startSeatMap();
    const page = await open(address);
    const setHidden = (value: boolean) =>
      page.evaluate(`Object.defineProperty(document, "hidden", { value: ${value}, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"))`);
    await Promise.all([page.waitForEvent("requestfailed"), setHidden(true)]);
    await expectStatus(page, NOT_CURRENT);
    await book("A2");
    await page.route("**/seats", (route) => route.fulfill({ status: 502 }), { times: 1 });
    await setHidden(false);
    await expectStatus(page, "");
    expect(await seat(page, "A2").isDisabled()).toBe(true);
  });

  test("says that the map is not current while the web server is frozen", async () => {
    const { address, program } = await startSeatMap();
    const page = await open(address);
    await page.clock.install();
    await page.reload();
    await expectStatus(page, "");
    program.signal("SIGSTOP");
    await page.clock.fastForward(26_000);
    await expectStatus(page, NOT_CURRENT);
    program.signal("SIGCONT");
    await expectStatus(page, "");
  });

  test("says that the map is not current while the web server cannot reach the cluster", async () => {
    const { address, cluster } = await startSeatMap();
    const page = await open(address);
    await cluster.node("n1").crash();
    await expectStatus(page, NOT_CURRENT);
    await cluster.node("n1").restart();
    await expectStatus(page, "");
  });
});
