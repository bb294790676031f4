import { EventEmitter, once } from "node:events";
import { createServer, type Server, Socket } from "node:net";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { crc32 } from "node:zlib";
import { connect } from "nats";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Broker, startBroker } from "../../../src/lab/broker/server.ts";
import { isGraftError } from "../../../src/lib/errors.ts";
import { adoptNats, connectNats, type NatsLink, type NatsOptions } from "../../../src/lib/nats/connection.ts";
import { noLog } from "../../../src/lib/nats/log.ts";
import { LinkTransport, type LinkTransportOptions } from "../../../src/lib/node/transport/link-transport.ts";
import { createAppliedPublisher } from "../../../src/lib/operations/diagnostics/metrics/applied-publisher.ts";
import { realClock } from "../../../src/lib/platform/real-clock.ts";
import type { TransportIdentity } from "../../../src/lib/raft/ports/transport.ts";
import { createCodec } from "../../../src/lib/wire/codec.ts";
import { useFakeHostTime } from "../../support/fake-timers.ts";
import { FaultyProxy } from "../node/transport/faulty-proxy.ts";
import { heartbeat, identityOf, Recorder } from "../node/transport/node.ts";

const codec = createCodec();
const cleanups: (() => Promise<void>)[] = [];
let broker: Broker;

beforeEach(async () => {
  broker = await startBroker();
  cleanups.push(() => broker.close());
});

afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

const transportOver = (options: Omit<LinkTransportOptions, "clock" | "log"> & Partial<LinkTransportOptions>) =>
  new LinkTransport({ log: noLog, clock: realClock, ...options });

interface Peer {
  readonly link: NatsLink;
  readonly transport: LinkTransport;
  readonly reported: Recorder;
}

interface JoinOptions {
  readonly url?: string;
  readonly boot?: string;
  readonly identity?: Partial<TransportIdentity>;
  readonly nats?: Partial<NatsOptions>;
  readonly log?: (message: string) => void;
}

async function join(id: string, options: JoinOptions = {}): Promise<Peer> {
  const link = await connectNats({ servers: [options.url ?? broker.url], name: id, ...options.nats });
  const transport = transportOver({
    link,
    codec,
    boot: options.boot ?? `${id}-boot`,
    ...(options.log === undefined ? {} : { log: options.log }),
  });
  cleanups.push(() => transport.close());
  const reported = new Recorder();
  await transport.start(identityOf(id, options.identity), reported);
  return { link, transport, reported };
}

async function faultyProxy(): Promise<FaultyProxy> {
  const line = await FaultyProxy.start(broker.port);
  cleanups.push(() => line.close());
  return line;
}

const nonMember = async () => {
  const connection = await connect({ servers: broker.url });
  cleanups.push(() => connection.close());
  return connection;
};

/**
 * `ended` resolves when the broker next reports a disconnect. It is wrapped in an object so that `await` does not wait
 * for it.
 */
async function nextDisconnect(): Promise<{ ended: Promise<void> }> {
  const watcher = await nonMember();
  const ended = new Promise<void>((resolve) => {
    watcher.subscribe("graft.disconnect", { callback: () => resolve() });
  });
  await watcher.flush();
  return { ended };
}

async function errorOf(promise: Promise<unknown>) {
  const error: unknown = await promise.then(
    () => "no error",
    (reason: unknown) => reason,
  );
  if (!isGraftError(error)) throw new Error(`not a GraftError: ${String(error)}`);
  return error;
}

async function listening(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  cleanups.push(async () => {
    server.close();
  });
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("no port");
  return `127.0.0.1:${address.port}`;
}

/** Returns a server that sends INFO, and then answers each PING with `line`. */
const refusing = (info: object, line: string): Server =>
  createServer((socket) => {
    socket.on("error", () => {});
    socket.write(
      `INFO ${JSON.stringify({ server_id: "x", version: "2.9.0", proto: 1, max_payload: 1024, ...info })}\r\n`,
    );
    socket.on("data", (bytes) => {
      if (bytes.includes("PING")) socket.write(line);
    });
  });

