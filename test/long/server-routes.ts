/**
 * Three nats-servers that are joined by routes. A test can kill each one, restart it on its ports, and list its
 * clients.
 */
import { type NatsServer, openAccounts, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { freePort } from "../support/free-port.ts";

class RoutedServer {
  readonly url: string;
  readonly #port: number;
  readonly #monitorPort: number;
  readonly #configuration: string;
  readonly #executable: string;
  #server: NatsServer | null = null;

  constructor(executable: string, ports: { readonly port: number; readonly monitorPort: number }, settings: string) {
    this.url = `nats://127.0.0.1:${ports.port}`;
    this.#port = ports.port;
    this.#monitorPort = ports.monitorPort;
    this.#executable = executable;
    this.#configuration = `http: "127.0.0.1:${ports.monitorPort}"\n${settings}`;
  }

  get isUp(): boolean {
    return this.#server !== null;
  }

  async start(): Promise<void> {
    const executable = this.#executable;
    const configuration = this.#configuration;
    this.#server = await startNatsServer({ executable, port: this.#port, configuration });
  }

  /** Stops the process with SIGSTOP. Its sockets stay open, as those of a machine that has lost power. */
  freeze(): void {
    if (this.#server !== null) process.kill(this.#server.pid, "SIGSTOP");
  }

  /** Sends SIGKILL, and waits for the process to exit. */
  async kill(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    server?.kill();
    await server?.close();
  }

  /** Returns the names of the connected clients, from the server's monitoring endpoint. */
  async clientNames(): Promise<string[]> {
    const { connections = [] }: { connections?: { name?: string }[] } = await this.#query("connz");
    return connections.map(({ name = "" }) => name);
  }

  /**
   * Returns the number of other servers to which this server has a route. It does not count connections, because newer
   * servers pool several for one route.
   */
  async routes(): Promise<number> {
    const { routes = [] }: { routes?: { remote_id: string }[] } = await this.#query("routez");
    return new Set(routes.map(({ remote_id }) => remote_id)).size;
  }

  async #query<T>(what: string): Promise<T> {
    const answer = await fetch(`http://127.0.0.1:${this.#monitorPort}/${what}`);
    const fields: T = JSON.parse(await answer.text());
    return fields;
  }
}

export class ServerCluster {
  readonly servers: readonly RoutedServer[];

  private constructor(servers: readonly RoutedServer[]) {
    this.servers = servers;
  }

  static async start(executable: string, size: number, accounts = openAccounts()): Promise<ServerCluster> {
    const ports = await Promise.all(Array.from({ length: 3 * size }, freePort));
    const at = (i: number): number => ports[i] ?? 0;
    const routes = Array.from({ length: size }, (_, i) => `"nats://127.0.0.1:${at(i)}"`).join(", ");
    const servers = Array.from({ length: size }, (_, i) => {
      const block = `cluster {\n name: graft\n listen: "127.0.0.1:${at(i)}"\n routes: [${routes}]\n}\n`;
      const own = { port: at(size + i), monitorPort: at(2 * size + i) };
      return new RoutedServer(executable, own, `server_name: s${i}\n${block}${accounts}`);
    });
    await Promise.all(servers.map((server) => server.start()));
    return new ServerCluster(servers);
  }

  get urls(): string[] {
    return this.servers.map(({ url }) => url);
  }

  /** Returns true if every running server has a route to all the others. */
  async isJoined(): Promise<boolean> {
    const up = this.servers.filter((server) => server.isUp);
    const routes = await Promise.all(up.map((server) => server.routes()));
    return routes.every((count) => count === up.length - 1);
  }

  /** The server that a client of this name is connected to, or null. */
  async serverOf(name: string): Promise<RoutedServer | null> {
    for (const server of this.servers) {
      if (server.isUp && (await server.clientNames()).includes(name)) return server;
    }
    return null;
  }

  async close(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.kill()));
  }
}
