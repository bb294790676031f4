/** Follows what security.md says about adding the output of `graft nats-config` to a server that is already in use. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type ConnectionOptions, connect, type NatsConnection, nkeyAuthenticator } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { type NatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { natsConfig } from "../../src/lib/operations/nats-config/nats-config.ts";
import { REAL_SERVERS } from "../conformance/servers.ts";
import { testFolder } from "../support/live-cluster.ts";
import { withNewKeys } from "../support/nats-keys.ts";
import { codeBlocksOf, read } from "./pages.ts";

const settingsOf = (page: string): string[] =>
  codeBlocksOf(read(page))
    .filter(({ language }) => language === "conf")
    .map(({ code }) => code);

const [USER_LIST = "", OWN_ACCOUNT = ""] = settingsOf("docs/security.md");
const SINGLE_USER = 'authorization { user: app, password: "secret" }\n';
const APP = { user: "app", pass: "secret" };

async function logIn(server: NatsServer, login: ConnectionOptions): Promise<NatsConnection> {
  const connection = await connect({ servers: server.url, reconnect: false, ...login });
  onTestFinished(() => connection.close());
  return connection;
}

async function streamsOf(server: NatsServer): Promise<string[]> {
  const manager = await (await logIn(server, APP)).jetstreamManager();
  return await manager.streams.names().next();
}

/**
 * Returns the output of `graft nats-config` with new keys, the login of its user `client`, and a configuration line
 * that enables JetStream.
 */
async function newSetup() {
  const folder = await testFolder();
  const printed = withNewKeys(natsConfig().text, folder);
  const client = { authenticator: nkeyAuthenticator(readFileSync(join(folder, "client.nk"))) };
  return { printed, client, jetstream: `jetstream { store_dir: ${JSON.stringify(folder)} }\n` };
}

test("the English and the Chinese security.md show the same nats-server settings", () => {
  expect(settingsOf("docs/zh/security.md")).toEqual([USER_LIST, OWN_ACCOUNT]);
});

describe.each(REAL_SERVERS)("the NATS server $name", ({ executable }) => {
  const serverTest = test.skipIf(executable === null);

  async function start(configuration: string): Promise<NatsServer> {
    const server = await startNatsServer({ executable: executable ?? "", configuration });
    onTestFinished(() => server.close());
    return server;
  }

  serverTest(
    "refuses to start if the output of graft nats-config is added to a configuration with a single user or a token",
    async () => {
      const { printed } = await newSetup();
      await expect(start(SINGLE_USER + printed)).rejects.toThrow("Can not have a single user/pass");
      await expect(start(`authorization { token: "secret" }\n${printed}`)).rejects.toThrow("Can not have a token");
    },
  );

  serverTest(
    "with a list of users plus the output of graft nats-config, admits the users of both, and refuses a client without a login",
    async () => {
      const { printed, client } = await newSetup();
      const server = await start(USER_LIST + printed);
      await logIn(server, APP);
      await logIn(server, client);
      await expect(logIn(server, {})).rejects.toThrow(/Authorization Violation/);
    },
  );

  serverTest(
    "with no_auth_user plus the output of graft nats-config, admits a client without a login, but keeps it from the cluster's subjects",
    async () => {
      const { printed, client } = await newSetup();
      const server = await start(`${USER_LIST}no_auth_user: app\n${printed}`);
      const inside = await logIn(server, client);
      inside.subscribe("_INBOX.inside", { callback: (_, message) => message.respond() });
      await inside.flush();
      const outside = await logIn(server, {});
      await expect(outside.request("_INBOX.inside")).rejects.toMatchObject({ code: "503" });
    },
  );

  serverTest(
    "after the output of graft nats-config is added, an existing user needs its own account for JetStream, and no longer sees its old streams",
    async () => {
      const { printed, client, jetstream } = await newSetup();
      const before = await start(jetstream + SINGLE_USER);
      const manager = await (await logIn(before, APP)).jetstreamManager();
      await manager.streams.add({ name: "orders" });
      expect(await streamsOf(before)).toEqual(["orders"]);
      await before.close();

      const withList = await start(jetstream + USER_LIST + printed);
      await expect(streamsOf(withList)).rejects.toMatchObject({ code: "503" });
      await withList.close();

      const withAccount = await start(jetstream + printed.replace("accounts {\n", `accounts {\n${OWN_ACCOUNT}`));
      expect(await streamsOf(withAccount)).toEqual([]);
      await logIn(withAccount, client);
    },
  );

  serverTest(
    "refuses the users of an existing accounts block if the output of graft nats-config is appended after it",
    async () => {
      const { printed, jetstream } = await newSetup();
      const server = await start(`${jetstream}accounts {\n${OWN_ACCOUNT}}\n${printed}`);
      await expect(logIn(server, APP)).rejects.toThrow(/Authorization Violation/);
    },
  );
});
