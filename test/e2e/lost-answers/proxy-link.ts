/** A TCP proxy in front of a NATS server. It can drop the messages that follow a request, and end its connections. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export type IsRequest = (subject: string, payload: string) => boolean;

/** Calls `onOperation` for each complete operation of the NATS protocol that arrives on `socket`. */
function readOperations(socket: Socket, onOperation: (words: string[], whole: Buffer, payload: string) => void) {
  let rest = Buffer.alloc(0);
  socket.on("data", (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    for (let end = rest.indexOf("\r\n"); end !== -1; end = rest.indexOf("\r\n")) {
      const words = rest.toString("latin1", 0, end).split(" ");
      const length = end + 2 + (/^H?(PUB|MSG)$/.test(words[0]) ? Number(words.at(-1)) + 2 : 0);
      if (rest.length < length) return;
      const whole = rest.subarray(0, length);
      rest = rest.subarray(length);
      onOperation(words, whole, whole.toString("latin1", end + 2, length - 2));
    }
  });
}

export class ProxyLink {
  url = "";
  /** True once the request that `dropAnswersAfter` waits for has been sent. */
  hasSent = false;
  #isRequest: IsRequest = () => false;
  #isDropping = false;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer();

  static async to(port: number): Promise<ProxyLink> {
    const link = new ProxyLink();
    link.#server.on("connection", (near) => link.#carry(near, connect(port, "127.0.0.1")));
    await once(link.#server.listen(0, "127.0.0.1"), "listening");
    link.url = `nats://127.0.0.1:${(link.#server.address() as AddressInfo).port}`;
    return link;
  }

  /** After the first such request, no message reaches the client. The server's errors and pongs still do. */
  dropAnswersAfter(isRequest: IsRequest): void {
    this.#isRequest = isRequest;
  }

  deliverAnswers(): void {
    this.#isRequest = () => false;
    this.#isDropping = false;
  }

  endConnections(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  close(): void {
    this.#server.close();
    this.endConnections();
  }

  #carry(near: Socket, far: Socket): void {
    for (const socket of [near, far]) {
      this.#sockets.add(socket.setNoDelay());
      socket.on("error", () => {}).on("close", () => [near, far].map((each) => each.destroy()));
    }
    readOperations(near, ([operation, subject], whole, payload) => {
      if (operation === "PUB" && !this.hasSent && this.#isRequest(subject, payload)) {
        this.hasSent = true;
        this.#isDropping = true;
      }
      far.write(whole);
    });
    readOperations(far, ([operation], whole) => {
      if (!this.#isDropping || !operation.endsWith("MSG")) near.write(whole);
    });
  }
}
