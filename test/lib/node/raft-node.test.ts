/** `RaftNode` over a fake engine and a fake client. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { GraftError } from "../../../src/lib/errors.ts";
import { RaftNode, type RaftNodeDeps } from "../../../src/lib/node/raft-node.ts";

test("a leave that is refused while the node's client still drains rejects only the call of close", async () => {
  const unhandled: unknown[] = [];
  const record = (reason: unknown): void => void unhandled.push(reason);
  process.on("unhandledRejection", record);
  onTestFinished(() => void process.off("unhandledRejection", record));
  const engine = {
    guard: { jobs: [], drain: async () => undefined },
    leave: () => Promise.reject(new GraftError("LAST_VOTER", "n1 is the last voter")),
    shutDown: async () => undefined,
  };
  const usedGraft = { jobs: [], beginDrain: () => undefined, shutDown: () => turn() };
  const client = { usedGraft, stop: () => undefined, close: async () => undefined };
  const node = new RaftNode({ id: "n1", clusterName: "zy", engine, client } as unknown as RaftNodeDeps);
  await expect(node.close({ leave: true })).rejects.toMatchObject({ code: "LAST_VOTER" });
  expect([node.state, unhandled]).toEqual(["stopped", []]);
});
