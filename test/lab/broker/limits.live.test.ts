import { afterEach, describe, expect, test } from "vitest";
import type { BrokerOptions } from "../../../src/lab/broker/options.ts";
import { type Broker, startBroker } from "../../../src/lab/broker/server.ts";
import { isGraftError } from "../../../src/lib/errors.ts";
import { CONNECT, connectLine, RawClient } from "../../conformance/raw-client.ts";

const brokers: Broker[] = [];
afterEach(async () => {
  await Promise.all(brokers.splice(0).map((broker) => broker.close()));
});

async function start(options: BrokerOptions = {}): Promise<Broker> {
  const broker = await startBroker(options);
  brokers.push(broker);
  return broker;
}

const MIB = 1024 * 1024;
const message = (subject: string, bytes: number): string => `PUB ${subject} ${bytes}\r\n${"x".repeat(bytes)}\r\n`;

/** A subscriber that stops reading: its socket stays open, and fills. */
async function deafClient(broker: Broker, subject: string, name: string): Promise<RawClient> {
  const deaf = await RawClient.connect(broker.port);
  await deaf.exchange(`${connectLine({ name })}SUB ${subject} 1\r\n`);
  deaf.socket.pause();
  return deaf;
}

describe("a slow consumer", () => {
  test("is disconnected at its limit of pending bytes, while other clients keep receiving", async () => {
    const broker = await start({ pendingBytesMax: 4 * MIB });
    const deaf = await deafClient(broker, "load", "deaf");
    const good = await RawClient.connect(broker.port);
    const writer = await RawClient.connect(broker.port);
    await good.exchange(`${CONNECT}SUB load 1\r\nSUB graft.disconnect 2\r\n`);
    await writer.exchange(CONNECT);
    let pendingMax = 0;
    let sent = 0;
    while (broker.stats().slowConsumers === 0) {
      await writer.exchange(message("load", 100_000).repeat(5));
      sent += 5;
      pendingMax = Math.max(pendingMax, broker.stats().pendingBytes);
      expect(sent).toBeLessThan(1000);
    }
    expect(pendingMax).toBeLessThanOrEqual(2 * 4 * MIB + MIB);
    const messages = (output: string) => output.split("MSG load 1 100000\r\n").length - 1;
    await good.until((output) => messages(output) === sent && output.includes("Slow Consumer (Pending Bytes)"));
    expect(good.output).toContain('"name":"deaf"');
    expect(broker.stats()).toMatchObject({ connections: 2, slowConsumers: 1 });
    await good.exchange("");
    expect(broker.stats().pendingBytes).toBeLessThan(1000);
    deaf.socket.destroy();
  });

  test("with the largest backlog is the one that is disconnected when all backlogs together exceed the broker's limit", async () => {
    const broker = await start({ pendingBytesTotalMax: 8 * MIB });
    const most = await deafClient(broker, "most.>", "most");
    const less = await deafClient(broker, "*.both", "less");
    const watcher = await RawClient.connect(broker.port);
    await watcher.exchange(`${CONNECT}SUB graft.disconnect 1\r\n`);
    const writer = await RawClient.connect(broker.port);
    await writer.exchange(CONNECT);
    for (let i = 0; broker.stats().slowConsumers === 0; i++) {
      await writer.exchange(message("most.alone", 50_000).repeat(4) + message("most.both", 50_000));
      expect(i).toBeLessThan(1000);
    }
    await watcher.until((output) => output.includes("Slow Consumer"));
    expect(watcher.output).toContain('"name":"most"');
    expect(watcher.output).not.toContain('"name":"less"');
    expect(broker.stats().pendingBytes).toBeLessThan(8 * MIB);
    for (const client of [most, less]) client.socket.destroy();
  });
});

