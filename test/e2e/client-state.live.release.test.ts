/** How a client reports its connection state, for `node.client` and for `connect`, over real connections. */
import { connect as connectNats } from "nats";
import { expect, onTestFinished, test, vi } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { connect } from "../../src/lib/client/connect.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

async function ownBroker() {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  return broker;
}

function statesOf(graft: Graft) {
  const states: string[] = [];
  graft.on("state", ({ state, cause }) => states.push(`${state} ${cause?.code}`));
  return states;
}

test("node.client can ping the cluster, and reports the loss of NATS to its listeners and in the node's log", async () => {
  const broker = await ownBroker();
  const lines: string[] = [];
  const node = await startNode({
    id: "n1",
    cluster: { name: "graft", size: 1 },
    nats: { servers: broker.url },
    dataDir: await testFolder(),
    thread: "same",
    timing: STEADY,
    onLog: (line: string) => lines.push(line),
  } as const);
  onTestFinished(() => node.close());
  await eventually(() => node.client.ping());
  const states = statesOf(node.client);
  await broker.close();
  await expect.poll(() => node.client.state === "disconnected").toBe(true);
  await node.close();
  expect(states).toEqual(["disconnected NATS_LOST", "closed CLIENT_CLOSED"]);
  expect(lines.join()).toContain("the client has no connection to NATS");
});

test("a client stays disconnected, with the cause NATS_CLOSED, after the application closes the NATS connection that it passed in", async () => {
  const connection = await connectNats({ servers: (await ownBroker()).url });
  const graft = await connect({ cluster: "graft", connection });
  onTestFinished(() => graft.close());
  const states = statesOf(graft);
  await connection.close();
  await expect.poll(() => states.at(-1)).toBe("disconnected NATS_CLOSED");
  await expect(graft.ping()).rejects.toMatchObject({ code: "NATS_CLOSED" });
});

test("a watch with a misspelt cluster name causes a process warning that gives the name", async () => {
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => emitWarning.mockRestore());
  const graft = await connect({ cluster: "garft", servers: (await ownBroker()).url });
  onTestFinished(() => graft.close());
  void graft.kv.watch().next();
  await expect.poll(() => emitWarning.mock.calls.length > 0).toBe(true);
  expect(emitWarning.mock.calls).toEqual([
    [expect.stringMatching(/cluster garft .* check its name/), { type: "GraftWarning", code: "NO_LEADER" }],
  ]);
});
