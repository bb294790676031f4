/** A login that reaches a real server later than the server waits for it. */
import { once } from "node:events";
import { type AddressInfo, connect as connectSocket, createServer } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { failureMessage } from "../../src/i18n/error-message.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { connect } from "../../src/lib/client/connect.ts";
import { connectNats } from "../../src/lib/nats/connection.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { testFolder } from "../support/live-cluster.ts";
import { REAL_SERVERS } from "./servers.ts";

const LOGIN = { user: "app", pass: "pw", timeoutMs: 30_000 };

/**
 * Returns the address of a proxy whose first connection stalls. It never delivers the login. With `holdsGreeting`, the
 * client reads the server's INFO only together with its error, as a client on a starved host does.
 */
async function stallingOnce(port: number, holdsGreeting = false): Promise<string> {
  let connections = 0;
  const proxy = createServer((near) => {
    const far = connectSocket(port, "127.0.0.1");
    for (const socket of [near, far]) socket.on("error", () => {});
    near.on("close", () => far.destroy());
    connections += 1;
    if (connections > 1) near.pipe(far);
    else near.resume();
    if (connections === 1 && holdsGreeting) void far.toArray().then((chunks) => near.end(Buffer.concat(chunks)));
    else far.pipe(near);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return `nats://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

for (const { name, missing, executable } of REAL_SERVERS)
  describe.skipIf(missing)(name, () => {
    async function startServer() {
      const configuration = "authorization { user: app, password: pw, timeout: 2 }\n";
      const server = await startNatsServer({ executable: executable ?? "", configuration });
      onTestFinished(() => server.close());
      return server;
    }

    test("a login that comes too late fails with NATS_UNREACHABLE, and the server's text is the cause", async () => {
      const { port } = await startServer();
      const attempt = async (holdsGreeting: boolean) =>
        connectNats({ ...LOGIN, name: "slow", servers: await stallingOnce(port, holdsGreeting) }).catch(
          (error) => error,
        );
      for (const error of await Promise.all([attempt(false), attempt(true)])) {
        expect(error).toMatchObject({ code: "NATS_UNREACHABLE", cause: { message: "'Authentication Timeout'" } });
        for (const language of ["en", "zh"] as const)
          expect(failureMessage(language, error)).toContain("Authentication Timeout");
      }
    });

    test("connect with a signal tries again after a login that came too late, but not after a wrong password", async () => {
      const { port, url } = await startServer();
      const dataDir = await testFolder();
      const cluster = { name: "zy", size: 1 };
      const nats = { ...LOGIN, servers: url };
      const node = await startNode({ cluster, id: "n1", dataDir, nats, thread: "same", logLevel: "silent" });
      onTestFinished(() => node.close());
      const options = { ...LOGIN, cluster: "zy", signal: new AbortController().signal };
      await (await connect({ ...options, servers: await stallingOnce(port) })).close();
      await expect(connect({ ...options, servers: url, pass: "wrong" })).rejects.toMatchObject({
        code: "NATS_REFUSED",
      });
    });
  });
