/** `openSocket` validates the INFO line with which a NATS server greets a client. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { openSocket } from "../../../src/lib/nats/socket.ts";

test.each(['{"proto":1,"tls_required":"true"}', '{"proto":"one"}', '{"proto":}'])(
  "a server that greets with the malformed INFO %s is refused",
  async (json) => {
    const server = createServer((socket) => socket.on("error", () => undefined).end(`INFO ${json}\r\n`));
    onTestFinished(() => void server.close());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const opening = openSocket(
      { ip: "127.0.0.1", host: "127.0.0.1", port, tlsName: undefined },
      { use: "ifOffered", handshakeFirst: false, fallbackWaitMs: 60_000, options: () => ({}) },
      new AbortController().signal,
    );
    await expect(opening).rejects.toThrow("unexpected response from server");
  },
);