describe("messages", () => {
  test("a broadcast reaches every other node once, and a direct message only its receiver", async () => {
    const n1 = await join("n1");
    const n2 = await join("n2");
    const n3 = await join("n3");
    n1.transport.send(heartbeat("n1", 1));
    n1.transport.send(heartbeat("n1", 2, "n3"));
    n1.transport.send(heartbeat("n1", 3));
    await Promise.all([n2, n3].map(({ reported }) => reported.until(() => reported.rounds.includes(3))));
    expect([n1.reported.rounds, n2.reported.rounds, n3.reported.rounds]).toEqual([[], [1, 3], [1, 2, 3]]);
    expect(n3.reported.messages[1]).toEqual(heartbeat("n1", 2, "n3"));
  });

  test("the sender counts the frames that it sends, and the receiver counts the frames and bytes that it receives", async () => {
    const n1 = await join("n1");
    const n2 = await join("n2");
    const before = { ...n2.transport.counters };
    n1.transport.send(heartbeat("n1", 1, "n2"));
    await n2.reported.until(() => n2.reported.messages.length === 1);
    const bytes = codec.encode({
      clusterId: "c1",
      boot: "n1-boot",
      from: heartbeat("n1", 1).from,
      message: heartbeat("n1", 1, "n2"),
    }).length;
    // The count of 2 includes the frame with which the node announced itself at its start.
    expect(n1.transport.counters.framesSent).toBe(2);
    expect(n2.transport.counters.framesReceived - before.framesReceived).toBe(1);
    expect(n2.transport.counters.bytesReceived - before.bytesReceived).toBe(bytes);
  });

  test("a node counts and drops frames that come on the wrong subject, are malformed, or belong to another cluster", async () => {
    const n1 = await join("n1");
    const connection = await nonMember();
    const from = { id: "n2", incarnation: "n2-inc" };
    const frame = { clusterId: "c1", boot: "b", from, message: heartbeat("n2", 1) };
    connection.publish("graft.zy.from.n3.all", codec.encode(frame));
    connection.publish("graft.zy.from.n2.to.n1", codec.encode(frame));
    connection.publish("graft.zy.from.n2.all", new Uint8Array(50));
    connection.publish("graft.zy.from.n2.all", new Uint8Array());
    connection.publish("graft.zy.from.n2.all", codec.encode({ ...frame, clusterId: "c2" }));
    connection.publish("graft.zy.from.n2.all", codec.encode(frame));
    await n1.reported.until(() => n1.reported.messages.length === 1);
    expect(n1.transport.counters).toMatchObject({ misaddressed: 2, malformed: 2, otherCluster: 1 });
  });
});

