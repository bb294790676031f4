/** NATS_REFUSED names the one server that has refused, although the client was given several. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { clusterStatus, connect } from "../../../src/index.ts";
import { startNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { REAL_SERVERS } from "../../conformance/servers.ts";

const executable = REAL_SERVERS[0]?.executable ?? null;

const OUTDATED = `authorization { users: [{ user: app, password: secret, permissions: { publish: "other.>" } }] }\n`;

async function putOnce(options: Parameters<typeof connect>[0]): Promise<void> {
  const graft = await connect(options);
  await graft.kv.put("k", "v").finally(() => graft.close());
}

test.skipIf(executable === null).each([
  ["a client's request", "secret", putOnce, /If other servers accept this user/],
  ["an operator's request", "secret", clusterStatus, /If other servers accept this user/],
  ["a login", "wrong", putOnce, /refused the login/],
])("a server that refuses %s is named, and a server that is down is not", async (_, password, call, advice) => {
  const refusing = await startNatsServer({ executable: executable ?? "", configuration: OUTDATED });
  onTestFinished(() => refusing.close());
  const down = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => void down.close());
  await once(down, "listening");
  const downUrl = `nats://127.0.0.1:${(down.address() as AddressInfo).port}`;
  const servers = [downUrl, refusing.url];
  const error = await call({ cluster: "graft", servers, user: "app", pass: password }).catch((thrown) => thrown);
  expect(error).toMatchObject({ code: "NATS_REFUSED", values: { server: refusing.url, servers: servers.join(", ") } });
  expect(failureMessage("en", error)).toMatch(advice);
  for (const text of [error.message, failureMessage("en", error), failureMessage("zh", error)]) {
    expect(text).toContain(refusing.url);
    expect(text).not.toContain(downUrl);
  }
});
