import { createHook } from "node:async_hooks";
import dns from "node:dns/promises";
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, Socket } from "node:net";
import { join } from "node:path";
import { TLSSocket } from "node:tls";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { connectNats, type NatsLink } from "../../../src/lib/nats/connection.ts";
import { Operator } from "../../conformance/accounts.ts";
import { Authority, opensslMissing, type Signed } from "../../conformance/certificates.ts";
import { testFolder } from "../../support/live-cluster.ts";

const infoWith = (more: object): string =>
  `INFO ${JSON.stringify({ server_id: "x", version: "2.9.0", proto: 1, max_payload: 1_048_576, ...more })}\r\n`;
const INFO = infoWith({});

interface Accepted {
  readonly socket: Socket;
  /** The socket that carries the NATS protocol: the TLS socket if there is one, and otherwise the TCP socket. */
  readonly upper: Socket & { readonly servername?: unknown };
  readonly closed: Promise<unknown>;
  /** All that the client has sent. */
  text: string;
}

interface Greeter {
  readonly url: string;
  readonly accepted: Accepted[];
  stop(): void;
}

interface GreeterOptions {
  /** For each connection in turn, how long the server waits before it sends INFO. */
  readonly greetsAfterMs?: readonly number[];
  readonly info?: string;
  /** The certificate, if the server requires TLS. */
  readonly signed?: Signed;
  readonly isTlsFirst?: boolean;
}