describe("connecting", () => {
  test("fails and names the address when nothing listens there", async () => {
    const server = createServer();
    const address = await listening(server);
    await new Promise((resolve) => server.close(resolve));
    const error = await errorOf(connectNats({ servers: [address], name: "n1" }));
    expect([error.code, error.values]).toEqual(["NATS_UNREACHABLE", { servers: `nats://${address}` }]);
    expect(error.message).toContain(address);
  });

  test("fails after a single timeout of 2.5 s, not one for each server, when all listed servers accept the connection and stay silent", async () => {
    const silent = createServer((socket) => socket.on("error", () => {}));
    const address = await listening(silent);
    const error = await errorOf(connectNats({ servers: [address, address, address], name: "n1" }));
    expect(error.code).toBe("NATS_UNREACHABLE");
    expect(Number(/no answer in (\d+) ms/.exec(String(error.cause))?.[1])).toBeLessThanOrEqual(2500);
  });

  test("finds the one server of a list that answers", async () => {
    const silent = createServer((socket) => socket.on("error", () => {}));
    const link = await connectNats({ servers: [await listening(silent), broker.url], name: "n1" });
    expect(link.isUp).toBe(true);
    await link.close();
  });

  test("fails with NATS_REFUSED and the reason, without the password, when the login is refused", async () => {
    const address = await listening(refusing({ auth_required: true }, "-ERR 'Authorization Violation'\r\n"));
    const error = await errorOf(connectNats({ servers: [`nats://me:secret@${address}`], name: "n1" }));
    expect(error.code).toBe("NATS_REFUSED");
    const server = `nats://${address}`;
    expect(error.values).toEqual({ servers: server, server, reason: "'Authorization Violation'", login: "user" });
    expect(`${error.message} ${JSON.stringify(error.values)} ${String(error.cause)}`).not.toContain("secret");
  });

  test("fails with NATS_REFUSED and the reason when the server is at its connection limit", async () => {
    const server = createServer((socket) => {
      socket.on("error", () => {});
      // Turn off Nagle's algorithm, so that INFO and the error can arrive in separate packets.
      socket.setNoDelay();
      socket.write('INFO {"server_id":"x","version":"2.9.0","proto":1,"max_payload":1024} \r\n');
      setTimeout(() => socket.end("-ERR 'maximum connections exceeded'\r\n"), 10);
    });
    const error = await errorOf(connectNats({ servers: [await listening(server)], name: "n1" }));
    expect([error.code, error.values.reason]).toEqual(["NATS_REFUSED", "'maximum connections exceeded'"]);
  });

  test("does not fall back to plain text when tls:// was requested", async () => {
    const error = await errorOf(connectNats({ servers: [broker.url.replace("nats:", "tls:")], name: "n1" }));
    expect([error.code, error.values.reason]).toEqual(["NATS_REFUSED", "no tls"]);
  });

  test("fails with NATS_REFUSED when a subscription is not permitted", async () => {
    const line = "-ERR 'Permissions Violation for Subscription to \"graft.zy.from.*.all\"'\r\nPONG\r\n";
    let isFirst = true;
    const server = createServer((socket) => {
      socket.on("error", () => {});
      socket.write('INFO {"server_id":"x","version":"2.9.0","proto":1,"max_payload":1024}\r\n');
      socket.on("data", (bytes) => {
        if (!bytes.includes("PING")) return;
        socket.write(isFirst ? "PONG\r\n" : line);
        isFirst = false;
      });
    });
    const link = await connectNats({ servers: [await listening(server)], name: "n1" });
    const transport = transportOver({ link, codec, boot: "b" });
    cleanups.push(() => transport.close());
    const reported = new Recorder();
    const error = await errorOf(transport.start(identityOf("n1"), reported));
    expect(error.code).toBe("NATS_REFUSED");
    expect(error.values.reason).toContain("graft.zy.from.*.all");
    expect(reported.events).toEqual([]);
  });
});

test("a refused subscription is retried until the server accepts it", async () => {
  const reported = new EventEmitter();
  const requested: string[] = [];
  const server = refusing({}, "PONG\r\n");
  server.on("connection", (socket) =>
    socket.on("data", (bytes) => {
      const [, subject] = /^SUB (\S+)/m.exec(bytes.toString("latin1")) ?? [];
      if (subject === undefined) return;
      if (requested.push(subject) < 3)
        socket.write(`-ERR 'Permissions Violation for Subscription to "${subject}"'\r\n`);
      else reported.emit("taken");
    }),
  );
  const link = await connectNats({ servers: [await listening(server)], name: "n1", pingIntervalMs: 3_600_000 });
  cleanups.push(() => link.close());
  useFakeHostTime({ toFake: ["setTimeout", "clearTimeout"] });
  const onRefused = (): void => void reported.emit("refused");
  const refusedOnce = once(reported, "refused");
  link.subscribe("a", () => {}, onRefused);
  await refusedOnce;
  const refusedAgain = once(reported, "refused");
  vi.advanceTimersByTime(5000);
  await refusedAgain;
  const taken = once(reported, "taken");
  vi.advanceTimersByTime(5000);
  await taken;
  expect(requested).toEqual(["a", "a", "a"]);
});

