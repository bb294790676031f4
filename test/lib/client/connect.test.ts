/** The settings that `connect` gives to its client. The connection is a stub, so nothing is sent. */
import { hostname } from "node:os";
import { expect, test } from "vitest";
import { type ConnectOptions, connectWith } from "../../../src/lib/client/connect.ts";
import { type GraftOverDeps, graftOver } from "../../../src/lib/client/graft.ts";
import type { NatsClientConnection } from "../../../src/lib/nats/client-connection.ts";

const connection: NatsClientConnection = {
  publish() {},
  subscribe: () => ({ unsubscribe() {}, drain: async () => {}, isClosed: () => false }),
  flush: async () => {},
  async *status() {},
  closed: () => new Promise(() => {}),
  isClosed: () => false,
  isDraining: () => false,
  getServer: () => "stub",
};

async function settingsOf(options: ConnectOptions): Promise<GraftOverDeps | undefined> {
  let settings: GraftOverDeps | undefined;
  const graft = await connectWith({ ...options, connection }, (deps) => {
    settings = deps;
    return graftOver(deps);
  });
  await graft.close();
  return settings;
}

test("connect passes its options on to the client", async () => {
  const options = {
    cluster: "billing",
    namespace: "shop",
    name: "web",
    ttlMs: 700,
    releaseOnDisconnect: true,
    callTimeoutMs: 900,
    maxRuns: 3,
    logger: { debug() {}, info() {}, warn() {}, error() {} },
  };
  expect(await settingsOf(options)).toMatchObject(options);
});

test("by default a client is named hostname:pid, has releaseOnDisconnect off, and leaves ttlMs, callTimeoutMs and maxRuns unset", async () => {
  const settings = await settingsOf({ cluster: "billing" });
  expect(settings).toMatchObject({ name: `${hostname()}:${process.pid}`, releaseOnDisconnect: false });
  expect([settings?.ttlMs, settings?.callTimeoutMs, settings?.maxRuns]).toEqual([undefined, undefined, undefined]);
});

test.each([
  ["ttlMs", 199],
  ["maxRuns", 0],
  ["releaseOnDisconnect", "yes"],
  ["servers", "beside a connection"],
])("connect refuses %s with the value %j", async (option, value) => {
  await expect(settingsOf({ cluster: "billing", [option]: value })).rejects.toMatchObject({
    code: "INVALID_OPTION",
    values: { option },
  });
});
