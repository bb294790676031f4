/** Nodes whose users may subscribe to their own inbox prefix only. */
import { expect, onTestFinished, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { encodeCommand } from "../../src/lib/store/keys/format.ts";
import { QUICK, testFolder } from "../support/live-cluster.ts";
import { natsServerMissing, skipNote } from "./servers.ts";

const user = (name: string): string =>
  `{ user: ${name}, password: pw, permissions: { subscribe: ["graft.>", "graft-alive.>", "$SRV.>", "in.${name}.>"] } }`;

test.skipIf(natsServerMissing)(
  `startNode and startCluster replace {node} in inboxPrefix with the node's id${skipNote}`,
  async () => {
    const server = await startNatsServer({
      configuration: `authorization { users: [${user("n1")}, ${user("app")}] }\n`,
    });
    onTestFinished(() => server.close());
    const nats = { servers: server.url, user: "{node}", pass: "pw", inboxPrefix: "in.{node}" };
    const value = new Uint8Array(1);
    const own = async (name: string) => ({
      cluster: { name, size: 1 },
      id: "n1",
      dataDir: await testFolder(),
      nats,
      timing: QUICK,
    });

    const node = await startNode(await own("single"));
    onTestFinished(() => node.close());
    await node.propose(encodeCommand({ type: "put", key: "a", value }));

    const elected = await startNode({ ...(await own("elected")), protocol: "graft" });
    await elected.close();

    const cluster = await startCluster({ name: "whole", size: 1, nats, timing: QUICK });
    onTestFinished(() => cluster.close());
    const kv = await connectKv({ ...nats, user: "app", inboxPrefix: "in.app", cluster: "whole", name: "app" });
    onTestFinished(() => kv.close());
    await expect(kv.client.put("a", value)).resolves.toBeDefined();
  },
);
