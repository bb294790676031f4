import { connect } from "nats";
import { expect, onTestFinished, test, vi } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import {
  type ClientConnectionOptions,
  connectClient,
  connectKv,
  connectMembers,
  kvOver,
} from "../../../../src/lib/client/session/connect.ts";
import type { LinkFrame } from "../../../../src/lib/nats/link.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { nobodysAddress } from "../../../support/live-cluster.ts";
import { MemoryNats } from "../../../support/memory-nats.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

/** No server listens at this address, so an attempt to connect would fail with NATS_UNREACHABLE. */
const options = { servers: ["nats://127.0.0.1:1"], name: "test", cluster: "zy" };

test.each<[string, object]>([
  ["an invalid cluster name", { cluster: "my cluster" }],
  ["a missing cluster name", { cluster: undefined }],
  ["a number in place of the servers", { servers: 4222 }],
  ["a duration with its unit", { callTimeoutMs: "5s" }],
  ["an infinite timeoutMs", { timeoutMs: Number.POSITIVE_INFINITY }],
  ["a ping interval beyond the range of a timer", { pingIntervalMs: 2 ** 31 }],
  ["a cluster name that cannot be converted to a string", { cluster: Object.create(null) }],
  ["a list of servers with a gap", { servers: new Array(1) }],
  ["a name that is not a string", { name: 7 }],
  ["a password that is a number", { pass: 1234, user: "me" }],
  ["a token in a buffer", { token: Buffer.from("s3cret") }],
  ["a file descriptor in place of credsFile", { credsFile: 99 }],
  ["a path in place of the TLS options", { tls: "ca.pem" }],
  ...[7, "", "a.", "a..b", "a b", "a.*", "a.>", "a\r\n", "graft", "graft.zy", "$SYS", "in.{node}", "a".repeat(129)].map(
    (inboxPrefix): [string, object] => [
      `the inbox prefix ${JSON.stringify(inboxPrefix).slice(0, 12)}`,
      { inboxPrefix },
    ],
  ),
])("connectKv refuses %s before it opens a connection", async (_, wrong) => {
  const refused = expect(connectKv({ ...options, ...wrong } as ClientConnectionOptions)).rejects;
  await refused.toMatchObject({ code: "INVALID_OPTION", values: { option: Object.keys(wrong)[0] } });
});

test.each([undefined, null, "nats://me:s3cret@127.0.0.1:1"])(
  "the connect functions refuse %s in place of an options object",
  async (wrong) => {
    for (const open of [connectKv, connectClient, connectMembers])
      await expect(open(wrong as never)).rejects.toMatchObject({
        code: "INVALID_OPTION",
        values: { option: "options", value: expect.not.stringContaining("s3cret") },
      });
  },
);

test.each([{ tls: null }, { tls: false }, { user: null, token: null }])(
  "connectKv treats the options %j as if they were not given",
  async (absent) => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    await (await connectKv({ ...options, servers: broker.url, ...absent } as never)).close();
  },
);

test("an unknown option gets a warning", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  await expect(connectKv({ ...options, timeout: 100, callTimeoutMs: 2, name: 7 } as never)).rejects.toThrow();
  expect(warn.mock.calls).toMatchObject([[expect.stringMatching(/: timeout$/), { code: "GRAFT_UNKNOWN_OPTION" }]]);
});

test("clients use reply subjects under inboxPrefix", async () => {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const leader = await connect({ servers: broker.url });
  onTestFinished(() => leader.close());
  const requests = ["read", "members"].map((sample) =>
    leader.subscribe(`graft.zy.${sample}`)[Symbol.asyncIterator]().next(),
  );
  await leader.flush();
  const own = { ...options, servers: broker.url, inboxPrefix: "replies.app" };
  const kv = await connectKv(own);
  const members = await connectMembers(own);
  const calls = Promise.allSettled([kv.client.get("a"), members.client.list()]);
  for (const { value } of await Promise.all(requests)) expect(value.reply).toMatch(/^replies\.app\.\w+/);
  await Promise.all([kv.close(), members.close(), calls]);
});

test("a client accepts a comma-separated list of servers, as a node does", async () => {
  const servers = [await nobodysAddress(), await nobodysAddress()];
  const asked = connectKv({ ...options, servers: servers.join(",") });
  await expect(asked).rejects.toMatchObject({ code: "NATS_UNREACHABLE", values: { servers: servers.join(", ") } });
});

/**
 * Returns a client on an in-memory NATS. After `serve`, a fake leader answers the session's registration and nothing
 * else.
 */
function silentCluster() {
  const clock = new VirtualClock();
  const nats = new MemoryNats(clock);
  const codec = createClientCodec();
  const leader = nats.connect();
  const serve = (): void => {
    const registered = codec.encodeResponse({ type: "ok", index: 1, result: new Uint8Array() });
    const receive = ({ bytes, reply }: LinkFrame): void => {
      const decoded = codec.decodeRequest(bytes);
      if (decoded.ok && decoded.request.type === "register") leader.publish(reply, registered);
    };
    leader.subscribe("graft.zy.propose", receive, () => undefined);
  };
  /** Runs everything that can happen without advancing the clock. */
  const settled = async (): Promise<void> => {
    for (let turn = 0; turn < 100; turn += 1) {
      clock.settle();
      await Promise.resolve();
    }
  };
  const connection = kvOver({ cluster: "zy", link: nats.connect(), clock, random: () => 0.5 });
  return { clock, serve, settled, ...connection };
}

test("closing a client rejects pending reads with CLIENT_CLOSED and sent writes with UNCERTAIN, and leaves no timer", async () => {
  const { client, clock, serve, settled, close } = silentCluster();
  const codes: string[] = [];
  const record = (call: Promise<unknown>): void => void call.catch(({ code }) => codes.push(code));
  record(client.get("a"));
  await settled();
  // The one pending timer belongs to the read, which waits for a leader.
  expect(clock.alarms).toBe(1);
  serve();
  record(client.put("a", new Uint8Array(1)));
  record(client.put("b", new Uint8Array(1)));
  await settled();
  await close();
  await settled();
  expect(codes.sort()).toEqual(["CLIENT_CLOSED", "UNCERTAIN", "UNCERTAIN"]);
  record(client.get("a"));
  await settled();
  expect([codes.length, clock.alarms]).toEqual([4, 0]);
});