test("a node without permission to publish fails to start with NATS_REFUSED", async () => {
  const server = refusing({}, "PONG\r\n");
  server.on("connection", (socket) =>
    socket.prependListener("data", (bytes: Buffer) => {
      const [, subject] = /^PUB (\S+)/m.exec(bytes.toString("latin1")) ?? [];
      if (subject !== undefined) socket.write(`-ERR 'Permissions Violation for Publish to "${subject}"'\r\n`);
    }),
  );
  const error = await errorOf(join("n1", { url: await listening(server) }));
  expect([error.code, error.values.reason]).toEqual([
    "NATS_REFUSED",
    'Permissions Violation for Publish to "graft.zy.from.n1.all"',
  ]);
});

test("a server that lowers max_payload below the frame size counts as a lost connection", async () => {
  const server = refusing({ max_payload: 1000 }, "PONG\r\n");
  const sockets: Socket[] = [];
  server.on("connection", (socket) => sockets.push(socket));
  const { transport, reported, link } = await join("n1", { url: await listening(server) });
  for (const socket of sockets) socket.write('INFO {"server_id":"x","version":"2.9.0","proto":1,"max_payload":10}\r\n');
  await expect.poll(() => link.payloadBytesMax).toBe(10);
  transport.send(heartbeat("n1", 1));
  await reported.until(() => reported.count("disconnected") === 1);
  expect(reported.events).toEqual(["connected", "disconnected: it takes no more than 10 bytes by now"]);
  expect(transport.counters.droppedDisconnected).toBe(1);
});

