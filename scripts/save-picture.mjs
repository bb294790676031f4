// Saves what a page shows as a picture for the manual.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./project.mjs";

const BYTES_MAX = 100_000;
const QUALITIES = [80, 75, 70, 60];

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

export async function savePicture(page, path) {
  const bytes = await capture(page);
  writeFileSync(join(ROOT, path), bytes);
  process.stdout.write(`Wrote ${path} (${bytes.length} bytes).\n`);
}
