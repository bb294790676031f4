/** A restarted node answers no stale read from the beginning of its log. */
import { expect, test } from "vitest";
import { byteStringOf } from "../../../../src/lib/store/keys/bytes.ts";
import { encodeQuery } from "../../../../src/lib/store/keys/format.ts";
import { type Simulation, simulated } from "../../client/simulated.ts";

type Node = Simulation["nodes"][number];

/** Returns the answers to a stale read, each as the index at which it was read or as an error code. */
function staleRead({ driver }: Node) {
  const answers: (number | string)[] = [];
  const query = encodeQuery({ type: "get", key: byteStringOf("key") });
  driver.application.request({ type: "read", consistency: "stale", query, store: { waitMs: 0 } }, (answer) =>
    answers.push(answer.type === "ok" ? answer.index : answer.code),
  );
  return answers;
}

async function restart(sim: Simulation, node: Node) {
  sim.environment.cluster.start(node);
  await sim.until(() => node.driver !== null);
}

test(
  "after all nodes have restarted, a stale read fails without a majority, and then shows what was applied before",
  simulated(async (sim) => {
    const revision = await sim.client().kv.put("key", "1");
    await sim.expectEqualStates();
    sim.stopAll();
    const [first, second] = sim.nodes;
    await restart(sim, first);
    const alone = staleRead(first);
    await sim.until(() => alone.length > 0);
    expect(alone).toEqual(["NOT_LEADER"]);

    await restart(sim, second);
    const reads = [];
    for (const endMs = sim.now + 3000; sim.now < endMs; await sim.sleep(5)) reads.push(staleRead(first));
    const indexes = reads.flat().filter((answer) => typeof answer === "number");
    expect(Math.min(...indexes)).toBeGreaterThanOrEqual(revision);

    second.die("kill");
    expect(staleRead(first)).toEqual([first.state.appliedIndex]);
  }),
);

test(
  "a node whose uncommitted entries the next leader has dropped answers stale reads by itself again",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await kv.put("key", "1");
    const old = await sim.leader();
    const heals = sim.nodes.map(({ id }) => sim.cut(old.id, id));
    for (let count = 0; count < 20; count++) old.driver.application.request({ type: "register" }, () => undefined);
    await sim.sleep(100);
    const { durableIndex } = old.state.log;
    old.die("kill");
    for (const heal of heals) heal();
    await sim.leader();
    await restart(sim, old);
    await sim.expectEqualStates();
    expect(sim.committed).toBeLessThan(durableIndex);
    sim.isolate(old.id);
    expect(staleRead(old)).toEqual([sim.committed]);
  }),
);
