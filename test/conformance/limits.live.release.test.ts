/** How a server treats a client that exceeds a limit, stays silent, or is not authorized. */
import { afterEach, describe, expect, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { CONNECT, connectLine, RawClient } from "./raw-client.ts";
import { SERVER_KINDS, type ServerLimits, type TestServer } from "./servers.ts";

const MIB = 1024 * 1024;
const CONNECTIONS = 1000;

const servers: TestServer[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.close()));
});

const kept = <Server extends TestServer>(server: Server): Server => {
  servers.push(server);
  return server;
};

/**
 * Connects until the server admits the client. The connection that checked whether nats-server is up may still count
 * against its limit.
 */
async function admitted(server: TestServer): Promise<RawClient> {
  for (;;) {
    const client = await RawClient.connect(server.port);
    const isIn = await client.exchange(CONNECT).then(
      () => true,
      () => false,
    );
    if (isIn) return client;
  }
}

for (const kind of SERVER_KINDS) {
  describe.skipIf(kind.missing)(kind.name, () => {
    const start = async (limits: ServerLimits = {}): Promise<TestServer> => kept(await kind.start(0, limits));

    test("a message of exactly max_payload bytes is delivered, and one that is a byte larger closes the connection", async () => {
      const server = await start({ payloadBytesMax: 1000, pendingBytesMax: 64 * MIB });
      const client = await RawClient.connect(server.port);
      const greedy = await RawClient.connect(server.port);
      expect(client.info).toMatchObject({ max_payload: 1000 });
      const most = "x".repeat(1000);
      expect(await client.exchange(`${CONNECT}SUB a 1\r\nPUB a 1000\r\n${most}\r\n`)).toBe(
        `MSG a 1 1000\r\n${most}\r\n`,
      );
      greedy.send(`${CONNECT}PUB a 1001\r\n${most}y\r\n`);
      await greedy.untilClosed();
      expect(greedy.output).toBe("-ERR 'Maximum Payload Violation'\r\n");
      expect(await client.exchange("PUB a 1\r\nz\r\n")).toBe("MSG a 1 1\r\nz\r\n");
    });

    test("a client that does not read is disconnected as a slow consumer, and the others miss nothing", async () => {
      const server = await start({ pendingBytesMax: 4 * MIB });
      const deaf = await RawClient.connect(server.port);
      await deaf.exchange(`${connectLine({ name: "deaf" })}SUB load 1\r\n`);
      deaf.socket.pause();
      const [good, watcher, writer] = await Promise.all([0, 1, 2].map(() => RawClient.connect(server.port)));
      if (good === undefined || watcher === undefined || writer === undefined) throw new Error("unreachable");
      await good.exchange(`${CONNECT}SUB load 1\r\n`);
      await watcher.exchange(`${CONNECT}SUB graft.disconnect 1\r\n`);
      await writer.exchange(CONNECT);
      const message = `PUB load 100000\r\n${"x".repeat(100_000)}\r\n`;
      let sent = 0;
      while (!watcher.output.includes("Slow Consumer")) {
        await writer.exchange(message.repeat(5));
        await good.exchange("");
        await watcher.exchange("");
        sent += 5;
        expect(sent).toBeLessThan(2000);
      }
      expect(watcher.output).toContain('"name":"deaf"');
      expect(good.output.split("MSG load 1 100000\r\n").length - 1).toBe(sent);
      deaf.socket.destroy();
    });

    test("a silent client is pinged, and disconnected as stale if it does not answer", async () => {
      const server = await start({ pingIntervalMs: 500, pingsOutMax: 2 });
      const silent = await RawClient.connect(server.port);
      const polite = await RawClient.connect(server.port);
      const answer = () => polite.send("PONG\r\n");
      polite.socket.on("data", answer);
      polite.send(CONNECT);
      silent.send(CONNECT);
      await silent.untilClosed();
      expect(silent.output).toMatch(/^(PING\r\n)+-ERR 'Stale Connection'\r\n$/);
      expect(polite.output).toMatch(/^(PING\r\n)+$/);
      polite.socket.off("data", answer);
      expect((await polite.exchange("")).replaceAll("PING\r\n", "")).toBe("");
    });

    test("a connection over the limit is refused with an error message", async () => {
      const server = await start({ connectionsMax: 2 });
      const clients = [await admitted(server), await admitted(server)];
      const third = await RawClient.connect(server.port);
      third.send(CONNECT);
      await third.untilClosed();
      expect(third.output).toBe("-ERR 'maximum connections exceeded'\r\n");
      for (const client of clients) expect(await client.exchange("")).toBe("");
    });

    test(`${CONNECTIONS} connections each receive a broadcast once, and their own direct message`, async () => {
      const server = await start();
      const clients: RawClient[] = [];
      for (let i = 0; i < CONNECTIONS; i += 50) {
        clients.push(...(await Promise.all(Array.from({ length: 50 }, () => RawClient.connect(server.port)))));
      }
      await Promise.all(clients.map((client, i) => client.exchange(`${CONNECT}SUB all 1\r\nSUB to.${i} 2\r\n`)));
      const [first] = clients;
      await first?.exchange("PUB all 2\r\nhi\r\n");
      const received = await Promise.all(clients.map((client) => client.until((text) => text.includes("hi\r\n"))));
      expect(received).toHaveLength(CONNECTIONS);
      await Promise.all(clients.map((client, i) => client.exchange(`PUB to.${(i + 1) % CONNECTIONS} 1\r\nx\r\n`)));
      await Promise.all(clients.map((client) => client.until((text) => text.includes("MSG to."))));
      // nats-server sends its first PING two seconds after CONNECT.
      const wrong = clients.filter(
        ({ output }, i) => output.replaceAll(/P[IO]NG\r\n/g, "") !== `MSG all 1 2\r\nhi\r\nMSG to.${i} 2 1\r\nx\r\n`,
      );
      expect(wrong.map(({ output }) => output)).toEqual([]);
      await Promise.all(clients.map((client) => client.end()));
    });

    if (kind.embedded) {
      test("the embedded broker requires no credentials, and accepts any", async () => {
        const server = await start();
        const client = await RawClient.connect(server.port);
        expect(client.info.auth_required).toBeUndefined();
        expect(await client.exchange(connectLine({ user: "me", pass: "wrong", auth_token: "x" }))).toBe("");
      });
      return;
    }

    test.each([
      ["a wrong password", { user: "me", pass: "wrong" }],
      ["an unknown user", { user: "you", pass: "right" }],
      ["no credentials", {}],
    ])("a client with %s is refused with Authorization Violation, and its connection is closed", async (_, input) => {
      const executable = kind.executable ?? "";
      const configuration = 'authorization { user: "me", password: "right" }\n';
      const server = kept(await startNatsServer({ executable, configuration }));
      const right = await RawClient.connect(server.port);
      const wrong = await RawClient.connect(server.port);
      expect(right.info.auth_required).toBe(true);
      expect(await right.exchange(connectLine({ user: "me", pass: "right" }))).toBe("");
      wrong.send(`${connectLine(input)}PING\r\n`);
      await wrong.untilClosed();
      expect(wrong.output).toBe("-ERR 'Authorization Violation'\r\n");
    });
  });
}
