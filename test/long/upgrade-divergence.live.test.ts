/**
 * Upgraded nodes compare the results of their state machines to detect divergence. This must work under the NATS
 * permissions of release 0.1.0, and must not disturb a node that still runs that release.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { connectClient } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

const RELEASED_CONFIGURATION = new URL("../released/fixtures/nats-server-2ca22b8.conf", import.meta.url);

const machineThatAnswers = (answer: string): string => `export const createStateMachine = () => ({
  apply: () => Buffer.from("${answer}"),
  query: () => Buffer.alloc(0),
  snapshot: () => [],
  restore: async () => {},
});`;

describe.skipIf(releasedMissing)(`in a cluster where one node still runs release 0.1.0${releasedSkipNote}`, () => {
  beforeAll(() => distOf("0.1.0"), 180_000);

  test("the two upgraded nodes detect that their state machines have diverged, and the old node is not disturbed", {
    timeout: 60_000,
  }, async () => {
    const folder = await testFolder();
    const write = (name: string, content: string): string => {
      writeFileSync(join(folder, name), content, { mode: 0o600 });
      return join(folder, name);
    };
    const cluster = await MixedCluster.open(RELEASED_CONFIGURATION);
    const clusterKeyFile = write("cluster.keys", "ab".repeat(32));
    await Promise.all(
      ["n1", "n2", "n3"].map((id) => {
        const stateMachine = write(`${id}.mjs`, machineThatAnswers(id));
        return cluster.start(id, id === "n3" ? "0.1.0" : "current", { clusterKeyFile, stateMachine });
      }),
    );
    const options = { ...cluster.login("client"), cluster: CLUSTER, name: "test", callTimeoutMs: 30_000 };
    const { client, close } = await connectClient(options);
    onTestFinished(close);
    const { index } = await client.execute(Buffer.from("anything"));

    for (const id of ["n1", "n2"])
      await eventually(() => {
        const alarms = cluster.node(id).log.flatMap((line) => JSON.parse(line).divergence ?? []);
        expect(alarms).toMatchObject(["n1", "n2"].map((node) => ({ node, index, isOutvoted: false })));
      });
    expect((await cluster.node("n3").call("report")).traffic).toMatchObject({ malformed: 0, unauthenticated: 0 });
    expect(cluster.node("n3").log).toEqual([]);
  });
});
