/** Waits for a whole default TTL, so it stands apart from `coordination-examples.live.release.test.ts`. */
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY } from "../support/live-cluster.ts";
import { skipOnWindows } from "../support/platform.ts";
import { Program } from "../support/program.ts";

test("when the working replica of leader-election.js is killed, another takes over with a higher token", async (context) => {
  skipOnWindows(context, "signals");
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const { kv } = await cluster.connect();
  const NATS_URL = (await cluster.access()).nats.servers.join();
  const worker = async () => (await kv.get("mailer/last-worker"))?.string();
  const tokenOf = ({ lines }: Program) => Number(/fencing token (\d+)/.exec(lines.join("\n"))?.[1]);

  const bob = new Program("examples/leader-election.js", ["bob"], { NATS_URL });
  await expect.poll(worker).toBe("bob");
  const carol = new Program("examples/leader-election.js", ["carol"], { NATS_URL });
  await carol.shows("the leader is bob");
  await bob.kill("SIGKILL");
  await expect.poll(() => tokenOf(carol)).toBeGreaterThan(tokenOf(bob));
  await expect.poll(worker).toBe("carol");
  expect(await carol.kill("SIGTERM")).toBe(0);
});
