/** The operator's commands and `--namespace` on live clusters. */
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { runCommand } from "../../src/cli/framework/command.ts";
import { select } from "../../src/cli/main.ts";
import { connect } from "../../src/lib/client/connect.ts";
import { connectOperator } from "../../src/lib/operations/manage/operator.ts";
import { clusterStatus } from "../../src/lib/operations/operator/status.ts";
import { FakeEnvironment, type FakeEnvironmentOptions, jsonLines } from "../cli/fake-environment.ts";
import { REAL_SERVERS } from "../conformance/servers.ts";
import { clusterUnder, EXAMPLE, exampleWithout } from "../lib/operations/operator/cluster-under.ts";
import { eventually } from "../support/eventually.ts";
import { ownCluster } from "./own-cluster.ts";

const GRAFT = fileURLToPath(new URL("../../dist/graft.js", import.meta.url));

/** Runs `graft` in this process. */
async function graft(line: string, options: FakeEnvironmentOptions) {
  const { command, program, args } = await select([...line.split(" "), ...(options.args ?? [])]);
  const fake = new FakeEnvironment({ ...options, args });
  const exitCode = await runCommand(command, { ...(await command.processEnvironment()), ...fake.environment }, program);
  return { exitCode, stdout: fake.stdout.text, stderr: fake.stderr.text };
}

async function openCluster(size: number, options: Parameters<typeof ownCluster>[1] = {}) {
  const cluster = await ownCluster(size, { thread: "same", ...options });
  const args = ["--nats", cluster.url, "--name", "zy", "--timeout", "30s"];
  const run = (line: string, more: FakeEnvironmentOptions = {}) => graft(line, { args, ...more });
  return { ...cluster, args, run, access: { servers: cluster.url, cluster: "zy" } };
}

async function client(options: Parameters<typeof connect>[0]) {
  const connected = await connect(options);
  onTestFinished(() => connected.close());
  return connected;
}

test("an operator creates a namespace, finds and evicts a client that holds a lock in it, and deletes the namespace", async () => {
  const { run, access, leader } = await openCluster(1);
  expect(await run("namespaces create shop storeBytes=1KiB")).toMatchObject({ exitCode: 0 });
  await run(`kv put a ${"x".repeat(750)}`, { env: { GRAFT_NAMESPACE: "shop" } });
  expect(await run("kv get a")).toMatchObject({ exitCode: 3 });
  expect((await run("namespaces")).stdout).toMatch(/^shop +1007B +1KiB +1 /m);
  expect((await run("status")).stdout).toContain("graft limits set --namespace shop storeBytes=SIZE");
  expect(await leader.metrics()).toContain('graft_namespace_bytes{ns="shop"} 1007');
  expect((await run("limits set --namespace shop storeBytes=1TiB leaseTtlMs=1m")).stderr).toContain(
    "the quotas add up",
  );
  expect((await run("limits --namespace shop")).stdout).toMatch(/storeBytes +1TiB +1007B\nleaseTtlMs +1m\n/);

  const holder = await client({ ...access, namespace: "shop", name: "web", ttlMs: 60_000 });
  await holder.locks.acquire("job", { drainMs: 0 });
  expect((await run("locks --namespace shop")).stdout).toMatch(/holder {2}web, fencing token \d+, for [\d.]+ m?s/);
  expect((await run("locks")).stdout).toBe("");
  expect(
    jsonLines((await run("clients --json")).stdout).filter(({ type }) => type !== "clientWithoutLease"),
  ).toMatchObject([
    { type: "client", client: "web", namespace: "shop", ttlMs: 60_000, claims: 1 },
    { type: "clients", count: 1 },
  ]);
  expect(await run("clients evict web --namespace default")).toMatchObject({ exitCode: 3 });
  expect(await run("clients evict web")).toMatchObject({ exitCode: 0 });
  expect((await run("clients")).stdout).toMatch(/^web .* evicted$/m);
  expect(await run("clients evict web --now")).toMatchObject({ exitCode: 0 });
  expect((await run("locks --namespace shop")).stdout).toBe("");

  expect(await run("namespaces delete shop --yes")).toMatchObject({ exitCode: 0, stderr: "" });
  expect(jsonLines((await run("kv get a --namespace shop --json")).stdout)).toMatchObject([
    { code: "UNKNOWN_NAMESPACE" },
  ]);
});

test("graft clients lists a client without a lease under its name, and before a quieter one that has a lease", async () => {
  const { run, access } = await openCluster(1);
  // The lease is not renewed during the test, so only its grant shows whose it is.
  const holder = await client({ ...access, name: "holder", ttlMs: 60_000 });
  await holder.locks.acquire("job", { drainMs: 0 });
  const reader = await client({ ...access, name: "读者" });
  await reader.kv.put("catalogue", "x".repeat(200_000));
  for (let count = 0; count < 20; count += 1) await reader.kv.get("catalogue");
  const [, first, ...others] = (await run("clients")).stdout.trim().split("\n");
  expect(first).toMatch(/^读者 +default +- +- +- +[\d.]+\/s +\S+\/s +\d+% +-/);
  expect(others).toEqual([expect.stringMatching(/^holder +default .* 1 +[\d.]+\/s .*% +\S{16}/)]);
  expect(jsonLines((await run("clients --json")).stdout)).toMatchObject([
    { type: "clientWithoutLease", client: "读者" },
    { type: "client", client: "holder" },
    { type: "clients", count: 1, withoutLease: 1, unlisted: 0 },
  ]);
  expect(await run("clients --namespace nowhere")).toMatchObject({ stdout: "" });
});

