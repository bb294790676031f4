// Makes the manual's pictures of the dashboard: a real cluster, in the replay of an election during a partition.
// The Chinese one needs a Chinese font, such as Debian's fonts-noto-cjk.
//   npm run picture
import { launchChromium } from "./chromium.mjs";
import { startDashboardCluster } from "./dashboard-cluster.mjs";
import { savePicture } from "./save-picture.mjs";

async function stage(page) {
  const click = (name) => page.getByRole("button", { name, exact: true }).click();
  const shown = (selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
  await click("Keep writing");
  await shown("#logs tr:last-child td:nth-child(6) .applied");
  await click("Crash the leader");
  await shown("#why", "died");
  await click("Heal all");
  await shown("#summary", "5 of 5");
  await shown("#logs tr:last-child .applied.term-2");
  await click("Split the network");
  await shown("#why", "was cut off");
  await page.locator("#toast:empty").waitFor({ state: "attached" });
  await click("Replay slowly");
  await page.locator("#ring:has([data-kind=voteResponse])", { hasText: /[12] of 5 votes/ }).waitFor();
  await click("Pause");
  await page.mouse.move(0, 0);
  await shown("#play", "Play slowly");
}

const browser = await launchChromium();
const cluster = await startDashboardCluster("--size", "5");
try {
  const page = await browser.newPage({ viewport: { width: 1400, height: 880 }, locale: "en-US", colorScheme: "light" });
  await page.goto(cluster.url);
  await stage(page);
  await savePicture(page, "docs/images/dashboard.webp");
  await page.locator("#language").click();
  await page.mouse.move(0, 0);
  await page.locator("#why", { hasText: "任期" }).waitFor();
  await savePicture(page, "docs/images/dashboard.zh-CN.webp");
} finally {
  await Promise.all([browser.close(), cluster.stop()]);
}
