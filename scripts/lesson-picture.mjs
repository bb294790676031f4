// Makes the manual's pictures of a lesson: the step of Figure 8 in which an entry is on a majority and not committed.
// The Chinese one needs a Chinese font, such as Debian's fonts-noto-cjk.
//   npm run picture
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { launchChromium } from "./chromium.mjs";
import { LESSONS_PAGE } from "./lessons.mjs";
import { ROOT } from "./project.mjs";
import { savePicture } from "./save-picture.mjs";

const STEP = `${pathToFileURL(join(ROOT, "dist", LESSONS_PAGE))}#figure-8/8`;
const PICTURES = { "en-US": "docs/images/lesson.webp", "zh-CN": "docs/images/lesson.zh-CN.webp" };

const browser = await launchChromium();
try {
  for (const [locale, path] of Object.entries(PICTURES)) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 740 }, locale, colorScheme: "light" });
    await page.goto(STEP);
    await page.locator("#step[data-resting]").waitFor();
    await savePicture(page, path);
  }
} finally {
  await browser.close();
}
