/**
 * Followers that run an old release accept an append message that the leader publishes once for all of them, under the
 * NATS permissions of the first release.
 */
import { beforeAll, describe, expect, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { distOf, type Release, releasedMissing, releasedSkipNote } from "./released.ts";
import { MixedCluster } from "./upgrade-cluster.ts";

const RELEASED_CONFIGURATION = new URL("../released/fixtures/nats-server-2ca22b8.conf", import.meta.url);
const VALUE = Buffer.alloc(128 * 1024);

export function testFollowersOf(release: Release): void {
  describe.skipIf(releasedMissing)(`with followers that run the old release ${release}${releasedSkipNote}`, () => {
    beforeAll(() => distOf(release), 180_000);

    test("both followers apply a large value that the current leader has published only once", {
      timeout: 60_000,
    }, async () => {
      const cluster = await MixedCluster.open(RELEASED_CONFIGURATION);
      const followers = ["n2", "n3"];
      await Promise.all([cluster.start("n1", "current"), ...followers.map((id) => cluster.start(id, release))]);
      const { kv } = await cluster.connect();
      const trafficOf = async (id: string) => (await cluster.node(id).call("report")).traffic;
      await eventually(async () => {
        await cluster.makeLeader("n1");
        const before = await trafficOf("n1");
        await kv.put("key", VALUE);
        for (const id of followers) await cluster.caughtUp(id);
        const after = await trafficOf("n1");
        expect(Math.floor((after.bytesSent - before.bytesSent) / VALUE.length)).toBe(1);
      });
      for (const id of followers) expect(await trafficOf(id)).toMatchObject({ malformed: 0, misaddressed: 0 });
      expect(cluster.failures).toEqual([]);
    });
  });
}
