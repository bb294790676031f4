/**
 * A real cluster with sites: one nats-server for each, whose routes pass through delaying proxies, and nodes that
 * connect to their own site's server.
 */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, connect as connectSocket, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { connect, startNode } from "../../src/index.ts";
import { openAccounts, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { nodeSitesOf, rttBetween, type SiteLayout, siteNamesOf } from "../../src/lab/faults/sites.ts";
import { freePort } from "../support/free-port.ts";

/** A TCP proxy on loopback. It delays each direction, and can hold everything, as a silent network does. */
class ProxyLink {
  port = 0;
  readonly #sockets = new Set<Socket>();
  #open: Promise<void> = Promise.resolve();
  #isRefusing = false;
  release = (): void => undefined;

  static async to(port: number, delayMs: number): Promise<ProxyLink> {
    const link = new ProxyLink();
    const server = createServer({ noDelay: true }, (near) => {
      if (link.#isRefusing) return void near.destroy();
      const far = connectSocket({ port, host: "127.0.0.1", noDelay: true });
      link.#carry(near, far, delayMs);
      link.#carry(far, near, delayMs);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    link.port = (server.address() as AddressInfo).port;
    onTestFinished(() => {
      link.refuse();
      server.close();
    });
    return link;
  }

  hold(): void {
    this.#open = new Promise((resolve) => {
      this.release = resolve;
    });
  }

  /** Ends all connections, and each later one. */
  refuse(): void {
    this.#isRefusing = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  #carry(from: Socket, to: Socket, delayMs: number): void {
    let previous: Promise<unknown> = Promise.resolve();
    const inOrder = (deliver: () => void): void => {
      previous = Promise.all([previous, delayMs > 0 && sleep(delayMs)])
        .then(() => this.#open)
        .then(deliver);
    };
    this.#sockets.add(from);
    from.on("data", (chunk) => inOrder(() => to.write(chunk)));
    from.on("close", () => inOrder(() => to.destroySoon()));
    from.on("error", () => undefined);
  }
}

async function startServers(layout: SiteLayout) {
  const accounts = openAccounts();
  // Servers tell each other the addresses of their routes. One that refuses all keeps them from bypassing the proxies.
  const nowhere = await ProxyLink.to(0, 0);
  nowhere.refuse();
  const servers = new Map<string, { readonly port: number; readonly routePort: number }>();
  const routes: { readonly sites: readonly string[]; readonly link: ProxyLink }[] = [];
  for (const site of siteNamesOf(layout)) {
    const urls: string[] = [];
    for (const [other, { routePort }] of servers) {
      const link = await ProxyLink.to(routePort, rttBetween(layout, site, other) / 2);
      routes.push({ sites: [site, other], link });
      urls.push(`"nats://127.0.0.1:${link.port}"`);
    }
    const routePort = await freePort();
    const cluster = [
      "name: graft",
      `listen: "127.0.0.1:${routePort}"`,
      `advertise: "127.0.0.1:${nowhere.port}"`,
      "no_advertise: true",
      `routes: [${urls.join(", ")}]`,
    ];
    const configuration = `server_name: ${site}\ncluster {\n${cluster.join("\n")}\n}\n${accounts}`;
    const server = await startNatsServer({ configuration });
    onTestFinished(() => server.close());
    servers.set(site, { port: server.port, routePort });
  }
  return { servers, routes };
}

/** Everything ends with the test. */
export async function startRoutedSites(layout: SiteLayout, timing: object) {
  const { servers, routes } = await startServers(layout);
  const folder = mkdtempSync(join(tmpdir(), "graft-sites-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const places = nodeSitesOf(layout);
  const uplinks = new Map<string, ProxyLink>();
  const started = [...places].map(async ([id, site]) => {
    const uplink = await ProxyLink.to(servers.get(site).port, 0);
    uplinks.set(id, uplink);
    const node = await startNode({
      cluster: { name: "graft", size: places.size },
      nats: { servers: [`nats://127.0.0.1:${uplink.port}`] },
      dataDir: join(folder, id),
      id,
      timing,
      logLevel: "silent",
    });
    return [id, node] as const;
  });
  const nodes = new Map(await Promise.all(started));
  onTestFinished(async () => void (await Promise.all([...nodes.values()].map((node) => node.close()))));
  return {
    node: (id: string) => nodes.get(id),
    onStateChange(listener: (id: string, to: string) => void) {
      for (const [id, node] of nodes) node.on("stateChange", ({ to }) => listener(id, to));
    },
    async connect(site: string, options: object) {
      const url = `nats://127.0.0.1:${servers.get(site).port}`;
      const client = await connect({ cluster: "graft", servers: [url], ...options });
      onTestFinished(() => client.close());
      return client;
    },
    async isolate(site: string) {
      for (const { sites, link } of routes) if (sites.includes(site)) link.hold();
    },
    disconnect: async (id: string) => uplinks.get(id).refuse(),
    async heal() {
      for (const { link } of routes) link.release();
    },
  };
}
