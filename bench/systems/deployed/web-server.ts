/**
 * An HTTP server on loopback, with its visitors. Each handler runs in a callback of its own, so its write does not
 * begin together with the others, as those of a loop do. The visitors are bare sockets, which cost the least CPU time.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";

const HOST = "127.0.0.1";
const DONE = "HTTP/1.1 204";

export interface WebServer {
  /** Resolves when the request has been answered. Each visitor sends one request at a time. */
  request(number: number, visitor: number): Promise<void>;
  close(): void;
}

/** `handle` receives the number of each request. */
export async function openWebServer(
  visitors: number,
  handle: (number: number) => Promise<unknown>,
): Promise<WebServer> {
  const server = createServer({ keepAliveTimeout: 0 }, ({ url = "" }, response) => {
    handle(Number(url.slice(1))).then(
      () => response.writeHead(204).end(),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  await once(server.listen(0, HOST), "listening");
  const { port } = server.address() as AddressInfo;
  const sockets: Socket[] = [];
  while (sockets.length < visitors) {
    const socket = connect({ host: HOST, port, noDelay: true }).setEncoding("latin1");
    await once(socket, "connect");
    sockets.push(socket);
  }
  return {
    async request(number, visitor) {
      const socket = sockets[visitor];
      if (socket === undefined) throw new RangeError(`there is no visitor ${visitor}`);
      socket.write(`PUT /${number} HTTP/1.1\r\nHost: ${HOST}\r\n\r\n`);
      // The response is written at once and has no body, so it arrives in one piece.
      const [response] = (await once(socket, "data")) as [string];
      if (!response.startsWith(DONE)) throw new Error(`a handler has failed: ${response}`);
    },
    close() {
      for (const socket of sockets) socket.destroy();
      server.close();
    },
  };
}
