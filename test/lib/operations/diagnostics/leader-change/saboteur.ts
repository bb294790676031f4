/** A cluster whose leader can be made to inject a fault into itself, and the events that the cluster has emitted. */
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../../../../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../../../../src/lab/cluster/events.ts";
import { connectClient } from "../../../../../src/lib/client/session/connect.ts";
import type { CommandClient } from "../../../../../src/lib/client/session/session-client.ts";
import type { Why } from "../../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { STEADY, settledLeader } from "../../../../support/live-cluster.ts";
import { POLL } from "../../../../support/poll.ts";

type Is<E extends ClusterEvent> = (event: ClusterEvent) => event is E;

export class Sabotage {
  readonly events: ClusterEvent[] = [];
  readonly #checks = new Set<() => void>();
  readonly cluster: Promise<Cluster>;
  readonly #closes: (() => Promise<void>)[] = [];
  #nats = "";

  constructor(options: ClusterOptions = {}) {
    const stateMachine = fileURLToPath(new URL("machines/saboteur.mjs", import.meta.url));
    this.cluster = startCluster({
      size: 3,
      timing: STEADY,
      stateMachine,
      logLevel: "silent",
      ...options,
      onEvent: (event) => {
        this.events.push(event);
        if (event.type === "clusterStarted") this.#nats = event.nats;
        for (const check of [...this.#checks]) check();
      },
    });
    onTestFinished(async () => {
      await Promise.all(this.#closes.map((close) => close()));
      await (await this.cluster).close();
    });
  }

  /** Makes the leader inject the fault `what` into itself, and returns that leader and its term. */
  async harmLeader(what: string): Promise<Lead> {
    const cluster = await this.cluster;
    const { client, close } = await connectClient({ cluster: "graft", name: "saboteur", servers: [this.#nats] });
    this.#closes.push(close);
    await settledLeader(cluster);
    for (;;) {
      const lead = await leaderOf(cluster);
      // Use a linearizable read, because a deposed leader that has not noticed yet would answer a stale read.
      const { result } = await client.query(new TextEncoder().encode(`${lead.leader} ${what}`), "linearizable");
      // On a busy machine, another node may lead by now.
      if (new TextDecoder().decode(result) !== lead.leader) continue;
      if (/^(slow|fail)/.test(what)) this.#writeDuring(lead, client).catch(() => undefined);
      return lead;
    }
  }

  /**
   * Keeps writing until the term ends. A disk fault shows only on a write, and the first write may precede the fault.
   */
  async #writeDuring({ term }: Lead, client: CommandClient): Promise<void> {
    const cluster = await this.cluster;
    while ((await leaderOf(cluster)).term === term) await client.execute(new Uint8Array([1])).catch(() => undefined);
  }

  /** Starts one write, and does not wait for its answer. */
  async write(): Promise<void> {
    const { client, close } = await connectClient({ cluster: "graft", name: "saboteur", servers: [this.#nats] });
    void client.execute(new Uint8Array([1])).catch(() => undefined);
    this.#closes.push(close);
  }

  /** Sends one query, and does not wait for its answer. */
  async read(query: string): Promise<void> {
    const { client, close } = await connectClient({ cluster: "graft", name: "saboteur", servers: [this.#nats] });
    void client.query(new TextEncoder().encode(query), "linearizable").catch(() => undefined);
    this.#closes.push(close);
  }

  /** Waits until the node has recovered from its fault: it runs, follows a leader and answers. */
  async calm(node: string): Promise<void> {
    const cluster = await this.cluster;
    for (;;) {
      if (!cluster.node(node).running)
        await cluster
          .node(node)
          .restart()
          .catch(() => undefined);
      const report = await cluster
        .node(node)
        .report()
        .catch(() => null);
      const leads = await cluster.waitForLeader();
      const { commitIndex } = await cluster.node(leads).report();
      if (report?.leader != null && report.connected && report.commitIndex + 1 >= commitIndex) return;
    }
  }

  /** Resolves with the first matching event, past or future. */
  async event<E extends ClusterEvent>(is: Is<E>): Promise<E> {
    return this.#until(() => this.events.find(is));
  }

  /** Waits for a final `why` record of a term later than `term`, and returns it. */
  why(term: number): Promise<Why> {
    return this.#until(() => {
      const found = this.events.findLast((event) => event.type === "why" && event.why.term > term && event.why.final);
      return found?.type === "why" ? found.why : undefined;
    });
  }

  #until<T>(find: () => T | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      const check = (): void => {
        const found = find();
        if (found === undefined) return;
        clearTimeout(timer);
        this.#checks.delete(check);
        resolve(found);
      };
      const timer = setTimeout(() => {
        this.#checks.delete(check);
        reject(new Error(`not seen: ${JSON.stringify(this.events, null, 1)}`));
      }, POLL.timeout);
      this.#checks.add(check);
      check();
    });
  }
}

export interface Lead {
  readonly leader: string;
  readonly term: number;
}

/** Returns the leader and its term. */
export async function leaderOf(cluster: Cluster): Promise<Lead> {
  const leader = await cluster.waitForLeader();
  const { term } = await cluster.node(leader).report();
  return { leader, term };
}
