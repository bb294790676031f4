/** Appends that are published once for all reach the followers of the oldest release. */
import { testFollowersOf } from "./upgrade-shared-appends.ts";

testFollowersOf("0.1.0");
