// Makes the manual's pictures of the dashboard, on real clusters: the replay of an election during a partition, and a
// lost region. The Chinese ones need a Chinese font, such as Debian's fonts-noto-cjk.
//   npm run picture
//   node scripts/dashboard-picture.mjs regions   only that picture, after a build
import { launchChromium } from "./chromium.mjs";
import { startDashboardCluster } from "./dashboard-cluster.mjs";
import { savePicture } from "./save-picture.mjs";

const REGIONS = ["--sites", "eu=2,us=2,asia=1", "--rtt", "eu:us=80ms,eu:asia=150ms,us:asia=150ms"];
/** On a busy host, the default timing can raise an alarm, which would stand in the picture. */
const REGION_TIMING = ["--election-timeout", "2000-4000"];

const controlsOf = (page) => ({
  click: (name) => page.getByRole("button", { name, exact: true }).click(),
  shown: (selector, hasText) => page.locator(selector, { hasText }).first().waitFor(),
});

async function stageElection(page) {
  const { click, shown } = controlsOf(page);
  await click("Keep writing");
  await shown("#logs tr:last-child td:nth-child(6) .applied");
  await click("Crash the leader");
  await shown("#why", "died");
  await click("Heal all");
  await shown("#summary", "5 of 5");
  await shown("#logs tr:last-child .applied:not(.term-1)");
  await click("Split the network");
  await shown("#why", "was cut off");
  await page.locator("#toast:empty").waitFor({ state: "attached" });
  await click("Replay slowly");
  await page.locator("#ring:has([data-kind=voteResponse])", { hasText: /[12] of 5 votes/ }).waitFor();
  await click("Pause");
  await shown("#play", "Play slowly");
}

async function stageLostRegion(page) {
  const { click, shown } = controlsOf(page);
  // A message in flight could cover a round trip.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await shown("#summary", "leads");
  await click("Keep writing");
  if (!(await page.locator("#summary").innerText()).includes("n1 leads")) {
    await page.locator("#ring [data-node=n1]").click();
    await click("Make leader");
  }
  await shown("#summary", "n1 leads");
  await shown("#logs tr:last-child td:nth-child(6) .applied");
  await click("Split the network");
  await shown("#why-headline", /cut offNo writes for \d/);
  await page.locator("#toast:empty").waitFor({ state: "attached" });
  await page.locator("#why", { hasNotText: "may still change" }).waitFor();
}

/** Stages a cluster of `flags`, and saves its picture in both languages. */
async function takePictures(browser, name, { flags, stage }) {
  const cluster = await startDashboardCluster(...flags);
  try {
    const page = await browser.newPage({
      viewport: { width: 1400, height: 880 },
      locale: "en-US",
      colorScheme: "light",
    });
    await page.goto(cluster.url);
    await stage(page);
    await page.mouse.move(0, 0);
    await savePicture(page, `docs/images/${name}.webp`);
    await page.locator("#language").click();
    await page.mouse.move(0, 0);
    await page.locator("#why", { hasText: "任期" }).waitFor();
    await savePicture(page, `docs/images/${name}.zh-CN.webp`);
    await page.close();
  } finally {
    await cluster.stop();
  }
}

const PICTURES = {
  dashboard: { flags: ["--size", "5"], stage: stageElection },
  regions: { flags: [...REGIONS, ...REGION_TIMING], stage: stageLostRegion },
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES);
const browser = await launchChromium();
try {
  for (const name of names) await takePictures(browser, name, PICTURES[name]);
} finally {
  await browser.close();
}
