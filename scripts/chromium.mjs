// Starts the Chromium on PATH for the dashboard's tests, its picture and its measurement.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The headless shell comes first. It has no windows to draw, so a new page takes about a third of the CPU time. */
const NAMES = ["chromium-headless-shell", "chromium", "chromium-browser"];

const FOLDERS = (process.env.PATH ?? "").split(delimiter);

/** The path of Chromium, or null if there is none. */
export const CHROMIUM =
  NAMES.flatMap((name) => FOLDERS.map((folder) => join(folder, name))).find((path) => existsSync(path)) ?? null;

/** With these flags, the browser needs no graphics card and makes no requests of its own. */
const FLAGS = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** Returns a Playwright browser. */
export async function launchChromium() {
  if (CHROMIUM === null) throw new Error("There is no chromium on PATH. On Debian, run: apt-get install chromium");
  const { chromium } = await import("playwright-core");
  return chromium.launch({ executablePath: CHROMIUM, args: FLAGS });
}