/** Starts a fake NATS server. It sends INFO on its nth connection only if `greets(n)` is true. */
async function greeter(
  greets: (connection: number) => boolean,
  { info = INFO, signed, greetsAfterMs = [], isTlsFirst = false }: GreeterOptions = {},
): Promise<Greeter> {
  const accepted: Accepted[] = [];
  const server = createServer((socket) => {
    socket.on("error", () => {});
    const afterMs = greetsAfterMs[accepted.length];
    if (afterMs !== undefined) setTimeout(() => socket.write(info), afterMs);
    else if (!isTlsFirst && greets(accepted.length + 1)) socket.write(info);
    const upper = signed === undefined ? socket : new TLSSocket(socket, { isServer: true, ...signed });
    if (isTlsFirst) upper.once("secure", () => upper.write(info));
    const connection = { socket, upper, closed: new Promise((resolve) => socket.on("close", resolve)), text: "" };
    accepted.push(connection);
    upper.on("error", () => {});
    upper.on("data", (bytes) => {
      connection.text += bytes.toString("latin1");
      for (const _ of bytes.toString("latin1").matchAll(/PING\r\n/g)) upper.write("PONG\r\n");
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const stop = (): void => {
    for (const { socket } of accepted) socket.destroy();
    server.close();
  };
  onTestFinished(stop);
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("no port");
  return { url: `nats://127.0.0.1:${address.port}`, accepted, stop };
}

const hostOf = ({ url }: Greeter): string => url.replace("nats://", "");
const nextUp = (link: NatsLink): Promise<void> => new Promise((resolve) => link.watch({ onUp: resolve }));

/** Resolves every host name to the loopback address. */
function resolveToLoopback() {
  const lookup = vi.spyOn(dns, "lookup").mockResolvedValue([{ address: "127.0.0.1" }] as never);
  onTestFinished(() => lookup.mockRestore());
  return lookup;
}

test("when a server answers a connection attempt that has already timed out, the client's newer connection is not disturbed", async () => {
  const { url, accepted } = await greeter((connection) => connection !== 2);
  const link = await connectNats({ servers: [url], name: "n1", timeoutMs: 250 });
  onTestFinished(() => link.close());
  const reported: string[] = [];
  const up = new Promise<void>((resolve) => {
    link.watch({
      onDown: () => reported.push("down"),
      onUp: () => {
        reported.push("up");
        resolve();
      },
    });
  });
  accepted[0]?.socket.destroy();
  await up;
  const [, late] = accepted;
  late?.socket.write(INFO);
  late?.socket.end();
  await late?.closed;
  await link.flush();
  expect([reported, accepted.length]).toEqual([["down", "up"], 3]);
});

test("a client can reconnect to a listed server that did not answer when the client first connected", async () => {
  let isBack = false;
  const away = await greeter(() => isBack);
  const there = await greeter(() => !isBack);
  // Fix the random numbers, so that the client tries its servers in the given order.
  const random = vi.spyOn(Math, "random").mockReturnValue(0.999);
  const link = await connectNats({ servers: [away.url, there.url], name: "n1", timeoutMs: 500 });
  random.mockRestore();
  onTestFinished(() => link.close());
  const up = new Promise<void>((resolve) => link.watch({ onUp: resolve }));
  isBack = true;
  there.accepted[0]?.socket.destroy();
  await up;
  expect(away.accepted.length).toBe(2);
});

test("a client with a large send backlog leaves a dead server for the next one", async () => {
  const next = await greeter(() => true);
  const dead = await greeter((connection) => connection === 1, { info: infoWith({ connect_urls: [hostOf(next)] }) });
  const link = await connectNats({ servers: [dead.url], name: "n1", timeoutMs: 500, pingIntervalMs: 50 });
  onTestFinished(() => link.close());
  const up = new Promise<void>((resolve) => link.watch({ onUp: resolve }));
  dead.accepted[0]?.socket.pause();
  for (let count = 0; count < 32; count += 1) link.publish("a", new Uint8Array(1_000_000));
  await up;
  expect(next.accepted.length).toBe(1);
}, 10_000);

test("a connection is not declared dead while its PONGs are stuck behind a message that arrives slowly", async () => {
  const { url, accepted } = await greeter(() => true);
  const link = await connectNats({ servers: [url], name: "n1", pingIntervalMs: 20 });
  onTestFinished(() => link.close());
  const socket = accepted[0]?.socket.removeAllListeners("data").setNoDelay();
  const rest = [..."12345678", "\r\n"];
  socket?.write("MSG a 1 8\r\n");
  socket?.on("data", () => socket.write(rest.shift() ?? "PONG\r\n".repeat(100)));
  const outcome = await new Promise((resolve) => {
    link.subscribe("a", ({ bytes }) => resolve(Buffer.from(bytes).toString()), resolve);
    link.watch({ onDown: resolve });
  });
  expect(outcome).toBe("12345678");
});

test("the client sends a PING after each large publication, without waiting for the ping interval", async () => {
  const { url, accepted } = await greeter(() => true);
  const link = await connectNats({ servers: [url], name: "n1", pingIntervalMs: 3_600_000 });
  onTestFinished(() => link.close());
  for (const subject of ["a", "b"]) link.publish(subject, new Uint8Array(40_000));
  await expect.poll(() => accepted[0]?.text.match(/PING|PUB \w/g)).toEqual(["PING", "PUB a", "PING", "PUB b", "PING"]);
});

test("a pending flush() rejects when the connection is lost", async () => {
  const { url, accepted } = await greeter(() => true);
  const link = await connectNats({ servers: [url], name: "n1" });
  onTestFinished(() => link.close());
  accepted[0]?.socket.destroy();
  await expect(link.flush()).rejects.toThrow();
});

test("a client keeps using a server in lame duck mode until another server accepts its login, and then subscribes there", async () => {
  const other = await greeter(() => false);
  const lame = await greeter((connection) => connection === 1);
  const link = await connectNats({ servers: [lame.url], name: "n1", timeoutMs: 60_000, pingIntervalMs: 60_000 });
  onTestFinished(() => link.close());
  const reported: string[] = [];
  link.watch({ onDown: (reason) => reported.push(reason), onUp: () => reported.push("up") });
  link.subscribe(
    "a",
    () => {},
    () => {},
    "workers",
  );
  lame.accepted[0]?.socket.write(infoWith({ ldm: true, connect_urls: [hostOf(other)] }));
  await expect.poll(() => other.accepted.length).toBe(1);
  expect([link.publish("last", new Uint8Array()), reported]).toEqual([true, []]);
  other.accepted[0]?.socket.write(INFO);
  await lame.accepted[0]?.closed;
  await link.flush();
  expect(reported).toEqual([expect.stringContaining("lame duck mode"), "up"]);
  expect(lame.accepted[0]?.text).toContain("PUB last");
  expect(other.accepted[0]?.text).toContain("SUB a workers");
});

test("a connection that is reset as TLS begins fails the attempt at once", async () => {
  const { url, accepted } = await greeter(() => false);
  const connecting = connectNats({ servers: [url.replace("nats:", "tls:")], name: "n1", timeoutMs: 60_000 });
  await expect.poll(() => accepted.length).toBeGreaterThan(0);
  accepted[0]?.socket.write(infoWith({ tls_required: true }), () => accepted[0]?.socket.resetAndDestroy());
  await expect(connecting).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
}, 10_000);

test("an attempt that times out before the TLS handshake leaves no socket open", async () => {
  const { url, accepted } = await greeter(() => false);
  const connecting = connectNats({ servers: [url], name: "n1", timeoutMs: 500, tls: { handshakeFirst: true } });
  await expect(connecting).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  expect(accepted.length).toBeGreaterThan(0);
  for (const { closed } of accepted) await closed;
});

test("a server that is slow to send INFO is not mistaken for one that expects TLS first", async () => {
  const { url } = await greeter(() => true, { greetsAfterMs: [1000, 0] });
  const link = await connectNats({ servers: [url], name: "n1", timeoutMs: 5000 });
  await link.close();
});

test("the client reads an INFO that arrives in the same event-loop turn as the socket's connect event", async () => {
  const { url } = await greeter(() => false);
  const { emit } = Socket.prototype;
  const spy = vi.spyOn(Socket.prototype, "emit").mockImplementation(function (this: Socket, ...args) {
    const hadListeners = emit.apply(this, args);
    if (String(args[0]) === "connect") this.emit("data", Buffer.from(INFO));
    return hadListeners;
  });
  onTestFinished(() => spy.mockRestore());
  const link = await connectNats({ servers: [url], name: "n1", timeoutMs: 20_000 });
  expect(link.isUp).toBe(true);
  await link.close();
});

test("the first connection waits for a DNS lookup that takes longer than the default timeout, unless timeoutMs is given", async () => {
  const { url } = await greeter(() => true);
  const late = new Promise((resolve) => setTimeout(resolve, 2600, [{ address: "127.0.0.1" }]));
  resolveToLoopback().mockReturnValue(late as never);
  const servers = url.replace("127.0.0.1", "nats.test");
  await expect(connectNats({ servers, name: "n1", timeoutMs: 50 })).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  await (await connectNats({ servers, name: "n1" })).close();
});

test.each([
  [{ token: "t" }, { auth_token: "t" }],
  [
    { user: "me", pass: "pw" },
    { user: "me", pass: "pw" },
  ],
])("the login sends the JWT of a creds file together with %j, as NATS auth callout needs", async (identity, sent) => {
  const { url, accepted } = await greeter(() => true, { info: infoWith({ nonce: "abc" }) });
  const credsFile = join(await testFolder(), "sentinel.creds");
  writeFileSync(credsFile, new Operator().newUser("sentinel"));
  await (await connectNats({ servers: [url], name: "n1", credsFile, ...identity })).close();
  const login: unknown = JSON.parse(/CONNECT (.*)\r/.exec(accepted[0]?.text ?? "")?.[1] ?? "");
  expect(login).toMatchObject({ ...sent, jwt: expect.stringMatching(/^eyJ/), sig: expect.stringMatching(/./) });
});

test("with tls: null, the client uses plain text if the server offers TLS but does not require it", async () => {
  const { url, accepted } = await greeter(() => true, { info: infoWith({ tls_available: true }) });
  await (await connectNats({ servers: [url], name: "n1", tls: null })).close();
  expect(accepted[0]?.text).toMatch(/^CONNECT /);
});

test.each([
  ["nats:", {}],
  ["tls:", null],
])("with the scheme %s and tls: %j, nothing is sent to a server without TLS", async (scheme, tls) => {
  const { url, accepted } = await greeter(() => true);
  const connecting = connectNats({ servers: [url.replace("nats:", scheme)], name: "n1", token: "t", tls });
  await expect(connecting).rejects.toMatchObject({ code: "NATS_REFUSED", values: { reason: "no tls" } });
  await accepted[0]?.closed;
  expect(accepted[0]?.text).toBe("");
});

describe.skipIf(opensslMissing)(`connecting over TLS${opensslMissing ? " (skipped: no openssl)" : ""}`, () => {
  const pemOf = ({ cert, key }: Signed): Signed => ({
    cert: readFileSync(cert, "utf8"),
    key: readFileSync(key, "utf8"),
  });

  async function secured(names: string, authority: Authority, more: object = {}, isTlsFirst = false): Promise<Greeter> {
    const signed = pemOf(authority.sign(names.replace(/\W/g, "-"), names));
    return greeter(() => true, { info: infoWith({ tls_required: true, ...more }), signed, isTlsFirst });
  }

  test.each([false, true])("the host name is sent as SNI, and an IP address is not (TLS first: %s)", async (first) => {
    resolveToLoopback();
    const authority = new Authority(await testFolder(), "ca");
    const { url, accepted } = await secured("DNS:nats.test,IP:127.0.0.1", authority, {}, first);
    const names: unknown[] = [];
    for (const servers of [url.replace("127.0.0.1", "nats.test"), url]) {
      const link = await connectNats({ servers, name: "n1", tls: { caFile: authority.cert, handshakeFirst: first } });
      names.push(accepted.findLast(({ text }) => text !== "")?.upper.servername);
      await link.close();
    }
    expect(names).toEqual(["nats.test", false]);
  });

  test("a reconnect does not use the libuv thread pool, and succeeds even if the CA file has been deleted", async () => {
    const lookup = resolveToLoopback();
    const authority = new Authority(await testFolder(), "ca");
    const { url, accepted } = await secured("DNS:nats.test", authority);
    const servers = url.replace("127.0.0.1", "nats.test");
    const link = await connectNats({ servers, name: "n1", tls: { caFile: authority.cert } });
    onTestFinished(() => link.close());
    lookup.mockReturnValue(new Promise(() => {}));
    const requests: string[] = [];
    const hook = createHook({ init: (_, type) => void (/^FSREQ|^GETADDRINFO/.test(type) && requests.push(type)) });
    hook.enable();
    onTestFinished(() => void hook.disable());
    for (const change of [() => {}, () => rmSync(authority.cert)]) {
      change();
      for (const { socket } of accepted) socket.destroy();
      await nextUp(link);
    }
    expect(requests).toEqual([]);
  });

  test("the client uses TLS if the server offers it, and does not fall back to plain text when the handshake fails", async () => {
    const authority = new Authority(await testFolder(), "ca");
    const { url, accepted } = await secured("IP:127.0.0.1", authority, { tls_required: false, tls_available: true });
    const reasonWith = (options: object): Promise<unknown> =>
      connectNats({ servers: [url], name: "n1", ...options }).catch((error) => error.values.reason);
    expect(await reasonWith({})).toMatch(/signed by nobody.*--no-tls/);
    expect(await reasonWith({ tls: {} })).toMatch(/signed by nobody[^;]*--tlsca[^;]*$/);
    await (await connectNats({ servers: [url], name: "n1", tls: { caFile: authority.cert } })).close();
    expect(accepted.map(({ text }) => text.slice(0, 7))).toEqual(["", "", "CONNECT"]);
  });

  test("with tls: null, the client still starts TLS if the server requires it", async () => {
    const { url } = await secured("IP:127.0.0.1", new Authority(await testFolder(), "ca"));
    await expect(connectNats({ servers: [url], name: "n1", tls: null })).rejects.toThrow("signed by nobody");
  });

  test("the client connects to a server that first waits for a TLS handshake, and then falls back to sending a plain INFO", async () => {
    const authority = new Authority(await testFolder(), "ca");
    const signed = pemOf(authority.sign("own", "IP:127.0.0.1"));
    const { url, accepted } = await greeter(() => false, { signed });
    const connecting = connectNats({ servers: [url], name: "n1", timeoutMs: 50_000, tls: { caFile: authority.cert } });
    await expect.poll(() => accepted.length).toBe(2);
    await accepted[1]?.closed;
    accepted[0]?.socket.write(infoWith({ tls_required: true }));
    await (await connecting).close();
    expect(accepted[0]?.text).toMatch(/^CONNECT /);
  });

  test("a server whose certificate is only for client use gives NATS_REFUSED, not NATS_UNREACHABLE", async () => {
    const authority = new Authority(await testFolder(), "ca");
    const signed = pemOf(authority.sign("client", "IP:127.0.0.1", 1, "clientAuth"));
    const { url } = await greeter(() => true, { info: infoWith({ tls_required: true }), signed });
    await expect(connectNats({ servers: [url], name: "n1", tls: { caFile: authority.cert } })).rejects.toMatchObject({
      code: "NATS_REFUSED",
      values: { reason: expect.stringContaining("may not be used by a server") },
    });
  });

  test("a server addressed by IP is refused if its certificate is only for localhost", async () => {
    const authority = new Authority(await testFolder(), "ca");
    const { url } = await secured("DNS:localhost", authority);
    const connecting = connectNats({ servers: [url], name: "n1", tls: { caFile: authority.cert } });
    await expect(connecting).rejects.toMatchObject({
      code: "NATS_REFUSED",
      values: { reason: expect.stringContaining("is for another name") },
    });
  });

  test("the certificate of a server that is discovered through connect_urls is checked against that server's own IP address", async () => {
    const authority = new Authority(await testFolder(), "ca");
    // The second server needs an IP address of its own, and 0.0.0.0 is another address of this host.
    const reported = await secured("IP:0.0.0.0", authority);
    const urls = [reported.url.replace("nats://127.0.0.1", "0.0.0.0")];
    const given = await secured("IP:127.0.0.1", authority, { connect_urls: urls });
    const link = await connectNats({ servers: [given.url], name: "n1", tls: { caFile: authority.cert } });
    onTestFinished(() => link.close());
    const up = new Promise<void>((resolve) => link.watch({ onUp: resolve }));
    given.stop();
    await up;
    expect(reported.accepted.length).toBe(1);
  }, 10_000);
});