describe("when the connection is lost", () => {
  test("the node is notified of the loss and of the reconnect, and drops the messages that it sends in between", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    const n2 = await join("n2");
    line.cut();
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    n1.transport.send(heartbeat("n1", 1));
    expect(n1.transport.counters.droppedDisconnected).toBe(1);
    await n1.reported.until(() => n1.reported.count("connected") === 2);
    n2.transport.send(heartbeat("n2", 2, "n1"));
    n1.transport.send(heartbeat("n1", 3, "n2"));
    await Promise.all([
      n1.reported.until(() => n1.reported.rounds.includes(2)),
      n2.reported.until(() => n2.reported.rounds.includes(3)),
    ]);
    expect(n2.reported.rounds).toEqual([3]);
    expect(n1.transport.counters.reconnects).toBe(1);
  });

  test("messages that the node sends before or during the next NATS handshake are dropped, not delivered late", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    const n2 = await join("n2");
    line.hold();
    line.cut();
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    n1.transport.send(heartbeat("n1", 1));
    // The client has sent CONNECT and waits for the PONG. It would buffer anything published now, and send it later.
    await line.heldSomething();
    for (let round = 2; round < 100; round += 1) n1.transport.send(heartbeat("n1", round));
    line.release();
    await n1.reported.until(() => n1.reported.count("connected") === 2);
    n1.transport.send(heartbeat("n1", 1000));
    await n2.reported.until(() => n2.reported.rounds.includes(1000));
    expect(n2.reported.rounds).toEqual([1000]);
    expect(n1.transport.counters.droppedDisconnected).toBe(99);
  });

  test("messages that the node sends after the socket has closed, but before the client notices, are not delivered later", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    const n2 = await join("n2");
    const { emit } = Socket.prototype;
    let hops = 0;
    const limits = new Set<number>();
    Socket.prototype.emit = new Proxy(emit, {
      apply: (target, self, args) => {
        const answer: unknown = Reflect.apply(target, self, args);
        if (args[0] === "close") void publishOn();
        return answer;
      },
    });
    cleanups.push(async () => {
      Socket.prototype.emit = emit;
    });
    async function publishOn(): Promise<void> {
      for (let count = 0; count < 200; count += 1) {
        n1.transport.send(heartbeat("n1", 1));
        hops += 1;
        if (n1.link.isUp) limits.add(n1.link.payloadBytesMax);
        await Promise.resolve();
      }
    }
    line.cut();
    await n1.reported.until(() => n1.reported.count("connected") === 2);
    n1.transport.send(heartbeat("n1", 1000));
    await n2.reported.until(() => n2.reported.rounds.includes(1000));
    expect(hops).toBeGreaterThanOrEqual(200);
    expect(limits).not.toContain(0);
    expect(n2.reported.rounds).toEqual([1000]);
  });

  test("the node reconnects at once, even if the wall clock was set back", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    const earlier = Date.now() - 3_600_000;
    const clock = vi.spyOn(Date, "now").mockImplementation(() => earlier);
    onTestFinished(() => clock.mockRestore());
    for (const times of [2, 3]) {
      line.cut();
      await n1.reported.until(() => n1.reported.count("connected") === times);
    }
  }, 5000);

  test("without the socket closing, the node detects the loss by its unanswered pings", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url, nats: { pingIntervalMs: 30 } });
    line.die();
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    expect(n1.reported.events[1]).toContain("does not answer pings");
    expect(n1.reported.events[1]).toContain(line.url);
  });

  test("because the credentials were revoked, the node is told that reason", async () => {
    const server = refusing({}, "PONG\r\n");
    const sockets: Socket[] = [];
    server.on("connection", (socket) => sockets.push(socket));
    const n1 = await join("n1", { url: await listening(server) });
    sockets[0]?.write("-ERR 'Authorization Violation'\r\n");
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    expect(n1.reported.events[1]).toMatch(/ended the connection: AUTHORIZATION_VIOLATION$/);
  });

  test("and the server refuses new logins, the node logs the refusal once, and reconnects when logins succeed again", async () => {
    let answer = "PONG\r\n";
    const sockets: Socket[] = [];
    const server = createServer((socket) => {
      sockets.push(socket);
      socket.on("error", () => {});
      socket.write('INFO {"server_id":"x","version":"2.9.0","proto":1,"max_payload":1024}\r\n');
      socket.on("data", (bytes) => {
        for (const _ of bytes.toString("latin1").matchAll(/PING\r\n/g)) socket.write(answer);
      });
    });
    const thirdAttempt = new Promise<void>((resolve) =>
      server.on("connection", () => sockets.length === 4 && resolve()),
    );
    const logged: string[] = [];
    const url = await listening(server);
    const { transport, reported, link } = await join("n1", { url, log: (message) => logged.push(message) });
    answer = "-ERR 'Authorization Violation'\r\n";
    sockets[0]?.destroy();
    await thirdAttempt;
    answer = "PONG\r\n";
    await reported.until(() => reported.count("connected") === 2);
    await link.flush();
    expect([logged, transport.counters.reconnects]).toEqual([["NATS refused the connection"], 1]);
  });

  test("with a server error that the client does not know, the node is told the server's own error text", async () => {
    const sockets: Socket[] = [];
    const server = refusing({}, "PONG\r\n");
    server.on("connection", (socket) => sockets.push(socket));
    const n1 = await join("n1", { url: await listening(server) });
    sockets[0]?.write("-ERR 'maximum connections exceeded'\r\n");
    sockets[0]?.end();
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    expect(n1.reported.events[1]).toMatch(/ended the connection: 'maximum connections exceeded'$/);
  });

  test("the node announces itself to the other nodes again after the reconnect", async () => {
    const connection = await nonMember();
    const received: string[] = [];
    connection.subscribe("graft.zy.>", { callback: (_, message) => received.push(message.subject) });
    await connection.flush();
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    await n1.link.flush();
    line.cut();
    await n1.reported.until(() => n1.reported.count("connected") === 2);
    await n1.link.flush();
    await connection.flush();
    expect(received).toEqual(["graft.zy.from.n1.all", "graft.zy.from.n1.all"]);
  });
});

describe("duplicate node ids", () => {
  test("two nodes with the same id both detect the duplicate, even if each closes as soon as it detects it", async () => {
    const twins = [await join("n1", { boot: "boot-a" }), await join("n1", { boot: "boot-b" })];
    const closed = twins.map(async ({ reported, transport }) => {
      await reported.until(() => reported.count("duplicate") > 0);
      await transport.close();
    });
    await Promise.all(closed);
    expect(twins.map(({ reported }) => reported.events)).toEqual([
      ["connected", "duplicate"],
      ["connected", "duplicate"],
    ]);
  });

  test("a node that receives its own frame back does not mistake it for a second node with its id", async () => {
    const n1 = await join("n1");
    const connection = await nonMember();
    const message = heartbeat("n1", 1);
    const echo = codec.encode({ clusterId: "c1", boot: "n1-boot", from: message.from, message });
    const receivedBefore = n1.transport.counters.framesReceived;
    for (const subject of ["graft.zy.from.n1.all", "graft.zy.from.n1.all"]) connection.publish(subject, echo);
    await connection.flush();
    const n2 = await join("n2");
    n2.transport.send(heartbeat("n2", 2));
    await n1.reported.until(() => n1.reported.rounds.includes(2));
    expect(n1.reported.events).toEqual(["connected", "message of n2"]);
    // Four frames have arrived: the node's own frame twice, the frame with which n2 announced itself, and a heartbeat.
    expect(n1.transport.counters.framesReceived - receivedBefore).toBe(4);
  });
});

