/** Reads the files of the page, which the build writes to dist/dashboard. */
import { readFileSync } from "node:fs";

const ASSETS = new URL(import.meta.url.endsWith(".ts") ? "../../../dist/dashboard/" : "./dashboard/", import.meta.url);

export const readAsset = (name: string): string => readFileSync(new URL(name, ASSETS), "utf8");