describe("when the broker disconnects a client", () => {
  test("its disconnect event is not inserted into the middle of another message to a subscriber", async () => {
    const slow = "MSG slow 1 2000\r\n";
    const received = "MSG x 1 5\r\n";
    const broker = await start({ pendingBytesTotalMax: slow.length + 2000 + 2 + received.length - 1 });
    const [cutOff, listener, writer] = await Promise.all([1, 2, 3].map(() => RawClient.connect(broker.port)));
    if (cutOff === undefined || listener === undefined || writer === undefined) throw new Error("unreachable");
    await cutOff.exchange(`${connectLine({ name: "slow" })}SUB slow 1\r\n`);
    await listener.exchange(`${CONNECT}SUB x 1\r\nSUB graft.disconnect 2\r\n`);
    await writer.exchange(CONNECT);
    writer.send(`${message("slow", 2000)}PUB x 5\r\nhello\r\n`);
    await listener.until((output) => output.includes("Slow Consumer"));
    expect(listener.output).toMatch(/MSG x 1 5\r\nhello\r\nMSG graft\.disconnect 2 \d+\r\n\{/);
    await Promise.all([listener.end(), writer.end()]);
  });

  test("whose unread responses exceed the limit, it counts one slow consumer and publishes one disconnect event", async () => {
    const limits = { payloadBytesMax: 500, controlLineBytesMax: 128, pendingBytesMax: 1024 };
    const broker = await start(limits);
    const watcher = await RawClient.connect(broker.port);
    const requester = await RawClient.connect(broker.port);
    await watcher.exchange(`${CONNECT}SUB graft.disconnect 1\r\n`);
    await requester.exchange(CONNECT);
    // The 170 PONGs fit under the limit, but the error message for "nonsense" does not.
    requester.send(`${"PING\r\n".repeat(170)}nonsense`);
    await requester.untilClosed();
    expect(broker.stats()).toMatchObject({ slowConsumers: 1, connections: 1 });
    await watcher.exchange("");
    expect(watcher.output.split("MSG graft.disconnect").length - 1).toBe(1);
    await watcher.end();
  });
});

describe("a silent client", () => {
  test("is pinged, and cut off as stale when it does not answer", async () => {
    const broker = await start({ pingIntervalMs: 20, pingsOutMax: 2 });
    const client = await RawClient.connect(broker.port);
    // The client sends nothing, because input that arrived after the first ping would start the count again.
    await client.untilClosed();
    expect(client.output).toBe("PING\r\nPING\r\n-ERR 'Stale Connection'\r\n");
    expect(broker.stats()).toMatchObject({ staleConnections: 1, connections: 0 });
  });

  test("stays connected if it answers the pings", async () => {
    const broker = await start({ pingIntervalMs: 500, pingsOutMax: 1 });
    const client = await RawClient.connect(broker.port);
    client.send(CONNECT);
    for (let answered = 0; answered < 5; answered++) {
      await client.until((output) => output.split("PING\r\n").length - 1 > answered);
      client.send("PONG\r\n");
    }
    expect(broker.stats()).toMatchObject({ staleConnections: 0, connections: 1 });
    await client.end();
  });
});

describe("the broker's limits", () => {
  test("a connection over the limit is refused with an error message", async () => {
    const broker = await start({ connectionsMax: 1 });
    const first = await RawClient.connect(broker.port);
    const second = await RawClient.connect(broker.port);
    await second.untilClosed();
    expect(second.output).toBe("-ERR 'maximum connections exceeded'\r\n");
    expect(await first.exchange(CONNECT)).toBe("");
    await first.end();
  });

  test("a subscription over the limit is refused, and the connection stays open", async () => {
    const broker = await start({ subscriptionsMax: 2 });
    const client = await RawClient.connect(broker.port);
    const answer = await client.exchange(`${CONNECT}SUB a 1\r\nSUB b 2\r\nSUB c 3\r\nUNSUB 1\r\nSUB c 3\r\n`);
    expect(answer).toBe("-ERR 'maximum subscriptions exceeded'\r\n");
    expect(broker.stats().subscriptions).toBe(2);
    await client.end();
  });

  test("a subscription to a subject of 30 tokens counts several times toward the subscription limit", async () => {
    const broker = await start({ subscriptionsMax: 4 });
    const client = await RawClient.connect(broker.port);
    const long = ["a", ...Array(29).fill("b")].join(".");
    const answer = await client.exchange(`${CONNECT}SUB ${long} 1\r\nSUB ${long} 2\r\nSUB c.d 3\r\n`);
    expect(answer.split("maximum subscriptions exceeded").length - 1).toBe(1);
    expect(broker.stats().subscriptions).toBe(2);
    expect(await client.exchange(`UNSUB 1\r\nSUB ${long} 2\r\n`)).not.toContain("-ERR");
  });

  test("the maximum payload and the maximum control line are configurable and enforced", async () => {
    const broker = await start({ payloadBytesMax: 10, controlLineBytesMax: 128 });
    const one = await RawClient.connect(broker.port);
    const two = await RawClient.connect(broker.port);
    expect(one.info).toMatchObject({ max_payload: 10 });
    one.send(`${CONNECT}PUB a 11\r\n`);
    two.send(`${CONNECT}SUB ${"a".repeat(200)} 1\r\n`);
    await Promise.all([one.untilClosed(), two.untilClosed()]);
    expect(one.output).toBe("-ERR 'Maximum Payload Violation'\r\n");
    expect(two.output).toBe("-ERR 'maximum control line exceeded'\r\n");
    expect(broker.stats().protocolErrors).toBe(2);
  });

  test("the buffer of a partial message is freed when its client disconnects", async () => {
    const broker = await start();
    const client = await RawClient.connect(broker.port);
    await client.exchange(CONNECT);
    client.send("PING\r\nPUB a 500000\r\nxxx");
    await client.until((output) => output.endsWith("PONG\r\nPONG\r\n"));
    await client.end();
    const after = await RawClient.connect(broker.port);
    expect(broker.stats()).toMatchObject({ heldBytes: 0, connections: 1 });
    await after.end();
  });

  test.each<[BrokerOptions, string]>([
    [{ port: -1 }, "port"],
    [{ port: 65_536 }, "port"],
    [{ payloadBytesMax: 0 }, "payloadBytesMax"],
    [{ pingIntervalMs: Number.NaN }, "pingIntervalMs"],
    [{ pingsOutMax: 1.5 }, "pingsOutMax"],
    [{ pendingBytesMax: 2000 }, "pendingBytesMax"],
  ])("the options %j are refused with an error that names the option", async (options, option) => {
    const error: unknown = await startBroker(options).catch((refusal: unknown) => refusal);
    expect(isGraftError(error) && [error.code, error.values.option]).toEqual(["INVALID_OPTION", option]);
  });

  test("a port in use is refused with an error that names the port", async () => {
    const { port } = await start();
    const error: unknown = await startBroker({ port }).catch((refusal: unknown) => refusal);
    expect(isGraftError(error) && [error.code, error.values.value]).toEqual(["INVALID_OPTION", port]);
  });
});

describe("a queue group", () => {
  test("delivers to the next member if the chosen member is the publisher and has disabled echo", async () => {
    const chosen: number[] = [];
    const broker = await start({ chooseMember: (members) => (chosen.length < 6 ? chosen.push(0) % members : 0) });
    const clients = [await RawClient.connect(broker.port), await RawClient.connect(broker.port)];
    const [echoing, silent] = clients;
    if (echoing === undefined || silent === undefined) throw new Error("unreachable");
    await echoing.exchange(`${CONNECT}SUB a q 1\r\nSUB a.* q 1x\r\n`);
    await silent.exchange(`${connectLine({ echo: false })}SUB a q 2\r\n`);
    await silent.exchange("PUB a 1\r\nx\r\n".repeat(6));
    await echoing.until((output) => output.split("MSG a 1 1\r\nx\r\n").length - 1 === 6);
    expect(silent.output).not.toContain("MSG");
    expect(chosen).toHaveLength(6);
    await Promise.all(clients.map((client) => client.end()));
  });

  test("spreads messages over all members by default", async () => {
    const broker = await start();
    const client = await RawClient.connect(broker.port);
    const answer = await client.exchange(
      `${CONNECT}SUB a q 1\r\nSUB a q 2\r\nSUB a q 3\r\n${"PUB a 0\r\n\r\n".repeat(600)}`,
    );
    const counts = [1, 2, 3].map((sid) => answer.split(`MSG a ${sid} 0\r\n`).length - 1);
    expect(counts.reduce((sum, count) => sum + count)).toBe(600);
    // Each count has the distribution binomial(600, 1/3), so 100 is more than eight standard deviations below its mean.
    expect(Math.min(...counts)).toBeGreaterThan(100);
    await client.end();
  });
});

test("closing the broker ends every connection, frees the port, and is safe to call twice", async () => {
  const broker = await start();
  const client = await RawClient.connect(broker.port);
  await client.exchange(`${CONNECT}SUB graft.disconnect 1\r\nSUB a 2\r\n`);
  await Promise.all([broker.close(), broker.close(), client.untilClosed()]);
  expect(broker.stats()).toMatchObject({ connections: 0, subscriptions: 0, pendingBytes: 0 });
  const again = await start({ port: broker.port });
  expect(again.port).toBe(broker.port);
  expect(again.serverId).not.toBe(broker.serverId);
});

test("the broker's statistics count a message once as incoming, and once per receiver as outgoing", async () => {
  const broker = await start();
  const client = await RawClient.connect(broker.port);
  await client.exchange(`${CONNECT}SUB a 1\r\nSUB * 2\r\nPUB a 3\r\nabc\r\nPUB b.c r 2\r\nde\r\n`);
  expect(broker.stats()).toMatchObject({ accepted: 1, messagesIn: 2, bytesIn: 5, messagesOut: 2, bytesOut: 6 });
  await client.end();
});
