/** Builds the bundles before the tests run, because the workers that tests start are loaded from dist/. */
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

export default function buildFirst(): void {
  execFileSync(process.execPath, [fileURLToPath(new URL("../../scripts/build.mjs", import.meta.url)), "--bundles"], {
    stdio: ["ignore", "inherit", "inherit"],
  });
}
