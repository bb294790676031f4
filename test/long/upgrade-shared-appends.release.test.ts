/** An append message that the leader publishes once for all followers reaches followers of releases 0.2.0 and 0.3.0. */
import { testFollowersOf } from "./upgrade-shared-appends.ts";

testFollowersOf("0.2.0");
testFollowersOf("0.3.0");
