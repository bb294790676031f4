/** Starts `examples/seat-map.js` beside a cluster of one node. */
import { expect, onTestFinished } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY } from "../support/live-cluster.ts";
import { Program } from "../support/program.ts";

export async function startSeatMap() {
  const stateMachine = new URL("../../examples/seat-map-machine.js", import.meta.url);
  const cluster = await startCluster({ size: 1, stateMachine, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  const NATS_URL = (await cluster.access()).nats.servers.join();
  const program = new Program("examples/seat-map.js", [], { NATS_URL, PORT: "0" });
  const address = await eventually(() => program.lines[0] ?? expect.fail("the server does not listen"));
  const book = async (seat: string) => (await fetch(`${address}/seats/${seat}`, { method: "POST" })).status;
  return { cluster, program, address, book };
}