describe("closing the transport", () => {
  test("sends the messages that were just published, and calls no handler afterwards", async () => {
    const n1 = await join("n1");
    const n2 = await join("n2");
    const gone = await nextDisconnect();
    n1.transport.send(heartbeat("n1", 7));
    await n1.transport.close();
    await gone.ended;
    await n2.reported.until(() => n2.reported.rounds.includes(7));
    n2.transport.send(heartbeat("n2", 8));
    await n2.link.flush();
    expect(n1.reported.events).toEqual(["connected"]);
  });

  test("twice at the same time does not fail", async () => {
    const n1 = await join("n1");
    await expect(Promise.all([n1.transport.close(), n1.transport.close()])).resolves.toEqual([undefined, undefined]);
  });

  test("does not hang when the server is gone", async () => {
    const n1 = await join("n1");
    await broker.close();
    await n1.reported.until(() => n1.reported.count("disconnected") === 1);
    await expect(n1.transport.close()).resolves.toBeUndefined();
  });

  test("does not hang when the server is silent with its connections open", async () => {
    const line = await faultyProxy();
    // Pings are too rare to detect the dead server, so only the time limit of `close` ends the wait.
    const n1 = await join("n1", { url: line.url, nats: { pingIntervalMs: 600_000 } });
    line.die();
    n1.transport.send(heartbeat("n1", 1));
    await n1.transport.close();
    expect(n1.link.isUp).toBe(false);
  });

  test("during a reconnect leaves no connection open, even if the reconnect succeeds later", async () => {
    const line = await faultyProxy();
    const n1 = await join("n1", { url: line.url });
    line.hold();
    line.cut();
    await line.heldSomething();
    const gone = await nextDisconnect();
    await n1.transport.close();
    line.release();
    await gone.ended;
    expect(n1.reported.events.map((event) => event.split(":")[0])).toEqual(["connected", "disconnected"]);
  });

  test("while start() is pending makes start() reject", async () => {
    const line = await faultyProxy();
    const link = await connectNats({ servers: [line.url], name: "n1" });
    const transport = transportOver({ link, codec, boot: "b" });
    line.die();
    const started = errorOf(transport.start(identityOf("n1"), new Recorder()));
    await transport.close();
    expect((await started).code).toBe("NATS_UNREACHABLE");
  });
});

test("closing a transport that uses the application's own NATS connection removes its subscriptions, and leaves the connection open", async () => {
  const connection = await nonMember();
  const transport = transportOver({ link: adoptNats(connection), codec, boot: "b" });
  const reported = new Recorder();
  await transport.start(identityOf("n1"), reported);
  const n2 = await join("n2");
  n2.transport.send(heartbeat("n2", 1));
  await reported.until(() => reported.messages.length === 1);
  await transport.close();
  n2.transport.send(heartbeat("n2", 2));
  await n2.link.flush();
  await connection.flush();
  expect(connection.isClosed()).toBe(false);
  expect(reported.rounds).toEqual([1]);
  // Only the six subscriptions of the node n2 are left.
  expect(broker.stats().subscriptions).toBe(6);
});

