/**
 * Runs the commands on a NATS server with the permissions that `graft nats-config` prints. Checks their error messages,
 * and who can read the cluster's replies.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { nkeys } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { findNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { connect } from "../../../src/lib/client/connect.ts";
import { connectMembers } from "../../../src/lib/client/session/connect.ts";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import { connectOperator } from "../../../src/lib/operations/manage/operator.ts";
import { clusterUnder, EXAMPLE } from "../../lib/operations/operator/cluster-under.ts";
import { GraftProcess } from "../../support/graft-cluster.ts";
import { testFolder } from "../../support/live-cluster.ts";

const executable = await findNatsServer();
const PATIENT = { callTimeoutMs: 30_000 };

const graft = ({ servers, nkeyFile }: { servers: string; nkeyFile: string }, ...args: string[]) =>
  new GraftProcess([...args, "--nats", servers, "--nkey", nkeyFile, "--timeout", "30s"]).ended;

describe.skipIf(executable === null)("on a server with permissions", { timeout: 120_000 }, () => {
  test("a client or an operator who forgets --namespace gets a message that suggests the option", async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    const operator = await connectOperator({ ...as("admin"), ...PATIENT });
    await operator.createNamespace("shop").finally(() => operator.close());
    const shop = await connect({ ...as("shop"), ...PATIENT, namespace: "shop", ttlMs: 60_000 });
    onTestFinished(() => shop.close());
    await shop.locks.request("migrate", async () => {
      for (const args of [["kv", "get", "a"], ["locks"]])
        expect(await graft(as("shop"), ...args)).toMatchObject({
          code: 1,
          stderr: expect.stringMatching(/another namespace than default, name it with --namespace/),
        });
      expect((await graft(as("admin"), "locks")).stderr).toMatch(/in the namespace default.*: shop\. .*--namespace/s);
      expect((await graft(as("admin"), "locks", "--namespace", "default")).stderr).not.toContain("shop");
    });
  });

  test("a command whose nkey the server does not know suggests reloading the server, and does not ask for credentials", async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    const key = join(await testFolder(), "new.nk");
    await writeFile(key, nkeys.createUser().getSeed());
    const args = ["status", "--nats", as("admin").servers, "--nkey", key];
    const { code, stderr } = await new GraftProcess(args).ended;
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(/refused the login.*--signal reload/) });
    expect(stderr).not.toContain("Give credentials");
    expect((await new GraftProcess([...args, "--lang", "zh"]).ended).stderr).toMatch(/拒绝了登录.*--signal reload/);
  });

  test("a command without credentials lists the login options, and `kv get` with the operator's credentials says that they are the wrong kind", async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    expect(await new GraftProcess(["status", "--nats", as("admin").servers]).ended).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/refused the login: 'Authorization Violation'.*--nkey, --creds, --user/),
    });
    expect(await graft(as("admin"), "kv", "get", "a")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("kind of user: the operator"),
    });
  });

  test("`machine get` is refused to a client, and `machine call` to the operator", async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    expect(await graft(as("client"), "machine", "get")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("log in as the operator"),
    });
    expect(await graft(as("admin"), "machine", "call", "take")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("kind of user: the operator"),
    });
    expect((await graft(as("admin"), "machine", "get")).stderr).toContain("has no typed state machine");
  });

  test("a client cannot read the replies to `members list`", async () => {
    const { as } = await clusterUnder(EXAMPLE, executable);
    const { cluster: _, ...login } = as("client");
    const link = await connectNats(login);
    onTestFinished(() => link.close());
    const seen: string[] = [];
    link.subscribe("_INBOX.>", ({ bytes }) => void seen.push(Buffer.from(bytes).toString()), expect.fail);
    await link.flush();
    const { client, close } = await connectMembers({ ...as("admin"), ...PATIENT });
    onTestFinished(close);
    // List twice: when the second reply arrives, the first one has reached all its subscribers.
    await client.list();
    expect((await client.list()).members).toHaveLength(3);
    await link.flush();
    expect(seen.some((text) => text.includes('"type":"members"'))).toBe(false);
  });
});
