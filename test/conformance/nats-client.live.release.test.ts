/** Runs the unmodified `nats` client from npm against the embedded broker and against each installed nats-server. */
import { connect, Events, headers, type NatsConnection, StringCodec } from "nats";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { SERVER_KINDS, type TestServer } from "./servers.ts";

const text = StringCodec();

for (const kind of SERVER_KINDS) {
  describe.skipIf(kind.missing)(kind.name, () => {
    let server: TestServer;
    const connections: NatsConnection[] = [];
    beforeAll(async () => {
      server = await kind.start();
    });
    afterEach(async () => {
      await Promise.all(connections.splice(0).map((connection) => connection.close()));
    });
    afterAll(() => server.close());

    async function client(name = "test"): Promise<NatsConnection> {
      const connection = await connect({ servers: server.url, name });
      connections.push(connection);
      return connection;
    }

    test("subscriptions with the wildcards * and > receive the messages on matching subjects", async () => {
      const one = await client();
      const two = await client();
      const star = one.subscribe("a.*.c", { max: 1 });
      const rest = one.subscribe("a.>", { max: 2 });
      await one.flush();
      two.publish("a.x.c", text.encode("first"));
      two.publish("a.x", text.encode("second"));
      const received: string[] = [];
      for await (const message of star) received.push(`* ${message.subject} ${text.decode(message.data)}`);
      for await (const message of rest) received.push(`> ${message.subject} ${text.decode(message.data)}`);
      expect(received).toEqual(["* a.x.c first", "> a.x.c first", "> a.x second"]);
    });

    test("the members of a queue group share the requests, and each request is answered once", async () => {
      const requester = await client();
      const members = [await client(), await client()];
      const seen = members.map(() => 0);
      for (const [i, member] of members.entries()) {
        const count = () => {
          seen[i] = (seen[i] ?? 0) + 1;
        };
        member.subscribe("work", {
          queue: "workers",
          callback: (_, message) => {
            count();
            message.respond(message.data);
          },
        });
        await member.flush();
      }
      const answers = await Promise.all(
        Array.from({ length: 100 }, (_, i) => requester.request("work", text.encode(String(i)))),
      );
      expect(answers.map((answer) => text.decode(answer.data))).toEqual(
        Array.from({ length: 100 }, (_, i) => String(i)),
      );
      expect(seen.reduce((sum, count) => sum + count)).toBe(100);
      // The server picks a member at random, so one of two gets no request with a chance of 2^-99.
      expect(seen).not.toContain(0);
    });

    test("a request without subscribers fails with 503 at once", async () => {
      const connection = await client();
      await expect(connection.request("nobody.here", undefined, { timeout: 20_000 })).rejects.toMatchObject({
        code: "503",
      });
    });

    test("a subscriber receives the headers that a message was published with", async () => {
      const connection = await client();
      const subscription = connection.subscribe("h", { max: 1 });
      const sent = headers();
      sent.append("Cause", "heartbeat late");
      connection.publish("h", text.encode("x"), { headers: sent });
      for await (const message of subscription) {
        expect(message.headers?.get("Cause")).toBe("heartbeat late");
        expect(text.decode(message.data)).toBe("x");
      }
    });

    test("drain() delivers all messages that were published before it was called", async () => {
      const one = await client();
      const two = await client();
      const received: string[] = [];
      one.subscribe("d", { callback: (_, message) => received.push(text.decode(message.data)) });
      await one.flush();
      for (let i = 0; i < 100; i++) two.publish("d", text.encode(String(i)));
      await two.drain();
      await one.drain();
      expect(received).toEqual(Array.from({ length: 100 }, (_, i) => String(i)));
    });

    test("a connection with noEcho does not receive its own messages", async () => {
      const own = await connect({ servers: server.url, noEcho: true });
      const other = await client();
      connections.push(own);
      const received: string[] = [];
      own.subscribe("e", { callback: (_, message) => received.push(text.decode(message.data)) });
      await own.flush();
      own.publish("e", text.encode("own"));
      await own.flush();
      other.publish("e", text.encode("other"));
      await other.flush();
      await own.flush();
      expect(received).toEqual(["other"]);
    });

    test("a refused publish is reported, and the connection stays open", async () => {
      const connection = await client();
      const reported = (async () => {
        for await (const status of connection.status()) if (status.type === Events.Error) return status.data;
        return null;
      })();
      connection.publish("graft.disconnect", text.encode("{}"));
      expect(await reported).toBe("PERMISSIONS_VIOLATION");
      await connection.flush();
    });

    test("closing a connection emits a disconnect event with its name and ids", async () => {
      const watching = await client("watching");
      const ending = await client("n7");
      const events = watching.subscribe("graft.disconnect");
      await watching.flush();
      const info = ending.info;
      await ending.close();
      for await (const message of events) {
        // The events of the previous test may arrive this late.
        if (message.json<{ client: { id: number } }>().client.id !== info?.client_id) continue;
        events.unsubscribe();
        expect(message.json()).toMatchObject({
          server: { id: info?.server_id },
          client: { id: info?.client_id, name: "n7", lang: "nats.js" },
        });
      }
    });

    test("the client reconnects and subscribes again after the server restarts on the same port", async () => {
      const first = await kind.start();
      const connection = await connect({ servers: first.url, reconnectTimeWait: 20, maxReconnectAttempts: -1 });
      connections.push(connection);
      const received = connection.subscribe("r", { max: 1 });
      const statuses: string[] = [];
      const reconnected = (async () => {
        for await (const { type } of connection.status()) {
          statuses.push(type);
          if (type === Events.Reconnect) return;
        }
      })();
      await connection.flush();
      await first.close();
      const second = await kind.start(first.port);
      await reconnected;
      connection.publish("r", text.encode("again"));
      for await (const message of received) expect(text.decode(message.data)).toBe("again");
      expect(statuses).toContain(Events.Disconnect);
      await connection.close();
      await second.close();
    });
  });
}
