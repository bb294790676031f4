/** The NATS server stops and restarts: the leader steps down, and the cluster recovers. */
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { eventually } from "../support/eventually.ts";

/** Records the cluster's events, and lets a test wait for a future one. */
class Events {
  readonly all: ClusterEvent[] = [];
  readonly #waits = new Set<(event: ClusterEvent) => void>();

  handle(event: ClusterEvent): void {
    this.all.push(event);
    for (const check of [...this.#waits]) check(event);
  }

  next<T extends ClusterEvent>(matches: (event: ClusterEvent) => event is T): Promise<T> {
    return new Promise((resolve) => {
      const check = (event: ClusterEvent): void => {
        if (!matches(event)) return;
        this.#waits.delete(check);
        resolve(event);
      };
      this.#waits.add(check);
    });
  }
}

type Change<T extends ClusterEvent["type"]> = Extract<ClusterEvent, { type: T }>;
const leads = (event: ClusterEvent): event is Change<"leaderChange"> => event.type === "leaderChange";
const resigns = (event: ClusterEvent): event is Change<"stateChange"> =>
  event.type === "stateChange" && event.from === "leader";

/**
 * Returns the leader that all nodes follow, or null. Until all follow a new leader, it may still be deposed by an
 * election that was already under way.
 */
async function followedByAll(cluster: Cluster): Promise<{ node: string; term: number } | null> {
  const [first, ...others] = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).report()));
  if (first === undefined || first.leader === null) return null;
  const { leader, term } = first;
  return others.every((one) => one.leader === leader && one.term === term) ? { node: leader, term } : null;
}

test("a leader that loses NATS steps down, and one leader is elected within three terms after the server returns", async () => {
  const first = await startBroker();
  const { port, url } = first;
  const events = new Events();
  const elected = events.next(leads);
  const cluster = await startCluster({
    size: 3,
    nats: [url],
    logLevel: "silent",
    onEvent: (event) => events.handle(event),
  });
  onTestFinished(() => cluster.close());
  await elected;
  let broker = first;
  for (let outage = 1; outage <= 5; outage++) {
    const { node, term } = await eventually(
      async () => (await followedByAll(cluster)) ?? expect.fail("the nodes follow no common leader"),
    );
    const resigned = events.next(resigns);
    await broker.close();
    expect(await resigned).toMatchObject({ node, to: "follower", term, cause: "disconnected" });
    const again = events.next(leads);
    broker = await startBroker({ port });
    const next = await again;
    expect(next.term - term).toBeGreaterThanOrEqual(1);
    expect(next.term - term).toBeLessThanOrEqual(3);
  }
  const terms = events.all.filter(leads).map((event) => event.term);
  expect(new Set(terms).size).toBe(terms.length);
  onTestFinished(() => broker.close());
}, 60_000);
