/** Schedules and shards of the current client beside replicas of the latest release. */
import { beforeAll } from "vitest";
import { LATEST_RELEASE } from "../../scripts/releases.mjs";
import { releasedLibrary, releasedMissing } from "./released.ts";
import { testSchedulesBeside, testShardsBeside } from "./upgrade-jobs.ts";

beforeAll(async () => {
  if (!releasedMissing) await releasedLibrary(LATEST_RELEASE);
});

testSchedulesBeside([LATEST_RELEASE]);
testShardsBeside([LATEST_RELEASE]);
