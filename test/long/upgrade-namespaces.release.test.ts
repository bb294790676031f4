/** The rolling upgrade from each earlier release that has namespaces. */
import { releasesSince } from "../../scripts/releases.mjs";
import { testUpgradeFrom } from "./upgrade-namespaces.ts";

for (const release of releasesSince("0.3.0").slice(0, -1)) testUpgradeFrom(release);
