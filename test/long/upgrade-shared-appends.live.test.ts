/** An append message that the leader publishes once for all followers reaches followers that run the oldest release. */
import { testFollowersOf } from "./upgrade-shared-appends.ts";

testFollowersOf("0.1.0");
