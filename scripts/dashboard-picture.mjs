// Makes docs/images/dashboard.webp: the dashboard of a real cluster, in the replay of an election during a partition.
//   npm run picture
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { launchChromium } from "./chromium.mjs";
import { startDashboardCluster } from "./dashboard-cluster.mjs";
import { ROOT } from "./project.mjs";

const BYTES_MAX = 80_000;
const QUALITIES = [80, 75, 70, 60];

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
  await shown("#ring [data-kind=voteResponse]");
  await page.waitForTimeout(500);
  await click("Pause");
  await page.mouse.move(0, 0);
  await shown("#play", "Play slowly");
}

/** Playwright has no WebP, so the picture comes from Chromium directly, at the best quality that fits. */
async function capture(page) {
  const session = await page.context().newCDPSession(page);
  for (const quality of QUALITIES) {
    const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality });
    const bytes = Buffer.from(data, "base64");
    if (bytes.length < BYTES_MAX) return bytes;
  }
  throw new Error(`The picture has more than ${BYTES_MAX} bytes at every quality.`);
}

const browser = await launchChromium();
const cluster = await startDashboardCluster("--size", "5");
try {
  const page = await browser.newPage({ viewport: { width: 1400, height: 880 }, locale: "en-US", colorScheme: "light" });
  await page.goto(cluster.url);
  await stage(page);
  const bytes = await capture(page);
  writeFileSync(join(ROOT, "docs/images/dashboard.webp"), bytes);
  process.stdout.write(`Wrote docs/images/dashboard.webp (${bytes.length} bytes).\n`);
} finally {
  await Promise.all([browser.close(), cluster.stop()]);
}