test.each([
  ["namespaces delete shop", "--yes"],
  ["namespaces delete default", "cannot be deleted"],
  ["namespaces create a.b", '"a.b"'],
  ["namespaces --yes", "--yes"],
  ["limits set", "set LIMIT=VALUE"],
  ["limits set storeBytes=4GB", "GiB"],
  ["limits set storeByte=1", "try storeBytes."],
  ["limits set leaseTtlMs=100", "200ms to 24h"],
  ["limits set leases=1 leases=2", "twice"],
  ["clients --now", "--now"],
  ["kv get a --namespace a.b", "--namespace"],
  ["backup file --namespace shop", "--namespace"],
])("graft %s exits with 2, and its usage error contains %s", async (line, words) => {
  const { command, args } = await select(line.split(" "));
  const fake = new FakeEnvironment({ args });
  expect(await runCommand({ ...command, run: () => expect.unreachable("the command ran") }, fake.environment)).toBe(2);
  expect(fake.stderr.text).toContain(words);
});

describe("the operator's commands", () => {
  test("`clients evict` refuses an ambiguous client name, and `namespaces delete` waits for the leases of the namespace's clients", async () => {
    const { run, access, args, leader } = await openCluster(3);
    const operator = await connectOperator({ ...access, callTimeoutMs: 30_000 });
    onTestFinished(() => operator.close());
    await operator.createNamespace("shop");
    await leader.transferLeadership();
    const lock = ["lock", "job", "--namespace", "nowhere", ...args, "--", "true"];
    const refusal = await new Promise((resolve) =>
      execFile(process.execPath, [GRAFT, ...lock], (_, __, stderr) => resolve(stderr)),
    );
    expect(refusal).toContain("nowhere");
    for (const name of ["a", "b"])
      await (await client({ ...access, namespace: "shop", name: "web", ttlMs: 3000 })).locks.acquire(name, {
        drainMs: 0,
      });
    expect(await run("clients evict web")).toMatchObject({ exitCode: 2 });
    expect(await operator.clients()).toMatchObject([{ isEvicted: false }, { isEvicted: false }]);
    const { exitCode, stderr } = await run("namespaces delete shop --yes", { terminal: { columns: 100, rows: 24 } });
    expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: expect.stringContaining("waiting for 2 leases") });
    expect(await operator.namespaces()).toMatchObject([{ name: "default" }]);
  });

  const executable = REAL_SERVERS.findLast((server) => server.executable !== null)?.executable ?? null;

  async function under(configuration: URL) {
    const { as } = await clusterUnder(configuration, executable);
    const run = (user: string, line: string) =>
      graft(line, { args: ["--nats", as(user).servers, "--nkey", as(user).nkeyFile, "--timeout", "30s"] });
    return { as, run };
  }

  test.skipIf(executable === null)(
    "each NATS user of the example configuration can run the commands of its role, and is refused those of other roles",
    async () => {
      const { as, run } = await under(EXAMPLE);
      expect(await run("admin", "namespaces create shop")).toMatchObject({ exitCode: 0 });
      await (await client({ ...as("shop"), namespace: "shop" })).locks.acquire("job", { drainMs: 0 });
      for (const [user, line, exitCode] of [
        ["shop", "kv put a 1 --namespace shop", 0],
        ["shop-reader", "kv get a --namespace shop", 0],
        ["shop-reader", "limits --namespace shop", 0],
        ["client", "limits set leases=9", 0],
        ["admin", "limits set leases=8", 0],
        ["admin", "members list --inbox-prefix graft-operator.graft", 0],
        ["shop-reader", "kv put a 2 --namespace shop", 1],
        ["shop", "kv get a", 1],
        ["client", "kv get a --namespace shop", 1],
        ["client", "locks --namespace shop", 1],
        ["shop", "limits set leases=9 --namespace shop", 1],
        ["shop", "clients", 1],
      ] as const)
        expect(await run(user, line), `${user}: ${line}`).toMatchObject({ exitCode });
      expect((await run("admin", "locks --namespace shop")).stdout).toMatch(/shop, fencing token \d+, for /);
      expect((await run("shop-reader", "locks --namespace shop")).stdout).toMatch(/shop, fencing token \d+\n/);
    },
  );

  test.skipIf(executable === null)(
    "if the NATS permissions block the subjects that namespaces need, `status` says so",
    async () => {
      const { as, run } = await under(exampleWithout(".ns.*"));
      await eventually(async () => expect((await clusterStatus(as("admin"))).state).toBe("healthy"));
      expect((await run("admin", "status")).stdout).toContain("Namespaces do not work: NATS does not let n");
      await run("admin", "namespaces create shop");
      // After a leader change, the former leader also reports the alarm for a few seconds, so wait until one is left.
      await eventually(async () =>
        expect((await clusterStatus(as("admin"))).alarms).toMatchObject([{ type: "permissions" }]),
      );
    },
  );
});
