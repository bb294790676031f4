/** The rolling upgrade from the latest release. */
import { LATEST_RELEASE } from "../../scripts/releases.mjs";
import { testUpgradeFrom } from "./upgrade-namespaces.ts";

testUpgradeFrom(LATEST_RELEASE);