test("a node that shares the application's NATS connection does not count the echo of its own published digest as malformed", async () => {
  const logged: string[] = [];
  const link = adoptNats(await nonMember());
  const transport = transportOver({ link, codec, boot: "b", log: (message) => logged.push(message) });
  cleanups.push(() => transport.close());
  const { clusterName, clusterId, nodeId: id, incarnation } = identityOf("n1");
  await transport.start(identityOf("n1"), new Recorder());
  const notify = createAppliedPublisher({ link, clusterName, clusterId, member: { id, incarnation }, keys: () => [] });
  notify({ from: 1, to: 256, digest: "0123456789abcdef" });
  await link.flush();
  expect([transport.counters.malformed, logged]).toEqual([0, []]);
});

test("a link over the application's own NATS connection is down while that connection is reconnecting, and up afterwards", async () => {
  const line = await faultyProxy();
  const connection = await connect({ servers: line.url, reconnectTimeWait: 100 });
  cleanups.push(() => connection.close());
  const statuses = connection.status()[Symbol.asyncIterator]();
  line.cut();
  await statuses.next();
  const link = adoptNats(connection);
  const up = new Promise<void>((resolve) => link.watch({ onUp: resolve }));
  expect([link.isUp, link.publish("a", new Uint8Array())]).toEqual([false, false]);
  await up;
  expect(link.isUp).toBe(true);
});

test("a closed transport can be garbage collected while the application's own NATS connection stays open", async () => {
  const connection = await nonMember();
  async function use(): Promise<WeakRef<Recorder>> {
    const transport = transportOver({ link: adoptNats(connection), codec, boot: "b" });
    const reported = new Recorder();
    await transport.start(identityOf("n1"), reported);
    await transport.close();
    return new WeakRef(reported);
  }
  const used = await use();
  setFlagsFromString("--expose-gc");
  const collect: () => void = runInNewContext("gc");
  const isKept = (): boolean => {
    collect();
    return used.deref() !== undefined;
  };
  await expect.poll(isKept).toBe(false);
});

test.each(["close", "drain"] as const)(
  "when the application calls %s() on the NATS connection that it gave to a node, the node is told that the connection has ended for good",
  async (how) => {
    const connection = await nonMember();
    const transport = transportOver({ link: adoptNats(connection), codec, boot: "b" });
    cleanups.push(() => transport.close());
    const reported = new Recorder();
    await transport.start(identityOf("n1"), reported);
    const ended = connection[how]();
    transport.send(heartbeat("n1", 1));
    await reported.until(() => reported.count("ended for good") === 1);
    await ended;
    transport.send(heartbeat("n1", 2));
    expect(reported.events.slice(1)).toEqual([expect.stringMatching(/is closed$/), "ended for good: NATS_CLOSED"]);
    expect(transport.counters.droppedDisconnected).toBe(2);
    expect(() => adoptNats(connection)).toThrow(expect.objectContaining({ code: "NATS_UNREACHABLE" }));
  },
);

test("large frames arrive whole, whether the socket writes them at once or has to buffer them", async () => {
  const sender = await join("n1");
  const { reported } = await join("n2");
  const commands: Uint8Array[] = [];
  const drained = new Set<boolean | undefined>();
  // The broker runs in this thread, so nothing is read until the loop ends.
  for (let waiting = 0; waiting < 3 && commands.length < 200; waiting += sender.link.isDrained ? 0 : 1) {
    const command = new Uint8Array(200 * 1024).fill(commands.length + 1);
    const entries = [{ type: "command", index: 1, term: 1, command } as const];
    const body = { type: "appendEntries", prev: { index: 0, term: 0 }, entries, commitIndex: 0 } as const;
    sender.transport.send({ ...heartbeat("n1", 1, "n2"), body });
    commands.push(command);
    drained.add(sender.link.isDrained);
  }
  expect(drained).toContain(false);
  expect(sender.transport.counters.bytesSent).toBeGreaterThan(commands.length * 200 * 1024);
  await reported.until(() => reported.messages.length === commands.length || sender.reported.count("disconnected") > 0);
  const received = reported.messages.flatMap(({ body }) => (body.type === "appendEntries" ? body.entries : []));
  const checksums = received.map((entry) => entry.type === "command" && crc32(entry.command));
  expect(checksums).toEqual(commands.map((command) => crc32(command)));
});
