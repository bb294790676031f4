/** A TCP proxy with which a test can cut, delay or silence connections. */
import { connect, createServer, type Server, type Socket } from "node:net";

export class FaultyProxy {
  readonly url: string;
  readonly #server: Server;
  readonly #targetPort: number;
  readonly #sockets = new Set<Socket>();
  readonly #waiting: (() => void)[] = [];
  #isHolding = false;
  #isDeaf = false;
  #held: { to: Socket; bytes: Buffer }[] = [];

  private constructor(server: Server, port: number, targetPort: number) {
    this.#server = server;
    this.url = `nats://127.0.0.1:${port}`;
    this.#targetPort = targetPort;
    server.on("connection", (client) => this.#accept(client));
  }

  static async start(targetPort: number): Promise<FaultyProxy> {
    const server = createServer({ noDelay: true });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const address = server.address();
    if (address === null || typeof address === "string") throw new Error("no port");
    return new FaultyProxy(server, address.port, targetPort);
  }

  /** Ends every connection at once. */
  cut(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Starts to buffer what the clients send. Data from the server still reaches them. */
  hold(): void {
    this.#isHolding = true;
  }

  /** Forwards the buffered data to the server. */
  release(): void {
    this.#isHolding = false;
    for (const { to, bytes } of this.#held) to.write(bytes);
    this.#held = [];
  }

  /** Imitates a dead host: the connections stay open, but nothing is read or forwarded in either direction. */
  die(): void {
    this.#isDeaf = true;
    for (const socket of this.#sockets) socket.pause();
  }

  /** Resolves once some data from a client has been buffered. */
  heldSomething(): Promise<void> {
    if (this.#held.length > 0) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  async close(): Promise<void> {
    this.cut();
    await new Promise<void>((resolve) => this.#server.close(() => resolve()));
  }

  #accept(client: Socket): void {
    const server = connect(this.#targetPort, "127.0.0.1");
    this.#join(client, server, (bytes) => {
      if (this.#isDeaf) return;
      if (!this.#isHolding) server.write(bytes);
      else {
        this.#held.push({ to: server, bytes });
        for (const resolve of this.#waiting.splice(0)) resolve();
      }
    });
    this.#join(server, client, (bytes) => {
      if (!this.#isDeaf) client.write(bytes);
    });
  }

  #join(from: Socket, to: Socket, onBytes: (bytes: Buffer) => void): void {
    this.#sockets.add(from);
    from.on("data", onBytes);
    from.on("error", () => {});
    from.on("close", () => {
      this.#sockets.delete(from);
      to.destroy();
    });
  }
}
