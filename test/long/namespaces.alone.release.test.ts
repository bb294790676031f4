/**
 * Five `graft node` processes and three nats-servers with default settings, each in a network namespace of its
 * own. Clients write, read and lock while nftables partitions the network, and then while the nodes are
 * restarted one at a time.
 */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect, onTestFailed, test } from "vitest";
import { currentNatsServer } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { GRAFT } from "../support/graft-cluster.ts";
import { testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";
import { createHosts, type Host, namespacesUnavailable, partition } from "./namespaces.ts";

const SERVERS = ["s1", "s2", "s3"];
const NODES = ["n1", "n2", "n3", "n4", "n5"];
const CLIENTS = join(import.meta.dirname, "namespace-clients.mjs");
const ROUNDS = 5;

const unavailable = namespacesUnavailable ?? missingTools("nats-server");
if (unavailable !== null) process.stderr.write(`The test with network namespaces is skipped: ${unavailable}\n`);

class Deployment {
  readonly hosts: readonly Host[];
  readonly servers: readonly Host[];
  readonly nodes: readonly Host[];
  readonly #folder: string;
  readonly #processes = new Map<Host, ChildProcess>();
  readonly #clients: ChildProcess;
  #lastCallId = 0;
  #output = "";

  constructor(hosts: readonly Host[], folder: string) {
    this.hosts = hosts;
    this.servers = hosts.filter(({ name }) => SERVERS.includes(name));
    this.nodes = hosts.filter(({ name }) => NODES.includes(name));
    this.#folder = folder;
    const stdio = ["ignore", "inherit", "inherit", "ipc"] as const;
    this.#clients = the(hosts.slice(-1)).namespace.spawn([process.execPath, CLIENTS], [...stdio]);
    this.#clients.setMaxListeners(0);
    onTestFailed(() => void process.stderr.write(this.#output));
  }

  urls(port = 4222): string[] {
    return this.servers.map(({ address }) => `nats://${address}:${port}`);
  }

  startServer(host: Host): void {
    const cluster = ["--cluster_name", "c", "--cluster", `nats://${host.address}:6222`];
    const routes = ["--routes", this.urls(6222).join()];
    this.#start(host, [currentNatsServer ?? "nats-server", "-a", host.address, "-m", "8222", ...cluster, ...routes]);
  }

  startNode(host: Host): void {
    const flags = ["--data", join(this.#folder, host.name), "--size", "5", "--nats", this.urls().join()];
    this.#start(host, [process.execPath, GRAFT, "node", ...flags, "--listen", `${host.address}:9464`]);
  }

  /** Sends SIGTERM, and returns the exit code. */
  async stop(host: Host): Promise<unknown> {
    const child = this.#processes.get(host);
    if (child === undefined || !child.kill("SIGTERM")) throw new Error(`${host.name} is not running`);
    return (await once(child, "close"))[0];
  }

  /** Calls a function of namespace-clients.mjs. */
  call<T>(name: string, ...args: unknown[]): Promise<T> {
    const id = ++this.#lastCallId;
    return new Promise((resolve, reject) => {
      const onMessage = (message: { id: number; value: T; error?: string }): void => {
        if (message.id !== id) return;
        this.#clients.off("message", onMessage);
        if (message.error === undefined) resolve(message.value);
        else reject(new Error(message.error));
      };
      this.#clients.on("message", onMessage).send({ id, name, args });
    });
  }

  get({ address }: Host, path: string, port = 9464): Promise<{ status: number; body: string }> {
    return this.call("get", `http://${address}:${port}${path}`);
  }

  async untilReady(nodes: readonly Host[], status = 200): Promise<void> {
    for (const node of nodes)
      await eventually(async () => expect(await this.get(node, "/readyz"), node.name).toMatchObject({ status }));
  }

  leader(): Promise<Host> {
    return eventually(async () => {
      const metrics = await Promise.all(this.nodes.map((node) => this.get(node, "/metrics")));
      return the(this.nodes.filter((_, at) => metrics[at]?.body.includes("\ngraft_is_leader 1\n")));
    });
  }

  serverOf(node: Host): Promise<Host> {
    return eventually(async () => {
      const lists = await Promise.all(this.servers.map((server) => this.get(server, "/connz", 8222)));
      return the(this.servers.filter((_, at) => lists[at]?.body.includes(`"graft-graft-${node.name}"`)));
    });
  }

  /** Waits until every worker of the clients, or at least one, has done some more rounds. */
  async progress(workers: "every" | "some"): Promise<void> {
    const before = await this.call<number[]>("rounds");
    await eventually(async () => {
      const done = (await this.call<number[]>("rounds")).map((rounds, at) => rounds - (before[at] ?? 0));
      expect(
        done[workers]((rounds) => rounds >= ROUNDS),
        `the workers have done ${done} rounds`,
      ).toBe(true);
    });
  }

  note(text: string, source = "test"): void {
    this.#output += `${Math.round(performance.now())} ${source}: ${text.trimEnd()}\n`;
  }

  #start(host: Host, command: readonly string[]): void {
    const child = host.namespace.spawn(command, ["ignore", "pipe", "pipe"]);
    for (const stream of [child.stdout, child.stderr]) stream?.on("data", (text) => this.note(`${text}`, host.name));
    this.#processes.set(host, child);
  }
}

function the(hosts: readonly Host[]): Host {
  const [host] = hosts;
  if (host === undefined || hosts.length > 1) throw new Error(`expected one host, found ${hosts.length}`);
  return host;
}

const except = (hosts: readonly Host[], ...others: Host[]): Host[] => hosts.filter((host) => !others.includes(host));

/**
 * Partitions a minority of the nodes from the rest, and then heals the partition. The health probes of the minority
 * must report live but not ready, the majority must keep serving, and afterwards all nodes must be ready again.
 */
async function cutOff(deployment: Deployment, minority: Host[], minorityServers: Host[]): Promise<void> {
  const { nodes, servers } = deployment;
  const side = [...minority, ...minorityServers];
  deployment.note(`cutting off ${side.map(({ name }) => name)}`);
  const heals = [await partition(side, except([...nodes, ...servers], ...side))];
  if (minorityServers.length > 0) heals.push(await partition(minorityServers, deployment.hosts.slice(-1)));
  await deployment.untilReady(minority, 503);
  if (minorityServers.length === 0)
    for (const node of minority)
      await eventually(async () => expect((await deployment.get(node, "/readyz")).body).toContain("disconnected"));
  for (const node of minority) expect((await deployment.get(node, "/livez")).status).toBe(200);
  await deployment.untilReady(except(nodes, ...minority));
  await deployment.progress("every");
  for (const heal of heals) await heal();
  await deployment.untilReady(nodes);
}

test.skipIf(unavailable !== null)(
  `network partitions lose no acknowledged write, and no call fails during a rolling restart that waits for /readyz${skipNoteFor(unavailable)}`,
  { timeout: 180_000 },
  async () => {
    const folder = await testFolder();
    const deployment = new Deployment(await createHosts([...SERVERS, ...NODES, "clients"]), folder);
    const { nodes, servers } = deployment;
    for (const server of servers) deployment.startServer(server);
    for (const node of nodes) deployment.startNode(node);
    await deployment.untilReady(nodes);
    await deployment.call("start", deployment.urls());
    await deployment.progress("every");

    // Cut the leader off from every NATS server.
    await cutOff(deployment, [await deployment.leader()], []);

    // Cut off the leader, its NATS server and one more node together from all other hosts.
    const leader = await deployment.leader();
    await cutOff(deployment, [leader, ...except(nodes, leader).slice(0, 1)], [await deployment.serverOf(leader)]);

    // Cut only the routes between the leader's NATS server and the other servers. Every client connection stays up, so
    // only the clients on the majority's side are served.
    const server = await deployment.serverOf(await deployment.leader());
    deployment.note(`cutting the routes of ${server.name}`);
    const heal = await partition([server], except(servers, server));
    await deployment.progress("some");
    await heal();
    await deployment.untilReady(nodes);
    await deployment.progress("every");

    await deployment.call("takeFailures");
    for (const node of nodes) {
      deployment.note(`restarting ${node.name}`);
      expect(await deployment.stop(node)).toBe(0);
      deployment.startNode(node);
      await deployment.untilReady([node]);
    }
    await deployment.progress("every");
    const { violations, writes } = await deployment.call<{ violations: string[]; writes: number }>("finish");
    expect(await deployment.call("takeFailures")).toEqual([]);
    expect(violations).toEqual([]);
    expect(writes).toBeGreaterThan(ROUNDS * 4);
    for (const node of nodes) expect((await deployment.get(node, "/metrics")).body).not.toMatch(/^graft_alarm.* 1$/m);
  },
);
