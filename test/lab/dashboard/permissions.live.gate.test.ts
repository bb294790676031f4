/** What `graft dashboard` shows under the permissions of a real NATS server, and what it says it cannot see. */
import { expect, onTestFinished, test } from "vitest";
import { thisProcess } from "../../../src/cli/framework/this-process.ts";
import { attachDashboard } from "../../../src/lab/dashboard/attached.ts";
import { type OperatorOptions, openOperatorChannel } from "../../../src/lib/operations/operator/channel.ts";
import { REAL_SERVERS } from "../../conformance/servers.ts";
import { clusterUnder, EXAMPLE, exampleWithout } from "../../lib/operations/operator/cluster-under.ts";
import { followDashboard } from "./stream.ts";

const executable = REAL_SERVERS.find((server) => server.executable !== null)?.executable ?? null;

async function dashboardOf(options: OperatorOptions) {
  const channel = await openOperatorChannel(options);
  onTestFinished(() => channel.close());
  const { url, close } = await attachDashboard(channel, thisProcess, { port: 0, language: "en" });
  onTestFinished(close);
  return followDashboard(url);
}

test.skipIf(executable === null)(
  "the dashboard shows everything to the operator's NATS user without the cluster key, and nothing to a client's NATS user",
  async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    const [operator, client] = await Promise.all([dashboardOf(as("admin")), dashboardOf(as("client"))]);
    await expect.poll(() => operator.model.leaderships[0]?.why?.cause).toBe("firstElection");
    await expect.poll(() => operator.nodes().map(({ view }) => view?.terms.length)).toEqual([1, 1, 1]);
    await expect.poll(() => operator.model.store?.store.keyCount).toBe(0);
    expect(operator.model.about?.blindSpots).toEqual([]);
    await expect.poll(() => client.model.about?.blindSpots).toEqual(["permission"]);
    expect([client.nodes(), client.model.store]).toEqual([[], null]);
  },
);

test.skipIf(executable === null)(
  "if NATS forbids the nodes' events, the dashboard says so, and still shows the nodes' roles",
  async () => {
    const { as } = await clusterUnder(exampleWithout(".events.*"), executable);
    const { model, nodes } = await dashboardOf(as("admin"));
    await expect
      .poll(() =>
        nodes()
          .map(({ view }) => view?.role)
          .sort(),
      )
      .toEqual(["follower", "follower", "leader"]);
    await expect.poll(() => model.about?.blindSpots).toEqual(["events"]);
  },
);
