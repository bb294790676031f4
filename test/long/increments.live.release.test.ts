/** Many processes increment one key while the leader is killed again and again. */
import { describe, expect, test } from "vitest";
import { natsServerMissing, skipNote } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { Program } from "../support/program.ts";
import { repeats } from "../support/repeats.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["n1", "n2", "n3"];
const PROCESSES = repeats(4, 20);
const LEADER_KILLS = repeats(2, 20);
/** The number of increments between two kills of the leader. */
const ROUND = 100;

describe.skipIf(natsServerMissing)(`increments${skipNote}`, { timeout: repeats(180_000, 900_000) }, () => {
  test(`${PROCESSES} processes increment one key through ${LEADER_KILLS} leader kills, and the sum is exact`, async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "current")));
    await cluster.atNewestLevel(IDS);
    const { kv } = await cluster.connect();
    const options = JSON.stringify({ cluster: CLUSTER, servers: cluster.url, callTimeoutMs: 120_000 });
    const programs = Array.from({ length: PROCESSES }, () => new Program("test/long/incrementer.mjs", [options]));
    await Promise.all(programs.map((program) => program.shows("started")));
    const sum = async (): Promise<number> => Number((await kv.get("sum"))?.string());
    const oneRound = async (): Promise<void> => {
      const target = (await sum()) + ROUND;
      await eventually(async () => expect(await sum()).toBeGreaterThan(target));
    };

    for (let kills = 0; kills < LEADER_KILLS; kills++) {
      await oneRound();
      const leader = await cluster.leader();
      await cluster.node(leader).kill();
      await cluster.start(leader, "current");
      await cluster.caughtUp(leader);
    }
    await oneRound();

    expect(await Promise.all(programs.map((program) => program.kill("SIGTERM")))).toEqual(programs.map(() => 0));
    // Each call got a number of its own, and no number up to the sum is missing.
    const numbers = programs.flatMap(({ lines }): number[] => JSON.parse(lines.at(-1) ?? ""));
    expect(numbers.sort((a, b) => a - b)).toEqual(Array.from({ length: await sum() }, (_, at) => at + 1));
    expect(cluster.failures).toEqual([]);
  });
});
