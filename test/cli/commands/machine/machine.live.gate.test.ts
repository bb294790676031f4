/** `graft machine` against a cluster with a typed state machine. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MACHINE_COMMAND } from "../../../../src/cli/commands/machine/command.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import { type Cluster, startCluster } from "../../../../src/index.ts";
import { eventually } from "../../../support/eventually.ts";
import { STEADY } from "../../../support/live-cluster.ts";
import { FakeEnvironment } from "../../fake-environment.ts";
import { runMachine } from "./run-machine.ts";

const stateMachine = join(import.meta.dirname, "../../../released/ledger-machine.mjs");

let dataDir: string;
let cluster: Cluster;
let where: string[];

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "graft-test-"));
  cluster = await startCluster({ size: 3, dataDir, stateMachine, timing: STEADY, logLevel: "silent" });
  where = ["--name", cluster.name, "--nats", (await cluster.access()).nats.servers.join(), "--timeout", "30s"];
});

afterAll(async () => {
  await cluster.close();
  rmSync(dataDir, { recursive: true, force: true });
});

const machine = (...args: string[]) => runMachine(...args, ...where);
const add = (account: string, n: number, ...flags: string[]) =>
  machine("call", "add", JSON.stringify({ account, n }), ...flags);

test("call runs a command once, and get and query then show its effect", async () => {
  expect(await add("ann", 5)).toEqual({ code: 0, stdout: "5\n", stderr: "" });
  expect(JSON.parse((await add("ann", 2, "--json")).stdout)).toEqual({ at: 0, type: "call", name: "add", value: 7 });
  expect(await machine("get", "accounts", "ann")).toEqual({ code: 0, stdout: '{\n  "balance": 7\n}\n', stderr: "" });
  expect(await machine("query", "all")).toEqual(await machine("get"));
  expect(await machine("query", "all", "--consistency", "stale")).toMatchObject({ code: 0 });
});

test("a command without a result prints nothing", async () => {
  expect(await machine("call", "remove", '"nobody"')).toEqual({ code: 0, stdout: "", stderr: "" });
});

test("a rejected command exits with 3, and its JSON has the code of the handler's error", async () => {
  const { code, stdout, stderr } = await add("bob", -1, "--json");
  expect({ code, stderr }).toEqual({ code: 3, stderr: expect.stringContaining("rejected add (overdrawn)") });
  expect(JSON.parse(stdout)).toMatchObject({ code: "MACHINE_REJECTED", values: { errorCode: "OVERDRAWN" } });
});

test("a mistyped command is not blamed on the nodes' version", async () => {
  const { stderr } = await machine("call", "ad");
  expect(stderr).toContain('has no command "ad". Check the name');
  expect(stderr).not.toContain("Upgrade");
});

test.each([
  ["call", "all"],
  ["query", "add"],
])("%s fails for %s, which is the name of another kind of handler", async (kind, name) => {
  expect(await machine(kind, name)).toEqual({ code: 1, stdout: "", stderr: expect.stringContaining(`"${name}"`) });
});

test.each([
  [
    "as indented JSON",
    [],
    (text: string) =>
      text
        .split(/(?<=^})\n/m)
        .slice(0, -1)
        .map((one) => JSON.parse(one)),
  ],
  [
    "as JSON lines",
    ["--json"],
    (text: string) =>
      text
        .split("\n")
        .slice(0, -1)
        .map((one) => JSON.parse(one).value),
  ],
])("query --watch prints each result %s, and exits with 0 at SIGINT", async (account, flags, resultsIn) => {
  const { environment, stdout, stderr, signals } = new FakeEnvironment({
    args: ["query", "all", "--watch", ...flags, ...where],
  });
  const exited = runCommand(MACHINE_COMMAND, environment);
  const balances = () => resultsIn(stdout.text).map(({ accounts }) => accounts[account]?.balance);
  for (const expected of [[undefined], [undefined, 1], [undefined, 1, 2]]) {
    await eventually(() => expect(balances()).toEqual(expected));
    if (expected.length < 3) await add(account, 1);
  }
  signals.emit("SIGINT");
  expect([await exited, stderr.text]).toEqual([0, ""]);
});

test("query --watch fails for an unknown query, and for a cluster that does not answer", async () => {
  expect(await machine("query", "al", "--watch")).toMatchObject({ code: 1, stderr: expect.stringContaining('"al"') });
  const mistyped = ["--name", "mistyped", ...where.slice(2, 4), "--timeout", "300ms"];
  expect(await runMachine("query", "all", "--watch", ...mistyped)).toMatchObject({ code: 1, stdout: "" });
});

test.each([
  ["query", "all", "--consistency", "stale"],
  ["call", "add"],
  ["get", "accounts"],
])("--watch is wrong usage with %s %s", async (...args) => {
  expect(await machine(...args, "--watch")).toMatchObject({ code: 2, stderr: expect.stringContaining("--watch") });
});
