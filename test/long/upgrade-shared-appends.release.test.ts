/** Appends that are published once for all reach the followers of versions 0.2.0 and 0.3.0. */
import { testFollowersOf } from "./upgrade-shared-appends.ts";

testFollowersOf("0.2.0");
testFollowersOf("0.3.0");
